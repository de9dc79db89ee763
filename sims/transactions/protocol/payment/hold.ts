// Payment authorization under two-phase commit. A provider cannot vote, so the site uses authorize and capture: the
// provider places a hold on the money before the site votes, and the site captures the hold on commit or voids the hold
// on abort. The site logs its intent first, votes yes only once the hold is confirmed, and retries the capture or void
// until that call succeeds. While the hold's outcome is unknown, the site has not voted and its rows stay locked.

import { log, setDeadline, touch } from '../site/siteLog.ts'
import type { Outcome, SiteCtx, State, Task } from '../state.ts'
import { chargeIn } from './charge.ts'
import type { Hold, PaymentRecord } from './paymentState.ts'

/**
 * Whether the task's payment, if any, is authorized. The first call requests the hold and returns false, so the vote
 * must wait.
 */
export function isAuthorised(state: State, task: Task, ctx: SiteCtx): boolean {
  const charge = ctx.group('provider').length > 0 ? chargeIn(task.ops) : null
  if (charge === null) return true
  const hold = state.memory.holds[task.tx]
  if (hold === undefined) begin(state, task.tx, charge, ctx)
  return hold?.isHeld === true
}

function begin(state: State, tx: string, charge: Pick<Hold, 'card' | 'amount'>, ctx: SiteCtx): void {
  const { card, amount } = charge
  const hold: Hold = {
    tx,
    key: tx,
    card,
    amount,
    wants: 'hold',
    asks: 0,
    isHeld: false,
    isUnknown: false,
    dueUs: -1,
  }
  state.memory.holds[tx] = hold
  const isEarly = ctx.broken.chargesBeforeForce === true
  if (isEarly) sendHoldRequest(state, hold, ctx)
  log(state, { role: 'payment', kind: 'holding', tx, isForced: true, name: tx, card, amount }, ctx)
  if (!isEarly) sendHoldRequest(state, hold, ctx)
}

export function sendHoldRequest(state: State, hold: Hold, ctx: SiteCtx): void {
  hold.asks++
  const { tx, card, amount, wants, asks } = hold
  if (wants === 'hold' && asks > 1 && ctx.broken.newKeyEachTry === true) hold.key = `${tx}#${asks}`
  const { key } = hold
  ctx.note(NOTE_OF[wants], key, amount, card, asks)
  if (wants === 'hold') send(state, hold, { type: 'Charge', key, card, amount, isHold: true }, ctx)
  else send(state, hold, { type: wants === 'capture' ? 'Capture' : 'Refund', key }, ctx)
}

const NOTE_OF = { hold: 'holds', capture: 'captures', void: 'voids' } as const

export function lookUp(state: State, hold: Hold, ctx: SiteCtx): void {
  ctx.note('asksProvider', hold.key)
  send(state, hold, { type: 'Lookup', key: hold.key }, ctx)
}

function send(state: State, hold: Hold, message: Parameters<SiteCtx['send']>[1], ctx: SiteCtx): void {
  touch(state, hold.tx)
  hold.dueUs = setDeadline(state, 'holds', hold.tx, ctx.now() + ctx.settings.providerTimeoutUs, ctx)
  ctx.send(ctx.group('provider')[0]!, message)
}

/**
 * Marks the hold as settled. The log record is not forced to disk, because the provider call can safely be repeated.
 */
export function settle(state: State, { tx, card, amount }: Hold, ctx: SiteCtx): void {
  delete state.memory.holds[tx]
  log(state, { role: 'payment', kind: 'settled', tx, isForced: false, name: tx, card, amount }, ctx)
}

/** Captures the hold if the transaction committed, and voids it otherwise. */
export function closeHold(state: State, tx: string, outcome: Outcome | undefined, ctx: SiteCtx): void {
  const hold = state.memory.holds[tx]
  if (hold === undefined) return
  Object.assign(hold, { wants: outcome === 'commit' ? 'capture' : 'void', isUnknown: false, asks: 0 })
  sendHoldRequest(state, hold, ctx)
}

// Crash recovery.

export function recoveredHold({ tx, card, amount }: HoldRecord): Hold {
  return { tx, key: tx, card, amount, wants: 'hold', asks: 0, isHeld: true, isUnknown: false, dueUs: -1 }
}

export type HoldRecord = Extract<PaymentRecord, { kind: 'holding' | 'settled' }>

/**
 * Resumes a hold after a restart. The hold stays open if the transaction is in doubt, is captured if the transaction
 * committed, and is voided otherwise.
 */
export function resumeHold(
  hold: Hold,
  isInDoubt: boolean,
  outcome: Outcome | undefined,
  nowUs: number,
): void {
  if (isInDoubt) return
  Object.assign(hold, { wants: outcome === 'commit' ? 'capture' : 'void', dueUs: nowUs })
}
