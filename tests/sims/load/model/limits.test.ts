// Limits in a running system: for each user, for several gateways together, and by making requests wait.

import { expect, test } from 'vitest'
import { memoryOf, running, S } from '../running.ts'

const GATES = 'users(600/s) -> lb -> gate*3(at most 100/s, 0.1ms); gate -> api(20 workers, 1ms)'
const SHARED = GATES.replace(
  'gate -> api',
  'gate -> counter:store(counts for all, 8 workers, 0.1ms, 20ms timeout); gate -> api',
)

/** Requests answered in time in a second, after the bursts are used up. */
function perS(world: ReturnType<typeof running>): number {
  world.advanceTo(2 * S)
  const before = memoryOf(world, 'users').inTime
  world.advanceTo(12 * S)
  return (memoryOf(world, 'users').inTime - before) / 10
}

test('three gateways that count alone let in three times the limit', () => {
  const world = running(GATES)
  expect(perS(world)).toBeCloseTo(300, -1)
  expect(world.violations).toEqual([])
})

test('with a shared counter the limit holds for all of them together', () => {
  const world = running(SHARED)
  expect(perS(world)).toBeCloseTo(100, -1)
  expect(world.violations).toEqual([])
})

test('if they do not ask the counter, the observer sees it', () => {
  const world = running(SHARED, { broken: ['countsLocally'] })
  expect(perS(world)).toBeCloseTo(300, -1)
  expect(world.violations.map(({ invariant, params }) => [invariant, params[0]])).toEqual([
    ['limitKept', 'gate'],
  ])
})

test('when the counter is away, an optional one lets all in and a needed one nobody', () => {
  const away = { do: [[0.01, { kind: 'crash', node: 'counter' }]] } as const
  expect(perS(running(SHARED, away))).toBe(0)
  const optional = running(SHARED.replace('counts for all', 'counts for all, optional'), away)
  expect(perS(optional)).toBeCloseTo(600, -2)
})

test('each user has a limit of its own, wherever it is counted', () => {
  const text = 'greedy(200/s) -> gate(at most 20/s, for each user, 0.1ms); modest(10/s, from 5 users) -> gate'
  const world = running(text)
  world.advanceTo(20 * S)
  expect(memoryOf(world, 'greedy').inTime).toBeCloseTo(410, -1)
  expect(memoryOf(world, 'modest').failed).toBe(0)
  expect(Object.keys(memoryOf(world, 'gate').limits.limiters).sort()).toEqual([
    'greedy at gate',
    ...[1, 2, 3, 4, 5].map((user) => `modest ${user} at gate`),
  ])
})

test.each([
  ['leaky bucket', 15, 2000],
  ['leaky bucket, no delay', 0, 0],
])('%s: of those over the rate, %i or more wait for their turn', (limiter, waiting, waitMs) => {
  const text = `users(50/s, evenly, 5s timeout) -> gate(at most 10/s, bursts of 20, ${limiter}, 0.001ms)`
  const world = running(text)
  world.advanceTo(5 * S)
  const { delayed } = memoryOf(world, 'gate')
  expect(delayed.length >= waiting && delayed.length <= waiting * 2).toBe(true)
  // The last of them leaves when all before it have, 100 ms apart.
  const lastMs = ((delayed.at(-1)?.atUs ?? 5 * S) - 5 * S) / 1000
  expect(Math.abs(lastMs - waitMs)).toBeLessThanOrEqual(100)
})

test.each([100, 333, 1500])('a leaky bucket at %d/s keeps its limit', (limit) => {
  const world = running(`users(${2 * limit}/s) -> api(at most ${limit}/s, leaky bucket)`)
  world.advanceTo(5 * S)
  expect(memoryOf(world, 'api').limits.passed).toBeLessThanOrEqual(5 * limit + 11)
  expect(world.violations).toEqual([])
})

test.each([
  ['0.1/s, fixed window', 6],
  ['0.1/s, sliding log', 6],
  // The previous window still counts in part, which leaves no room in a quota of one.
  ['0.1/s, sliding window', 3],
  ['2.5/s, fixed window', 150],
])('at most %s admits %d requests a minute', (limit, admitted) => {
  const world = running(`users(20/s) -> api(at most ${limit})`)
  world.advanceTo(60 * S)
  expect(memoryOf(world, 'api').limits.passed).toBe(admitted)
})

test.each(['token bucket', 'cell rate', 'leaky bucket', 'fixed window'])(
  'a %s can be replaced during a run',
  (first) => {
    for (const limiter of ['bucket', 'gcra', 'leaky', 'fixed', 'sliding', 'log']) {
      const world = running(`users(60/s) -> api(at most 20/s, ${first})`, {
        do: [[3, { kind: 'plan', name: 'switch', nodes: ['api'], plan: { limiter } }]],
      })
      world.advanceTo(8 * S)
      expect(Math.abs(memoryOf(world, 'api').limits.passed - 8 * 20), limiter).toBeLessThan(25)
      expect(world.violations).toEqual([])
    }
  },
)

test.each([
  ['sharded counters keep one limit', 'gate*2(at most 20/s) -> db*3', 210],
  ['a counter without a limit admits everything', 'gate*2 -> db', 600],
])('%s', (_, design, admitted) => {
  const world = running(`users(60/s, evenly) -> ${design}(counts for all)`)
  world.advanceTo(10 * S)
  expect(Math.abs(memoryOf(world, 'users').inTime - admitted)).toBeLessThan(8)
  expect(world.violations).toEqual([])
})
