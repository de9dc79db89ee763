// Reads that bypass the log (§8; dissertation §6.4). A leader may have been deposed without knowing it, so before
// replying it either confirms its leadership (ReadIndex) or relies on its clock (lease).

import type { NodeId } from '../../../src/kit/index.ts'
import { replyToClient } from './apply.ts'
import { isMember } from './configuration.ts'
import { valueAtKey } from './machine.ts'
import type { ClientQuery, ReadIndex } from './messages.ts'
import { hasLease, isAcked } from './quorum.ts'
import { broadcastAppendEntries, hasCommittedInTerm } from './replication.ts'
import { redirect, refuseRead } from './roles.ts'
import type { PendingRead, RaftCtx, State } from './state.ts'

export function onClientQuery(state: State, from: NodeId, m: ClientQuery, ctx: RaftCtx): void {
  const { reads } = ctx.settings
  if (reads === 'local') return answerUnconfirmed(state, from, m, 'localRead', ctx)
  if (state.memory.role !== 'leader') return redirect(state, from, m.sequenceNum, ctx)
  if (reads === 'lease' && knowsCommits(state, ctx) && hasLease(state, ctx))
    return answerUnconfirmed(state, from, m, 'leaseRead', ctx)
  beginRead(state, { client: from, sequenceNum: m.sequenceNum, key: m.key, readIndex: -1, round: 0 }, ctx)
}

/**
 * Handles a follower's ReadIndex request, which the leader confirms like any other read. Non-members are refused: they
 * receive no entries, and could wait forever to apply the read index.
 */
export function onReadIndex(
  state: State,
  via: NodeId,
  { client, sequenceNum }: ReadIndex,
  ctx: RaftCtx,
): void {
  const { role, configuration } = state.memory
  const read = { client, sequenceNum, key: '', readIndex: -1, round: 0, via }
  if (role === 'leader' && isMember(configuration, via)) beginRead(state, read, ctx)
  else refuseRead(state, read, ctx)
}

function knowsCommits(state: State, ctx: RaftCtx): boolean {
  return hasCommittedInTerm(state) || ctx.broken.readsBeforeNoop === true
}

/**
 * Step 2 of §6.4: record commitIndex as the readIndex. Step 3: wait for a majority to acknowledge a later round of
 * heartbeats.
 */
function beginRead(state: State, read: PendingRead, ctx: RaftCtx): void {
  const { memory } = state
  const { client, sequenceNum, key, via } = read
  if (memory.reads.some((one) => one.client === client && one.sequenceNum === sequenceNum && one.via === via))
    return
  if (knowsCommits(state, ctx)) read.readIndex = memory.commitIndex
  read.round = memory.round + 1
  const isBatched = ctx.settings.batchReads === true && isConfirming(state)
  const why = read.readIndex < 0 ? 'termUncommitted' : isBatched ? 'nextRound' : 'confirm'
  memory.reads.push(read)
  if (via === undefined) ctx.note('readWaits', client, key, why, Math.max(0, read.readIndex))
  else ctx.note('readIndexWaits', via, client, why)
  if (why === 'confirm') broadcastAppendEntries(state, ctx)
  advanceReads(state, ctx)
}

/** Whether a heartbeat round is in flight for some pending read. */
function isConfirming({ memory }: State): boolean {
  return memory.reads.some(({ readIndex, round }) => readIndex >= 0 && round <= memory.round)
}

/** Serves the pending reads that a new commit or acknowledgement has unblocked. */
export function advanceReads(state: State, ctx: RaftCtx): void {
  if (state.memory.role !== 'leader') return
  startWaitingReads(state, ctx)
  const open: PendingRead[] = []
  for (const read of state.memory.reads) {
    if (read.readIndex >= 0 && isAcked(state, read.round, ctx)) answerRead(state, read, ctx)
    else open.push(read)
  }
  state.memory.reads = open
  // Reads that arrived during a heartbeat round are batched into the next round.
  if (open.length === 0 || open[0]!.readIndex < 0 || isConfirming(state)) return
  ctx.note('readsBatched', open.length)
  broadcastAppendEntries(state, ctx)
}

/** Step 1 of §6.4: reads that arrived before the no-op was committed get their readIndex now. */
function startWaitingReads(state: State, ctx: RaftCtx): void {
  const { memory } = state
  if (memory.reads.every((read) => read.readIndex >= 0) || !hasCommittedInTerm(state)) return
  for (const read of memory.reads) {
    if (read.readIndex >= 0) continue
    read.readIndex = memory.commitIndex
    read.round = memory.round + 1
  }
  broadcastAppendEntries(state, ctx)
}

/**
 * Replies to a confirmed read (steps 4 and 5 of §6.4). The state machine has already reached readIndex, because
 * committed entries are applied immediately.
 */
function answerRead(state: State, read: PendingRead, ctx: RaftCtx): void {
  const { client, sequenceNum, key, readIndex, via } = read
  if (via === undefined) {
    ctx.note('readConfirmed', client, key, readIndex)
    return replyToClient(state, client, sequenceNum, valueAtKey(state.memory.machine.values, key), ctx)
  }
  ctx.note('readIndexGiven', via, readIndex)
  ctx.send(via, { type: 'ReadIndexReply', term: state.disk.currentTerm, client, sequenceNum, readIndex })
}

function answerUnconfirmed(
  state: State,
  from: NodeId,
  m: ClientQuery,
  code: 'leaseRead' | 'localRead',
  ctx: RaftCtx,
): void {
  ctx.note(code, from, m.key, state.memory.lastApplied)
  replyToClient(state, from, m.sequenceNum, valueAtKey(state.memory.machine.values, m.key), ctx)
}
