// Client-side routing. A request goes to one of the key's replicas according to the client's view. Under the directory
// scheme, it goes to the node that the directory lookup returned.

import type { NodeId } from '../../../src/kit/index.ts'
import type { ClientCtx, ClientMemory, Task } from './clientState.ts'
import { allOwners, hashOf, placedText, type View } from './layout.ts'
import { partOf } from './placement/bounded.ts'

/**
 * The node to send the request to, or null if there is no view or a directory lookup is needed first. Each retry moves
 * to the next replica.
 */
export function targetOf(
  { view, located }: ClientMemory,
  key: string,
  { start, attempts }: Task,
): NodeId | null {
  if (view === null) return null
  if (view.now.scheme === 'directory') return located[`p${partOfKey(view, key)}`] ?? null
  const owners = allOwners(view, key)
  return owners[(Math.floor(start * view.now.copies) + attempts) % owners.length]!
}

export function lookUp(view: View, key: string, ctx: ClientCtx): void {
  const part = partOfKey(view, key)
  ctx.note('looksFor', key, part)
  ctx.send(ctx.group('directory')[0]!, { type: 'Lookup', part })
}

function partOfKey({ now }: View, key: string): number {
  return partOf(hashOf(now, placedText(now, key)), now.parts)
}
