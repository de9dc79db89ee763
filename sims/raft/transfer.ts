// Leadership transfer, the leader's side (dissertation §3.10): it takes no more commands, brings the target up to date, and
// tells it to start an election at once. If that does not end its term within an election timeout, it leads on.

import type { NodeId } from '../../src/engine/process.ts'
import { lastLogIndex } from './log.ts'
import type { AdminRequest } from './messages.ts'
import { sendTo } from './progress.ts'
import { answerOperator } from './roles.ts'
import { type Operator, type RaftCtx, type State, settingsOf } from './state.ts'

export function onTransferRequest(state: State, client: NodeId, m: AdminRequest, ctx: RaftCtx): void {
  const { configuration, transfer } = state.memory
  const operator = { client, sequenceNum: m.sequenceNum }
  const target = m.servers
  if (transfer !== null) answerOperator(state, operator, transfer.target === target ? 'PENDING' : 'BUSY', ctx)
  else if (target === ctx.id) answerOperator(state, operator, 'OK', ctx)
  else if (configuration.voters.includes(target)) beginTransfer(state, target, operator, ctx)
  else answerOperator(state, operator, 'NO_VOTER', ctx)
}

/** A leader that cannot go on makes way for the voter that has most of its log. */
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
  ctx.setTimer('transfer', settingsOf(ctx).electionMaxUs)
  if (lacks > 0 && ctx.broken.transfersEarly !== true) sendTo(state, target, ctx)
}

/** After every event of a leader that transfers. */
export function advanceTransfer({ disk, memory }: State, ctx: RaftCtx): void {
  const { transfer } = memory
  if (transfer === null || transfer.isSent) return
  const lacks = lastLogIndex(disk) - memory.matchIndex[transfer.target]!
  if (lacks > 0 && ctx.broken.transfersEarly !== true) return
  transfer.isSent = true
  memory.hasSentTimeoutNow = true
  ctx.note(lacks > 0 ? 'timeoutNowEarly' : 'timeoutNowSent', transfer.target, lacks)
  ctx.send(transfer.target, { type: 'TimeoutNow', term: disk.currentTerm })
}

export function onTransferTimer(state: State, ctx: RaftCtx): void {
  const { transfer } = state.memory
  if (transfer === null) return
  ctx.note('transferAbandoned', transfer.target, state.disk.currentTerm)
  if (transfer.operator !== null) answerOperator(state, transfer.operator, 'TIMEOUT', ctx)
  state.memory.transfer = null
}
