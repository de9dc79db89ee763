// Data operations on every kind of store: which ones race, and what survives a failover.

import { describe, expect, test } from 'vitest'
import { compileDesign } from '../../../../../sims/load/compile/compile.ts'
import { applyAccess } from '../../../../../sims/load/model/actions/rows.ts'
import { IS_NIGHTLY } from '../../../../effort.ts'
import { designOf, run, stopAt } from '../requestFlows/running.ts'

const SEEDS = Array.from({ length: IS_NIGHTLY ? 100 : 8 }, (_, i) => i + 1)
const DECREMENT = 'db.increment [min=0]'
const UPDATE = 'db.read; api -> db.update [attempts=30]'

const design = (store, steps, action = 'buy', more = '') =>
  `api: service * 2 [workers=32]; db: ${store}; ${more}; users -> api [timeout=5s]; api -> db [timeout=4s]
  flow f from users [rate=80/s, action=${action}] { users -> api -> ${steps} }`
const replicated = (mode) => `database [queue-size=1000, replication=${mode}]`
const sell = (mode, steps, faults = []) =>
  SEEDS.map((seed) => run(design(replicated(mode), steps), 4, [...faults, stopAt(1.9)], seed).outcome)
const CRASH = [[0.35, { kind: 'crash', node: 'db-1' }]]

describe('selling two items of 20 units', { timeout: 120_000 }, () => {
  test.each(['raft', 'quorum'])('a read and a write oversell on %s without any fault', (mode) => {
    for (const { details, succeeded } of sell(mode, 'db.read; api -> db.write')) {
      expect(details.oversold).toBeGreaterThan(0)
      expect(details.oversold).toBe(succeeded - 40)
    }
  })

  test('an increment oversells in most runs when an async primary crashes', () => {
    expect(
      sell('async', DECREMENT, CRASH).filter(({ details }) => details.oversold > 0).length,
    ).toBeGreaterThan(0.7 * SEEDS.length)
  })

  // A resent write that did not find its own entry would be declined or applied twice, and leave fewer than 40 buyers.
  test.each([
    ['semi-sync', DECREMENT],
    ['semi-sync', UPDATE],
    ['raft', DECREMENT],
    ['raft', UPDATE],
  ])('%s sells exactly the stock through a crash with %s', (mode, steps) => {
    for (const { succeeded, failed, declined, flows } of sell(mode, steps, CRASH)) {
      expect([succeeded, failed]).toEqual([40, declined])
      expect(flows[0]).toMatchObject({ confirmed: 40, declined, failed: 0, pending: 0 })
    }
  })
})

test('Redis decrements atomically, and sells again after it restarts empty', () => {
  const sold = (faults) => run(design('redis', DECREMENT), 4, [...faults, stopAt(1.9)]).outcome.succeeded
  expect(sold([])).toBe(40)
  expect(
    sold([
      [0.9, { kind: 'crash', node: 'db' }],
      [0.91, { kind: 'restart', node: 'db' }],
    ]),
  ).toBe(80)
})

test('a collision is told as two reads of one value, and then two writes', () => {
  const { steps } = run(design('database', 'db.read; api -> db.write'), 2).outcome.harms.find(
    ({ kind }) => kind === 'oversold',
  )
  const [a, b, c, d] = steps.filter(({ node }) => node === 'db')
  expect([a.text, c.text]).toEqual([b.text, d.text])
  expect(`${a.text}, ${c.text}`).toMatch(/^db reads stock:item\d = \d+, db writes/)
  expect(a.request).not.toBe(b.request)
})

test('a decline is neither retried nor counted by a breaker', () => {
  const text = design('database', DECREMENT).replace('timeout=5s', 'retries=3, breaker-threshold=50%')
  const { outcome, requests } = run(text, 3, [stopAt(1.9)])
  expect(outcome.declined).toBeGreaterThan(80)
  expect([requests('db'), outcome.harms]).toEqual([outcome.requests, []])
})

test.each([
  ['db.read; api -> db.write', true],
  ['db.increment', false],
  [UPDATE, false],
])('counting with %s loses updates: %s', (steps, loses) => {
  expect(run(design('database', steps, 'count'), 3).outcome.details.lostUpdates > 0).toBe(loses)
})

test('declining every rider breaks the invariant', () => {
  const { details, declined } = run(design('database', 'db.increment [max=0]', 'request-ride'), 1).outcome
  expect(declined).toBeGreaterThan(0)
  expect(details.falseDeclines).toBeGreaterThan(0.8 * declined)
})

test('an expired row counts as absent', () => {
  const lock = applyAccess(undefined, { operation: 'insert', value: 1, writer: 1, ttlUs: 10 }, 0)
  const rival = { operation: 'insert', value: 2, writer: 2 }
  expect(applyAccess(lock, rival, 9)).toBeNull()
  expect(applyAccess(lock, rival, 10)).toEqual({ value: 2, writer: 2, revision: 2 })
})

const RESTARTS = [0.5, 1, 1.5, 2].flatMap((second) => [
  [second, { kind: 'crash', node: 'db', loseDisk: true }],
  [second + 0.001, { kind: 'restart', node: 'db' }],
])

test.each([
  ['evicted', 'cache [entries=1]', []],
  ['expired', 'cache [ttl=20ms]', []],
  ['lost with a cache', 'cache', RESTARTS],
  ['lost with a disk', 'database [service-time=1ms]', RESTARTS],
])('an update conflicts if the row that it read was %s and written again', (_, store, faults) => {
  const text = `api: service [workers=99]; db: ${store}; slow: service [workers=99, service-time=200ms]
    flow f from users [rate=150/s, keys=${faults.length > 0 ? 40 : 2}, action=count] { users -> api -> db.read; api -> slow; api -> db.update }`
  const { pages, latest } = run(text, 3, faults).world.truth.ledger.history
  const [readWriters, lastWriters, overwritten] = [new Map(), new Map(), []]
  for (const { kind, key, access, result, isRefused } of [...pages.flat(), ...latest]) {
    if (kind !== 'accessed' || isRefused || result === null) continue
    const { operation, writer } = access
    if (operation === 'read') readWriters.set(writer, result.writer)
    else {
      if (readWriters.has(writer)) overwritten.push([readWriters.get(writer), lastWriters.get(key)])
      lastWriters.set(key, writer)
    }
  }
  expect(overwritten.length).toBeGreaterThan(0)
  expect(overwritten.filter(([read, replaced]) => read !== replaced)).toEqual([])
})

describe.each([
  'database [shards=2]',
  replicated('quorum'),
  replicated('raft, shards=2'),
  replicated('async, read-from=replicas'),
])('rows in a %s', (store) => {
  test.each([
    ['cache', 'api -> db'],
    ['cache', 'api -> c; api -> db'],
    ['cache', 'api -> c -> db'],
    ['cache', 'api -> c.read -> db'],
    ['cache [coalescing]', 'api -> c.read; api -> db.read'],
    ['cdn', 'c -> api -> db'],
  ])('come back through a %s as %s, also while it is down', (cache, path) => {
    const text = `api: service * 2; db: ${store}; c: ${cache}
      flow a from users [rate=10/s, action=shorten] { users -> api.id [generator=snowflake] -> db }
      flow b from users [rate=40/s, action=resolve] { users -> ${path} }`
    const { outcome, flow, world } = run(text, 5, [[3, { kind: 'crash', node: 'c' }]])
    expect(flow('b').confirmed).toBeGreaterThan(50)
    expect([outcome.details.brokenCodes, world.violations]).toEqual([0, []])
  })
})

test.each([
  ['cassandra', DECREMENT, 'It is leaderless', true],
  ['cassandra', 'db.insert', 'It is leaderless', true],
  ['redis', 'db.id', 'a cache can evict', true],
  ['database; q: queue', 'db.insert -> q', 'For change data capture', true],
  ['cache; origin: database', 'db.read -> origin.read [key=request]', 'the row that it was asked for', false],
  ['cache; origin: database', 'db.insert -> origin', 'passes writes on', false],
  ['s3', 'db.append', 'whole objects', false],
  ['database', 'db.update', 'Add a read before it', false],
  ['database', 'db.insert [key=id]', 'no earlier step generates an id', false],
  ['database', 'db.increment [min=2, max=1]', 'min=2 is above max=1', false],
  ['database', 'db.append [each=followers]', 'in a flow that posts', false],
])('%s refuses %s', (store, steps, reason, hasFix) => {
  const { error, fix } = compileDesign(designOf(design(store, steps))).nodes
  expect(error).toContain(reason)
  expect(fix !== undefined && compileDesign(fix).nodes.ok).toBe(hasFix)
})
