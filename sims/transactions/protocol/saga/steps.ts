// Sagas, at a site: a step is a transaction of its own. It takes its locks, changes its rows, and when that is on disk it is
// done, for everybody to see; nothing waits for the other steps. A step and its compensation each take effect once, however
// often they are asked for: the log says which were done. A compensation that comes before its step leaves a tombstone, so
// that the step is refused when it comes at last.
// After Garcia-Molina and Salem 1987; idempotence after Helland 2007.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Event, Op, Seen, Step, Undo } from '../messages.ts'
import { chargeIn, goToProvider, refundUnknown } from '../payment/charge.ts'
import { acquire, holderOf, missingOf } from '../site/locks.ts'
import { apply, effectsOf, heldIn, keysOf, letGo, modeOf, shortOf, valueIn } from '../site/rows.ts'
import { log, post, touch, watch } from '../site/siteLog.ts'
import { type Asked, isUndo, opsOf, stepName, undoName } from '../site/step.ts'
import type { Effect, PendingStep, SiteCtx, State, StepRecord } from '../state.ts'
import { acceptEvent, eventAfter, putOut, sendOut } from './outbox.ts'

function readIn(state: State, ops: readonly Op[]): readonly Seen[] {
  const read = ops.filter(({ kind }) => kind === 'read' || kind === 'hold')
  return read.map(({ key }) => ({ key, value: valueIn(state, key) }))
}

// Steps.

export function onStep(state: State, from: NodeId, m: Step | Event, ctx: SiteCtx): void {
  const { memory } = state
  const name = stepName(m.tx, m.step)
  const known = memory.steps[name]
  if (memory.errands[name] !== undefined) return ctx.note('stepAgain', from, name, 'underWay')
  if (known !== undefined && !(known === 'done' && ctx.broken.noStepKey === true)) {
    ctx.note('stepAgain', from, name, known)
    // What it holds has not changed since.
    return answerFor(state, from, m, known === 'done' ? '' : known, readIn(state, opsOf(m)), ctx)
  }
  begin(state, name, from, m, ctx)
}

function begin(state: State, id: string, from: NodeId, message: Asked, ctx: SiteCtx): void {
  const { memory } = state
  const sinceUs = ctx.now()
  const dueUs = isUndo(message) ? -1 : watch(state, 'errands', id, sinceUs + ctx.settings.lockTimeoutUs, ctx)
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
  const missing = missingOf(memory.locks, id, keysOf(ops))
  if (missing === undefined) carryOut(state, pendingStep, ctx)
  else ctx.note('stepWaits', id, missing, holderOf(memory.locks, missing))
}

/** Somebody let go of a row: if it has all its locks now, it goes on. */
export function wake(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { id, message, phase } = pendingStep
  if (phase === 'waits' && missingOf(state.memory.locks, id, keysOf(opsOf(message))) === undefined)
    carryOut(state, pendingStep, ctx)
}

function carryOut(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { message, payment } = pendingStep
  const ops = opsOf(message)
  const undo = isUndo(message)
  const isPaid = payment?.isSettled === true
  if (!isPaid && heldIn(state, ops, message.tx) !== null) return yieldTo(state, pendingStep, ctx)
  const effects = effectsOf(state, ops, message.tx, undo ? -1 : 1, ctx.broken.noSemanticLock !== true)
  if (isPaid) return change(state, pendingStep, effects, ctx)
  pendingStep.values = undo ? [] : readIn(state, ops)
  if (!undo && shortOf(ops, effects) !== null) return refuse(state, pendingStep, 'tooFew', ctx)
  if (!undo && effects.length > 0 && refusesByChance(ops, ctx))
    return refuse(state, pendingStep, 'unwilling', ctx)
  if (chargeIn(ops) !== null) return goToProvider(state, pendingStep, undo ? 'refund' : 'charge', ctx)
  change(state, pendingStep, effects, ctx)
}

function change(state: State, pendingStep: PendingStep, effects: readonly Effect[], ctx: SiteCtx): void {
  const { message } = pendingStep
  const undo = isUndo(message)
  ctx.note(undo ? 'undoes' : 'does', stepName(message.tx, message.step), keysOf(opsOf(message)).length)
  apply(state, message.tx, effects)
  conclude(state, pendingStep, undo ? 'undone' : 'done', effects, ctx)
}

/** The provider has moved the money: nothing can be refused any more. */
export function book(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  pendingStep.phase = 'waits'
  lock(state, pendingStep, ctx)
}

/** Another saga means to change this row. It is asked again, or, where nobody would ask again, refused. */
function yieldTo(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { from, message } = pendingStep
  const ops = opsOf(message)
  const key = heldIn(state, ops, message.tx)!
  ctx.note('rowIsHeld', pendingStep.id, key, state.memory.rows[key]?.holder ?? '')
  if (message.type === 'Event' && message.kind === 'do') return refuse(state, pendingStep, 'held', ctx)
  finish(state, pendingStep, ctx)
  if (message.type !== 'Event') answerFor(state, from, message, 'held', [], ctx)
}

/** What follows a pivot cannot refuse: nothing limits its rows. */
function refusesByChance(ops: readonly Op[], ctx: SiteCtx): boolean {
  const { stepFails } = ctx.settings
  const isRetriable = ctx.settings.pivot !== 'none' && ops.every(({ least }) => least === null)
  if (stepFails === 0 || isRetriable) return false
  // The first numbers that two sites drew were not independent: only every second one was used.
  if (ctx.dice === 1) ctx.random('step fails')
  return ctx.random('step fails') < stepFails
}

/** The change, and the event that tells of it, in one record. When that is on disk, others may have the rows. */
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
  // Nobody need remember what only read, if it is asked for again.
  if (effects.length > 0 || kind !== 'done' || message.type === 'Event') {
    state.memory.steps[stepName(message.tx, message.step)] = kind
    log(state, recordOf(pendingStep, kind, effects, ctx), ctx)
    if (message.type === 'Event') putOut(state, eventAfter(message, kind, values, pendingStep.why))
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

/** It is on disk. */
export function onStepLogged(state: State, pendingStep: PendingStep, ctx: SiteCtx): void {
  const { from, message, values, why } = pendingStep
  const kind = state.memory.steps[stepName(message.tx, message.step)] ?? 'done'
  finish(state, pendingStep, ctx)
  answerFor(state, from, message, kind === 'refused' ? (why ?? 'tooFew') : '', values, ctx)
  if (message.type === 'Event') sendOut(state, eventAfter(message, kind, values, why), ctx)
}

function finish(state: State, { id, message }: PendingStep, ctx: SiteCtx): void {
  delete state.memory.errands[id]
  touch(state, id)
  letGo(state, id, opsOf(message), ctx)
}

/**
 * Nothing is changed. A refusal stands, also for a repetition that comes later; that a lock was not to be had is none, except
 * where nobody conducts: there the site before must hear of it for certain.
 */
export function refuse(state: State, pendingStep: PendingStep, why: string, ctx: SiteCtx): void {
  const { from, message } = pendingStep
  ctx.note('refusesStep', stepName(message.tx, message.step), why)
  if (message.type === 'Event' || why !== 'lockTimeout')
    return conclude(state, pendingStep, 'refused', [], ctx)
  finish(state, pendingStep, ctx)
  answerFor(state, from, message, why, [], ctx)
}

// Compensations.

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

/** The step has not come yet, and must not take effect when it does. */
function leaveTombstone(state: State, from: NodeId, m: Undo | Event, ctx: SiteCtx): void {
  const name = stepName(m.tx, m.step)
  ctx.note('tombstone', name)
  if (ctx.broken.noTombstone === true && m.type === 'Undo') return answerFor(state, from, m, '', [], ctx)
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

/** To whoever asked; an empty reason means that it is done. */
function answerFor(
  state: State,
  to: NodeId,
  m: Asked,
  why: string,
  values: readonly Seen[],
  ctx: SiteCtx,
): void {
  if (m.type === 'Event') return acceptEvent(state, to, m, ctx)
  const { tx, step } = m
  post(state, to, { type: 'Stepped', tx, step, isUndo: isUndo(m), isDone: why === '', why, values }, ctx)
}
