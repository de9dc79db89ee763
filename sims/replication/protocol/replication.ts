// Log replication, for both primary-backup and chains. An Append identifies the entry that precedes its new entries.
// The receiver accepts the Append if the receiver's log has that preceding entry; otherwise the sender backs up and
// retries. Entries are synced to disk before they are acknowledged. Appends from lower epochs are rejected (fencing).
//
// A log from an older epoch may end in entries that were never replicated. Those entries are truncated when the log is
// first checked in the new epoch. Matching entries are never removed, even temporarily, because they may be the last
// copy of an acknowledged write.

import type { NodeId } from '../../../src/kit/index.ts'
import { applyUpTo, commit } from './apply.ts'
import { ackToPredecessor, onChainProgress, onTailAck } from './chain.ts'
import { refuse, rewindHop, sendableIndex, sendNewEntries, sendTo } from './hops.ts'
import { type Entry, epochAt } from './log.ts'
import type { Append, Appended } from './messages.ts'
import { onBackupProgress } from './primaryBackup.ts'
import {
  configurationOf,
  type Hop,
  isFirst,
  persist,
  type ReplicaCtx,
  type State,
  truncateLog,
} from './state.ts'

// Sender side.

export function onAppended(state: State, from: NodeId, m: Appended, ctx: ReplicaCtx): void {
  if (m.epoch > state.disk.epoch) return onHigherEpoch(state, from, m.epoch, ctx)
  const hop = state.memory.hops[from]
  if (hop === undefined || m.epoch !== configurationOf(state)?.epoch) return
  hop.heardUs = ctx.now()
  if (m.success) onMatch(state, from, hop, m, ctx)
  else if (m.match < hop.next - 1) retryFromEarlier(state, from, hop, m.match, ctx)
}

function onMatch(state: State, from: NodeId, hop: Hop, m: Appended, ctx: ReplicaCtx): void {
  if (m.match > hop.match && ctx.isRecorded) ctx.note('stored', from, m.match)
  hop.match = Math.max(hop.match, m.match)
  hop.committed = Math.max(hop.committed, m.commitIndex)
  // Send nothing in response to a duplicate ack. Duplicates would multiply and cause a message storm when a follower is
  // far behind.
  const isAnswer = m.match >= hop.next
  hop.next = Math.max(hop.next, m.match + 1)
  if (isAnswer && hop.sent < sendableIndex(state, ctx)) sendTo(state, from, ctx)
  onBackupProgress(state, ctx)
  onTailAck(state, m.tailMatch, ctx)
}

/** Retries from an earlier index, because the follower's log is too short or does not match. */
function retryFromEarlier(state: State, to: NodeId, hop: Hop, match: number, ctx: ReplicaCtx): void {
  rewindHop(hop, match)
  ctx.note('goesBack', to, hop.next)
  sendTo(state, to, ctx)
}

/** Steps down after learning that another replica is in a newer epoch. */
function onHigherEpoch(state: State, from: NodeId, epoch: number, ctx: ReplicaCtx): void {
  if (ctx.broken.noFencing === true) return
  ctx.note('outdated', from, epoch, state.disk.epoch)
  acceptEpoch(state, epoch, ctx)
}

/**
 * Moves to a higher epoch, so that lower ones are rejected from now on, and resets the match state of the old epoch.
 */
export function acceptEpoch({ disk, memory }: State, epoch: number, ctx: ReplicaCtx): void {
  if (epoch <= disk.epoch) return
  ctx.write('epoch', epoch)
  memory.matched = -1
  memory.firstLength = 0
  memory.tailMatch = 0
}

// Receiver side.

export function onAppend(state: State, from: NodeId, m: Append, ctx: ReplicaCtx): void {
  const { disk, memory } = state
  if (m.epoch < disk.epoch && !isUnfenced(state, ctx)) return refuseOld(state, from, m, ctx)
  acceptEpoch(state, m.epoch, ctx)
  if (!matchesPrevEntry(disk.log, m) && ctx.broken.skipsGaps !== true) return refuseGap(state, from, m, ctx)
  const matched = m.prevIndex + m.entries.length
  truncateStaleSuffix(state, m, ctx)
  const isChanged = takeEntries(state, from, m, ctx)
  const isNews = isChanged || matched > memory.matched
  memory.matched = Math.max(memory.matched, matched)
  memory.firstLength = Math.max(memory.firstLength, m.length)
  if (disk.isWiped && hasCaughtUp(state)) ctx.write('isWiped', false)
  persist(state, ctx)
  sendNewEntries(state, ctx)
  ackToPredecessor(state, from, m.epoch, isNews, ctx)
  learnCommit(state, m, ctx)
  onChainProgress(state, ctx)
}

/** Whether the replica has all the entries that the primary had at the start of this epoch. */
function hasCaughtUp(state: State): boolean {
  const { disk, memory } = state
  if (configurationOf(state) === null) return false
  return memory.matched >= memory.firstLength || epochAt(disk.log, memory.matched) === disk.epoch
}

/** If the `noFencing` bug is enabled, every replica except an active primary accepts Appends from old epochs. */
function isUnfenced(state: State, ctx: ReplicaCtx): boolean {
  return ctx.broken.noFencing === true && !(state.memory.isActive && isFirst(state, ctx.id))
}

/** The log consistency check: whether the log matches the sender's at the entry before the new ones. */
function matchesPrevEntry(log: readonly Entry[], { prevIndex, prevEpoch }: Append): boolean {
  return prevIndex <= log.length && epochAt(log, prevIndex) === prevEpoch
}

/** Once per epoch, truncates the entries beyond the end of the primary's log. Those entries were never acknowledged. */
function truncateStaleSuffix(state: State, m: Append, ctx: ReplicaCtx): void {
  const { disk } = state
  if (disk.verifiedEpoch >= m.epoch) return
  if (disk.log.length > m.length) dropFrom(state, m.length + 1, ctx)
  ctx.write('verifiedEpoch', m.epoch)
}

/**
 * Truncates the log at the first conflicting entry, then appends the missing entries. Returns whether any were
 * appended.
 */
export function takeEntries(
  state: State,
  from: NodeId,
  { entries, prevIndex }: Pick<Append, 'entries' | 'prevIndex'>,
  ctx: ReplicaCtx,
): boolean {
  const { log } = state.disk
  // Reached only if the `skipsGaps` bug is enabled.
  if (prevIndex > log.length) return appendAll(state, from, entries, ctx)
  let known = 0
  while (known < entries.length && epochAt(log, prevIndex + 1 + known) === entries[known]!.epoch) known++
  if (known < entries.length && prevIndex + known < log.length) dropFrom(state, prevIndex + known + 1, ctx)
  return appendAll(state, from, entries.slice(known), ctx)
}

function appendAll(state: State, from: NodeId, entries: readonly Entry[], ctx: ReplicaCtx): boolean {
  if (entries.length === 0) return false
  const first = state.disk.log.length + 1
  for (const entry of entries) ctx.append('log', entry)
  ctx.write('committed', state.memory.commitIndex)
  ctx.note('appended', first, entries.length, from)
  return true
}

function dropFrom(state: State, index: number, ctx: ReplicaCtx): void {
  const { log } = state.disk
  ctx.note('dropped', index, log.length - index + 1, epochAt(log, index))
  truncateLog(state, index - 1, ctx)
  applyUpTo(state, state.memory.commitIndex, ctx)
}

/**
 * Advances a backup's commit index to the sender's. Under async replication, every matched entry counts as committed.
 */
function learnCommit(state: State, m: Append, ctx: ReplicaCtx): void {
  const { memory } = state
  const configuration = configurationOf(state)
  const isAsync = configuration?.shape === 'star' && configuration.acks === 0 && memory.isActive
  const index = Math.min(memory.matched, isAsync ? memory.matched : m.commitIndex)
  if (index <= memory.commitIndex) return
  ctx.note('learnsCommit', index)
  commit(state, index, ctx)
}

function refuseOld(state: State, to: NodeId, m: Append, ctx: ReplicaCtx): void {
  ctx.note('fencedOff', to, m.epoch, state.disk.epoch)
  // A sender that is still the primary reads this in the new epoch, where index 0 would make it resend its whole log.
  const isPrimary = configurationOf(state)?.members[0] === to
  refuse(state, to, isPrimary ? state.disk.log.length : 0, ctx)
}

/**
 * Rejects an Append that fails the consistency check. On an epoch mismatch, the reply tells the sender to back up past
 * all entries of the conflicting epoch.
 */
function refuseGap(state: State, to: NodeId, m: Append, ctx: ReplicaCtx): void {
  const { log } = state.disk
  const own = epochAt(log, m.prevIndex)
  ctx.note('gap', to, m.prevIndex, own === 0 ? 'missing' : 'otherEpoch', log.length)
  let match = Math.min(m.prevIndex - 1, log.length)
  while (own !== 0 && match > 0 && epochAt(log, match) === own) match--
  refuse(state, to, match, ctx)
}
