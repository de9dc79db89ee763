// Saga steps at a site. Each step is a local transaction: it takes its locks, changes its rows, and becomes visible
// once it is on disk, without waiting for the other steps. The log records which steps and compensations have run, so
// each takes effect only once even if it is retried. A compensation that arrives before its step leaves a tombstone, so
// that the late step is rejected. Based on Garcia-Molina and Salem 1987; the idempotence follows Helland 2007.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Event, Op, ReadValue, Step, Undo } from '../messages.ts'
import { chargeIn, refundUnknown, startProviderCall } from '../payment/charge.ts'
import { acquire, firstMissingLock, holderOf } from '../site/locks.ts'
import {
  apply,
  effectsOf,
  firstReservedRow,
  firstRowBelowMinimum,
  keysOf,
  modeOf,
  releaseLocks,
  valueIn,
} from '../site/rows.ts'
import { log, post, setDeadline, touch } from '../site/siteLog.ts'
import { isUndo, opsOf, type StepRequest, stepName, undoName } from '../site/step.ts'
import type { Effect, PendingStep, SiteCtx, State, StepRecord } from '../state.ts'
import { acknowledgeDuplicate, acknowledgeEvent, addToOutbox, eventAfter, sendFromOutbox } from './outbox.ts'

function readIn(state: State, ops: readonly Op[]): readonly ReadValue[] {
  const read = ops.filter(({ kind }) => kind === 'read' || kind === 'hold')
  return read.map(({ key }) => ({ key, value: valueIn(state, key) }))
}

// Execution of saga steps.

export function onStep(state: State, from: NodeId, m: Step | Event, ctx: SiteCtx): void {
  const { memory } = state
  const name = stepName(m.tx, m.step)
  const known = memory.steps[name]
  if (memory.errands[name] !== undefined) return ctx.note('stepAgain', from, name, 'underWay')
  if (known !== undefined && !(known === 'done' && ctx.broken.noStepKey === true)) {
    ctx.note('stepAgain', from, name, known)
    if (m.type === 'Event') return acknowledgeDuplicate(state, from, m, ctx)
    // For a retried step, reading the rows again is safe: rows under this saga's semantic lock have not changed.
    return answerFor(state, from, m, known === 'done' ? '' : known, readIn(state, opsOf(m)), ctx)
  }
  begin(state, name, from, m, ctx)
}

function begin(state: State, id: string, from: NodeId, message: StepRequest, ctx: SiteCtx): void {
  const { memory } = state
  const sinceUs = ctx.now()
  const dueUs = isUndo(message)
    ? -1
    : setDeadline(state, 'errands', id, sinceUs + ctx.settings.lockTimeoutUs, ctx)
  const pendingStep: PendingStep = { id, from, message, phase: 'waits', values: [], sinceUs, dueUs }
  memory.errands[id] = pendingStep
  lock(state, pendingStep, ctx)
}

function lock(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { memory } = state
  const { id, message } = pendingStep
  const sinceUs = ctx.now()
  const ops = opsOf(message)
  touch(state, id)
  for (const key of keysOf(ops)) acquire(memory.locks, key, { tx: id, mode: modeOf(ops, key), sinceUs })
  const missing = firstMissingLock(memory.locks, id, keysOf(ops))
  if (missing === undefined) carryOut(state, pendingStep, ctx)
  else ctx.note('stepWaits', id, missing, holderOf(memory.locks, missing))
}

/** Resumes a waiting step after a lock was released, if the step now holds all its locks. */
export function wake(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { id, message, phase } = pendingStep
  if (phase === 'waits' && firstMissingLock(state.memory.locks, id, keysOf(opsOf(message))) === undefined)
    carryOut(state, pendingStep, ctx)
}

function carryOut(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { message, payment } = pendingStep
  const ops = opsOf(message)
  const undo = isUndo(message)
  const isPaid = payment?.isSettled === true
  if (!isPaid && firstReservedRow(state, ops, message.tx) !== null)
    return onSemanticLockConflict(state, pendingStep, ctx)
  const effects = effectsOf(state, ops, message.tx, undo ? -1 : 1, ctx.broken.noSemanticLock !== true)
  if (isPaid) return change(state, pendingStep, effects, ctx)
  pendingStep.values = undo ? [] : readIn(state, ops)
  if (!undo && firstRowBelowMinimum(ops, effects) !== null) return refuse(state, pendingStep, 'tooFew', ctx)
  if (!undo && effects.length > 0 && failsAtRandom(ops, ctx))
    return refuse(state, pendingStep, 'unwilling', ctx)
  if (chargeIn(ops) !== null) return startProviderCall(state, pendingStep, undo ? 'refund' : 'charge', ctx)
  change(state, pendingStep, effects, ctx)
}

function change(state: State, pendingStep: PendingStep, effects: readonly Effect[], ctx: SiteCtx): void {
  const { message } = pendingStep
  const undo = isUndo(message)
  ctx.note(undo ? 'undoes' : 'does', stepName(message.tx, message.step), keysOf(opsOf(message)).length)
  apply(state, message.tx, effects)
  conclude(state, pendingStep, undo ? 'undone' : 'done', effects, ctx)
}

/** Reacquires the step's locks to record a payment that the provider has made. The step can no longer be rejected. */
export function bookPayment(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  pendingStep.phase = 'waits'
  lock(state, pendingStep, ctx)
}

/**
 * Handles a step that needs a row that another saga has reserved with a semantic lock. Under orchestration the step is
 * retried later. Under choreography it is rejected.
 */
function onSemanticLockConflict(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { from, message } = pendingStep
  const ops = opsOf(message)
  const key = firstReservedRow(state, ops, message.tx)!
  ctx.note('rowIsHeld', pendingStep.id, key, state.memory.rows[key]?.holder ?? '')
  if (message.type === 'Event' && message.kind === 'do') return refuse(state, pendingStep, 'held', ctx)
  finish(state, pendingStep, ctx)
  if (message.type !== 'Event') answerFor(state, from, message, 'held', [], ctx)
}

/**
 * Whether the step fails at random. If the saga has a pivot step, steps without minimum-value checks are retriable and
 * never fail.
 */
function failsAtRandom(ops: readonly Op[], ctx: SiteCtx): boolean {
  const { stepFails } = ctx.settings
  const isRetriable = ctx.settings.pivot !== 'none' && ops.every(({ least }) => least === null)
  if (stepFails === 0 || isRetriable) return false
  // Version 1 of the random streams gives two sites correlated first values, so discard one value before each draw.
  if (ctx.dice === 1) ctx.random('step fails')
  return ctx.random('step fails') < stepFails
}

/** Logs the step's change and its follow-up event in one record. The locks are released once the record is on disk. */
export function conclude(
  state: State,
  pendingStep: PendingStep,
  kind: 'done' | 'undone' | 'refused',
  effects: readonly Effect[],
  ctx: SiteCtx,
): void {
  const { message, values } = pendingStep
  pendingStep.phase = 'writes'
  pendingStep.dueUs = -1
  touch(state, pendingStep.id)
  // Under orchestration, a read-only step needs no log record, because it can safely be repeated.
  if (effects.length > 0 || kind !== 'done' || message.type === 'Event') {
    state.memory.steps[stepName(message.tx, message.step)] = kind
    log(state, recordOf(pendingStep, kind, effects, ctx), ctx)
    if (message.type === 'Event') addToOutbox(state, eventAfter(message, kind, values, pendingStep.why))
  }
  post(state, ctx.id, { type: 'Logged', tx: pendingStep.id }, ctx)
}

function recordOf(
  { message, values, why }: PendingStep,
  kind: StepRecord['kind'],
  effects: readonly Effect[],
  ctx: SiteCtx,
): StepRecord {
  const { tx, step } = message
  const isKept = message.type === 'Event' && ctx.broken.noOutbox !== true
  const emits = isKept && kind !== 'sent' ? eventAfter(message, kind, values, why) : null
  return { role: 'step', kind, tx, isForced: true, name: stepName(tx, step), effects, emits }
}

/** Called once the step's record is on disk. Releases the locks, replies, and sends any follow-up event. */
export function onStepLogged(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { from, message, values, why } = pendingStep
  const kind = state.memory.steps[stepName(message.tx, message.step)] ?? 'done'
  finish(state, pendingStep, ctx)
  answerFor(state, from, message, kind === 'refused' ? (why ?? 'tooFew') : '', values, ctx)
  if (message.type === 'Event') sendFromOutbox(state, eventAfter(message, kind, values, why), ctx)
}

function finish(state: State, { id, message }: PendingStep, ctx: SiteCtx): void {
  delete state.memory.errands[id]
  touch(state, id)
  releaseLocks(state, id, opsOf(message), ctx)
}

/**
 * Rejects a step without changing rows. The rejection is logged so that it also applies to retries. A lock timeout is
 * transient and not logged, except under choreography, where the previous site must be notified reliably.
 */
export function refuse(state: State, pendingStep: PendingStep, why: string, ctx: SiteCtx): void {
  const { from, message } = pendingStep
  ctx.note('refusesStep', stepName(message.tx, message.step), why)
  if (message.type === 'Event' || why !== 'lockTimeout')
    return conclude(state, pendingStep, 'refused', [], ctx)
  finish(state, pendingStep, ctx)
  answerFor(state, from, message, why, [], ctx)
}

// Compensation of saga steps.

export function onUndo(state: State, from: NodeId, m: Undo | Event, ctx: SiteCtx): void {
  const { memory } = state
  const name = stepName(m.tx, m.step)
  const known = memory.steps[name]
  const step = memory.errands[name]
  if (step?.phase === 'writes' || memory.errands[undoName(name)] !== undefined)
    return ctx.note('stepAgain', from, name, 'underWay')
  if (known === 'undone') {
    ctx.note('stepAgain', from, name, 'undone')
    return answerFor(state, from, m, '', [], ctx)
  }
  if (ctx.random('undo fails') < ctx.settings.undoFails) {
    ctx.note('undoFails', name)
    return m.type === 'Undo' ? answerFor(state, from, m, 'undoFailed', [], ctx) : undefined
  }
  if (step !== undefined) finish(state, step, ctx)
  if (known === 'done') begin(state, undoName(name), from, m, ctx)
  else if (step?.payment !== undefined) refundUnknown(state, from, m, ctx)
  else leaveTombstone(state, from, m, ctx)
}

/** Records a compensation for a step that has not run, so that the step has no effect if it arrives later. */
function leaveTombstone(state: State, from: NodeId, m: Undo | Event, ctx: SiteCtx): void {
  const name = stepName(m.tx, m.step)
  const isSkipped = ctx.broken.noTombstone === true && m.type === 'Undo'
  ctx.note(isSkipped ? 'skipsTombstone' : 'tombstone', name)
  if (isSkipped) return answerFor(state, from, m, '', [], ctx)
  const id = undoName(name)
  const pendingStep: PendingStep = {
    id,
    from,
    message: m,
    phase: 'writes',
    values: [],
    sinceUs: ctx.now(),
    dueUs: -1,
  }
  state.memory.errands[id] = pendingStep
  conclude(state, pendingStep, 'undone', [], ctx)
}

/** Replies to the sender of a step or compensation. An empty `why` means success. */
function answerFor(
  state: State,
  to: NodeId,
  m: StepRequest,
  why: string,
  values: readonly ReadValue[],
  ctx: SiteCtx,
): void {
  if (m.type === 'Event') return acknowledgeEvent(state, to, m, ctx)
  const { tx, step } = m
  post(state, to, { type: 'Stepped', tx, step, isUndo: isUndo(m), isDone: why === '', why, values }, ctx)
}
