// Leadership transfer on the leader (dissertation §3.10). The leader stops accepting commands, brings the target server
// up to date, and tells the target to start an election immediately. If the leader's term has not ended after an
// election timeout, the leader aborts the transfer.

import type { NodeId } from '../../../src/kit/index.ts'
import { entryAt, lastLogIndex } from './log.ts'
import type { TransferIds } from './machine.ts'
import { isChangeApplied } from './membership.ts'
import type { AdminReply, AdminRequest } from './messages.ts'
import { sendTo } from './progress.ts'
import { answerOperator } from './roles.ts'
import type { Operator, RaftCtx, State, Transfer } from './state.ts'

/**
 * One unanswered heartbeat round is tolerated, because a healthy follower may not have replied to the latest round yet.
 */
const MAX_UNANSWERED_ROUNDS = 1

export function onTransferRequest(state: State, client: NodeId, m: AdminRequest, ctx: RaftCtx): void {
  const { configuration, transfer } = state.memory
  const operator = { client, sequenceNum: m.sequenceNum }
  const target = m.servers
  if (wasTransferred(state, operator)) answerOperator(state, operator, 'OK', ctx)
  else if (transfer !== null)
    answerOperator(state, operator, transfer.target === target ? 'PENDING' : 'BUSY', ctx)
  else if (target === ctx.id) answerOperator(state, operator, 'OK', ctx)
  else if (configuration.voters.includes(target)) beginTransfer(state, target, operator, ctx)
  else answerOperator(state, operator, 'NO_VOTER', ctx)
}

/**
 * Whether this transfer request has already completed. The new leader records the request id in its first log entry, so
 * that a retry or late duplicate cannot transfer leadership again.
 */
function wasTransferred({ disk, memory }: State, { client, sequenceNum }: Operator): boolean {
  const covers = (ids?: TransferIds) => sequenceNum <= (ids?.transfers[client] ?? -1)
  for (let index = lastLogIndex(disk); index > memory.lastApplied; index--)
    if (covers(entryAt(disk, index).$meta)) return true
  return covers(memory.machine.$meta)
}

/** Starts a transfer to the most up-to-date voter. Used when the leader cannot continue. */
export function transferToBest(state: State, ctx: RaftCtx): void {
  const { configuration, matchIndex, ackedRound } = state.memory
  const [best] = configuration.voters
    .filter((id) => id !== ctx.id)
    .sort((a, b) => matchIndex[b]! - matchIndex[a]! || ackedRound[b]! - ackedRound[a]!)
  if (best !== undefined) beginTransfer(state, best, null, ctx)
}

function beginTransfer(state: State, target: NodeId, operator: Operator | null, ctx: RaftCtx): void {
  const lacks = lastLogIndex(state.disk) - state.memory.matchIndex[target]!
  state.memory.transfer = { target, operator, isSent: false }
  ctx.note('transferBegins', target, lacks)
  ctx.setTimer('transfer', ctx.settings.electionMaxUs)
  if (lacks > 0 && ctx.broken.transfersEarly !== true) sendTo(state, target, ctx)
}

/** Advances a leadership transfer. Called after every event on the leader while the transfer is in progress. */
export function advanceTransfer(state: State, ctx: RaftCtx): void {
  const { disk, memory } = state
  const { transfer } = memory
  if (transfer === null) return
  if (blocksRemoval(state, transfer)) {
    ctx.note('transferCanceled', transfer.target)
    return abortTransfer(state, transfer, 'NO_VOTER', ctx)
  }
  if (transfer.isSent) return
  const lacks = lastLogIndex(disk) - memory.matchIndex[transfer.target]!
  if (lacks > 0 && ctx.broken.transfersEarly !== true) return
  transfer.isSent = true
  memory.hasSentTimeoutNow = true
  ctx.note(lacks > 0 ? 'timeoutNowEarly' : 'timeoutNowSent', transfer.target, lacks)
  const { operator } = transfer
  const request = operator && { $meta: { transfers: { [operator.client]: operator.sequenceNum } } }
  ctx.send(transfer.target, { type: 'TimeoutNow', term: disk.currentTerm, ...request })
}

/**
 * Whether a membership change is waiting to remove the transfer's target, and that target is unresponsive. The transfer
 * is then canceled, because it blocks writes and membership changes.
 */
function blocksRemoval(state: State, { target }: Transfer): boolean {
  const { change, round, ackedRound } = state.memory
  if (change === null || change.goal.voters.includes(target) || isChangeApplied(state, change)) return false
  return round - ackedRound[target]! > MAX_UNANSWERED_ROUNDS
}

export function onTransferTimer(state: State, ctx: RaftCtx): void {
  const { transfer } = state.memory
  if (transfer === null) return
  ctx.note('transferAbandoned', transfer.target, state.disk.currentTerm)
  abortTransfer(state, transfer, 'TIMEOUT', ctx)
}

function abortTransfer(
  state: State,
  { operator }: Transfer,
  status: AdminReply['status'],
  ctx: RaftCtx,
): void {
  if (operator !== null) answerOperator(state, operator, status, ctx)
  ctx.clearTimer('transfer')
  state.memory.transfer = null
}
