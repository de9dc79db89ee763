// Compares the measured latency of each balancing policy with exact theoretical results for three cases: random
// routing, the power of two choices with many servers, and a single shared queue.

import { power, type Table, type TableRow } from '../../../../src/kit/index.ts'
import type { ServiceMemory } from '../../model/servers/service.ts'
import { bench, memoryOf, type TimedCommand } from './bench.ts'
import { erlangC } from './queues.ts'
import { batchEstimate, mean, timesOf } from './times.ts'

const WORK_MS = 100
const MANY = 100

export const balancers: Table = {
  id: 'balancers',
  title: 'Latency behind a load balancer, in multiples of the service time',
  source:
    'Random: 1 / (1-r). Mitzenmacher 2001, two choices among very many servers: the sum of r^(2^i - 2) for i from 1; 100 servers may be ' +
    '3 % off. One queue for all: Erlang C',
  *rows(effort) {
    const count = effort === 'full' ? 600_000 : 80_000
    for (const load of [0.75, 0.85]) {
      yield timeRow(MANY, 'random', 'random', load, 1 / (1 - load), count)
      yield timeRow(MANY, 'two choices', 'power-of-two-choices', load, twoChoices(load), count, 0.03)
    }
    yield timeRow(
      8,
      'least connections, 8 threads',
      'least-connections, threads=8',
      0.75,
      1 + erlangC(8, 0.75) / (8 * 0.25),
      count,
    )
    yield roundRobinRow()
  },
}

function timeRow(
  servers: number,
  title: string,
  routing: string,
  load: number,
  published: number,
  count: number,
  off = 0,
): TableRow {
  const rate = (1000 * servers * load) / WORK_MS
  const world = bench(
    `users: users [rate=${rate}/s, keys=none]
    lb: balancer [routing=${routing}, auto-health-checks=off]
    api: service * ${servers} [workers=1, service-time=${WORK_MS}ms, queue-size=1000000]
    users -> lb [timeout=1000s] -> api [timeout=1000s]`,
    '1',
  )
  const times = timesOf(world, count).map((us) => us / 1000 / WORK_MS)
  const { measured, allowed } = batchEstimate(times, mean)
  return {
    label: `${servers} servers, ${100 * load} % busy, ${title}`,
    measured,
    published,
    allowed: allowed + off * published,
    unit: '',
  }
}

function twoChoices(load: number): number {
  let sum = 0
  for (let i = 1; i < 10; i++) sum += power(load, power(2, i) - 2)
  return sum
}

/** With round robin, a server that fails fast gets no more traffic than any other server. */
function roundRobinRow(): TableRow {
  const faulty: TimedCommand = [0, { kind: 'degrade', name: 'faulty', node: 'api3', plan: { errors: 1 } }]
  const world = bench(
    `users: users [rate=70/s, keys=none]
    lb: balancer [routing=round-robin, auto-health-checks=off]
    api: service * 10 [workers=1, service-time=100ms]
    users -> lb -> api`,
    '1',
    [faulty],
  )
  timesOf(world, 10_000)
  const { came } = memoryOf<ServiceMemory>(world, 'lb')
  return {
    label: 'round robin, 1 of 10 fails fast: its share',
    measured: (100 * memoryOf<ServiceMemory>(world, 'api3').came) / came,
    published: 10,
    // The tolerance is one request, because the last round-robin cycle may be incomplete.
    allowed: 100 / came,
    unit: '%',
  }
}
