// What takes time: workers, and how long a request keeps one busy. A heavy request is heavy wherever it is served and whenever it
// is tried again; a part of it is luck.

import type { WorkPlan } from '../../../src/design/plan.ts'
import { ln } from '../../../src/kit/index.ts'
import type { Ctx, Timer } from '../system.ts'
import { hashOf, mix, unit } from './hash.ts'

export interface Workers {
  /** By worker: the index of its job; -1 for none. */
  jobs: number[]
  idle: number[]
  busy: number
  /** Time that workers were busy, up to `sinceUs`. */
  busyUs: number
  sinceUs: number
}

export function hire(workers: number): Workers {
  const all = Array.from({ length: workers }, (_, i) => i)
  return { jobs: all.map(() => -1), idle: all.reverse(), busy: 0, busyUs: 0, sinceUs: 0 }
}

/** There are more workers now, or fewer: those who are at work finish it. */
export function rehire(workers: Workers, count: number): void {
  while (workers.jobs.length < count) workers.jobs.push(-1)
  workers.idle = workers.jobs.flatMap((job, i) => (job < 0 && i < count ? [i] : [])).reverse()
}

/** Time that workers were busy until now. */
export function busyUsAt({ busy, busyUs, sinceUs }: Workers, nowUs: number): number {
  return busyUs + busy * (nowUs - sinceUs)
}

/** An idle worker takes the job; there must be one. */
export function employ(workers: Workers, job: number, nowUs: number): number {
  workers.busyUs = busyUsAt(workers, nowUs)
  workers.sinceUs = nowUs
  workers.busy++
  const worker = workers.idle.pop()!
  workers.jobs[worker] = job
  return worker
}

/** Gives the job that it has finished. */
export function release(workers: Workers, worker: number, count: number, nowUs: number): number {
  workers.busyUs = busyUsAt(workers, nowUs)
  workers.sinceUs = nowUs
  workers.busy--
  const job = workers.jobs[worker]!
  workers.jobs[worker] = -1
  if (worker < count) workers.idle.push(worker)
  return job
}

const names: Timer[] = []

/** One timer for each worker. */
export function timerOf(worker: number): Timer {
  names[worker] ??= `work ${worker + 1}`
  return names[worker]
}

export function workerOf(timer: string): number {
  return Number(timer.slice('work '.length)) - 1
}

const boxes: Record<string, number> = {}

/** What is heavy for one box need not be heavy for another. */
function heaviness(size: number, box: string): number {
  boxes[box] ??= hashOf(box)
  return unit(mix(size ^ boxes[box]))
}

export function workUs(size: number, box: string, plan: WorkPlan, ctx: Pick<Ctx<object>, 'random'>): number {
  const { workUs: meanUs, spread, luck, slower } = plan
  if (spread === 'constant') return Math.floor(meanUs * slower)
  const draw = luck > 0 ? ctx.random('luck') : 1
  const u = draw < luck ? draw / luck : heaviness(size, box)
  return Math.floor(-ln(1 - u) * meanUs * slower + 0.5)
}
