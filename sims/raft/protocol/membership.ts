// Membership changes on the leader (dissertation chapter 4). An operator specifies the target membership, and the
// leader moves toward that target one committed configuration at a time: new servers join as learners, catch up in
// rounds, and only then become voters. A single server is added or removed with one entry (§4.1), and several at once
// with joint consensus (§4.3).

import type { NodeId } from '../../../src/kit/index.ts'
import type { Reason } from '../system.ts'
import {
  adoptConfiguration,
  copyOfMembers,
  isJoint,
  isMember,
  isSameMembers,
  isVoter,
} from './configuration.ts'
import { lastLogIndex, termAt } from './log.ts'
import type { AdminReply, AdminRequest } from './messages.ts'
import { trackMembers, untrack } from './progress.ts'
import { appendToLog, broadcastAppendEntries, hasCommittedInTerm } from './replication.ts'
import { answerOperator, becomeFollower } from './roles.ts'
import { type Change, type Members, NOOP, type Operator, type RaftCtx, type State } from './state.ts'

/** §4.2.1: "a fixed number of rounds (such as 10)". */
const MAX_ROUNDS = 10

export function onChangeRequest(state: State, client: NodeId, m: AdminRequest, ctx: RaftCtx): void {
  const { memory } = state
  const { change, configuration } = memory
  const operator = { client, sequenceNum: m.sequenceNum }
  if (change?.client === client && change.sequenceNum === m.sequenceNum)
    return answerOperator(state, operator, 'PENDING', ctx)
  const isBusy = isJoint(configuration) || (change !== null && ctx.broken.changesOverlap !== true)
  if (isBusy) return answerOperator(state, operator, 'BUSY', ctx)
  if (m.op === 'promote' && !isMember(configuration, m.servers))
    return answerOperator(state, operator, 'NO_LEARNER', ctx)
  const goal = goalOf(configuration, m)
  if (goal.voters.length === 0) return answerOperator(state, operator, 'LAST_VOTER', ctx)
  memory.change = { ...operator, goal, isJoint: m.op === 'change', catchUp: null }
  ctx.note('changeAccepted', client, m.op, m.servers)
  const wait = reasonToWait(state, ctx)
  if (wait !== null) ctx.note('changeWaits', wait, memory.lastChangeIndex)
}

function goalOf({ voters, learners }: Members, m: AdminRequest): Members {
  const [named, learning] = [namesIn(m.servers), namesIn(m.learners)]
  const others = (ids: readonly NodeId[]) => ids.filter((id) => !named.includes(id))
  if (m.op === 'change')
    return { voters: named, outgoing: [], learners: others([...new Set([...learners, ...learning])]) }
  return {
    voters: [...others(voters), ...(m.op === 'add' || m.op === 'promote' ? named : [])],
    outgoing: [],
    learners: [...others(learners), ...(m.op === 'learner' ? named : [])],
  }
}

function namesIn(list: string): NodeId[] {
  return list === '' ? [] : list.split(', ')
}

/**
 * Returns the reason why the next configuration entry must wait, or null. Only one change may be uncommitted at a time,
 * and the leader must first commit an entry of its own term. The second rule is not in the dissertation; Ongaro added
 * it in 2015. Without that rule, two leaders can each make a single-server change to the same configuration, and end up
 * with majorities that do not overlap.
 */
function reasonToWait(state: State, ctx: RaftCtx): Reason | null {
  const { lastChangeIndex, commitIndex, configuration, transfer } = state.memory
  // Allow overlapping changes only once the leader has adopted its latest configuration entry. Otherwise, if the
  // `adoptsAtCommit` bug is also enabled, the leader would append the same entry again on every event.
  const mayOverlap = ctx.broken.changesOverlap === true && configuration.index === lastChangeIndex
  if (lastChangeIndex > commitIndex && !mayOverlap) return 'changeUncommitted'
  if (!hasCommittedInTerm(state) && ctx.broken.changesTooEarly !== true) return 'noopUncommitted'
  return transfer === null ? null : 'transferring'
}

/** Called after every event on the leader. Takes the next step of a membership change, if possible. */
export function advanceChange(state: State, ctx: RaftCtx): void {
  const { memory } = state
  if (isJoint(memory.configuration)) return leaveJoint(state, ctx)
  if (memory.lastChangeIndex <= memory.commitIndex) concludeChange(state, ctx)
  const { change, configuration } = memory
  if (change === null || isSameMembers(change.goal, configuration) || reasonToWait(state, ctx) !== null)
    return
  if (isChangeApplied(state, change)) {
    ctx.note('changeRepeated', change.client)
    return endChange(state, change, 'OK', ctx)
  }
  const newcomers =
    ctx.broken.addsUnprepared === true
      ? []
      : change.goal.voters.filter((id) => id !== ctx.id && !isVoter(configuration, id))
  const strangers = newcomers.filter((id) => !isMember(configuration, id))
  if (strangers.length > 0)
    appendConfiguration(
      state,
      { ...configuration, learners: [...configuration.learners, ...strangers] },
      'asLearners',
      ctx,
    )
  else if (newcomers.length > 0 && !haveCaughtUp(state, change, newcomers, ctx)) return
  else if (change.isJoint)
    appendConfiguration(state, { ...change.goal, outgoing: configuration.voters }, 'entersJoint', ctx, change)
  else appendConfiguration(state, change.goal, 'oneServer', ctx, change)
}

/**
 * Whether this request has already been applied, so that a late duplicate does not undo later changes. Call only after
 * all earlier changes are applied.
 */
export function isChangeApplied({ memory }: State, { client, sequenceNum }: Operator): boolean {
  return sequenceNum <= (memory.machine.changes?.[client] ?? -1)
}

/**
 * Leaves the joint configuration. Once that configuration is committed, the current leader finishes the change, even if
 * another leader started it (§4.3).
 */
function leaveJoint(state: State, ctx: RaftCtx): void {
  const { disk, memory } = state
  if (memory.lastChangeIndex > memory.commitIndex || reasonToWait(state, ctx) !== null) return
  if (ctx.broken.staysJoint === true && termAt(disk, memory.lastChangeIndex) !== disk.currentTerm) return
  appendConfiguration(state, { ...memory.configuration, outgoing: [] }, 'leavesJoint', ctx)
}

/**
 * Appends a configuration entry. If `by` is given, the entry records the operator's request id, so that later leaders
 * can deduplicate the request.
 */
function appendConfiguration(state: State, members: Members, why: Reason, ctx: RaftCtx, by?: Operator): void {
  const request = by && { clientId: by.client, sequenceNum: by.sequenceNum }
  appendToLog(state, { ...NOOP, ...request, op: 'configure', value: copyOfMembers(members) }, ctx)
  ctx.note('configurationProposed', lastLogIndex(state.disk), why)
  adoptConfiguration(state, ctx)
  trackMembers(state, lastLogIndex(state.disk), ctx)
  broadcastAppendEntries(state, ctx)
}

/**
 * Finishes a change once its configuration is committed. Removed servers are notified once. A leader that removed
 * itself steps down only at this point (§4.2.2).
 */
function concludeChange(state: State, ctx: RaftCtx): void {
  const { change, configuration, followers } = state.memory
  if (change !== null && isSameMembers(change.goal, configuration)) endChange(state, change, 'OK', ctx)
  const removed = followers.filter((id) => !isMember(configuration, id))
  const isRemoved = !isVoter(configuration, ctx.id)
  if (removed.length === 0 && !isRemoved) return
  broadcastAppendEntries(state, ctx)
  for (const id of removed) ctx.note('dismissed', id)
  untrack(state, removed)
  if (isRemoved) becomeFollower(state, ctx, 'removed', state.disk.currentTerm, ctx.id)
}

function endChange(state: State, change: Change, status: AdminReply['status'], ctx: RaftCtx): void {
  answerOperator(state, change, status, ctx)
  state.memory.change = null
}

/**
 * Whether the new servers have caught up (§4.2.1). A catch-up round ends when the new servers have every entry that the
 * leader had at the start of the round. If the round took less than an election timeout, they count as caught up,
 * because few entries are left to send. If the leader abandons the change, the new servers remain learners.
 */
function haveCaughtUp(state: State, change: Change, newcomers: readonly NodeId[], ctx: RaftCtx): boolean {
  const { disk, memory } = state
  const { electionMinUs } = ctx.settings
  const nowUs = ctx.now()
  const position = newcomers.map((id) => positionOf(state, id)).join()
  const begun = (round: number) => ({
    round,
    lastIndex: lastLogIndex(disk),
    beganUs: nowUs,
    position,
    movedUs: nowUs,
  })
  change.catchUp ??= begun(1)
  if (position !== change.catchUp.position) change.catchUp = { ...change.catchUp, position, movedUs: nowUs }
  const { round, lastIndex, beganUs, movedUs } = change.catchUp
  const isOver = newcomers.every((id) => memory.matchIndex[id]! >= lastIndex)
  const isQuick = isOver && nowUs - beganUs < electionMinUs
  if (isOver) ctx.note(isQuick ? 'caughtUp' : 'roundTooLong', newcomers.join(', '), round, nowUs - beganUs)
  if (isQuick) return true
  if (isOver ? round >= MAX_ROUNDS : nowUs - movedUs >= ctx.settings.electionMaxUs)
    endChange(state, change, 'TIMEOUT', ctx)
  else if (isOver) change.catchUp = begun(round + 1)
  return false
}

/** A string that changes whenever the follower makes replication progress. */
function positionOf({ memory }: State, id: NodeId): string {
  const progress = memory.progress[id]!
  return `${memory.matchIndex[id]} ${memory.nextIndex[id]} ${progress.mode === 'snapshot' ? progress.offset : 0}`
}
