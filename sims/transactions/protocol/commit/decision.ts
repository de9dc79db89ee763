// The decision rule of the two-phase commit coordinator: commit if all participants voted yes, and abort as soon as any
// participant does not. The decision takes effect only once the decision record is on disk.

import { isPaxosCommit, isReplicated } from '../phases/protocol.ts'
import { recordOf, settle } from '../phases/transaction.ts'
import { reply, startPhaseTwo } from '../phases/twoPhases.ts'
import { log, post } from '../site/siteLog.ts'
import type { SiteCtx, State, Transaction } from '../state.ts'
import { confirmAbort, proposeCommit } from './replicated.ts'

/** Decides to commit after all votes are in. The decision takes effect once it is on disk. */
export function decideCommit(state: State, transaction: Transaction, ctx: SiteCtx): void {
  const sites = transaction.parts.map(({ site }) => site).filter((site) => transaction.votes[site] === 'yes')
  transaction.tell = sites
  transaction.queue = [...sites]
  transaction.dueUs = -1
  if (sites.length === 0) return finishReadOnly(state, transaction, ctx)
  transaction.phase = 'decides'
  if (isReplicated(ctx)) return proposeCommit(state, transaction.tx, ctx)
  settle(state, transaction, 'commit', '')
  ctx.note('decides', transaction.tx, 'commit', sites.length)
  if (ctx.broken.tellsBeforeForce === true) {
    startPhaseTwo(state, transaction, ctx)
    return log(state, recordOf(transaction, 'commit', true, sites), ctx)
  }
  log(state, recordOf(transaction, 'commit', true, sites), ctx)
  post(state, ctx.id, { type: 'Logged', tx: transaction.tx }, ctx)
}

/** Finishes a read-only transaction, which needs no second phase. */
function finishReadOnly(state: State, transaction: Transaction, ctx: SiteCtx): void {
  ctx.note('onlyRead', transaction.tx)
  if (transaction.presumption === 'commit' && !isReplicated(ctx))
    log(state, recordOf(transaction, 'commit', false, []), ctx)
  settle(state, transaction, 'commit', '')
  reply(state, transaction, ctx)
  delete state.memory.deals[transaction.tx]
}

/**
 * Decides to abort. Notifies the participants that voted yes, and also those whose vote has not arrived, since that
 * vote may be yes.
 */
export function decideAbort(state: State, transaction: Transaction, why: string, ctx: SiteCtx): void {
  // Under Paxos Commit, only a read-only transaction gets here, so no participant is prepared.
  if (isPaxosCommit(ctx)) return cancel(state, transaction, why, ctx)
  const { parts, votes } = transaction
  const sites = parts.map(({ site }) => site).filter((site) => (votes[site] ?? 'yes') === 'yes')
  transaction.tell = sites
  transaction.queue = [...sites]
  transaction.phase = 'decides'
  transaction.dueUs = -1
  settle(state, transaction, 'abort', why)
  if (isReplicated(ctx)) confirmAbort(state, transaction, ctx)
  ctx.note('decides', transaction.tx, 'abort', sites.length)
  if (transaction.presumption === 'nothing' && !isReplicated(ctx))
    log(state, recordOf(transaction, 'abort', true, sites), ctx)
  post(state, ctx.id, { type: 'Logged', tx: transaction.tx }, ctx)
}

/** Aborts before any participant is prepared, and tells the participants to discard their work. */
export function cancel(state: State, transaction: Transaction, why: string, ctx: SiteCtx): void {
  ctx.note('cancels', transaction.tx, why)
  for (const { site } of transaction.parts) post(state, site, { type: 'Cancel', tx: transaction.tx }, ctx)
  settle(state, transaction, 'abort', why)
  if (isReplicated(ctx)) confirmAbort(state, transaction, ctx)
  if (transaction.council !== undefined) log(state, recordOf(transaction, 'abort', false, []), ctx)
  reply(state, transaction, ctx)
  delete state.memory.deals[transaction.tx]
}
