// Role transitions from Figure 4 and "Rules for Servers". The transitions to candidate and leader are in the election
// code.

import type { NodeId } from '../../../src/kit/index.ts'
import type { Reason } from '../system.ts'
import type { AdminReply } from './messages.ts'
import { type Operator, type PendingRead, type RaftCtx, resetElectionTimer, type State } from './state.ts'

/**
 * Adopts a higher term. Rules for Servers, all servers: "if RPC request or response contains term T > currentTerm"
 * (§5.1).
 */
export function adoptTerm(state: State, term: number, from: NodeId, ctx: RaftCtx): void {
  const old = state.disk.currentTerm
  if (state.memory.role === 'follower') ctx.note('newTerm', term, old, from)
  ctx.write('currentTerm', term)
  ctx.write('votedFor', null)
  state.memory.leader = null
  state.memory.termFrom = from
  becomeFollower(state, ctx, 'higherTerm', term, from)
}

/**
 * Makes this server a follower. A candidate's election timer keeps running. A leader has no election timer running, so
 * one is started.
 */
export function becomeFollower(state: State, ctx: RaftCtx, why: Reason, term: number, from: NodeId): void {
  const { memory } = state
  const { role } = memory
  memory.role = 'follower'
  if (role === 'follower') return
  ctx.clearTimer('retry')
  memory.votes = {}
  if (role !== 'leader') {
    ctx.note('conceded', why, term, from)
    return
  }
  ctx.note('steppedDown', why, term, from)
  memory.ledUntilUs = ctx.now()
  memory.isAheadOfDisk = false
  ctx.clearTimer('heartbeat')
  ctx.clearTimer('quorum')
  resetElectionTimer(ctx)
  if (memory.leader === ctx.id) memory.leader = null
  rejectPendingClients(state, ctx)
  rejectPendingOperators(state, ctx)
}

/** Follows the current term's leader after receiving a message from it, and resets the election timer (§5.2). */
export function followLeader(state: State, leader: NodeId, ctx: RaftCtx): void {
  const { memory } = state
  if (memory.role !== 'follower') becomeFollower(state, ctx, 'leaderFound', state.disk.currentTerm, leader)
  if (memory.leader !== leader) {
    memory.leader = leader
    ctx.note('follows', leader, state.disk.currentTerm)
  }
  memory.leaderHeardUs = ctx.now()
  resetElectionTimer(ctx)
}

/** After a step-down, rejects all pending client requests. The clients retry with the same serial number. */
function rejectPendingClients(state: State, ctx: RaftCtx): void {
  const { waiting, reads } = state.memory
  for (const { client, sequenceNum } of waiting) redirect(state, client, sequenceNum, ctx)
  for (const read of reads) refuseRead(state, read, ctx)
  state.memory.waiting = []
  state.memory.reads = []
}

/** §8: a server that is not the leader "will reject the client's request and supply information about the leader". */
export function redirect(state: State, client: NodeId, sequenceNum: number, ctx: RaftCtx): void {
  const leaderHint = state.memory.leader
  if (leaderHint === null) ctx.note('turnedAway', client, sequenceNum)
  else ctx.note('redirected', client, leaderHint, sequenceNum)
  ctx.send(client, { type: 'ClientReply', sequenceNum, status: 'NOT_LEADER', response: null, leaderHint })
}

export function refuseRead(
  state: State,
  { client, sequenceNum, via }: Pick<PendingRead, 'client' | 'sequenceNum' | 'via'>,
  ctx: RaftCtx,
): void {
  if (via === undefined) return redirect(state, client, sequenceNum, ctx)
  ctx.note('readIndexRefused', via)
  ctx.send(via, { type: 'ReadIndexReply', term: state.disk.currentTerm, client, sequenceNum, readIndex: -1 })
}

/**
 * After a step-down, rejects pending admin requests. The operators retry at the next leader, which resumes the
 * operation from its own log.
 */
function rejectPendingOperators(state: State, ctx: RaftCtx): void {
  const { change, transfer } = state.memory
  for (const operator of [change, transfer?.operator])
    if (operator) answerOperator(state, operator, 'NOT_LEADER', ctx)
  if (transfer !== null) ctx.clearTimer('transfer')
  state.memory.change = null
  state.memory.transfer = null
}

export function answerOperator(
  { memory }: State,
  { client, sequenceNum }: Operator,
  status: AdminReply['status'],
  ctx: RaftCtx,
): void {
  ctx.note('operatorAnswered', client, status)
  ctx.send(client, { type: 'AdminReply', sequenceNum, status, leaderHint: memory.leader })
}
