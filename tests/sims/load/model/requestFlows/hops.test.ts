// Each flow takes its own path through balancers, caches and queues.

import { expect, test } from 'vitest'
import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { crashAt } from '../../compile/running.ts'
import { degrade, designOf, run, SHOP, stopAt, warningsOf } from './running.ts'

test('flows run within 5% of their rates', () => {
  const { flow } = run(
    `a: balancer; flow x from users [rate=900/s] { users -> a }; flow y from users [rate=300/s] { users -> a }`,
    20,
  )
  expect(flow('x').requests / 18_000).toBeCloseTo(1, 1)
  expect(flow('y').requests / 6_000).toBeCloseTo(1, 1)
})

test('a request visits only the components of its flow', () => {
  const { flow, requests, outcome } = run(SHOP, 4, [stopAt(3)])
  expect(requests('catalog')).toBe(flow('browse').confirmed)
  expect(requests('payments')).toBe(flow('checkout').confirmed)
  expect(outcome).toMatchObject({ failed: 0, lostWrites: 0, duplicateWrites: 0 })
  expect(warningsOf(SHOP)).toEqual([])
})

test('crashing the payment provider fails only checkout', () => {
  const { flow } = run(SHOP, 4, crashAt(1, 'payments'))
  expect(flow('checkout').failed).toBeGreaterThan(70)
  expect(flow('browse').failed).toBe(0)
})

test('a spike multiplies one flow, and more load multiplies all', () => {
  const text = 'a: balancer; flow x from users { users -> a }; flow y from users { users -> a }'
  const thousands = (plan: Parameters<typeof degrade>[2]) =>
    run(text, 10, [degrade(0, 'users', plan)]).outcome.flows!.map(({ requests }) =>
      Math.round(requests / 1000),
    )
  expect(thousands({ flows: { 1: { factor: 4 } } })).toEqual([1, 4])
  expect(thousands({ rate: 600 })).toEqual([3, 3])
})

test('sequential hops add up, and parallel hops overlap', () => {
  const slow = 'service [service-time=200ms, distribution=constant, workers=100]'
  const { flow } = run(
    `a: ${slow}; b: ${slow}
    flow serial from users { users -> a; users -> b }; flow parallel from users { users -> (a + b) }`,
    2,
  )
  expect(flow('serial').p50Ms).toBeGreaterThan(400)
  expect(flow('parallel').p50Ms).toBeLessThan(240)
})

test.each(['', '[idempotency-keys=true]'])('two deliberate writes are both applied %s', (options) => {
  const { flow, node, outcome } = run(
    `api: service; jobs: queue; worker: service; db: store ${options}
    flow x from users [rate=20/s] { users -> api -> db.write; api -> db.write [again]; api -> jobs -> worker -> db.read; worker -> db.write; worker -> db.write [again] }`,
    3,
    [stopAt(2)],
  )
  expect(node('db').memory.writes).toBe(4 * flow('x').confirmed)
  expect(outcome.duplicateWrites).toBe(0)
})

test('a retry through another target of a balancer is a duplicate, unless it has an idempotency key', () => {
  const duplicates = (hasKeys: boolean) =>
    run(
      `lb: balancer; a: service; b: service; pay: service; db: store [idempotency-keys=${hasKeys}]; users -> lb [retries=1]
      flow x from users [rate=5/s] { users -> lb -> (a + b); a -> db.write; a -> pay; b -> db.write }`,
      4,
      [degrade(0, 'pay', { errors: 1 })],
    ).outcome.duplicateWrites
  expect(duplicates(false)).toBeGreaterThan(5)
  expect(duplicates(true)).toBe(0)
})

test('flows share a connection pool', () => {
  const text = (
    options: string,
  ) => `api: service; slow: service [service-time=500ms, workers=100]; users -> api ${options}
    flow fast from users [rate=30/s] { users -> api }; flow heavy from users [rate=30/s] { users -> api -> slow }`
  expect(run(text(''), 2).flow('fast').failed).toBe(0)
  expect(run(text('[pool-size=5]'), 2).flow('fast').failed).toBeGreaterThan(10)
})

test('a balancer never fails over to a target outside the flow', () => {
  const { flow, requests } = run(
    `lb: balancer; a: service; b: service
    flow any from users [rate=50/s] { users -> lb -> (a + b) }; flow one from users [rate=50/s] { users -> lb -> a }`,
    8,
    [...crashAt(0.001, 'a'), stopAt(7)],
  )
  expect(flow('one').confirmed).toBe(0)
  expect(requests('b')).toBe(flow('any').confirmed)
  expect(flow('any').confirmed).toBeGreaterThan(0.6 * flow('any').requests)
})

const CACHED =
  'api: service; admin: service; cache: cache [ttl=60s]; db: store; flow get from users [keys=5] { users -> api -> cache; api -> db }'

test('a write invalidates only the caches that its caller uses', () => {
  const text = (writer: string) =>
    `${CACHED}; flow put from users [rate=5/s, keys=5] { users -> ${writer} -> db.write }`
  const { outcome, requests } = run(text('api'), 3)
  expect(outcome.staleReads).toBe(0)
  expect(requests('db')).toBeLessThan(80)
  expect(run(text('admin'), 3).outcome.staleReads).toBeGreaterThan(100)
  expect(warningsOf(text('admin'))).toEqual([
    expect.stringContaining('In “put”: Writes to db do not invalidate cache'),
  ])
})

test('reads and writes fall back to the origin while an inline cache is down', () => {
  const { outcome, flow, node } = run(
    `api: service; cache: cache; db: store
    flow x from users [rate=40/s] { users -> api -> cache.read -> db; api -> cache.write }`,
    4,
    [...crashAt(0.001, 'cache'), stopAt(3)],
  )
  expect(outcome).toMatchObject({ failed: 0, duplicateWrites: 0 })
  expect(node('db').memory.writes).toBe(flow('x').confirmed)
})

test('a flow that only reads a cache shares the entries that another flow fills', () => {
  const { requests, node, flow } = run(
    `${CACHED}; flow peek from users [keys=5] { users -> admin -> cache }`,
    3,
  )
  expect(requests('db')).toBeLessThan(20)
  expect(node('cache').memory.hits).toBeGreaterThan(flow('get').requests + 0.8 * flow('peek').requests)
})

test('change data capture can invalidate a cache', () => {
  const { outcome } = run(
    `${CACHED}; flow put from users [rate=5/s, keys=5] { users -> admin -> db.write; db ~> cache }`,
    3,
  )
  expect(outcome.staleReads).toBeLessThan(10)
})

test('a cache without an origin keeps what a flow writes', () => {
  const { node } = run('cache: cache; flow x from users { users -> cache.write; users -> cache.read }', 2)
  expect(node('cache').memory.misses).toBe(0)
  expect(node('cache').memory.hits).toBeGreaterThan(100)
})

test('a cache keeps its origins apart, and never answers a request that goes on to write', () => {
  const { flow, node, requests } = run(
    `cdn: cdn [ttl=60s, coalescing=true]; a: store; b: store; api: service; c: store
    flow x from users [keys=3] { users -> cdn -> a }; flow y from users [keys=3] { users -> cdn -> b }
    flow z from users [keys=3] { users -> cdn -> api -> c.write }`,
    3,
    [stopAt(2)],
  )
  expect([requests('a'), requests('b')]).toEqual([3, 3])
  expect(node('c').disk).toEqual({ k1: expect.anything(), k2: expect.anything(), k3: expect.anything() })
  expect(node('c').memory.writes).toBe(flow('z').confirmed)
})

test.each(['queue', 'log'])('a consumer of a %s gets only its flows, even while another is down', (kind) => {
  const { flow, requests, outcome, world } = run(
    `jobs: ${kind}; a: service; b: service
    flow x from users [rate=30/s] { users -> jobs -> a }; flow y from users [rate=30/s] { users -> jobs -> b }`,
    9,
    [...crashAt(0.001, 'b'), stopAt(2)],
  )
  expect(requests('a')).toBe(flow('x').confirmed)
  expect(outcome.details.backlog).toBe(flow('y').confirmed)
  expect(world.violations).toEqual([])
})

test('cycles are judged per flow', () => {
  const text = 'a: service * 2; b: service * 2; flow x from users { users -> a -> b }; flow y from users'
  expect(run(`${text} { users -> b -> a }`, 1).outcome.errorRate).toBe(0)
  expect(compileDesign(designOf(`${text} { users -> b -> a -> b [visit=1] }`)).nodes).toMatchObject({
    ok: false,
    flow: 'y',
  })
})

test('unfinished parts warn, and the rest runs', () => {
  const text = `idle: users; a: service; b: service; c: service; a -> b; idle -> a
    flow empty from users {}; flow x from users { users -> a; b -> c }`
  const { flow, requests } = run(text, 1)
  expect([flow('empty').requests, requests('idle'), requests('b'), requests('c')]).toEqual([0, 0, 0, 0])
  expect(flow('x').confirmed).toBeGreaterThan(50)
  expect(warningsOf(text)).toEqual([
    'The flow “empty” has no step from users, so it sends no requests.',
    'The flow “x” never reaches b, so its step to c does not run.',
    'No flow starts at idle, so they send no requests.',
    'No flow uses the connection from a to b, so it is idle.',
    'No flow uses the connection from b to c, so it is idle.',
  ])
})

test('demand is the sum of the hops that reach a component', () => {
  const text = `api: service * 9; db: store [capacity=100/s]
    flow x from users [rate=900/s] { users -> api }; flow y from users [rate=60/s] { users -> api -> db.read; api -> db.write }`
  expect(warningsOf(text)).toEqual([expect.stringContaining('db needs 120 req/s and can serve 100 req/s')])
})
