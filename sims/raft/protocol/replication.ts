// The leader's side of log replication (§5.3), including the commit rule of §5.4.2.

import type { NodeId } from '../../../src/kit/index.ts'
import { applyCommitted } from './apply.ts'
import { countOf, isJoint, isQuorumAlone, isVoter, majorityOf, reachedByQuorum } from './configuration.ts'
import { type Log, lastLogIndex, termAt } from './log.ts'
import type { AppendEntriesReply, InstallSnapshotReply } from './messages.ts'
import { onChunkStored, probeFrom, sendAfter, sendTo } from './progress.ts'
import { beginRound, extendLease } from './quorum.ts'
import { type Command, type Members, persist, type RaftCtx, type State } from './state.ts'

/** Appends a new log entry. §5.3: "the leader appends the command to its log as a new entry". */
export function appendToLog(state: State, command: Command, ctx: RaftCtx): void {
  const { disk, memory } = state
  // After `parallelDisk` is turned off, `isAheadOfDisk` stays true until the leader's pending writes are synced.
  memory.isAheadOfDisk = ctx.settings.parallelDisk === true || (memory.isAheadOfDisk && !ctx.isSynced)
  if (waitsForOwnDisk(state, ctx) && ctx.isSynced) {
    memory.syncedIndex = lastLogIndex(disk)
    memory.syncingIndex = memory.syncedIndex + 1
  }
  ctx.append('log', { term: disk.currentTerm, ...command })
  persist(ctx)
}

/**
 * Whether the leader must track its own disk syncs. That is needed when it sends entries before syncing them or is the
 * sole voter, because no follower's reply then proves that the leader's copy is durable.
 */
export function waitsForOwnDisk(state: State, ctx: RaftCtx): boolean {
  const { isAheadOfDisk, role, configuration } = state.memory
  return (
    isAheadOfDisk || (configuration.voters.length === 1 && role === 'leader' && isQuorumAlone(state, ctx))
  )
}

/**
 * Handles a completed disk sync on the leader. The sync counts toward the quorum like a follower's acknowledgement
 * (dissertation §10.2.1). The next sync covers everything written so far.
 */
export function onOwnEntriesSynced(state: State, ctx: RaftCtx): void {
  const { disk, memory } = state
  memory.syncedIndex = ctx.isSynced ? lastLogIndex(disk) : memory.syncingIndex
  memory.syncingIndex = lastLogIndex(disk)
  advanceCommitIndex(state, ctx)
}

/**
 * Sends AppendEntries to all followers: "… then issues AppendEntries RPCs in parallel to each of the other servers".
 * Without new entries, this is a heartbeat.
 */
export function broadcastAppendEntries(state: State, ctx: RaftCtx): void {
  beginRound(state, ctx)
  for (const follower of state.memory.followers) sendTo(state, follower, ctx)
}

/**
 * Sends the "periodic heartbeats" of §5.2. They carry any unacknowledged entries, so they also serve as the retries of
 * §5.3.
 */
export function onHeartbeatTimer(state: State, ctx: RaftCtx): void {
  if (state.memory.role !== 'leader') return
  ctx.note('heartbeats', state.disk.currentTerm)
  broadcastAppendEntries(state, ctx)
  ctx.setTimer('heartbeat', ctx.settings.heartbeatUs)
}

export function onAppendEntriesReply(state: State, from: NodeId, m: AppendEntriesReply, ctx: RaftCtx): void {
  const { memory } = state
  if (memory.role !== 'leader' || m.term !== state.disk.currentTerm || isReplyToOlderTerm(m)) return
  const ackedRound = memory.ackedRound[from]
  if (ackedRound === undefined) return
  if (m.round > ackedRound) acknowledgeRound(state, from, m.round, ctx)
  if (m.success) onMatch(state, from, m.matchIndex, ctx)
  else backUp(state, from, m, ctx)
}

export function onInstallSnapshotReply(
  state: State,
  from: NodeId,
  m: InstallSnapshotReply,
  ctx: RaftCtx,
): void {
  const { role, followers } = state.memory
  if (role !== 'leader' || m.term !== state.disk.currentTerm || !followers.includes(from)) return
  if (m.matchIndex > 0) onMatch(state, from, Math.min(m.matchIndex, lastLogIndex(state.disk)), ctx)
  else onChunkStored(state, from, m, ctx)
}

/**
 * Whether the reply rejects a request from one of this leader's earlier terms. Such a reply carries the current term
 * but must be ignored, because round numbers restart in each term.
 */
function isReplyToOlderTerm(m: AppendEntriesReply): boolean {
  return !m.success && m.conflictIndex === 0
}

function acknowledgeRound(state: State, from: NodeId, round: number, ctx: RaftCtx): void {
  const { memory } = state
  memory.ackedRound[from] = round
  if (memory.leaseRound > 0) extendLease(state, ctx)
}

/** Handles a successful AppendEntries reply. §5.3: "If successful: update nextIndex and matchIndex for follower". */
function onMatch(state: State, from: NodeId, matchIndex: number, ctx: RaftCtx): void {
  const { memory } = state
  if (matchIndex > memory.matchIndex[from]!) {
    memory.matchIndex[from] = matchIndex
    if (ctx.isRecorded) noteMatch(state, from, matchIndex, ctx)
    if (matchIndex > memory.commitIndex) advanceCommitIndex(state, ctx)
  }
  sendAfter(state, from, matchIndex, ctx)
}

/**
 * "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry" (§5.3). This implementation
 * backs up by a whole term at a time.
 */
function backUp(state: State, from: NodeId, m: AppendEntriesReply, ctx: RaftCtx): void {
  const { disk, memory } = state
  const { mode } = memory.progress[from]!
  const isOld = m.round < memory.ackedRound[from]! || m.conflictIndex >= memory.nextIndex[from]!
  if (isOld || mode === 'snapshot') return
  const nextIndex =
    mode === 'replicate'
      ? memory.matchIndex[from]! + 1
      : nextIndexAfterRejection(m, memory.nextIndex[from]!, disk)
  ctx.note(mode === 'replicate' ? 'pipelineBroken' : 'backsUp', from, nextIndex)
  probeFrom(state, from, nextIndex, ctx)
}

/**
 * Computes nextIndex after a rejection. If the leader has entries of the conflicting term, nextIndex is just after the
 * last of them. Otherwise it is the follower's `conflictIndex`.
 */
function nextIndexAfterRejection(m: AppendEntriesReply, nextIndex: number, disk: Log): number {
  let index = nextIndex - 2
  while (index >= m.conflictIndex && termAt(disk, index) !== m.conflictTerm) index--
  return m.conflictTerm > 0 ? Math.max(1, index + 1, m.conflictIndex) : Math.max(1, m.conflictIndex)
}

/**
 * Advances commitIndex to the highest index N that a majority stores, provided that log[N].term == currentTerm (§5.3,
 * §5.4).
 */
export function advanceCommitIndex(state: State, ctx: RaftCtx): void {
  const { disk, memory } = state
  const index = reachedByQuorum(countedMembers(state, ctx), memory.matchIndex, ownIndex(state, ctx), ctx)
  if (index <= memory.commitIndex) return
  const term = termAt(disk, index)!
  // §5.4.2: "only log entries from the leader's current term are committed by counting replicas"
  if (term !== disk.currentTerm && ctx.broken.commitsOldTerms !== true) {
    ctx.note('notCommitted', index, term, disk.currentTerm, copiesOf(state, 'voters', index, ctx))
    return
  }
  memory.commitIndex = index
  if (ctx.isRecorded) noteCommit(state, index, ctx)
  applyCommitted(state, ctx)
}

/**
 * Whether the leader has committed an entry of its own term. Until then, it does not know which entries are committed
 * (§8).
 */
export function hasCommittedInTerm({ disk, memory }: State): boolean {
  return termAt(disk, memory.commitIndex) === disk.currentTerm
}

/**
 * True only if the `removedCountsItself` bug is enabled. Dissertation §4.2.2: a leader that removes itself "does not
 * count itself in majorities".
 */
export function countsItselfRemoved({ memory }: State, ctx: RaftCtx): boolean {
  return (
    ctx.broken.removedCountsItself === true &&
    memory.role === 'leader' &&
    !isVoter(memory.configuration, ctx.id)
  )
}

/**
 * The members that count toward a commit. If the `removedCountsItself` bug is enabled, a removed leader counts in place
 * of the slowest voter.
 */
function countedMembers(state: State, ctx: RaftCtx): Members {
  const { configuration, matchIndex } = state.memory
  if (!countsItselfRemoved(state, ctx)) return configuration
  const ahead = [...configuration.voters].sort((a, b) => matchIndex[a]! - matchIndex[b]!).slice(1)
  return { ...configuration, voters: [...ahead, ctx.id] }
}

/**
 * The leader's own match index, used when counting replicas for a commit. If the leader syncs before sending, any entry
 * that a follower has is already durable on the leader.
 */
function ownIndex(state: State, ctx: RaftCtx): number {
  const { disk, memory } = state
  if (memory.isAheadOfDisk)
    return ctx.broken.countsUnsynced === true ? lastLogIndex(disk) : memory.syncedIndex
  const isSyncing = waitsForOwnDisk(state, ctx) && !ctx.isSynced
  return isSyncing ? Math.max(memory.commitIndex, memory.syncedIndex) : lastLogIndex(disk)
}

function copiesOf(state: State, half: 'voters' | 'outgoing', index: number, ctx: RaftCtx): number {
  const { configuration, matchIndex } = state.memory
  return countOf(
    configuration[half],
    (id) => (id === ctx.id ? ownIndex(state, ctx) : matchIndex[id]!) >= index,
  )
}

function noteMatch(state: State, from: NodeId, index: number, ctx: RaftCtx): void {
  const { configuration } = state.memory
  if (!isVoter(configuration, from)) return ctx.note('matchedUncounted', from, index)
  ctx.note(
    'matched',
    from,
    index,
    copiesOf(state, 'voters', index, ctx),
    majorityOf(configuration.voters, ctx.broken),
  )
  if (isJoint(configuration))
    ctx.note(
      'outgoingCopies',
      index,
      copiesOf(state, 'outgoing', index, ctx),
      majorityOf(configuration.outgoing, ctx.broken),
    )
}

function noteCommit(state: State, index: number, ctx: RaftCtx): void {
  const { voters } = state.memory.configuration
  ctx.note(
    'committed',
    index,
    termAt(state.disk, index)!,
    copiesOf(state, 'voters', index, ctx),
    voters.length,
  )
}
