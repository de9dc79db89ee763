// Handles the payment provider's reply, or a timeout, for a saga step.

import type { NodeId } from '../../../../src/kit/index.ts'
import { lookUp, sendPaymentRequest } from '../payment/charge.ts'
import type { ProviderReply } from '../payment/providerMessages.ts'
import { touch } from '../site/siteLog.ts'
import { stepName, undoName } from '../site/step.ts'
import type { PendingStep, SiteCtx, State } from '../state.ts'
import { bookPayment, conclude, refuse } from './steps.ts'

/** Handles a provider timeout. A refund is simply retried; for a charge, the outcome is now unknown. */
export function onProviderTimeout(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const payment = pendingStep.payment!
  if (payment.wants === 'refund') return sendPaymentRequest(state, pendingStep, ctx)
  payment.isUnknown = true
  touch(state, pendingStep.id)
  ctx.note('outcomeUnknown', pendingStep.id, payment.card, payment.asks)
  const { unknownBy } = ctx.settings
  if (unknownBy === 'again') return sendPaymentRequest(state, pendingStep, ctx)
  if (unknownBy === 'failed') return giveUp(state, pendingStep, 'takesForFailed', ctx)
  lookUp(state, pendingStep, ctx)
}

function giveUp(
  state: State,
  pendingStep: PendingStep,
  code: 'takesForFailed' | 'takesForNever',
  ctx: SiteCtx,
): void {
  ctx.note(code, pendingStep.id, pendingStep.payment!.card)
  turnDown(state, pendingStep, 'unheard', ctx)
}

function turnDown(state: State, pendingStep: PendingStep, why: string, ctx: SiteCtx): void {
  pendingStep.payment!.isUnknown = false
  pendingStep.why = why
  refuse(state, pendingStep, why, ctx)
}

export function onChargeReply(state: State, from: NodeId, m: ProviderReply, ctx: SiteCtx): void {
  const pendingStep = pendingStepFor(state, m)
  if (pendingStep === undefined) return ctx.note('toldLate', from, m.key, m.standing)
  const { wants, isUnknown } = pendingStep.payment!
  touch(state, pendingStep.id)
  ctx.note(isUnknown ? 'reconciles' : 'heardProvider', from, m.key, m.standing)
  if (wants === 'refund' || m.standing === 'captured') return settle(state, pendingStep, ctx)
  if (m.standing !== 'none') return turnDown(state, pendingStep, 'declined', ctx)
  // The provider has no record of the charge, but the charge request may still be in flight. Only a retry with the same
  // idempotency key gives a definite result.
  if (ctx.broken.lookupIsFinal === true) return giveUp(state, pendingStep, 'takesForNever', ctx)
  sendPaymentRequest(state, pendingStep, ctx)
}

/** The step that is waiting for this provider reply, if any. */
function pendingStepFor({ memory }: State, { key, asked }: ProviderReply): PendingStep | undefined {
  const name = key.split('#')[0]!
  const pendingStep = memory.errands[asked === 'refund' ? undoName(name) : name]
  return pendingStep?.phase === 'pays' ? pendingStep : undefined
}

/**
 * Updates the site's rows after the provider has moved the money. A refund changes no rows if the site never recorded
 * the charge.
 */
function settle(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { payment, message } = pendingStep
  Object.assign(payment!, { isUnknown: false, isSettled: true })
  pendingStep.dueUs = -1
  const isBooked = state.memory.steps[stepName(message.tx, message.step)] === 'done'
  if (payment!.wants === 'refund' && !isBooked) conclude(state, pendingStep, 'undone', [], ctx)
  else bookPayment(state, pendingStep, ctx)
}
