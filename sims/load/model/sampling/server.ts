// A server in a sampled run. It keeps its real workers, threads, service time and queue, and the crowd uses them. A
// sampled request takes no room: it waits as long as the crowd ahead of it takes, and then has its real service time.

import { type BoxPlan, boxPlan } from '../../../../src/design/plan.ts'
import { ln, MS } from '../../../../src/kit/index.ts'
import type { LoadCtx } from '../calls/callState.ts'
import type { Resource } from '../requests/causes.ts'
import type { Ask } from '../requests/messages.ts'
import {
  type Arrivals,
  arrivalsPerUs,
  awaitArrivals,
  countArrival,
  noArrivals,
  variabilityOf,
} from './arrivals.ts'
import { type Crowd, capacityPerUs, emptyCrowd, type Station, stepCrowd, stepStalledCrowd } from './crowd.ts'
import { type Holding, meanHoldUs, noHolding, trackHolding } from './holding.ts'

export interface ServerCrowd extends Crowd {
  atUs: number
  /** See `crowdWeightOf`. */
  weight: number
  readonly requests: Arrivals
  /** The jobs that a consumer took. It takes them only when it has room, so they never wait. */
  readonly jobs: Arrivals
  readonly threads: Holding
  /** The resource that allows the least throughput, and that throughput. */
  resource: Resource
  capacityPerUs: number
  /** The number of real requests that the server could have finished so far. Sampled requests wait for their turn by it. */
  progress: number
  /** The mean time that requests have until their deadline, or 0 if they have none. */
  patienceUs: number
  /** The spare time of the whole server that a consumer can still spend on jobs. */
  creditUs: number
  /** When the crowd's timer fires, or -1 if it is not set. */
  wakeUs: number
}

/** Without requests, the crowd still moves this often, so that its gauges fall. */
const TICK_US = 250 * MS
const MAX_PLACES = 1e9
const PATIENCE_SMOOTHING = 1 / 16
/** Requests are expiring once the wait is this close to their deadline. */
const EXPIRING_SHARE = 0.9
/** Less than this is noise in the measured holding time. */
const SPEED_UP = 1.1
const MAX_LIFO_STEPS = 200
/** A consumer's credit absorbs the random bursts of the sample, which the real traffic does not have. */
const MIN_CREDIT = { us: 100 * MS, jobs: 4 }

export function startServerCrowd(weight: number, bootUs: number, nowUs: number): ServerCrowd {
  return {
    ...emptyCrowd(),
    atUs: bootUs,
    weight,
    requests: noArrivals(bootUs),
    jobs: noArrivals(bootUs),
    threads: noHolding(nowUs),
    resource: 'workers',
    capacityPerUs: 0,
    progress: 0,
    patienceUs: 0,
    creditUs: MIN_CREDIT.us,
    wakeUs: -1,
  }
}

/** Brings the crowd up to the present. */
export function advanceCrowd(crowd: ServerCrowd, weight: number, ctx: LoadCtx): void {
  const [plan, nowUs] = [boxPlan(ctx), ctx.now()]
  const elapsedUs = nowUs - crowd.atUs
  crowd.progress += crowd.capacityPerUs * elapsedUs
  crowd.atUs = nowUs
  crowd.weight = weight
  awaitArrivals(crowd.requests, nowUs)
  if (crowd.jobs.rate.events > 0) awaitArrivals(crowd.jobs, nowUs)
  trackThreads(crowd, crowd.threads.open, crowd.threads.timed, ctx)
  crowd.resource = findScarcest(crowd, plan)
  const station = stationOf(crowd, ctx)
  const earlierPerUs = crowd.capacityPerUs
  const wasExpiring = earlierPerUs > 0 && crowd.level >= EXPIRING_SHARE * earlierPerUs * crowd.patienceUs
  crowd.capacityPerUs = plan.hangs ? 0 : capacityPerUs(station)
  if (plan.hangs) return stepStalledCrowd(crowd, station, elapsedUs)
  if (wasExpiring && crowd.capacityPerUs > SPEED_UP * earlierPerUs) restoreExpiring(crowd, station)
  stepCrowd(crowd, withoutExpired(station, crowd.patienceUs), elapsedUs, () => ctx.random('crowd'))
  crowd.creditUs += elapsedUs * Math.max(0, 1 - crowd.servedPerUs / crowd.capacityPerUs)
}

/** The mean service time is known, so only the time of the requests that are `calling` others is measured. */
export function trackThreads(crowd: ServerCrowd, open: number, calling: number, ctx: LoadCtx): void {
  if (boxPlan(ctx).threads > 0) trackHolding(crowd.threads, open, ctx.now(), calling)
}

/** A request that fails at once uses no worker. */
function meanWorkUs({ workers, workUs, slower, errors }: BoxPlan): number {
  return workers === 0 ? 0 : workUs * slower * (1 - errors)
}

function meanThreadUs(crowd: ServerCrowd, plan: BoxPlan): number {
  return meanWorkUs(plan) + meanHoldUs(crowd.threads) * (1 - plan.errors)
}

function findScarcest(crowd: ServerCrowd, plan: BoxPlan): Resource {
  const { workers, threads } = plan
  if (threads === 0 || workers === 0) return threads === 0 ? 'workers' : 'threads'
  return threads * meanWorkUs(plan) < workers * meanThreadUs(crowd, plan) ? 'threads' : 'workers'
}

function stationOf(crowd: ServerCrowd, ctx: LoadCtx): Station {
  const plan = boxPlan(ctx)
  const isWorkers = crowd.resource === 'workers'
  return {
    arrivalsPerUs: crowd.weight * arrivalsPerUs(crowd.requests),
    slots: Math.max(1, isWorkers ? plan.workers : plan.threads),
    holdUs: Math.max(1e-3, isWorkers ? meanWorkUs(plan) : meanThreadUs(crowd, plan)),
    places: ctx.broken.unbounded === true ? MAX_PLACES : plan.places,
    arrivalVariability: variabilityOf(crowd.requests),
    holdVariability: isWorkers && plan.spread === 'constant' ? 0 : 1,
  }
}

/** Expired requests are dropped without work, so the queue grows only until its wait reaches their deadline. */
function withoutExpired(station: Station, patienceUs: number): Station {
  const places = Math.ceil(capacityPerUs(station) * patienceUs)
  return patienceUs > 0 && places < station.places ? { ...station, places } : station
}

/** The level leaves out the requests that would expire. A server that has become faster reaches them in time. */
function restoreExpiring(crowd: ServerCrowd, station: Station): void {
  const queued = Math.min(station.places, station.arrivalsPerUs * crowd.patienceUs)
  const hidden = crowd.patienceUs === 0 ? 0 : Math.max(0, queued - crowd.level)
  crowd.level += hidden
  crowd.progress -= hidden
}

export function countRequest(crowd: ServerCrowd, { n, try: attempt, leftUs }: Ask, ctx: LoadCtx): void {
  countArrival(crowd.requests, n, attempt)
  const patienceUs = ctx.broken.servesExpired === true ? 0 : leftUs
  const smoothing = patienceUs > 0 && crowd.patienceUs > 0 ? PATIENCE_SMOOTHING : 1
  crowd.patienceUs += smoothing * (patienceUs - crowd.patienceUs)
}

/** Returns the crowd's progress at which a request that arrives now is served. */
export function drawTurn(crowd: ServerCrowd, ctx: LoadCtx): number {
  const isLifo = boxPlan(ctx).order === 'newest' && crowd.capacityPerUs > 0
  const ahead = isLifo ? countOvertakers(crowd, ctx) : Math.floor(crowd.level)
  return crowd.progress + ahead - ln(1 - ctx.random('crowd'))
}

/** Under LIFO a request waits for those that arrive after it. If they keep coming, it stays at the bottom of the queue. */
function countOvertakers(crowd: ServerCrowd, ctx: LoadCtx): number {
  const { arrivalsPerUs: comingPerUs, places } = stationOf(crowd, ctx)
  const room = places - Math.floor(crowd.level) - 1
  let [above, served] = [0, 0]
  for (let step = 0; step < MAX_LIFO_STEPS; step++) {
    const comes = above < room && ctx.random('crowd') * (comingPerUs + crowd.capacityPerUs) < comingPerUs
    if (!comes && above === 0) return served
    above += comes ? 1 : -1
    if (!comes) served++
  }
  return served + room
}

/** The time until a turn comes, which is infinite while the server hangs. */
export function timeUntilUs(crowd: ServerCrowd, turn: number, nowUs: number): number {
  if (crowd.capacityPerUs === 0) return Infinity
  return Math.ceil(crowd.atUs - nowUs + (turn - crowd.progress) / crowd.capacityPerUs)
}

/** Sets the crowd's timer, unless it fires sooner anyway. */
export function wakeWithin(crowd: ServerCrowd, waitUs: number, ctx: LoadCtx): void {
  const delayUs = Math.max(1, Math.min(TICK_US, waitUs))
  if (crowd.wakeUs >= 0 && crowd.wakeUs <= ctx.now() + delayUs) return
  crowd.wakeUs = ctx.now() + delayUs
  ctx.setTimer('crowd', delayUs)
}

function throughputPerUs(crowd: ServerCrowd): number {
  return Math.min(crowd.capacityPerUs, crowd.servedPerUs + crowd.weight * arrivalsPerUs(crowd.jobs))
}

/** The mean number of busy workers on each real server. */
export function busyWorkersOf(crowd: ServerCrowd, plan: BoxPlan): number {
  return Math.min(plan.workers, throughputPerUs(crowd) * meanWorkUs(plan))
}

/** The mean number of requests in progress on each real server. It is measured only if the threads are limited. */
export function busyThreadsOf(crowd: ServerCrowd, plan: BoxPlan): number {
  return Math.min(plan.threads, throughputPerUs(crowd) * meanThreadUs(crowd, plan))
}

/** The time that the whole server needs for the jobs behind one sampled job. A slot is idle for `pauseUs` between jobs. */
function jobCostUs(crowd: ServerCrowd, plan: BoxPlan, pauseUs: number): number {
  const workersUs = (meanWorkUs(plan) + pauseUs) / plan.workers
  const threadsUs = plan.threads === 0 ? 0 : (meanThreadUs(crowd, plan) + pauseUs) / plan.threads
  return crowd.weight * Math.max(1e-3, workersUs, threadsUs)
}

/** The number of sampled jobs that a consumer can take now. If there is none, the timer fires when there is one. */
export function countAffordableJobs(crowd: ServerCrowd, pauseUs: number, ctx: LoadCtx): number {
  const costUs = jobCostUs(crowd, boxPlan(ctx), pauseUs)
  crowd.creditUs = Math.min(crowd.creditUs, Math.max(MIN_CREDIT.us, MIN_CREDIT.jobs * costUs))
  if (crowd.creditUs < costUs) wakeWithin(crowd, Math.max(MS, Math.ceil(costUs - crowd.creditUs)), ctx)
  return Math.floor(crowd.creditUs / costUs)
}

export function chargeJob(crowd: ServerCrowd, job: Ask, pauseUs: number, ctx: LoadCtx): void {
  awaitArrivals(crowd.jobs, ctx.now())
  countArrival(crowd.jobs, job.n, job.try)
  crowd.creditUs -= jobCostUs(crowd, boxPlan(ctx), pauseUs)
}
