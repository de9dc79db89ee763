// The worker pool and service times. A request's service time is derived from the request itself, so a slow request is
// slow on every server and every retry. The `luck` option resamples the service time for a fraction of requests.

import type { WorkPlan } from '../../../../src/design/plan.ts'
import { ln } from '../../../../src/kit/index.ts'
import { memoize } from '../../../../src/kit/util/memoize.ts'
import type { Ctx, Timer } from '../../system.ts'
import { hashOf, mix, unit } from '../structures/hash.ts'

export interface Workers {
  /** The index of the job that each worker is running, or -1 if the worker is idle. */
  jobs: number[]
  idle: number[]
  busy: number
  /** The total busy time of all workers, up to `sinceUs`. */
  busyUs: number
  sinceUs: number
}

/** Further workers get their slot when they first have a job, because a managed service can have millions. */
const MAX_INITIAL_SLOTS = 1_000

export function createWorkers(workers: number): Workers {
  const all = Array.from({ length: Math.min(workers, MAX_INITIAL_SLOTS) }, (_, i) => i)
  return { jobs: all.map(() => -1), idle: all.reverse(), busy: 0, busyUs: 0, sinceUs: 0 }
}

/** Changes the number of workers. Removed workers finish their current job first. */
export function resizeWorkers(workers: Workers, count: number): void {
  while (workers.jobs.length < Math.min(count, MAX_INITIAL_SLOTS)) workers.jobs.push(-1)
  workers.idle = workers.jobs.flatMap((job, i) => (job < 0 && i < count ? [i] : [])).reverse()
}

export function countIdle({ jobs, idle }: Workers, count: number): number {
  return idle.length + Math.max(0, count - jobs.length)
}

/** The simulated requests that a worker is processing. */
export function countWorking({ jobs, idle }: Workers): number {
  return jobs.length - idle.length
}

export function busyUsAt({ busy, busyUs, sinceUs }: Workers, nowUs: number): number {
  return busyUs + busy * (nowUs - sinceUs)
}

export function setBusy(workers: Workers, busy: number, nowUs: number): void {
  workers.busyUs = busyUsAt(workers, nowUs)
  workers.sinceUs = nowUs
  workers.busy = busy
}

/** Assigns the job to an idle worker, or in a sampled run perhaps to an extra one. Returns that worker's index. */
export function assignWorker(workers: Workers, job: number, nowUs: number): number {
  setBusy(workers, workers.busy + 1, nowUs)
  const worker = workers.idle.pop() ?? workers.jobs.length
  workers.jobs[worker] = job
  return worker
}

/** Frees the worker and returns the index of the job that it has finished. */
export function release(workers: Workers, worker: number, count: number, nowUs: number): number {
  setBusy(workers, workers.busy - 1, nowUs)
  const job = workers.jobs[worker]!
  workers.jobs[worker] = -1
  if (worker < count) workers.idle.push(worker)
  return job
}

const names: Timer[] = []

export function timerOf(worker: number): Timer {
  names[worker] ??= `work ${worker + 1}`
  return names[worker]
}

/** The worker that a timer belongs to, or -1 for any other timer. */
export const workerOf = memoize((timer: string) =>
  timer.startsWith('work ') ? Number(timer.slice('work '.length)) - 1 : -1,
)

const hashOfBox = memoize(hashOf)

/** The request's service time quantile in [0, 1). It is independent for each component. */
function serviceTimeQuantile(size: number, box: string): number {
  return unit(mix(size ^ hashOfBox(box)))
}

export function workUs(size: number, box: string, plan: WorkPlan, ctx: Pick<Ctx<object>, 'random'>): number {
  const { workUs: meanUs, spread, luck, slower } = plan
  if (spread === 'constant') return Math.floor(meanUs * slower)
  const draw = luck > 0 ? ctx.random('luck') : 1
  const u = draw < luck ? draw / luck : serviceTimeQuantile(size, box)
  return Math.floor(-ln(1 - u) * meanUs * slower + 0.5)
}
