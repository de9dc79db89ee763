// Handles the payment provider's reply, or a timeout, at a participant that needs a payment authorization before it can
// vote.

import type { NodeId } from '../../../../src/kit/index.ts'
import { lookUp, sendHoldRequest, settle } from '../payment/hold.ts'
import type { Hold } from '../payment/paymentState.ts'
import type { ProviderReply } from '../payment/providerMessages.ts'
import { touch } from '../site/siteLog.ts'
import type { SiteCtx, State } from '../state.ts'
import { castVote, voteNo } from './participant.ts'

/**
 * Handles a provider timeout. If the request was an authorization, its outcome is now unknown. A capture or a release
 * of the hold is simply retried.
 */
export function onHoldDue(state: State, hold: Hold, ctx: SiteCtx): void {
  if (hold.wants !== 'hold') return sendHoldRequest(state, hold, ctx)
  const { unknownBy } = ctx.settings
  hold.isUnknown = true
  ctx.note('holdUnknown', hold.key, hold.card, hold.asks)
  if (unknownBy === 'again') return sendHoldRequest(state, hold, ctx)
  if (unknownBy === 'failed') return dropHoldAndVoteNo(state, hold, 'takesForFailed', 'unheard', ctx)
  lookUp(state, hold, ctx)
}

export function onHoldReply(state: State, from: NodeId, m: ProviderReply, ctx: SiteCtx): void {
  const hold = state.memory.holds[m.key.split('#')[0]!]
  if (hold === undefined || !isExpectedReply(hold, m)) return ctx.note('toldLate', from, m.key, m.standing)
  ctx.note(hold.isUnknown ? 'reconciles' : 'heardProvider', from, m.key, m.standing)
  if (hold.wants !== 'hold') return settle(state, hold, ctx)
  if (m.standing === 'onHold') return onHeld(state, hold, ctx)
  if (m.standing !== 'none') return dropHoldAndVoteNo(state, hold, null, 'declined', ctx)
  // The provider has no record of the charge, but the charge request may still be in flight. Only a retry with the same
  // idempotency key gives a definite result.
  if (ctx.broken.lookupIsFinal === true)
    return dropHoldAndVoteNo(state, hold, 'takesForNever', 'unheard', ctx)
  sendHoldRequest(state, hold, ctx)
}

function isExpectedReply({ wants, isHeld, dueUs }: Hold, { asked }: ProviderReply): boolean {
  if (wants === 'hold') return !isHeld && dueUs >= 0 && (asked === 'charge' || asked === 'lookup')
  return asked === (wants === 'capture' ? 'capture' : 'refund')
}

function onHeld(state: State, hold: Hold, ctx: SiteCtx): void {
  Object.assign(hold, { isHeld: true, isUnknown: false, dueUs: -1 })
  const task = state.memory.tasks[hold.tx]
  touch(state, hold.tx)
  if (task?.phase === 'worked') castVote(state, task, ctx)
}

/**
 * Drops the authorization and votes no. The provider is not asked to release any money, because the site believes that
 * none is on hold.
 */
function dropHoldAndVoteNo(
  state: State,
  hold: Hold,
  code: 'takesForFailed' | 'takesForNever' | null,
  why: string,
  ctx: SiteCtx,
): void {
  if (code !== null) ctx.note(code, hold.key, hold.card)
  settle(state, hold, ctx)
  const task = state.memory.tasks[hold.tx]
  if (task?.phase !== 'worked') return
  ctx.note('votesNo', hold.tx, why, '')
  voteNo(state, task, why, ctx)
}
