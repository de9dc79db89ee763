// A component that serves requests. A request passes the rate limiter, waits in the queue and occupies a worker. The
// server then calls its dependencies, and replies when those calls have completed. A load balancer is such a component
// with no processing time of its own.

import { type BoxPlan, boxPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Process } from '../../system.ts'
import { concludeAction } from '../actions/server.ts'
import { emptyAttempts } from '../calls/attempts.ts'
import { advanceJob, type OnCallsDone, onCallMessage, onCallTimer } from '../calls/call.ts'
import { adaptCalls, callsOf, type LoadCtx, type Versions } from '../calls/callState.ts'
import { hopsOf } from '../calls/hops.ts'
import { needsCall } from '../calls/steps.ts'
import type { CallerMemory } from '../calls/transmit.ts'
import { type Lease, startLease, withToken } from '../election/lease.ts'
import type { Decision } from '../limits/limiter.ts'
import {
  applyRateLimit,
  isCountedElsewhere,
  isKeyThrottled,
  type Limits,
  limitKeyOf,
  limitWeightOf,
  noLimits,
} from '../limits/limits.ts'
import { isLongestWait, type Resource, withCause } from '../requests/causes.ts'
import { stamp } from '../requests/epochs.ts'
import { ANSWER_LAYOUT } from '../requests/layouts.ts'
import type { Answer, Ask, Check, FailureReason } from '../requests/messages.ts'
import { answerTo, replyTo, withFlow } from '../requests/requestMetadata.ts'
import { waitingIn } from '../sampling/crowd.ts'
import { scaleLimit, toRealDelayUs } from '../sampling/limits.ts'
import {
  advanceCrowd,
  busyThreadsOf,
  busyWorkersOf,
  chargeJob,
  countRequest,
  drawTurn,
  type ServerCrowd,
  startServerCrowd,
  timeUntilUs,
  trackThreads,
  wakeWithin,
} from '../sampling/server.ts'
import { crowdWeightOf, serversBehind } from '../sampling/weight.ts'
import { nextDue, schedule } from '../structures/agenda.ts'
import {
  emptyFifo,
  type Fifo,
  insert,
  lengthOf,
  oldestOf,
  push,
  takeNewest,
  takeOldest,
} from '../structures/fifo.ts'
import { type DeepCheckMemory, onDependencyAlive, serveHealthCheck } from './deepChecks.ts'
import { activeJobCount, addJob, jobOf, noJobs, removeJob } from './jobs.ts'
import {
  assignWorker,
  countIdle,
  countWorking,
  createWorkers,
  release,
  resizeWorkers,
  setBusy,
  timerOf,
  type Workers,
  workerOf,
  workUs,
} from './work.ts'

/** A request or health check that is waiting to be served. */
export interface Waiting<M = Ask | Check> {
  readonly ask: M
  readonly from: NodeId
  readonly atUs: number
  /** Set if it had to queue: what had run out, or null if the server hung. */
  readonly resource?: Resource | null
  /** When it joined the queue, if it was delayed first. */
  readonly queuedUs?: number
  /** In a sampled run, the crowd's progress at which it is served. */
  readonly turn?: number
}

export interface ServiceMemory extends CallerMemory, DeepCheckMemory {
  /** The server's power state. Absent for a server that is always on. */
  power?: 'off' | 'starting' | 'on' | 'stopping'
  /** Absent unless the component elects a leader. */
  lease?: Lease
  /** Absent unless the server's requests are a sample. */
  crowd?: ServerCrowd
  /** When a serverless component last throttled a request. */
  throttledUs?: number
  limits: Limits
  /** Requests that were admitted but are delayed until `atUs`. */
  delayed: { readonly atUs: number; readonly waiting: Waiting<Ask> }[]
  queue: Fifo<Waiting>
  workers: Workers
  /** The number of health checks in the queue. They do not count as requests. */
  checks: number
  // Running totals of requests: arrivals, and each outcome.
  came: number
  served: number
  refused: number
  failed: number
  expired: number
}

/** The length of each real server's queue. */
export function queuedRequestCount({ queue, checks, crowd }: ServiceMemory): number {
  return crowd === undefined ? lengthOf(queue) - checks : waitingIn(crowd)
}

/** The number of simulated requests in the server: delayed, queued, being processed or waiting for calls. */
export function activeRequestCount({ delayed, queue, checks, jobs }: ServiceMemory): number {
  return delayed.length + lengthOf(queue) - checks + activeJobCount(jobs)
}

/** The threads in use on each real server. */
export function busyThreadCount({ crowd, jobs }: ServiceMemory, plan: BoxPlan): number {
  return crowd === undefined ? activeJobCount(jobs) : busyThreadsOf(crowd, plan)
}

/** Hooks that let each kind of component customize request handling. */
export interface ServiceHooks<Memory> {
  /** Called when the server's own work on the request is finished. */
  readonly begin: OnCallsDone<Memory>
  /** Called when the request's downstream calls have completed. */
  readonly done: OnCallsDone<Memory>
  /** Called when the request was rejected, or failed before any work began. */
  readonly rejected?: (memory: Memory, waiting: Waiting<Ask>, ctx: LoadCtx) => void
  /** For a job that the server asked for, how long a worker is idle until it has the next one. Otherwise null. */
  readonly pauseAfter?: (memory: Memory, waiting: Waiting<Ask>, ctx: LoadCtx) => number | null
}

const SERVICE: ServiceHooks<ServiceMemory> = {
  begin: (memory, at, ctx) => advanceJob(memory, at, ctx, finishRequest),
  done: finishRequest,
}

/**
 * Defines the process of a component that serves requests. `besides` creates the memory fields that are specific to
 * this kind of component.
 */
export function defineService<Memory extends ServiceMemory>(
  name: string,
  kind: ServiceHooks<Memory>,
  besides: (disk: Versions, ctx: LoadCtx) => Omit<Memory, keyof ServiceMemory>,
): Process<Versions, Memory> {
  return {
    name,

    format: () => ({}),

    boot(disk, ctx) {
      const { scaled, election } = boxPlan(ctx)
      const memory: ServiceMemory = {
        ...(scaled !== undefined && { power: scaled.first.includes(ctx.id) ? 'on' : 'off' }),
        ...(election !== undefined && { lease: startLease(boxPlan(ctx), ctx) }),
        ...(scaled?.minServers !== undefined && { fleet: { running: scaled.minServers, starting: [] } }),
        limits: noLimits(),
        delayed: [],
        queue: emptyFifo(),
        workers: createWorkers(boxPlan(ctx).workers),
        checks: 0,
        jobs: noJobs(),
        tries: emptyAttempts(ctx.now()),
        calls: callsOf(ctx),
        agenda: [],
        came: 0,
        served: 0,
        refused: 0,
        failed: 0,
        expired: 0,
      }
      return { ...memory, ...besides(disk, ctx) } as Memory
    },

    onMessage({ memory }, from, message, ctx) {
      if (message.type === 'Ask') onAsk(memory, from, message, kind, ctx)
      else if (message.type === 'Check') onCheck(memory, from, message, kind, ctx)
      else if (message.type === 'Alive' && message.round < 0) onDependencyAlive(memory, from, message, ctx)
      else onCallMessage(memory, from, message, ctx, kind.done)
      serveWaiting(memory, kind, ctx)
    },

    onTimer({ memory }, timer, ctx) {
      const worker = workerOf(timer)
      if (worker >= 0) onWorked(memory, worker, kind, ctx)
      else if (timer === 'crowd') updateCrowd(memory, ctx)!.wakeUs = -1
      else if (timer === 'delay') enterDelayed(memory, kind, ctx)
      else onCallTimer(memory, timer, ctx, kind.done)
      serveWaiting(memory, kind, ctx)
    },

    onPlan({ memory }, ctx) {
      updateCrowd(memory, ctx)
      resizeWorkers(memory.workers, workerLimitOf(memory, ctx))
      adaptCalls(memory.calls, ctx)
      serveWaiting(memory, kind, ctx)
    },

    onCrash: ({ memory }, ctx) => resetConnections(memory, ctx),

    onRefused(from, message, ctx) {
      if (message.type === 'Ask') closeConnection(from, replyTo(message, 'refused'), ctx)
    },

    hasRemoteDisk: (plan) => boxPlan({ plan }).sharedStorage === true,
  }
}

function resetConnections({ delayed, queue, jobs }: ServiceMemory, ctx: LoadCtx): void {
  for (const waiting of [...delayed.map((each) => each.waiting), ...queue.items])
    if (waiting?.ask.type === 'Ask') closeConnection(waiting.from, replyTo(waiting.ask, 'reset'), ctx)
  for (const job of jobs.list)
    if (job?.from && !job.isDetached)
      closeConnection(job.from, stamp(withFlow(answerTo(job, 'reset', 0), job.about), job.callEpoch), ctx)
}

function closeConnection(caller: NodeId, answer: Answer, ctx: LoadCtx): void {
  if (boxPlan(ctx).resetsCallers?.includes(caller)) ctx.sendAtOnce(caller, answer)
}

export const service = defineService('service', SERVICE, () => ({}))
export const balancer = defineService('balancer', SERVICE, () => ({}))

/** Returns the crowd as it is now. A server without workers or a thread limit needs none, because nothing waits there. */
export function updateCrowd(memory: ServiceMemory, ctx: LoadCtx): ServerCrowd | undefined {
  const { sample, workers, threads } = boxPlan(ctx)
  if (sample === undefined) return undefined
  const weight = crowdWeightOf(ctx, memory)
  if (weight !== 1 && (workers > 0 || threads > 0))
    memory.crowd ??= startServerCrowd(weight, memory.came > 1 ? ctx.now() : memory.tries.bootUs, ctx.now())
  if (memory.crowd !== undefined) advanceCrowd(memory.crowd, weight, ctx)
  return memory.crowd
}

/** Sampled requests do not compete for workers, because the crowd has decided how long they wait. */
function workerLimitOf({ crowd, workers }: ServiceMemory, ctx: LoadCtx): number {
  return crowd === undefined ? boxPlan(ctx).workers : workers.jobs.length
}

// Admission control.

function onCheck<Memory extends ServiceMemory>(
  memory: Memory,
  from: NodeId,
  ask: Check,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  updateCrowd(memory, ctx)
  enqueue(memory, { ask, from, atUs: ctx.now() }, kind, ctx)
}

function onAsk<Memory extends ServiceMemory>(
  memory: Memory,
  from: NodeId,
  m: Ask,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  const waiting = { ask: m, from, atUs: ctx.now() }
  memory.came++
  const decision = decide(memory, waiting, ctx)
  if (decision === 'refused') return refuse(memory, waiting, 'limit', kind, ctx)
  if (decision > 0) ctx.note('delayed', m.n, decision)
  const delayUs = decision + (boxPlan(ctx).latencyUs ?? 0)
  if (delayUs === 0) return enter(memory, waiting, kind, ctx)
  schedule(memory.delayed, { atUs: ctx.now() + delayUs, waiting })
  ctx.setTimer('delay', memory.delayed[0]!.atUs - ctx.now())
}

/**
 * Applies the server's local rate limiter. If the limit is enforced through a shared counter instead, the request
 * passes this check.
 */
function decide(memory: ServiceMemory, { ask, from }: Waiting<Ask>, ctx: LoadCtx): Decision {
  const { limits } = memory
  const plan = boxPlan(ctx)
  if (isKeyThrottled(limits, plan, ask, ctx.now())) return 'refused'
  if (plan.limit === 0) return 0
  const isShared = isCountedElsewhere(plan)
  if (isShared && ctx.broken.countsLocally !== true) return 0
  const whose = limitKeyOf(isShared ? plan.box : ctx.id, plan, ask, from)
  const rule = scaleLimit(plan, limitWeightOf(plan, ask) / serversBehind(ctx, memory))
  const decision = applyRateLimit(limits, whose, rule, ctx.broken.fixedWindow === true, ctx.now())
  return decision === 'refused' || rule === plan ? decision : toRealDelayUs(decision, plan, rule)
}

function enterDelayed<Memory extends ServiceMemory>(
  memory: Memory,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  const { delayed } = memory
  for (let next = nextDue(delayed, ctx.now()); next !== null; next = nextDue(delayed, ctx.now()))
    enter(memory, next.waiting, kind, ctx)
  if (delayed.length > 0) ctx.setTimer('delay', delayed[0]!.atUs - ctx.now())
}

function enter<Memory extends ServiceMemory>(
  memory: Memory,
  waiting: Waiting<Ask>,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  const crowd = updateCrowd(memory, ctx)
  if (crowd !== undefined) {
    const pauseUs = kind.pauseAfter?.(memory, waiting, ctx) ?? null
    if (pauseUs === null) countRequest(crowd, waiting.ask, ctx)
    else chargeJob(crowd, waiting.ask, pauseUs, ctx)
    if (pauseUs !== null && !boxPlan(ctx).hangs) return serve(memory, waiting, kind, ctx)
  }
  const isFull = queuedRequestCount(memory) >= boxPlan(ctx).places && !hasRoom(memory, ctx)
  if (isFull && ctx.broken.dropsSilently === true) return
  if (isFull && ctx.broken.unbounded !== true) return refuse(memory, waiting, 'full', kind, ctx)
  enqueue(memory, waiting, kind, ctx)
}

function refuse<Memory extends ServiceMemory>(
  memory: Memory,
  waiting: Waiting<Ask>,
  why: FailureReason,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  memory.refused++
  ctx.note('refused', waiting.ask.n, why)
  if (why === 'full' && boxPlan(ctx).isServerless) memory.throttledUs = ctx.now()
  const resource = why === 'full' ? findExhausted(memory, boxPlan(ctx)) : null
  ctx.send(
    waiting.from,
    withCause(replyTo(waiting.ask, why), { why, node: ctx.id, atUs: ctx.now(), resource }),
  )
  kind.rejected?.(memory, waiting, ctx)
}

function enqueue<Memory extends ServiceMemory>(
  memory: Memory,
  waiting: Waiting,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  const { queue, crowd } = memory
  if ((crowd !== undefined || lengthOf(queue) === 0) && hasRoom(memory, ctx))
    return serve(memory, waiting, kind, ctx)
  const { ask, from, atUs } = waiting
  const arrived = { ask, from, atUs, resource: findExhausted(memory, boxPlan(ctx)) }
  const queued: Waiting = atUs === ctx.now() ? arrived : { ...arrived, queuedUs: ctx.now() }
  if (crowd === undefined) push(queue, queued)
  else {
    const turn = drawTurn(crowd, ctx)
    insert(queue, { ...queued, turn }, (other) => (other.turn ?? 0) <= turn)
  }
  if (ask.type === 'Check') memory.checks++
}

/** True if a worker is free and the thread limit allows another request. */
function hasRoom(memory: ServiceMemory, ctx: LoadCtx): boolean {
  const plan = boxPlan(ctx)
  return !plan.hangs && findExhausted(memory, plan) === null
}

export function findExhausted({ workers, jobs, crowd }: ServiceMemory, plan: BoxPlan): Resource | null {
  if (crowd !== undefined) return crowd.level < 0 || plan.hangs ? null : crowd.resource
  if (plan.workers > 0 && countIdle(workers, plan.workers) === 0) return 'workers'
  return plan.threads > 0 && activeJobCount(jobs) >= plan.threads ? 'threads' : null
}

/** Runs after every event and serves as many queued requests as capacity allows. */
function serveWaiting<Memory extends ServiceMemory>(
  memory: Memory,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  const { queue, crowd } = memory
  if (crowd !== undefined) return serveInTurn(memory, crowd, kind, ctx)
  while (lengthOf(queue) > 0 && hasRoom(memory, ctx)) {
    const waiting = boxPlan(ctx).order === 'newest' ? takeNewest(queue) : takeOldest(queue)
    if (waiting.ask.type === 'Check') memory.checks--
    serve(memory, waiting, kind, ctx)
  }
  if (boxPlan(ctx).isServerless) setBusy(memory.workers, activeJobCount(memory.jobs), ctx.now())
}

function serveInTurn<Memory extends ServiceMemory>(
  memory: Memory,
  crowd: ServerCrowd,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  const { queue, jobs, workers } = memory
  const plan = boxPlan(ctx)
  const nextWaitUs = () =>
    lengthOf(queue) === 0 ? Infinity : timeUntilUs(crowd, oldestOf(queue)!.turn ?? 0, ctx.now())
  const track = () =>
    trackThreads(crowd, activeJobCount(jobs), activeJobCount(jobs) - countWorking(workers), ctx)
  track()
  while (nextWaitUs() <= 0) {
    const waiting = takeOldest(queue)
    if (waiting.ask.type === 'Check') memory.checks--
    serve(memory, waiting, kind, ctx)
  }
  track()
  wakeWithin(crowd, nextWaitUs(), ctx)
  setBusy(workers, plan.isServerless ? busyThreadsOf(crowd, plan) : busyWorkersOf(crowd, plan), ctx.now())
}

// Processing requests.

function serve<Memory extends ServiceMemory>(
  memory: Memory,
  { ask, from, atUs, resource, queuedUs = atUs }: Waiting,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  if (ask.type === 'Check') return serveHealthCheck(memory, from, ask, ctx)
  const nowUs = ctx.now()
  const job = jobOf(memory.lease === undefined ? ask : withToken(ask, memory.lease, boxPlan(ctx)), from, atUs)
  if (job.dueUs > 0 && nowUs >= job.dueUs && ctx.broken.servesExpired !== true) {
    memory.expired++
    ctx.note('expired', job.n, nowUs - atUs)
    return ctx.send(
      from,
      withCause(replyTo(ask, 'expired'), {
        why: 'expired',
        node: ctx.id,
        atUs: queuedUs,
        resource: resource ?? null,
      }),
    )
  }
  if (isLongestWait(job, nowUs - atUs))
    job.wait = {
      why: resource === undefined ? 'delayed' : 'queued',
      node: ctx.id,
      atUs: queuedUs,
      waitUs: nowUs - atUs,
      resource: resource ?? null,
    }
  const plan = boxPlan(ctx)
  const at = addJob(memory.jobs, job)
  if (plan.errors > 0 && ctx.random('error') < plan.errors) job.why = 'error'
  if (plan.needsTarget && !hopsOf(job, ctx).some((hop) => needsCall(job, hop))) job.why = 'nobody'
  if (job.why !== '') {
    finishRequest(memory, at, ctx)
    kind.rejected?.(memory, { ask, from, atUs }, ctx)
  } else if (plan.workers === 0) kind.begin(memory, at, ctx)
  else work(memory, at, plan, ctx)
}

function work(memory: ServiceMemory, at: number, plan: BoxPlan, ctx: LoadCtx): void {
  const worker = assignWorker(memory.workers, at, ctx.now())
  const job = memory.jobs.list[at]!
  const { size, about } = job
  // The steps of one request are different work, or a whole fan-out would be slow at once.
  const seed = job.hasAction ? size ^ about!.tags!.lineage! : size
  const waitUs = workUs(seed, plan.box, plan, ctx)
  if (isLongestWait(job, waitUs)) job.wait = { why: 'work', node: ctx.id, atUs: ctx.now(), waitUs }
  ctx.setTimer(timerOf(worker), waitUs)
}

function onWorked<Memory extends ServiceMemory>(
  memory: Memory,
  worker: number,
  kind: ServiceHooks<Memory>,
  ctx: LoadCtx,
): void {
  kind.begin(memory, release(memory.workers, worker, workerLimitOf(memory, ctx), ctx.now()), ctx)
}

/** Completes a request, successful or failed: counts its outcome and replies to the caller. */
export function finishRequest(memory: ServiceMemory, at: number, ctx: LoadCtx): void {
  const job = memory.jobs.list[at]!
  const { from, why } = job
  removeJob(memory.jobs, at)
  if (why === '') memory.served++
  else if (why === 'limit') memory.refused++
  else memory.failed++
  if (from === null) return
  const answer = withFlow(answerTo(job, why, ctx.now()), job.about)
  const hasData = why === '' && job.hasAction
  if (hasData) Object.assign(answer, concludeAction(memory, job, ctx))
  const reply = stamp(answer, job.callEpoch)
  ctx.send(
    from,
    job.cause === null ? reply : withCause(reply, job.cause),
    hasData ? undefined : ANSWER_LAYOUT,
  )
}
