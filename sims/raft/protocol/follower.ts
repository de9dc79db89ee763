// The follower's side of log replication: handles AppendEntries as specified in Figure 2 (§5.3).

import type { NodeId } from '../../../src/kit/index.ts'
import { applyCommitted, compactIfDue } from './apply.ts'
import { adoptConfiguration } from './configuration.ts'
import { compactedIndex, type Log, lastIndexThatFits, lastLogIndex, termAt, truncateAfter } from './log.ts'
import type { AppendEntries } from './messages.ts'
import { followLeader } from './roles.ts'
import { persist, type RaftCtx, type State } from './state.ts'

/** AppendEntries RPC, receiver implementation: rules 1 to 5 of Figure 2. */
export function onAppendEntries(state: State, from: NodeId, m: AppendEntries, ctx: RaftCtx): void {
  if (m.term < state.disk.currentTerm) return refuseOldTerm(state, from, m, ctx) // rule 1
  followLeader(state, from, ctx)
  if (!isConsistent(state, m, ctx)) return refuseGap(state, from, m, ctx) // rule 2
  const lastNewIndex = m.entries.length > 0 ? adoptEntries(state, from, m, ctx) : m.prevLogIndex // rules 3 and 4
  if (m.leaderCommit > state.memory.commitIndex) learnCommit(state, from, m, lastNewIndex, ctx) // rule 5
  persist(ctx)
  ctx.send(from, {
    type: 'AppendEntriesReply',
    term: state.disk.currentTerm,
    success: true,
    matchIndex: lastNewIndex,
    conflictTerm: 0,
    conflictIndex: 0,
    round: m.round,
  })
}

/**
 * The AppendEntries consistency check: whether the log "contains an entry at prevLogIndex whose term matches
 * prevLogTerm".
 */
function isConsistent(state: State, m: AppendEntries, ctx: RaftCtx): boolean {
  const { disk } = state
  // Compacted entries were committed, so they match the entries in every leader's log.
  if (m.prevLogIndex < compactedIndex(disk)) return ctx.broken.refusesCovered !== true
  return m.prevLogIndex <= lastLogIndex(disk) && termAt(disk, m.prevLogIndex) === m.prevLogTerm
}

/**
 * Applies rules 3 and 4 of Figure 2: deletes a conflicting entry and all that follow it, then appends the entries that
 * are not in the log yet. Returns the index of the last entry stored from this message.
 */
function adoptEntries(state: State, from: NodeId, m: AppendEntries, ctx: RaftCtx): number {
  const { disk, memory } = state
  const { entries, prevLogIndex } = m
  const lastIndex = prevLogIndex + entries.length
  let known = Math.max(0, compactedIndex(disk) - prevLogIndex)
  while (known < entries.length && termAt(disk, prevLogIndex + 1 + known) === entries[known]!.term) known++
  if (known >= entries.length) return lastIndex
  const firstNew = prevLogIndex + 1 + known
  if (firstNew <= lastLogIndex(disk)) removeConflict(state, firstNew, entries[known]!.term, from, ctx)
  const before = lastLogIndex(disk)
  const stored = Math.min(lastIndex, Math.max(before, lastIndexThatFits(disk, ctx)))
  let isReconfigured = memory.lastChangeIndex > before
  for (let i = before - prevLogIndex; i < stored - prevLogIndex; i++) {
    ctx.append('log', entries[i]!)
    isReconfigured ||= entries[i]!.op === 'configure'
  }
  if (stored > before) ctx.note('appended', before + 1, stored - before, from)
  if (stored < lastIndex) {
    ctx.note('diskFull', stored + 1, disk.log.length)
    compactIfDue(state, ctx)
  }
  if (isReconfigured) adoptConfiguration(state, ctx)
  return stored
}

/** Rule 3: "delete the existing entry and all that follow it". */
function removeConflict(state: State, index: number, newTerm: number, from: NodeId, ctx: RaftCtx): void {
  const { disk } = state
  if (ctx.broken.noTruncate === true) {
    ctx.note('conflictKept', index, termAt(disk, index)!, newTerm, from)
    return
  }
  ctx.note('truncated', index, lastLogIndex(disk) - index + 1, termAt(disk, index)!, newTerm)
  truncateAfter(disk, index - 1, ctx)
}

/** Rule 5: commitIndex = min(leaderCommit, index of last new entry). */
function learnCommit(state: State, from: NodeId, m: AppendEntries, lastNewIndex: number, ctx: RaftCtx): void {
  const index = Math.min(
    m.leaderCommit,
    ctx.broken.commitsUnmatched === true ? lastLogIndex(state.disk) : lastNewIndex,
  )
  if (index <= state.memory.commitIndex) return
  state.memory.commitIndex = index
  ctx.note('commitLearned', index, from)
  applyCommitted(state, ctx)
}

function refuseOldTerm(state: State, from: NodeId, m: AppendEntries, ctx: RaftCtx): void {
  ctx.note('appendRefused', from, 'appendOldTerm', m.term, state.disk.currentTerm)
  refuse(state, from, m, 0, 0, ctx)
}

/**
 * Rejects an AppendEntries that fails the consistency check. The reply reports the conflicting term and its first
 * index, so that the leader can skip a whole term (end of §5.3).
 */
function refuseGap(state: State, from: NodeId, m: AppendEntries, ctx: RaftCtx): void {
  const { disk } = state
  const conflictTerm = termAt(disk, m.prevLogIndex)
  if (conflictTerm === 0 || conflictTerm === null) {
    ctx.note(
      'appendRefused',
      from,
      m.prevLogIndex < compactedIndex(disk) ? 'covered' : 'missing',
      m.prevLogIndex,
      lastLogIndex(disk),
    )
    return refuse(state, from, m, 0, lastLogIndex(disk) + 1, ctx)
  }
  ctx.note('appendRefused', from, 'otherTerm', m.prevLogIndex, conflictTerm)
  refuse(state, from, m, conflictTerm, firstIndexOf(disk, conflictTerm, m.prevLogIndex), ctx)
}

function refuse(
  state: State,
  to: NodeId,
  m: AppendEntries,
  conflictTerm: number,
  conflictIndex: number,
  ctx: RaftCtx,
): void {
  persist(ctx)
  const term = state.disk.currentTerm
  const { round } = m
  ctx.send(to, {
    type: 'AppendEntriesReply',
    term,
    success: false,
    matchIndex: 0,
    conflictTerm,
    conflictIndex,
    round,
  })
}

/** The first index of a term, found by searching backward from an index in that term. */
function firstIndexOf(disk: Log, term: number, from: number): number {
  let index = from
  while (termAt(disk, index - 1) === term) index--
  return index
}
