// Compares measured queueing delays with exact results from queueing theory.

import { exp, power, type Table, type TableRow, type World } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import { activeJobCount } from '../../model/servers/jobs.ts'
import type { ServiceMemory } from '../../model/servers/service.ts'
import { lengthOf } from '../../model/structures/fifo.ts'
import type { UsersMemory } from '../../model/users/users.ts'
import { bench, memoryOf } from './bench.ts'
import { batchEstimate, mean, quantile, timesOf } from './times.ts'

const WORK_US = 10_000

export const queues: Table = {
  id: 'queues',
  title: 'Queueing latency, in multiples of the service time',
  source:
    'Erlang C: with c workers and utilization r, P(wait) = C and the mean wait is C / (c(1-r)); M/M/1/K for queues with a ' +
    'bound; Little: requests in flight × time = the sum of their times',
  *rows(effort) {
    const count = effort === 'full' ? 400_000 : 60_000
    for (const [workers, load] of BUSY) yield* waitRows(workers, load, count)
    for (const places of effort === 'full' ? [9, 99] : [9]) yield* boundRows(places, count)
    yield littleRow()
  },
}

/** The test cases, as pairs of worker count and utilization. */
const BUSY = [
  [1, 0.75],
  [1, 0.85],
  [3, 0.75],
  [8, 0.85],
] as const

function serverBench(ratePerS: number, workers: number, queueSize = 1_000_000): World {
  const text = `
    users: users [rate=${ratePerS}/s, keys=none]
    api: service [workers=${workers}, service-time=${WORK_US}us, queue-size=${queueSize}]
    users -> api [timeout=1000s]`
  return bench(text, '1')
}

function* waitRows(workers: number, load: number, count: number): Generator<TableRow> {
  const rate = (workers * load * S) / WORK_US
  const world = serverBench(rate, workers)
  const hadToWait: number[] = []
  let came = 0
  const times = timesOf(world, count, () => {
    const api = memoryOf<ServiceMemory | null>(world, 'api')
    if (api === null || api.came === came) return
    came = api.came
    hadToWait.push(lengthOf(api.queue) > 0 ? 1 : 0)
  })
  const inWork = times.map((us) => us / WORK_US)
  const c = erlangC(workers, load)
  const label = `${workers === 1 ? 'one worker' : `${workers} workers`}, ${100 * load} % busy`
  yield { label: `${label}: P(wait)`, ...batchEstimate(hadToWait, mean), published: c, unit: '' }
  yield {
    label: `${label}: mean`,
    ...batchEstimate(inWork, mean),
    published: 1 + c / (workers * (1 - load)),
    unit: '',
  }
  yield {
    label: `${label}: p99`,
    ...batchEstimate(inWork, (batch) => quantile(batch, 0.99)),
    published: slowest(workers, load, 0.01),
    unit: '',
  }
}

/** The Erlang C formula: the probability that all workers are busy when a request arrives. */
export function erlangC(workers: number, load: number): number {
  const offered = workers * load
  let [term, sum] = [1, 0]
  for (let n = 0; n < workers; n++) {
    sum += term
    term *= offered / (n + 1)
  }
  return term / (1 - load) / (sum + term / (1 - load))
}

/** Uses bisection to find the latency that a fraction `share` of requests exceed. */
function slowest(workers: number, load: number, share: number): number {
  const rate = workers * (1 - load)
  const exceeds = (t: number) =>
    // Service time and queueing delay are both exponential. If their rates are equal, the distribution of their sum
    // needs a different formula.
    rate === 1
      ? exp(-t) * (1 + erlangC(workers, load) * t)
      : exp(-t) + (erlangC(workers, load) / (1 - rate)) * (exp(-rate * t) - exp(-t))
  let [low, high] = [0, 1_000]
  for (let i = 0; i < 60; i++) {
    const middle = (low + high) / 2
    if (exceeds(middle) > share) low = middle
    else high = middle
  }
  return low
}

/** The offered load in the bounded queue experiments: 20% above the capacity of one worker. */
const OVERLOAD = 1.2

function* boundRows(places: number, count: number): Generator<TableRow> {
  const rate = (OVERLOAD * S) / WORK_US
  const world = serverBench(rate, 1, places)
  const refused: number[] = []
  let before = 0
  const times = timesOf(world, count, () => {
    const api = memoryOf<ServiceMemory | null>(world, 'api')
    if (api === null || api.came === refused.length) return
    refused.push(api.refused - before)
    before = api.refused
  })
  const room = places + 1
  const chances = Array.from({ length: room + 1 }, (_, n) => power(OVERLOAD, n))
  const all = chances.reduce((sum, one) => sum + one, 0)
  const full = chances[room]! / all
  const number = chances.reduce((sum, one, n) => sum + n * one, 0) / all
  const label = `capacity ${room}, 120 % offered`
  yield {
    label: `${label}: rejected`,
    ...batchEstimate(refused, (batch) => 100 * mean(batch)),
    published: 100 * full,
    unit: '%',
  }
  yield {
    label: `${label}: mean of accepted requests`,
    // Rejected requests have zero latency, so they are filtered out.
    ...batchEstimate(times, (batch) => mean(batch.filter((us) => us > 0)) / WORK_US),
    published: number / (OVERLOAD * (1 - full)),
    unit: '',
  }
}

function requestsInFlight(world: World): number {
  const users = memoryOf<UsersMemory | null>(world, 'users')
  return users === null ? 0 : activeJobCount(users.jobs)
}

/** Little's law holds exactly over an interval that begins and ends with no request in flight. */
function littleRow(): TableRow {
  const world = serverBench(85, 1)
  let [area, sinceUs, people] = [0, 0, 0]
  const seen = () => {
    area += people * (world.nowUs - sinceUs)
    sinceUs = world.nowUs
    people = requestsInFlight(world)
  }
  timesOf(world, 10_000, seen)
  while (people > 0 && world.step()) seen()
  return {
    label: 'one worker, 85 % busy: requests in flight × time',
    measured: area / S,
    published: memoryOf<UsersMemory>(world, 'users').waitedUs / S,
    allowed: 0,
    unit: 's',
  }
}
