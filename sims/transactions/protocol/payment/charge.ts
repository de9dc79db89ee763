// The step that charges a card, where cards are kept by a provider outside. The site first puts on its log that it is about to
// charge, then asks, under a key that stays the same, and then waits. No answer is not a no: the charge may have been made, may
// be on its way, or be lost. The outcome is unknown, and stays so until the provider has said how the key stands: the site asks
// for the same charge again, or asks what became of it. An undo that comes meanwhile is a refund, which the provider keeps even
// if the charge has not come yet. No row is locked while the provider is asked.
// After Helland 2007; Stripe, "Designing robust and predictable APIs with idempotency".

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Event, Op, Undo } from '../messages.ts'
import { letGo } from '../site/rows.ts'
import { log, touch, watch } from '../site/siteLog.ts'
import { opsOf, stepName, undoName } from '../site/step.ts'
import type { PendingStep, SiteCtx, State } from '../state.ts'
import type { Payment, PaymentRecord } from './paymentState.ts'

/** What is to be taken from a card outside; null if nothing is. */
export function chargeIn(ops: readonly Op[]): Pick<Payment, 'card' | 'amount'> | null {
  const op = ops.find(({ isCharged }) => isCharged === true)
  return op === undefined ? null : { card: op.key, amount: -op.add }
}

function paymentFor(ops: readonly Op[], wants: Payment['wants']): Payment {
  return { ...chargeIn(ops)!, wants, asks: 0, isUnknown: false, isSettled: false }
}

/** Its rows are free while it is away. */
export function goToProvider(
  state: State,
  pendingStep: PendingStep,
  wants: Payment['wants'],
  ctx: SiteCtx,
): void {
  letGo(state, pendingStep.id, opsOf(pendingStep.message), ctx)
  pendingStep.phase = 'pays'
  pendingStep.payment = paymentFor(opsOf(pendingStep.message), wants)
  touch(state, pendingStep.id)
  const isEarly = ctx.broken.chargesBeforeForce === true
  if (isEarly) ask(state, pendingStep, ctx)
  if (wants === 'charge') log(state, recordOf(pendingStep), ctx)
  if (!isEarly) ask(state, pendingStep, ctx)
}

/** It is to be undone while nobody here knows whether it was done: it is given back either way. */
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
  goToProvider(state, pendingStep, 'refund', ctx)
  pendingStep.payment!.isUnknown = true
}

function keyOf({ message }: PendingStep, { asks }: Payment, ctx: SiteCtx): string {
  const name = stepName(message.tx, message.step)
  return ctx.broken.newKeyEachTry === true && asks > 1 ? `${name}#${asks}` : name
}

/** Again is the same charge: the key stays. */
export function ask(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const payment = pendingStep.payment!
  const { card, amount, wants } = payment
  payment.asks++
  const key = keyOf(pendingStep, payment, ctx)
  ctx.note(wants === 'charge' ? 'charges' : 'refunds', key, amount, card, payment.asks)
  const message =
    wants === 'charge' ? ({ type: 'Charge', key, card, amount } as const) : ({ type: 'Refund', key } as const)
  send(state, pendingStep, message, ctx)
}

/** What became of the charge? */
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
  pendingStep.dueUs = watch(state, 'errands', pendingStep.id, ctx.now() + ctx.settings.providerTimeoutUs, ctx)
  ctx.send(ctx.group('provider')[0]!, message)
}

type ChargeRecord = Extract<PaymentRecord, { kind: 'charging' }>

/** All that it takes to go on after a crash. */
function recordOf({ id, from, message }: PendingStep): ChargeRecord {
  return { role: 'payment', kind: 'charging', tx: message.tx, isForced: true, name: id, from, message }
}

/** It had put down that it would charge, and not what came of it: the charge may have been made. */
export function recovered({ name, from, message }: ChargeRecord, nowUs: number): PendingStep {
  const payment = { ...paymentFor(opsOf(message), 'charge'), isUnknown: true }
  return { id: name, from, message, phase: 'pays', values: [], sinceUs: nowUs, dueUs: nowUs, payment }
}
