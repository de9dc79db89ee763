// Log shipping between replicas: each follower's replication progress (a `Hop`), Append messages and their
// acknowledgements.

import type { NodeId } from '../../../src/kit/index.ts'
import { entriesAfter, epochAt } from './log.ts'
import {
  configurationOf,
  type Hop,
  isFirst,
  membersAfter,
  persist,
  type ReplicaCtx,
  type State,
  targetsOf,
} from './state.ts'

/** An Append repeats every unacknowledged entry, so that a lost or overtaken one costs no round trip. */
const MAX_UNACKNOWLEDGED_ENTRIES = 16_384
/** A silent follower is probably down, so it gets only the start of what it lacks. */
const MAX_PROBE_ENTRIES = 64

/**
 * The highest index that may be sent. The primary may send entries whose replication delay has passed. Other replicas
 * may send only entries that are known to match the primary's log.
 */
export function sendableIndex(state: State, ctx: ReplicaCtx): number {
  const { disk, memory } = state
  return Math.min(disk.log.length, isFirst(state, ctx.id) ? memory.shippable : memory.matched)
}

/** Sends unsent entries to each follower, and an initial probe to followers not yet contacted in this epoch. */
export function sendNewEntries(state: State, ctx: ReplicaCtx): void {
  if (!isVerified(state, ctx)) return
  persist(state, ctx)
  for (const to of targetsOf(state, ctx)) {
    const hop = state.memory.hops[to]
    if (hop === undefined || hop.sent < sendableIndex(state, ctx)) sendTo(state, to, ctx)
  }
}

/** Called on every heartbeat. Resends unacknowledged entries and propagates the commit index. */
export function sendAgain(state: State, ctx: ReplicaCtx): void {
  if (!isVerified(state, ctx)) return
  for (const to of targetsOf(state, ctx)) if (needsAppend(state, to, ctx)) sendTo(state, to, ctx)
}

/**
 * True if the follower has unacknowledged entries or an old commit index, or if the tail of the chain is behind. Always
 * true for a non-member, which may have restarted.
 */
function needsAppend(state: State, to: NodeId, ctx: ReplicaCtx): boolean {
  const { hops, commitIndex, configuration, tailMatch } = state.memory
  const hop = hops[to]
  const length = sendableIndex(state, ctx)
  if (hop === undefined || hop.match < length || hop.committed < commitIndex) return true
  if (configuration?.members.includes(to) !== true) return true
  return configuration.shape === 'chain' && tailMatch < length
}

/** Whether this replica's log has been checked against the primary's in this epoch. An unchecked log is never sent. */
function isVerified(state: State, ctx: ReplicaCtx): boolean {
  return isFirst(state, ctx.id) || state.memory.matched >= 0
}

export function sendTo(state: State, to: NodeId, ctx: ReplicaCtx): void {
  const { disk, memory } = state
  const configuration = configurationOf(state)
  if (configuration === null) return
  const hop = hopTo(state, to, ctx)
  const prevIndex = hop.next - 1
  const room = Math.max(0, sendableIndex(state, ctx) - prevIndex)
  if (hop.match >= hop.sent) hop.heardUs = ctx.now()
  const entries = entriesAfter(disk.log, prevIndex, Math.min(windowOf(hop, ctx), room))
  hop.sent = Math.max(hop.sent, prevIndex + entries.length)
  ctx.send(to, {
    type: 'Append',
    epoch: configuration.epoch,
    prevIndex,
    prevEpoch: epochAt(disk.log, prevIndex),
    entries,
    length: isFirst(state, ctx.id) ? disk.log.length : memory.firstLength,
    commitIndex: memory.commitIndex,
  })
}

function windowOf({ heardUs }: Hop, ctx: ReplicaCtx): number {
  const isSilent = ctx.now() - heardUs > ctx.settings.heartbeatUs + 2 * ctx.farthestUs
  return isSilent ? MAX_PROBE_ENTRIES : MAX_UNACKNOWLEDGED_ENTRIES
}

/** Returns the follower's progress record. A new record assumes that the follower is up to date. */
function hopTo(state: State, to: NodeId, ctx: ReplicaCtx): Hop {
  const length = sendableIndex(state, ctx)
  state.memory.hops[to] ??= { next: length + 1, match: 0, sent: length, committed: 0, heardUs: ctx.now() }
  return state.memory.hops[to]
}

/** The members that have unacknowledged entries and have not replied for two lease periods. */
export function unresponsiveMembers(state: State, ctx: ReplicaCtx): readonly NodeId[] {
  const configuration = configurationOf(state)
  if (configuration === null) return []
  const latestUs = ctx.now() - 2 * configuration.leaseUs
  return membersAfter(configuration, ctx.id).filter((id) => {
    const hop = state.memory.hops[id]
    return hop !== undefined && hop.match < hop.sent && hop.heardUs < latestUs
  })
}

/** Acknowledges an Append, echoing the sender's epoch. The reply is sent once the acknowledged entries are on disk. */
export function acknowledge(state: State, to: NodeId, epoch: number, ctx: ReplicaCtx): void {
  const { tailMatch, commitIndex, matched } = state.memory
  persist(state, ctx)
  ctx.send(to, { type: 'Appended', epoch, success: true, match: matched, tailMatch, commitIndex })
}

/** Rejects an Append. The sender should retry with the entries after index `match`. */
export function refuse(state: State, to: NodeId, match: number, ctx: ReplicaCtx): void {
  const { tailMatch, commitIndex } = state.memory
  persist(state, ctx)
  ctx.send(to, { type: 'Appended', epoch: state.disk.epoch, success: false, match, tailMatch, commitIndex })
}

/**
 * Rewinds the follower's progress so that the next Append starts after `index`. Entries already sent may have been
 * lost.
 */
export function rewindHop(hop: Hop, index: number): void {
  hop.next = index + 1
  hop.match = Math.min(hop.match, index)
  hop.sent = index
}
