// Designs at the size of a real product, against arithmetic.

import { describe, expect, test } from 'vitest'
import { compileDesign } from '../../../../sims/load/compile/compile.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { checkDesign } from '../../../../src/design/schema.ts'
import { designsOf } from '../../../../src/design/support.ts'
import { parseBoard } from '../../../../src/design/text/parse.ts'
import { printDesign } from '../../../../src/design/text/print.ts'
import { measureOutcome } from '../../../../src/kit/outcome/measure.ts'
import { need } from '../../../design/designs.ts'
import { designOf, measure, start } from './measure.ts'

const S = 1_000_000
const API = 'lb: balancer; api: service * 800 [workers=8, service-time=4ms]'
const DB = 'workers=8, service-time=0.4ms'
const withShards = (users, shards) =>
  designOf(
    `users: users [${users}]; ${API}; db: database [shards=${shards}, ${DB}]; users -> lb -> api -> db`,
  )
const usageOf = ({ components }, name) => components.find((each) => each.name === name)
const expectWithin = (share, actual, expected) => expect(Math.abs(actual / expected - 1)).toBeLessThan(share)

describe('at 1,000,000 req/s', () => {
  test('utilization matches the arithmetic', () => {
    const window = measure(start(withShards('rate=1M/s, keys=0', 100)), 1, 3)
    expectWithin(0.1, usageOf(window, 'api').utilization, 1_000_000 / (800 * 2_000))
    expectWithin(0.1, usageOf(window, 'db').utilization, 1_000_000 / (100 * 20_000))
    expect(window).toMatchObject({ errorRate: 0, violations: [] })
  })

  test('four shards are overloaded, and serve what they can', () => {
    const window = measure(start(withShards('rate=1M/s, keys=0', 4)), 1, 3)
    expectWithin(0.1, 1_000_000 * (1 - window.errorRate), 4 * 20_000)
  })

  test('the hottest key overloads its shard among a thousand', () => {
    const window = measure(start(withShards('rate=1M/s, keys=1000M', 1_000)), 2, 4)
    expect(usageOf(window, 'db').peakUtilization).toBeGreaterThan(0.95)
    expectWithin(0.15, usageOf(window, 'db').utilization, (1 - window.errorRate) / 20)
    // The two hottest keys get 1/H and 1/2H of the requests, where H = ln(10^9) + 0.58, and each shard serves 2%.
    expect(window.errorRate).toBeCloseTo(1.5 / 21.3 + 0.002 - 0.04, 1.7)
  })

  test('a run costs no more events than one at 50,000 req/s', () => {
    const countEvents = (rate) => {
      const world = start(withShards(`rate=${rate}/s, keys=0`, 100))
      let events = 0
      for (; world.nowUs < S / 2; events++) world.step()
      return events
    }
    expectWithin(0.2, countEvents('1M'), countEvents('50k'))
  })
})

test('a design with too many servers to simulate keeps their utilization at a low rate', () => {
  const design = designOf(`users: users [rate=1000/s]; lb: balancer
    api: service * 1000 [workers=1, service-time=500ms]; users -> lb [timeout=30s]; lb -> api [timeout=30s]`)
  expectWithin(0.1, usageOf(measure(start(design), 1, 3), 'api').utilization, 0.5)
})

test('a million workers take no memory until they work', () => {
  const world = start(
    designOf(
      'users: users [rate=4000/s]; api: service [workers=1M, service-time=400ms]; users -> api [timeout=9s]',
    ),
  )
  expect(measure(world, 0, 1).errorRate).toBe(0)
  const { jobs, busy } = world.nodes[1].memory.workers
  expect(busy).toBeGreaterThan(1_200)
  expect(jobs.length).toBeLessThan(2_000)
})

test('an autoscaler counts real servers', () => {
  const world = start(
    designOf(`sample 1:2000; users: users [rate=1M/s]; lb: balancer; users -> lb -> api
      api: service * 5000 [workers=8, service-time=4ms, autoscaling, min-servers=550, target-utilization=50%,
        scale-interval=1s, startup-time=1s]`),
  )
  expectWithin(0.15, usageOf(measure(world, 7, 9), 'api').utilization, 0.5)
  expectWithin(0.15, world.nodes.find(({ id }) => id === 'api-scaler').memory.servers, 1_000)
})

test('a flash sale that reads and then writes still oversells, and an atomic decrement does not', () => {
  const countOversold = (steps) => {
    const world = start(
      designOf(`buyers: users; ${API}; db: database [workers=8, service-time=40us]
        flow Buy from buyers [rate=100k/s, action=buy] { buyers -> lb -> api; ${steps} }`),
    )
    world.advanceTo(S / 4)
    return measureOutcome(sim, world).outcome.details.oversold
  }
  expect(countOversold('api -> db.read; api -> db.write')).toBeGreaterThan(0)
  expect(countOversold('api -> db.increment [by=-1, min=0]')).toBe(0)
})

test('async replication still loses writes in a failover, and semi-sync does not', () => {
  const countLost = (mode) => {
    const design =
      designOf(`sample 1:2000; users: users [rate=1M/s, keys=1000M, writes=50%]; ${API}; users -> lb -> api -> db
      db: database [shards=1000, replication=${mode}, replicas=2, lag=100ms, ${DB}]`)
    return measure(start(design, [[0.5, { kind: 'crash', node: 'db-s12-1' }]]), 0, 2).lostWrites
  }
  expect(countLost('async')).toBeGreaterThan(0)
  expect(countLost('semi-sync')).toBe(0)
})

test.each([
  ['unbounded', 'boundKept', ''],
  ['onePool', 'poolKept', '[pool-size=2]'],
])('the rule %s still breaks %s', (rule, invariant, call) => {
  const design = designOf(
    `users: users [rate=1M/s]; ${API}; db: database [${DB}]; users -> lb -> api -> db ${call}`,
  )
  const breaks = (faults) => measure(start(design, faults), 0, 0.5).violations.map((each) => each.invariant)
  expect(breaks([[0, { kind: 'rule', rule, broken: true }]])).toContain(invariant)
  expect(breaks([])).toEqual([])
})

describe('limits', () => {
  test('the largest design runs, and compiling leaves it as it was typed', () => {
    const design = designOf(`users: users [rate=10M/s, keys=10000M]; lb: balancer * 1000; api: service * 96000
      db: database [shards=1000, replication=raft]; users -> lb -> api -> db`)
    const typed = structuredClone(design)
    expect(compileDesign(design)).toMatchObject({ sample: 5_000, nodes: { ok: true } })
    expect(design).toEqual(typed)
  })

  test.each([
    ['a: users [rate=6M/s]; b: users [rate=6M/s]; api: service; a -> api; b -> api', '10,000,000'],
    ['users: users; api: service * 100001; users -> api', '100,000'],
    ['users: users; db: database * 1001 shards; users -> db', '1,000'],
    ['sample 1:2; users: users [rate=1M/s]; api: service; users -> api', '20,000'],
  ])('“%s” is refused with the limit %s', (text, limit) => {
    expect(compileDesign(designOf(text)).nodes).toMatchObject({
      ok: false,
      error: expect.stringContaining(limit),
    })
  })

  test('up to 5,000 req/s every request is simulated', () => {
    const sampleAt = (rate) => compileDesign(withShards(`rate=${rate}/s`, 4)).sample
    expect([5_000, 5_001, 50_000, 1_000_000].map(sampleAt)).toEqual([1, 3, 25, 500])
  })
})

describe('a stored design', () => {
  const text = (rate) => `users: users [rate=${rate}/s]; api: service; users -> api`
  const readers = {
    text: (rate) => need(parseBoard(`design 4\n${text(rate)}`)).design,
    JSON: (rate) => need(checkDesign({ ...designOf(text(rate)), version: 4 })),
    'grammar 2': (rate) => need(designsOf(sim).resolve(`users (${rate}/s) -> api`)),
  }

  test.each(Object.entries(readers))('in %s runs in full if it could, and otherwise sampled', (_, read) => {
    const samples = [5_000, 20_000, 50_000].map((rate) => compileDesign(read(rate)).sample)
    expect(samples).toEqual([1, 1, 25])
    expect(read(5_000).sample).toBeUndefined()
    expect(need(parseBoard(printDesign(read(20_000)))).design.sample).toBe(1)
  })
})
