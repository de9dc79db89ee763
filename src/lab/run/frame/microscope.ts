// What one event changes in the nodes, field by field: their state is copied, the event runs, and the two are compared.
// Handlers get no proxy that would note their writes: code that has met one runs at half its speed from then on.

import { isMutable, mapped, mappedItems } from '../../../engine/clone.ts'
import type { Node } from '../../../engine/node.ts'
import type { World } from '../../../engine/world.ts'
import type { NodeView } from '../../../kit/engineTypes.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { FieldChange } from '../frame.ts'
import { statusOf } from './clusterOf.ts'
import { clipped } from './inspect.ts'

type Fields = Record<string, unknown>
/** The live record or list of each copy. One that was replaced is one change, not one for each of its fields. */
type Originals = Map<unknown, unknown>
type Change = Omit<FieldChange, 'node'>

export interface Examined {
  readonly changes: readonly FieldChange[]
  /** The nodes as they were. */
  readonly before: readonly NodeView[]
}

/** Runs the world's next event, and says what it changed in these of its nodes. */
export function examineStep(world: World, nodes: readonly Node[]): Examined {
  const originals: Originals = new Map()
  const states = nodes.map(({ state }) => copied(state, originals))
  const before = nodes.map(({ id, process, up, paused, plan }, i) => ({
    id,
    process,
    up,
    paused,
    plan,
    ...states[i]!,
  }))
  world.step()
  const changes = nodes.flatMap((node, i) => {
    const [was, is] = [statusOf(before[i]!), statusOf(node)]
    const found: Change[] = was === is ? [] : [{ path: 'status', before: was, after: is }]
    // A crash or a start replaces all of the state, and the status says so.
    if (originals.get(states[i]) === node.state) compare(states[i], node.state, '', originals, found)
    return found.map((change) => ({ node: node.id, ...change }))
  })
  return { changes, before }
}

function copied<T>(value: T, originals: Originals): T {
  if (!isMutable(value)) return value
  const copyPart = (part: unknown) => copied(part, originals)
  const copy = Array.isArray(value) ? mappedItems(value, copyPart) : mapped(value, copyPart)
  originals.set(copy, value)
  return copy as T
}

/** Paths are as in "disk.log[3].term". */
function compare(was: unknown, is: unknown, path: string, originals: Originals, found: Change[]): void {
  if (is === undefined || originals.get(was) !== is) {
    if (!isSameJson(was, is)) found.push({ path, before: clipped(was), after: clipped(is) })
  } else if (Array.isArray(was) && Array.isArray(is)) {
    for (let i = 0; i < Math.max(was.length, is.length); i++)
      if (was[i] !== is[i]) compare(was[i], is[i], `${path}[${i}]`, originals, found)
  } else {
    const [before, after] = [was as Fields, is as Fields]
    for (const key of new Set([...Object.keys(before), ...Object.keys(after)]))
      if (before[key] !== after[key])
        compare(before[key], after[key], path === '' ? key : `${path}.${key}`, originals, found)
  }
}
