// The coordinator's two phases, shared by all commit protocols. Phase one asks every participant to prepare. Phase two
// resends the decision until all required acks have arrived, and only then forgets the transaction. The protocols
// differ in how they reach the decision in between.

import type { NodeId } from '../../../../src/kit/index.ts'
import { replyToClient } from '../site/repeats.ts'
import { log, post, setDeadline, touch } from '../site/siteLog.ts'
import type { SiteCtx, State, Transaction } from '../state.ts'
import { sendOutcome } from './outcome.ts'
import { isReplicated, isThreePhase } from './protocol.ts'
import { isAcknowledged, recordOf, writersOf } from './transaction.ts'
import { isOptimistic, readersLeave } from './validation.ts'

// Phase one.

/** Asks the participants to prepare. Under presumed commit and three-phase commit, a begin record is forced first. */
export function prepare(state: State, transaction: Transaction, ctx: SiteCtx): void {
  const { tx, presumption, parts } = transaction
  const writers = writersOf(parts)
  // In three-phase commit, a recovering coordinator queries the sites in its begin record. Omit read-only participants
  // if the read-only optimization applies, because they drop out after voting.
  const isLeft = isThreePhase(ctx) && readersLeave(writers, isOptimistic(ctx), ctx)
  const sites = isLeft ? writers : parts.map(({ site }) => site)
  transaction.phase = 'votes'
  transaction.dueUs = setDeadline(state, 'deals', transaction.tx, ctx.now() + ctx.settings.voteTimeoutUs, ctx)
  ctx.note('asksToPrepare', tx, parts.length - Object.keys(transaction.votes).length)
  if ((presumption === 'commit' && !isReplicated(ctx)) || isThreePhase(ctx))
    log(state, recordOf(transaction, 'begin', true, sites), ctx)
  for (const { site } of parts.filter((part) => transaction.votes[part.site] === undefined))
    post(state, site, { type: 'Prepare', tx, presumption, isReader: !writers.includes(site) }, ctx)
}

// Phase two.

export function startPhaseTwo(state: State, transaction: Transaction, ctx: SiteCtx): void {
  const { sendGapUs } = ctx.settings
  transaction.phase = 'tells'
  reply(state, transaction, ctx)
  if (sendGapUs === 0) sendQueuedOutcomes(state, transaction, ctx)
  else transaction.dueUs = setDeadline(state, 'deals', transaction.tx, ctx.now() + sendGapUs, ctx)
}

export function reply(state: State, transaction: Transaction, ctx: SiteCtx): void {
  if (transaction.client !== null) replyToClient(state, transaction.client, transaction.request, ctx)
}

/** Sends the outcome to all queued sites at once, or to the next one if `sendGapUs` is set. */
export function sendQueuedOutcomes(state: State, transaction: Transaction, ctx: SiteCtx): void {
  const { sendGapUs, resendUs } = ctx.settings
  for (const site of transaction.queue.splice(0, sendGapUs === 0 ? transaction.queue.length : 1))
    notifySite(state, transaction, site, ctx)
  const isAll = transaction.queue.length === 0
  transaction.dueUs = setDeadline(
    state,
    'deals',
    transaction.tx,
    ctx.now() + (isAll ? resendUs : sendGapUs),
    ctx,
  )
  if (isAll && isForgettable(transaction, ctx)) forget(state, transaction, ctx)
}

function notifySite(state: State, transaction: Transaction, site: NodeId, ctx: SiteCtx): void {
  ctx.note('tells', transaction.tx, site, transaction.outcome)
  sendOutcome(state, site, transaction, transaction.outcome, ctx)
}

/**
 * Whether the coordinator must retain the outcome until all sites have acked. No acks are needed for the presumed
 * outcome.
 */
function needsAcks({ presumption, outcome }: Transaction, ctx: SiteCtx): boolean {
  // No acks are needed, because the Raft cluster stores decisions permanently.
  if (isReplicated(ctx)) return false
  return presumption === 'nothing' || presumption !== outcome
}

function isForgettable(transaction: Transaction, ctx: SiteCtx): boolean {
  if (!needsAcks(transaction, ctx)) return true
  if (ctx.broken.forgetsCommit === true && transaction.outcome === 'commit') return true
  return isAcknowledged(transaction)
}

/** Discards the transaction. Later inquiries get the presumed outcome. */
export function forget(state: State, transaction: Transaction, ctx: SiteCtx): void {
  ctx.note('forgets', transaction.tx, transaction.outcome)
  if (needsAcks(transaction, ctx)) log(state, recordOf(transaction, 'end', false, []), ctx)
  delete state.memory.deals[transaction.tx]
  touch(state, transaction.tx)
}
