// Compares the measured cost and benefit of retries with calculated values.

import { type Plan, power, type Table, type TableRow, type World } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { ServiceMemory } from '../../model/servers/service.ts'
import type { UsersMemory } from '../../model/users/users.ts'
import { bench, memoryOf, type TimedCommand } from './bench.ts'
import { timesOf } from './times.ts'

export const retries: Table = {
  id: 'retries',
  title: 'The cost and benefit of retries',
  source:
    'A share f fails, t tries: 1 + f + ... + f^(t-1) calls per request, and 1 - f^t are answered. k layers: t^k. ' +
    'Bronson et al. 2021: an outage of 10 s at 280/s of 300/s',
  *rows(effort) {
    const count = effort === 'full' ? 200_000 : 20_000
    for (const tries of [1, 2, 3]) yield* tryRows(tries, count)
    for (const [layers, tries] of [
      [1, 4],
      [2, 4],
      [3, 4],
    ] as const)
      yield layersRow(layers, tries)
    yield budgetRow()
    yield backlogRow()
    yield* metastableRows(effort === 'full' ? 120 : 40)
  },
}

function fault(name: string, atS: number, node: string, plan: Plan): TimedCommand {
  return [atS * S, { kind: 'degrade', name, node, plan }]
}

const users = (world: World) => memoryOf<UsersMemory>(world, 'users')
const requestsReceived = (world: World, box: string) => memoryOf<ServiceMemory>(world, box).came

const fastDatabase = (call: string) => `
  users: users [rate=100/s, keys=none]
  db: database [workers=8, service-time=1ms]
  users -> db [${call}]`

// Retries against a server that fails at random.

const FAIL = 0.5

function* tryRows(tries: number, count: number): Generator<TableRow> {
  const half = fault('half', 0, 'db', { errors: FAIL })
  const world = bench(fastDatabase(`retries=${tries - 1}`), '1', [half])
  timesOf(world, count)
  const { inTime, failed } = users(world)
  const answered = 1 - power(FAIL, tries)
  const label = `50% errors, ${tries === 1 ? '1 attempt' : `${tries} attempts`}`
  yield {
    label: `${label}: calls per request`,
    measured: requestsReceived(world, 'db') / (inTime + failed),
    published: answered / (1 - FAIL),
    // Each request makes between 1 and `tries` attempts, which bounds the standard deviation of the attempt count.
    allowed: (3 * (tries - 1)) / 2 / Math.sqrt(count) + 10 / count,
    unit: '',
  }
  yield {
    label: `${label}: success rate`,
    measured: (100 * inTime) / (inTime + failed),
    published: 100 * answered,
    allowed: 300 * Math.sqrt((answered * (1 - answered)) / count),
    unit: '%',
  }
}

// Retry amplification: how many calls one request causes at the last layer.

function layersRow(layers: number, tries: number): TableRow {
  const retrying = Array.from(
    { length: layers },
    (_, i) => `
      layer${i + 1}: service [service-time=1ms]
      layer${i} -> layer${i + 1} [timeout=100s, retries=${tries - 1}]`,
  )
  const text = `
    users: users [rate=0/s, keys=none]
    layer0: service [service-time=1ms]
    users -> layer0 [timeout=100s]
    ${retrying.join('')}`
  const last = `layer${layers}`
  const ask: TimedCommand = [S, { kind: 'tell', node: 'users', order: { name: 'ask' } }]
  const commands = [fault('faulty', 0, last, { errors: 1 }), ask]
  const world = bench(text, '1', commands)
  world.advanceTo(10 * S)
  const label = `${layers === 1 ? 'one layer' : `${layers} layers`}, ${tries} attempts each: requests`
  return exactly(label, requestsReceived(world, last), power(tries, layers))
}

/** Checks that when every request fails, retries stop once the initial retry budget is spent. */
function budgetRow(): TableRow {
  const faulty = fault('faulty', 0, 'db', { errors: 1 })
  const world = bench(fastDatabase('retries=2, retry-budget=10%'), '1', [faulty])
  timesOf(world, 5_000)
  return exactly('all fail, with a budget: retries', users(world).calls[0]!.again, 10)
}

function exactly(label: string, measured: number, published: number): TableRow {
  return { label, measured, published, allowed: 0, unit: '' }
}

// The start and end, in seconds, of a ten-second outage.

const HANGS = 5
const RECOVERS = 15

function outage(text: string): World {
  const hangs = fault('hangs', HANGS, 'db', { hangs: true })
  const well: TimedCommand = [RECOVERS * S, { kind: 'heal', fault: '0' }]
  return bench(text, '1', [hangs, well], ['servesExpired'])
}

/**
 * Measures the recovery time without retries. The expected recovery time is (backlog - requests served within the 1 s
 * timeout) / spare capacity + 1 s.
 */
function backlogRow(): TableRow {
  const world = outage(`
    users: users [rate=280/s, keys=none, arrivals=evenly-spaced]
    db: database [workers=1, capacity=300/s, distribution=constant, queue-size=10000]
    users -> db`)
  world.advanceTo(RECOVERS * S)
  const { inTime } = users(world)
  while (users(world).inTime === inTime && world.step());
  return {
    label: 'outage of 10 s, no retries: down for another',
    measured: world.nowUs / S - RECOVERS,
    published: (280 * 10 - 300) / (300 - 280) + 1,
    // The tolerance corresponds to a difference of two requests in the queue length.
    allowed: 2 / (300 - 280),
    unit: 's',
  }
}

function* metastableRows(seconds: number): Generator<TableRow> {
  const world = outage(`
    users: users [rate=280/s, keys=none]
    db: database [workers=1, capacity=300/s, queue-size=1000000]
    users -> db [retries=1]`)
  world.advanceTo((RECOVERS + 5) * S)
  const before = { inTime: users(world).inTime, came: requestsReceived(world, 'db') }
  world.advanceTo((RECOVERS + 5 + seconds) * S)
  yield {
    label: 'the same with one retry: load',
    measured: (requestsReceived(world, 'db') - before.came) / seconds,
    published: 2 * 280,
    // The tolerance is three standard deviations of the Poisson arrival rate, doubled because each request is sent
    // twice.
    allowed: (3 * 2 * Math.sqrt(280 * seconds)) / seconds,
    unit: '/s',
  }
  yield {
    label: 'the same with one retry: successful requests',
    measured: users(world).inTime - before.inTime,
    published: 0,
    allowed: 0,
    unit: '',
  }
}
