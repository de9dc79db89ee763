// Outgoing calls: server selection, timeouts, retries, hedging and failing fast. A job makes its calls in steps, and
// the calls of one step run in parallel.

import type { CallPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Timer } from '../../system.ts'
import { onDataReply } from '../actions/caller.ts'
import { afterLastAttempt, reportFailure } from '../actions/failures.ts'
import { generateId, takeLeasedId } from '../actions/ids.ts'
import { involvesCache, onCacheEnd, updateCaches } from '../caching/caller.ts'
import { routeToLeader } from '../kafka/client.ts'
import { onLeaders, onMetadataTimer } from '../kafka/producer.ts'
import { type CallFailure, type Cause, isLongestWait } from '../requests/causes.ts'
import { callEpoch } from '../requests/epochs.ts'
import type { Answer, FailureReason, LoadMessage } from '../requests/messages.ts'
import { foundVersionOf } from '../requests/requestMetadata.ts'
import type { Job } from '../servers/jobs.ts'
import { nextDue, schedule } from '../structures/agenda.ts'
import { type CallAttempt, findAttempt } from './attempts.ts'
import { recordCallOutcome, recordServerOutcome } from './callOutcome.ts'
import {
  type Call,
  type LoadCtx,
  MILLITOKENS_PER_TOKEN,
  onAlive,
  onReady,
  plansOf,
  sendHealthChecks,
  sweepNow,
} from './callState.ts'
import { isSharded } from './choose.ts'
import { addDetachedJob, endDetachedJob, forkJob, MAX_DETACHED } from './detached.ts'
import { endCall, onMoved, onProbeTimer, onRole, routeByRole } from './driver.ts'
import { type Hop, hopsOf } from './hops.ts'
import { isConnectionFailure, toResponse, tryNextServer } from './nextServer.ts'
import { recordResend } from './resends.ts'
import { discardAttempt, failFastReason, hedge, resetTimeoutTimer, send, waitsForTwin } from './send.ts'
import { beginNextStep, isLeaseJob, needsCall } from './steps.ts'
import { routeHop } from './targets.ts'
import { type CallerMemory, hopOf, routingKey } from './transmit.ts'

/** Called when all of a job's calls have finished. The job's `why` holds the error, or '' on success. */
export type OnCallsDone<Memory> = (memory: Memory, job: number, ctx: LoadCtx) => void

const MAX_BACKOFF_US = 20_000_000
/** An agenda entry encodes a retry as hopIndex * MAX_TRIES + attemptNumber. */
const MAX_TRIES = 1000
/** Marks an agenda entry as a hedged request rather than a retry. */
const HEDGE = -1
/** Marks an agenda entry as a job whose id generator waits for the clock. */
const AWAITS_ID = -2

/** Starts the calls of the job's next step, or calls `done` if the job has failed or has no steps left. */
export function advanceJob<Memory extends CallerMemory>(
  memory: Memory,
  at: number,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  const job = memory.jobs.list[at]!
  const hops = hopsOf(job, ctx)
  const waitUs = job.step < 0 && job.hasAction ? generateId(memory, job, ctx) : 0
  if (waitUs > 0) return addToAgenda(memory, waitUs, at, AWAITS_ID, ctx)
  const first = job.why !== '' || job.open !== 0 ? -1 : beginNextStep(job, hops)
  if (first < 0) return done(memory, at, ctx)
  const { step } = job
  for (let i = first; i < hops.length; i++) {
    const hop = hops[i]!
    if (i > first && (hop.step !== step || !needsCall(job, hop))) continue
    if (hop.asyncMode === undefined || isLeaseJob(job)) startAttempt(memory, i, at, 1, ctx, done)
    else {
      startDetached(memory, forkJob(job, hop, ctx), i, ctx)
      settle(memory, at, null, hop, ctx, done)
    }
  }
}

/** Starts a job that makes only the hop at `index`, without anything waiting for it. Returns the job's slot. */
export function startDetached(memory: CallerMemory, job: Job, index: number, ctx: LoadCtx): number {
  const hop = hopsOf(job, ctx)[index]!
  const at = addDetachedJob(memory, hop, job)
  if (memory.calls[hop.call]!.detached!.open > MAX_DETACHED)
    endDetachedJob(memory, at, hop, failFast('pool', hop, ctx, 'full'), ctx)
  else startAttempt(memory, index, at, 1, ctx, () => {})
  return at
}

/**
 * Starts one attempt of a hop. It fails at once if no server is available, the pool is full or the breaker is open.
 */
function startAttempt<Memory extends CallerMemory>(
  memory: Memory,
  index: number,
  at: number,
  number: number,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  const job = memory.jobs.list[at]!
  const plan = hopsOf(job, ctx)[index]!
  const call = memory.calls[plan.call]!
  if (plan.counts && ctx.broken.countsLocally === true) return settle(memory, at, null, plan, ctx, done)
  if (plan.data?.operation === 'id' && takeLeasedId(memory, job, plan.box, ctx))
    return settle(memory, at, null, plan, ctx, done)
  const server = pickServer(call, plan, job, ctx)
  const why = failFastReason(memory, job, plan, server, ctx)
  if (why !== '') {
    const result = onCacheEnd(job, call, plan, why, true, ctx)
    const next = afterLastAttempt(plan, result === '')
    reportFailure(memory, job, plan, { server: null, why, isTimeout: false, next }, ctx)
    return settle(memory, at, result === '' ? null : failFast(why, plan, ctx), plan, ctx, done)
  }
  const c = send(memory, index, at, number, server, ctx)
  // Calls to a sharded callee are not hedged, because only one server has the key.
  if (plan.hedgeUs > 0 && number === 1 && !isSharded(plan) && call.driver === null && call.producers === null)
    addToAgenda(memory, plan.hedgeUs, c, HEDGE, ctx)
}

function pickServer(call: Call, hop: Hop, job: Job, ctx: LoadCtx): number {
  const { driver, producers } = call
  const usesKey = hop.choose === 'key' || driver !== null || producers !== null
  const key = usesKey ? routingKey(job, hop, ctx) : 0
  const chosen = driver === null ? routeHop(call, hop, job, key, ctx) : routeByRole(call, hop, job, key, ctx)
  return producers === null ? chosen : routeToLeader(producers, hop, chosen, key)
}

function failFast(cause: FailureReason, { box }: Hop, ctx: LoadCtx, why = cause): CallFailure {
  return { why, cause: { why: cause, node: ctx.id, atUs: ctx.now(), callee: box } }
}

/** Handles replies and status messages from the servers that this node calls, and ignores all other messages. */
export function onCallMessage<Memory extends CallerMemory>(
  memory: Memory,
  from: NodeId,
  m: LoadMessage,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  if (m.type === 'Answer') onAnswer(memory, from, m, ctx, done)
  else if (m.type === 'Alive') onAlive(memory.calls, from, m, ctx)
  else if (m.type === 'Ready') onReady(memory.calls, from, m, ctx)
  else if (m.type === 'Leaders') onLeaders(memory, from, m, ctx)
  else if (m.type === 'Role') onRole(memory, from, m, ctx)
}

function onAnswer<Memory extends CallerMemory>(
  memory: Memory,
  from: NodeId,
  m: Answer,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  const one = findAttempt(memory.tries, m.c)
  // Call numbers are reused after a crash, so the reply's epoch must also match this node's boot time.
  if (one === null || callEpoch(m) !== memory.tries.bootUs) return ctx.note('tooLate', m.n)
  if (m.why === 'moved') return onMoved(memory, one, from, ctx)
  const found = foundVersionOf(m)
  const job = memory.jobs.list[one.job]!
  const hop = hopsOf(job, ctx)[one.hop]!
  if (found !== null && (!hop.isCacheOnly || m.flow === undefined)) job.found = found
  if (job.isDetached) ctx.note('asyncReply', job.n, from)
  if (m.why === '' && involvesCache(hop)) updateCaches(job, memory.calls, one, m, ctx)
  if (m.why === '' && job.hasAction) onDataReply(memory, job, hop, m, ctx)
  endAttempt(memory, one, m.why, ctx, done, m.$meta?.cause)
}

/** These are noticed by the caller. Any other failure without a cause of its own was decided by the server. */
const CONNECTION_FAILURES: readonly FailureReason[] = ['timeout', 'noLeader', 'refused', 'reset']

function findCause(
  why: FailureReason,
  { counts, to }: Hop,
  { server, sentUs }: CallAttempt,
  ctx: LoadCtx,
): Cause {
  const atUs = ctx.now()
  if (CONNECTION_FAILURES.includes(why))
    return { why, node: ctx.id, atUs, callee: to[server]!, waitUs: atUs - sentUs }
  // A shared counter only applies its caller's limit.
  return { why, node: counts && why === 'limit' ? ctx.id : to[server]!, atUs }
}

/** Ends one attempt, with or without a reply, then retries or settles the call. */
function endAttempt<Memory extends CallerMemory>(
  memory: Memory,
  one: CallAttempt,
  cause: FailureReason,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
  origin?: Cause,
): void {
  const call = memory.calls[one.call]!
  const job = memory.jobs.list[one.job]!
  const plan = hopsOf(job, ctx)[one.hop]!
  const nowUs = ctx.now()
  const why = toResponse(cause)
  const waitUs = nowUs - one.sentUs
  if (isLongestWait(job, waitUs))
    job.wait = origin
      ? { ...origin, waitUs }
      : { why: 'call', node: ctx.id, atUs: nowUs, callee: plan.to[one.server]!, waitUs }
  discardAttempt(memory, call, one, ctx)
  if (call.driver !== null) endCall(memory, one, why, ctx)
  // A rejection by a shared rate limit counter is a valid reply, not a failure.
  const isFailure = why !== '' && !(plan.counts && why === 'limit')
  const isBroken = plan.triesNextServer === true && isConnectionFailure(job, one, cause, nowUs)
  recordCallOutcome(call, plan, one.server, isFailure, nowUs, ctx)
  if (plan.ejectAfter > 0)
    recordServerOutcome(call, plan, one.server, plan.triesNextServer ? isBroken : isFailure, ctx)
  if (one.twin >= 0 && waitsForTwin(memory, call, one, isFailure, ctx)) return
  if (why === '') return settle(memory, one.job, null, plan, ctx, done)
  if (isBroken && tryNextServer(memory, one, cause, ctx)) return
  retryOrFail(memory, one, { cause, origin, isFailure }, ctx, done)
}

interface Rejection {
  readonly cause: FailureReason
  /** The cause that the reply named. */
  readonly origin: Cause | undefined
  readonly isFailure: boolean
}

function retryOrFail<Memory extends CallerMemory>(
  memory: Memory,
  one: CallAttempt,
  { cause, origin, isFailure }: Rejection,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  const [call, job, plan] = [memory.calls[one.call]!, memory.jobs.list[one.job]!, hopOf(memory, one, ctx)]
  const nowUs = ctx.now()
  const why = toResponse(cause)
  const failure = isFailure &&
    job.hasAction && { server: plan.to[one.server]!, why, isTimeout: one.dueUs <= nowUs }
  if (isFailure && mayRetry(memory, call, plan, one, nowUs, ctx)) {
    if (failure) reportFailure(memory, job, plan, { ...failure, next: 'retry' }, ctx)
    recordResend(memory.tries.resends, job, call.box, why === 'timeout' ? why : 'error', ctx)
    return tryAgain(memory, plan, one, ctx, done)
  }
  const result = onCacheEnd(job, call, plan, why, why === 'error' || call.servers[one.server]!.isDown, ctx)
  if (result !== why) recordResend(memory.tries.resends, job, call.box, 'fallback', ctx)
  if (failure)
    reportFailure(memory, job, plan, { ...failure, next: afterLastAttempt(plan, result === '') }, ctx)
  const ending = result === '' ? null : { why: result, cause: origin ?? findCause(cause, plan, one, ctx) }
  settle(memory, one.job, ending, plan, ctx, done)
}

/**
 * Returns true if a retry is allowed, and charges it to the retry budget. Only successes refill the budget, so retries
 * stop when everything fails.
 */
function mayRetry(
  { jobs }: CallerMemory,
  call: Call,
  { tries, isUnbudgeted }: CallPlan,
  { number, job }: CallAttempt,
  nowUs: number,
  ctx: LoadCtx,
): boolean {
  const { dueUs } = jobs.list[job]!
  if (number >= tries || (dueUs > 0 && nowUs >= dueUs)) return false
  if (isUnbudgeted || ctx.broken.retriesFreely === true) return true
  if (call.tokens < MILLITOKENS_PER_TOKEN) {
    ctx.note('noBudget', call.box)
    return false
  }
  call.tokens -= MILLITOKENS_PER_TOKEN
  return true
}

function tryAgain<Memory extends CallerMemory>(
  memory: Memory,
  { backoffUs, jitter }: CallPlan,
  { hop, job, number }: CallAttempt,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  if (backoffUs === 0) return startAttempt(memory, hop, job, number + 1, ctx, done)
  let waitUs = backoffUs
  for (let i = 1; i < number && waitUs < MAX_BACKOFF_US; i++) waitUs *= 2
  waitUs = Math.min(waitUs, MAX_BACKOFF_US)
  if (jitter) waitUs = Math.floor(ctx.random('backoff') * waitUs)
  addToAgenda(memory, waitUs, job, hop * MAX_TRIES + number + 1, ctx)
}

function addToAgenda({ agenda }: CallerMemory, waitUs: number, of: number, what: number, ctx: LoadCtx): void {
  const atUs = ctx.now() + waitUs
  schedule(agenda, { atUs, of, what })
  if (agenda[0]!.atUs === atUs) ctx.setTimer('again', waitUs)
}

/** Records the final result of a call. If a required call failed, the job fails too. */
function settle<Memory extends CallerMemory>(
  memory: Memory,
  at: number,
  failure: CallFailure | null,
  hop: Hop,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  const job = memory.jobs.list[at]!
  if (job.isDetached) return endDetachedJob(memory, at, hop, failure, ctx)
  if (failure !== null) applyFailure(memory, job, failure, hop, ctx)
  job.open--
  if (job.open === 0) advanceJob(memory, at, ctx, done)
}

function applyFailure(memory: CallerMemory, job: Job, failure: CallFailure, hop: Hop, ctx: LoadCtx): void {
  const { why } = failure
  const { optional, counts } = hop
  if (optional) {
    memory.calls[hop.call]!.missed++
    if (!counts) ctx.note('skips', job.n, memory.calls[hop.call]!.box)
  }
  const isDecided = counts && why === 'limit'
  if (counts && optional && !isDecided) {
    job.isUncounted = true
    ctx.note('uncounted', job.n, why)
  }
  if ((!optional || isDecided) && job.why === '') {
    job.why = why
    job.cause = job.isUncounted ? { ...failure.cause, failedOpen: ctx.id } : failure.cause
  }
}

/** Handles the timers that belong to calls. Returns false for any other timer. */
export function onCallTimer<Memory extends CallerMemory>(
  memory: Memory,
  timer: Timer,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): boolean {
  if (timer === 'again') {
    runAgenda(memory, ctx, done)
    return true
  }
  for (const call of memory.calls) {
    if (timer === call.timeout) {
      timeOut(memory, call, ctx, done)
      return true
    }
    if (timer.startsWith('check ') && timer === `check ${call.box}`) {
      sendHealthChecks(call, ctx)
      if (plansOf(ctx)[call.box]!.cache !== undefined) abandonUnhealthy(memory, call, ctx, done)
      return true
    }
    if (call.driver !== null && timer === `probe ${call.box}`) {
      onProbeTimer(memory, call, ctx)
      return true
    }
    if (call.producers !== null && timer === `metadata ${call.box}`) {
      onMetadataTimer(memory, call, ctx)
      return true
    }
    if (timer.startsWith('sweep ') && timer === `sweep ${call.box}`) {
      sweepNow(call, ctx)
      return true
    }
  }
  return false
}

/**
 * Aborts the calls to a cache server that was just marked unhealthy, so that there is still time to read from the
 * origin.
 */
function abandonUnhealthy<Memory extends CallerMemory>(
  memory: Memory,
  call: Call,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  const isLost = (server: number) => call.servers[server]!.isDown && !call.usable.includes(server)
  const lost = memory.tries.list.filter(
    (one) => one !== null && memory.calls[one.call] === call && isLost(one.server),
  )
  for (const one of lost)
    if (findAttempt(memory.tries, one!.c) !== null) endAttempt(memory, one!, 'nobody', ctx, done)
}

function timeOut<Memory extends CallerMemory>(
  memory: Memory,
  call: Call,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  const nowUs = ctx.now()
  // The timer can fire early if the clock slowed down after the timer was set.
  if ((memory.tries.list[call.first]?.dueUs ?? 0) > nowUs) return resetTimeoutTimer(memory, call, nowUs, ctx)
  for (;;) {
    const first = call.first < 0 ? null : memory.tries.list[call.first]!
    if (first === null || first.dueUs > nowUs) return
    ctx.note(
      'timedOut',
      memory.jobs.list[first.job]!.n,
      plansOf(ctx)[call.box]!.to[first.server]!,
      first.number,
    )
    endAttempt(memory, first, first.isParked ? 'noLeader' : 'timeout', ctx, done)
  }
}

function runAgenda<Memory extends CallerMemory>(
  memory: Memory,
  ctx: LoadCtx,
  done: OnCallsDone<Memory>,
): void {
  const nowUs = ctx.now()
  for (let entry = nextDue(memory.agenda, nowUs); entry !== null; entry = nextDue(memory.agenda, nowUs)) {
    const { of, what } = entry
    if (what === HEDGE) hedge(memory, of, ctx)
    else if (what === AWAITS_ID) advanceJob(memory, of, ctx, done)
    else startAttempt(memory, Math.floor(what / MAX_TRIES), of, what % MAX_TRIES, ctx, done)
  }
  const next = memory.agenda[0]
  if (next !== undefined) ctx.setTimer('again', next.atUs - nowUs)
}
