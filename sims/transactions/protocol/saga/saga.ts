// The saga orchestrator. It runs the steps in order, and each step commits locally. If a step fails, the orchestrator
// compensates the earlier steps in reverse order. The orchestrator logs its progress and resumes after a crash. A crash
// between a step and its log record repeats the step, so steps must be idempotent. Based on Garcia-Molina and Salem
// 1987, and Richardson, "Microservices Patterns", chapter 4: steps before the pivot can be compensated, and steps after
// the pivot can only be retried.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { TransactionSettings } from '../../settings.ts'
import type { Order, Part, Stepped } from '../messages.ts'
import { copyOfParts, copyOfReadValues } from '../requests.ts'
import { freshName, isRepeated } from '../site/repeats.ts'
import { log, post, setDeadline, touch } from '../site/siteLog.ts'
import { withReadValues } from '../site/step.ts'
import type { Outcome, Saga, SagaRecord, SiteCtx, State } from '../state.ts'

/** The maximum backoff, as a multiple of the initial backoff. */
const MAX_BACKOFF_FACTOR = 8
/** The index of the pivot step, which charges the card. */
const PIVOT = 1

export function onSagaOrder(state: State, from: NodeId, m: Order, ctx: SiteCtx): void {
  if (isRepeated(state, from, m, ctx)) return
  const { memory } = state
  const tx = freshName(state, m.request)
  const nowUs = ctx.now()
  const saga: Saga = {
    tx,
    request: m.request,
    client: from,
    parts: partsFor(m.parts, ctx),
    direction: 'forward',
    step: 0,
    attempts: 0,
    values: [],
    why: '',
    sinceUs: nowUs,
    dueUs: -1,
  }
  memory.sagas[tx] = saga
  memory.requests[m.request] = { tx, outcome: null, why: '', values: [] }
  touch(state, tx)
  ctx.note('beginsSaga', tx, m.parts.length, from)
  if (!isReader(saga)) record(state, saga, 'begun', ctx)
  sendCurrentStep(state, saga, ctx)
}

/** Removes the minimum-value checks from steps after the pivot, because those steps must not be rejected. */
function partsFor(parts: readonly Part[], ctx: SiteCtx): readonly Part[] {
  if (ctx.settings.pivot === 'none') return parts
  return parts.map((part, i) =>
    i <= PIVOT ? part : { ...part, ops: part.ops.map((op) => ({ ...op, least: null })) },
  )
}

export function isReader({ parts }: Saga): boolean {
  return parts.every(({ ops }) => ops.every(({ kind }) => kind === 'read'))
}

/** Sends the current step or its compensation. The message waits until earlier log records are on disk. */
function sendCurrentStep(state: State, saga: Saga, ctx: SiteCtx): void {
  const { tx, step, direction, parts } = saga
  const { site, ops } = parts[step]!
  saga.attempts++
  saga.dueUs = setDeadline(
    state,
    'sagas',
    saga.tx,
    ctx.now() + retryAfterUs(saga.attempts, ctx.settings),
    ctx,
  )
  ctx.note(direction === 'forward' ? 'asksStep' : 'asksUndo', tx, site, step + 1, saga.attempts)
  const type = direction === 'forward' ? 'Step' : 'Undo'
  post(state, site, { type, tx, step, ops: withReadValues(ops, saga.values) }, ctx)
}

/** The timeout for a step's reply. This timeout grows with each attempt, and is always longer than the lock timeout. */
export function retryAfterUs(attempts: number, settings: TransactionSettings): number {
  return settings.lockTimeoutUs + backoffUs(attempts, settings)
}

function backoffUs(attempts: number, settings: TransactionSettings): number {
  let times = 1
  for (let i = 1; i < attempts && times < MAX_BACKOFF_FACTOR; i++) times *= 2
  return settings.backoffUs * times
}

export function onStepped(state: State, from: NodeId, m: Stepped, ctx: SiteCtx): void {
  const saga = state.memory.sagas[m.tx]
  const isIts = saga?.step === m.step && (saga.direction === 'back') === m.isUndo
  if (saga === undefined || !isIts) return ctx.note('notMine', from, m.tx, 'answer')
  touch(state, m.tx)
  if (saga.direction === 'back') return onUndone(state, saga, m, ctx)
  if (m.isDone) return onDone(state, saga, m, ctx)
  if (isPastPivot(saga, ctx) || m.why === 'lockTimeout' || m.why === 'held') return tryLater(state, saga, ctx)
  ctx.note('stepRefused', m.tx, m.step + 1, m.why)
  startCompensation(state, saga, m.step - 1, m.why, ctx)
}

function isPastPivot({ step, parts }: Saga, ctx: SiteCtx): boolean {
  return ctx.settings.pivot === 'card' && step > PIVOT && parts.length > PIVOT
}

function onDone(state: State, saga: Saga, m: Stepped, ctx: SiteCtx): void {
  saga.values = [...saga.values, ...m.values]
  saga.attempts = 0
  if (saga.step + 1 === saga.parts.length) return end(state, saga, 'commit', ctx)
  if (!isReader(saga)) record(state, saga, 'did', ctx)
  saga.step++
  sendCurrentStep(state, saga, ctx)
}

/**
 * Retries a step after a transient failure. If the retries are exhausted and the saga has not passed the pivot, starts
 * compensating instead.
 */
function tryLater(state: State, saga: Saga, ctx: SiteCtx): void {
  if (saga.attempts <= ctx.settings.stepRetries || isPastPivot(saga, ctx)) return pause(state, saga, ctx)
  startCompensation(state, saga, saga.step, 'lockTimeout', ctx)
}

/** Schedules a retry of the current step or compensation after a backoff. */
function pause(state: State, saga: Saga, ctx: SiteCtx): void {
  const waitUs = backoffUs(saga.attempts, ctx.settings)
  ctx.note('triesLater', saga.tx, saga.step + 1, waitUs)
  saga.dueUs = setDeadline(state, 'sagas', saga.tx, ctx.now() + waitUs, ctx)
}

/** Starts compensating step `from` and all earlier steps, in reverse order. */
function startCompensation(state: State, saga: Saga, from: number, why: string, ctx: SiteCtx): void {
  saga.why = why
  saga.direction = 'back'
  saga.attempts = 0
  saga.step = ctx.broken.undoesForward === true && from > 0 ? 0 : from
  if (from < 0 || isReader(saga)) return end(state, saga, 'abort', ctx)
  ctx.note('turnsBack', saga.tx, from + 1)
  record(state, saga, 'turned', ctx)
  sendCurrentStep(state, saga, ctx)
}

function onUndone(state: State, saga: Saga, m: Stepped, ctx: SiteCtx): void {
  if (!m.isDone && ctx.broken.undoesOnce !== true) return pause(state, saga, ctx)
  record(state, saga, 'undid', ctx)
  saga.attempts = 0
  if (ctx.broken.undoesForward === true) return undoNextForward(state, saga, ctx)
  saga.step--
  if (saga.step < 0) return end(state, saga, 'abort', ctx)
  sendCurrentStep(state, saga, ctx)
}

/** Runs compensations from the first step to the last. Reached only if the `undoesForward` bug is enabled. */
function undoNextForward(state: State, saga: Saga, ctx: SiteCtx): void {
  saga.step++
  if (saga.step >= saga.parts.length) return end(state, saga, 'abort', ctx)
  sendCurrentStep(state, saga, ctx)
}

/**
 * Handles a timeout by retrying. A step that runs out of retries may still have run, so it is compensated along with
 * the earlier steps. Compensations, and steps after the pivot, are retried until they succeed.
 */
export function onSagaDue(state: State, saga: Saga, ctx: SiteCtx): void {
  const { stepRetries } = ctx.settings
  if (saga.direction === 'forward' && saga.attempts > stepRetries && !isPastPivot(saga, ctx)) {
    ctx.note('noAnswer', saga.tx, saga.step + 1, saga.attempts)
    return startCompensation(state, saga, saga.step, 'noStep', ctx)
  }
  if (saga.direction === 'back' && ctx.broken.undoesOnce === true)
    return onUndone(state, saga, { ...TIMED_OUT_UNDO, tx: saga.tx, step: saga.step }, ctx)
  sendCurrentStep(state, saga, ctx)
}

const TIMED_OUT_UNDO = { type: 'Stepped', isUndo: true, isDone: false, why: 'noAnswer', values: [] } as const

function end(state: State, saga: Saga, outcome: Outcome, ctx: SiteCtx): void {
  const { memory } = state
  const { tx, request, client, why } = saga
  const values = copyOfReadValues(saga.values)
  memory.requests[request] = { tx, outcome, why, values }
  ctx.note('endsSaga', tx, outcome)
  if (!isReader(saga)) record(state, saga, 'ended', ctx, outcome)
  delete memory.sagas[tx]
  touch(state, tx)
  if (client !== null) post(state, client, { type: 'Answer', request, outcome, why, values }, ctx)
}

function record(
  state: State,
  saga: Saga,
  kind: SagaRecord['kind'],
  ctx: SiteCtx,
  outcome: Outcome = 'commit',
): void {
  const { tx, request, why } = saga
  const step = kind === 'ended' ? saga.parts.length : saga.step
  const parts = kind === 'begun' ? copyOfParts(saga.parts) : []
  const values = kind === 'did' ? copyOfReadValues(saga.values) : []
  // A compensation's record need not be forced, because the compensation can safely be repeated.
  const isForced = kind !== 'undid'
  log(state, { role: 'saga', kind, tx, isForced, request, parts, step, outcome, why, values }, ctx)
}
