// Serves reads from a read model. A read is normally answered immediately. A read that must include the client's own
// write waits until the model has applied that write.

import type { NodeId } from '../../../src/kit/index.ts'
import { balanceIn } from './log.ts'
import type { Read } from './messages.ts'
import { type ParkedRead, type ProjectorCtx, type State, servedModelOf } from './state.ts'

export function onRead(state: State, client: NodeId, { n, key, after }: Read, ctx: ProjectorCtx): void {
  const { memory, disk } = state
  const { upTo } = servedModelOf(disk)
  const read: ParkedRead = { client, n, key, after }
  if (upTo >= after || ctx.broken.ignoresToken === true) return replyToRead(state, read, ctx)
  memory.reads = [...memory.reads.filter((other) => other.client !== client), read]
  ctx.note('waitsFor', client, key, after, upTo)
}

/** Answers the waiting reads whose required events have now been applied. */
export function releaseReads(state: State, ctx: ProjectorCtx): void {
  const { memory, disk } = state
  const { upTo } = servedModelOf(disk)
  const ready = memory.reads.filter(({ after }) => after <= upTo)
  if (ready.length === 0) return
  memory.reads = memory.reads.filter(({ after }) => after > upTo)
  for (const read of ready) replyToRead(state, read, ctx)
}

/**
 * The reply is sent only once the state that it reflects is on disk, so that no reader sees data that a crash could
 * undo.
 */
function replyToRead({ disk }: State, { client, n, key }: ParkedRead, ctx: ProjectorCtx): void {
  const { balances, upTo } = servedModelOf(disk)
  const value = balanceIn(balances, key)
  ctx.note('shows', client, key, value, upTo)
  ctx.send(client, { type: 'Shown', n, key, value, upTo })
}
