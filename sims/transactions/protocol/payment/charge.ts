// The saga step that charges a card through an external provider. The site logs its intent, sends the charge with a
// fixed idempotency key, and waits. A timeout is not a failure: the charge may have succeeded, be in flight or be lost.
// The outcome stays unknown until the provider reports the key's status, so the site retries the charge or looks it up.
// If the step must be compensated in the meantime, the site requests a refund. The provider records the refund even if
// the charge has not arrived yet. No row is locked while the site waits for the provider. Based on Helland 2007;
// Stripe, "Designing robust and predictable APIs with idempotency".

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Event, Op, Undo } from '../messages.ts'
import { releaseLocks } from '../site/rows.ts'
import { log, setDeadline, touch } from '../site/siteLog.ts'
import { opsOf, stepName, undoName } from '../site/step.ts'
import type { PendingStep, SiteCtx, State } from '../state.ts'
import type { Payment, PaymentRecord } from './paymentState.ts'

/** The card and amount to charge through the provider, or null if the operations include no charge. */
export function chargeIn(ops: readonly Op[]): Pick<Payment, 'card' | 'amount'> | null {
  const op = ops.find(({ isCharged }) => isCharged === true)
  return op === undefined ? null : { card: op.key, amount: -op.add }
}

function paymentFor(ops: readonly Op[], wants: Payment['wants']): Payment {
  return { ...chargeIn(ops)!, wants, asks: 0, isUnknown: false, isSettled: false }
}

/** Releases the step's row locks and sends the charge or refund to the provider. */
export function startProviderCall(
  state: State,
  pendingStep: PendingStep,
  wants: Payment['wants'],
  ctx: SiteCtx,
): void {
  releaseLocks(state, pendingStep.id, opsOf(pendingStep.message), ctx)
  pendingStep.phase = 'pays'
  pendingStep.payment = paymentFor(opsOf(pendingStep.message), wants)
  touch(state, pendingStep.id)
  const isEarly = ctx.broken.chargesBeforeForce === true
  if (isEarly) sendPaymentRequest(state, pendingStep, ctx)
  if (wants === 'charge') log(state, recordOf(pendingStep), ctx)
  if (!isEarly) sendPaymentRequest(state, pendingStep, ctx)
}

/** Compensates a charge whose outcome is unknown, by requesting a refund whether or not the charge succeeded. */
export function refundUnknown(state: State, from: NodeId, message: Undo | Event, ctx: SiteCtx): void {
  const id = undoName(stepName(message.tx, message.step))
  const pendingStep: PendingStep = {
    id,
    from,
    message,
    phase: 'waits',
    values: [],
    sinceUs: ctx.now(),
    dueUs: -1,
  }
  state.memory.errands[id] = pendingStep
  ctx.note('refundsUnknown', id)
  startProviderCall(state, pendingStep, 'refund', ctx)
  pendingStep.payment!.isUnknown = true
}

function keyOf({ message }: PendingStep, { asks }: Payment, ctx: SiteCtx): string {
  const name = stepName(message.tx, message.step)
  return ctx.broken.newKeyEachTry === true && asks > 1 ? `${name}#${asks}` : name
}

/** Sends the charge or refund. Retries use the same idempotency key. */
export function sendPaymentRequest(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const payment = pendingStep.payment!
  const { card, amount, wants } = payment
  payment.asks++
  const key = keyOf(pendingStep, payment, ctx)
  ctx.note(wants === 'charge' ? 'charges' : 'refunds', key, amount, card, payment.asks)
  const message =
    wants === 'charge' ? ({ type: 'Charge', key, card, amount } as const) : ({ type: 'Refund', key } as const)
  send(state, pendingStep, message, ctx)
}

export function lookUp(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const key = keyOf(pendingStep, pendingStep.payment!, ctx)
  ctx.note('asksProvider', key)
  send(state, pendingStep, { type: 'Lookup', key }, ctx)
}

function send(
  state: State,
  pendingStep: PendingStep,
  message: Parameters<SiteCtx['send']>[1],
  ctx: SiteCtx,
): void {
  pendingStep.dueUs = setDeadline(
    state,
    'errands',
    pendingStep.id,
    ctx.now() + ctx.settings.providerTimeoutUs,
    ctx,
  )
  ctx.send(ctx.group('provider')[0]!, message)
}

type ChargeRecord = Extract<PaymentRecord, { kind: 'charging' }>

/** The intent record, with everything needed to resume the step after a crash. */
function recordOf({ id, from, message }: PendingStep): ChargeRecord {
  return { role: 'payment', kind: 'charging', tx: message.tx, isForced: true, name: id, from, message }
}

/**
 * Rebuilds a pending step whose intent was logged but whose result was not. The charge may have been made, so its
 * outcome is unknown.
 */
export function recoverChargeStep({ name, from, message }: ChargeRecord, nowUs: number): PendingStep {
  const payment = { ...paymentFor(opsOf(message), 'charge'), isUnknown: true }
  return { id: name, from, message, phase: 'pays', values: [], sinceUs: nowUs, dueUs: nowUs, payment }
}
