// Chain replication, based on van Renesse and Schneider, "Chain Replication for Supporting High Throughput and
// Availability" (OSDI 2004). Updates enter at the head and flow down the chain. Each server syncs an update to disk
// before forwarding it, so every update on a server is also on that server's predecessors (Update Propagation
// Invariant, §3). An update commits when it reaches the tail. The tail replies to the client, and the tail's
// acknowledgement flows back up the chain to tell each server which updates no longer need resending. Only the tail
// serves queries.
//
// When a server fails, the master removes it from the chain. A new head has every committed update, and a new tail has
// at least as many updates as the old tail. If a middle server fails, the server before it sends the missing updates to
// the server after it.

import type { NodeId } from '../../../src/kit/index.ts'
import { commit } from './apply.ts'
import { acknowledge } from './hops.ts'
import { configurationOf, durableLength, isReader, type ReplicaCtx, type State } from './state.ts'

/**
 * Acknowledges entries from the predecessor. A tail or backup does so immediately. A middle server waits for the tail's
 * acknowledgement, unless the message contained nothing new.
 */
export function ackToPredecessor(
  state: State,
  from: NodeId,
  epoch: number,
  isNews: boolean,
  ctx: ReplicaCtx,
): void {
  const { memory } = state
  const configuration = configurationOf(state)
  const isMiddle =
    configuration?.shape === 'chain' && configuration.members.includes(ctx.id) && !isReader(state, ctx.id)
  if (!isMiddle && configuration?.shape === 'chain')
    memory.tailMatch = Math.max(memory.tailMatch, memory.matched)
  if (!isMiddle || !isNews) acknowledge(state, from, epoch, ctx)
}

/** Handles the tail's acknowledgement, which means that every server in the chain has the entries up to `tailMatch`. */
export function onTailAck(state: State, tailMatch: number, ctx: ReplicaCtx): void {
  const { memory } = state
  const configuration = configurationOf(state)
  if (configuration?.shape !== 'chain' || isReader(state, ctx.id)) return
  const isNews = tailMatch > memory.tailMatch
  memory.tailMatch = Math.max(memory.tailMatch, tailMatch)
  const before = configuration.members[configuration.members.indexOf(ctx.id) - 1]
  if (isNews && before !== undefined) acknowledge(state, before, configuration.epoch, ctx)
  onChainProgress(state, ctx)
}

/**
 * In an active chain, commits the entries that the tail has acknowledged. The tail itself commits the entries on its
 * disk.
 */
export function onChainProgress(state: State, ctx: ReplicaCtx): void {
  const { memory } = state
  if (configurationOf(state)?.shape !== 'chain' || !memory.isActive) return
  const isTail = isReader(state, ctx.id)
  const index = isTail ? Math.min(durableLength(state, ctx), matchedLength(state, ctx)) : memory.tailMatch
  if (index <= memory.commitIndex) return
  if (isTail) ctx.note('atTail', index)
  else ctx.note('learnsDone', index)
  commit(state, index, ctx)
}

/** The length of the log prefix that is known to match the head's log. On the head itself, that is the whole log. */
function matchedLength({ disk, memory }: State, ctx: ReplicaCtx): number {
  return memory.configuration?.members[0] === ctx.id ? disk.log.length : memory.matched
}
