// The coordinator's side of three-phase commit. It runs the pre-commit phase and, after a crash, finds out which
// outcome the participants reached.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { PreAck } from '../messages.ts'
import { isThreePhase } from '../phases/protocol.ts'
import { isAcknowledged, recordOf, settle } from '../phases/transaction.ts'
import { log, post, setDeadline, touch } from '../site/siteLog.ts'
import type { Outcome, SiteCtx, State, Transaction } from '../state.ts'
import { decideCommit } from './decision.ts'

export function preCommit(state: State, transaction: Transaction, ctx: SiteCtx): void {
  const sites = transaction.parts.map(({ site }) => site).filter((site) => transaction.votes[site] === 'yes')
  if (sites.length === 0) return decideCommit(state, transaction, ctx)
  transaction.phase = 'precommits'
  transaction.dueUs = setDeadline(state, 'deals', transaction.tx, ctx.now() + ctx.settings.voteTimeoutUs, ctx)
  ctx.note('tellsItWillCommit', transaction.tx, sites.length)
  for (const site of sites) post(state, site, { type: 'PreCommit', tx: transaction.tx }, ctx)
}

export function onPreAck(state: State, from: NodeId, { tx }: PreAck, ctx: SiteCtx): void {
  const transaction = state.memory.deals[tx]
  if (transaction?.phase !== 'precommits') return ctx.note('notMine', from, tx, 'pre-ack')
  transaction.acks[from] = true
  touch(state, tx)
  const left = transaction.parts.filter(
    ({ site }) => transaction.votes[site] === 'yes' && transaction.acks[site] === undefined,
  ).length
  ctx.note('heardPreAck', from, tx, left)
  if (left === 0) commitAfterPreCommit(state, transaction, ctx)
}

/**
 * Commits after the pre-commit phase. Under the crash-only model, a participant that has not acked is down and will
 * learn of the commit when it restarts.
 */
export function commitAfterPreCommit(state: State, transaction: Transaction, ctx: SiteCtx): void {
  transaction.acks = {}
  decideCommit(state, transaction, ctx)
}

/**
 * Adopts the outcome that the participants reached while the coordinator was down, and acknowledges answers that arrive
 * after it has committed. Returns false if the node must handle the message as a participant.
 */
export function onLearned(state: State, from: NodeId, tx: string, outcome: Outcome, ctx: SiteCtx): boolean {
  const transaction = state.memory.deals[tx]
  if (transaction?.phase === 'asks') {
    ctx.note('learns', tx, outcome, from)
    conclude(state, transaction, outcome, ctx)
    return true
  }
  if (from === ctx.id || !isThreePhase(ctx) || !hasCommittedAsCoordinator(state, tx)) return false
  // A participant that took over resends the outcome until it is acknowledged.
  ctx.note('knowsAlready', tx, 'commit')
  post(state, from, { type: 'Ack', tx }, ctx)
  return true
}

/** Whether this node committed `tx` as its coordinator, and knows nothing of it as a participant. */
function hasCommittedAsCoordinator({ memory }: State, tx: string): boolean {
  if (memory.tasks[tx] !== undefined || memory.decided[tx] !== undefined) return false
  const known = memory.deals[tx] ?? Object.values(memory.requests).find((each) => each.tx === tx)
  return known?.outcome === 'commit'
}

/**
 * Logs an outcome determined during recovery, then sends the outcome to all participants that may still be in doubt.
 */
function conclude(state: State, transaction: Transaction, outcome: Outcome, ctx: SiteCtx): void {
  transaction.phase = 'decides'
  transaction.dueUs = -1
  settle(state, transaction, outcome, outcome === 'commit' ? '' : 'restarted')
  log(state, recordOf(transaction, outcome, true, transaction.tell), ctx)
  post(state, ctx.id, { type: 'Logged', tx: transaction.tx }, ctx)
}

/**
 * Handles a report that a participant has restarted and is in doubt. If all participants report this, then none of them
 * has committed and none will finish the transaction on its own, so the coordinator aborts. See Skeen 1981 on total
 * failure.
 */
export function onRecovered(state: State, from: NodeId, tx: string, ctx: SiteCtx): boolean {
  const transaction = state.memory.deals[tx]
  if (transaction?.phase !== 'asks') return false
  transaction.acks[from] = true
  touch(state, tx)
  ctx.note('heardStanding', from, tx, 'recovered')
  if (isAcknowledged(transaction)) {
    ctx.note('allWereDown', tx, transaction.tell.length)
    transaction.acks = {}
    conclude(state, transaction, 'abort', ctx)
  }
  return true
}

export function askSites(state: State, transaction: Transaction, ctx: SiteCtx): void {
  const { tx, presumption, tell: sites } = transaction
  transaction.dueUs = setDeadline(state, 'deals', transaction.tx, ctx.now() + ctx.settings.resendUs, ctx)
  ctx.note('asksSites', tx, sites.length)
  for (const site of sites) post(state, site, { type: 'Inquiry', tx, presumption, asks: 'peer' }, ctx)
}
