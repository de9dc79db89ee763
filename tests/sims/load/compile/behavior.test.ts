// Components do their job without options: caches hit and can be bypassed, balancers pick one healthy target, and queues
// decouple.

import { describe, expect, test } from 'vitest'
import type { CacheMemory } from '../../../../sims/load/model/caching/cache.ts'
import { sim } from '../../../../sims/load/sim.ts'
import { placeOf } from '../../../../src/document/document.ts'
import { trial } from '../../../../src/lab/tools/batch/trial.ts'
import { tries } from '../../../effort.ts'
import { crashAt, type Fault, OWN, run } from './running.ts'

const hitRate = ({ hits, misses }: CacheMemory) => hits / (hits + misses)
const harmsOf = ({ outcome }: ReturnType<typeof run>) => outcome.harms.map(({ kind }) => kind)

describe('caches', () => {
  test.each([
    ['users -> api -> cache -> db'],
    ['users -> api -> cache; api -> db'],
    ['users -> api -> db; api -> cache'],
    ['users -> api -> (db + cache)'],
    ['users -> api -> cache (write-through); api -> db'],
    ['users -> api -> cache -> db; api -> db'],
    ['users -> api -> cache; api -> db:service'],
    ['users -> cache:cdn -> db:service'],
  ])('%s hits at least 80%% of reads, and only the rest reaches db', (line) => {
    const result = run(line, 20)
    const { memoryOf, requests, violations } = result
    const { hits } = memoryOf('cache')
    expect(hitRate(memoryOf('cache'))).toBeGreaterThan(0.8)
    expect(Math.abs(requests('db') - (requests('users') - hits))).toBeLessThan(10)
    expect([...violations, ...harmsOf(result)]).toEqual([])
  })

  test.each([
    ['users (200/s) -> api x2 -> cache (50% hit rate) -> db', 0.5],
    ['users (200/s) -> api x2 -> cache (80% hit rate); api -> db', 0.8],
    ['users (200/s) -> cache:cdn (2% misses) -> db:service', 0.98],
    ['users (200/s) -> cdn (40% hits) -> api x2 -> cache (90% hits) -> db', 0.9],
  ])('%s reaches its stated hit rate once it is warm', (line, stated) => {
    const [warm, end] = [run(line, 10), run(line, 25)]
    const since = (key: string) => end.memoryOf('cache')[key] - warm.memoryOf('cache')[key]
    expect(since('hits') / (since('hits') + since('misses'))).toBeCloseTo(stated, 2)
    expect([...end.violations, ...harmsOf(end)]).toEqual([])
  })

  test('without a version check, a cache keeps what a lagging replica gave it', () => {
    const line = 'users (1% writes, 1 key) -> api -> redis (#) -> db (async, lag 300ms, reads from replicas)'
    const [checked, plain] = [
      run(line.replace('#', 'ttl 30s'), 20),
      run(line.replace('#', 'no version check'), 20),
    ]
    const countStale = ({ outcome }: typeof plain) =>
      outcome.harms.find(({ kind }) => kind === 'staleReads')!.count
    expect(countStale(plain)).toBeGreaterThan(2 * countStale(checked))
    expect(plain.violations).toEqual([])
  })

  test('two services that share a cache do not read each other’s keys', () => {
    const result = run('users (5 keys, 0% writes) -> (a + b) -> cache; a -> a-db; b -> b-db', 5)
    expect(result.memoryOf('cache').entries.list).toHaveLength(10)
    expect(Math.min(result.requests('a-db'), result.requests('b-db'))).toBeGreaterThanOrEqual(5)
  })

  test('a writer that bypasses the cache causes stale reads, and they are reported', () => {
    expect(
      harmsOf(
        run(
          'users (5 keys, 0% writes) -> api -> cache; api -> db; admin (10/s, 5 keys, 100% writes) -> db',
          5,
        ),
      ),
    ).toEqual(['staleReads'])
  })

  test.each([
    ['users -> api (16 workers) -> cache; api -> db', 'cache'],
    ['users -> api -> cache -> db', 'cache'],
    ['users -> cdn -> api -> db', 'cdn'],
    ['users -> cdn -> api -> cache -> db', 'cdn', 'cache'],
  ])('%s loses no request while its caches are down, and hits again afterwards', (line, ...caches) => {
    const before = run(line, 4, [
      ...crashAt(2, ...caches),
      ...caches.map((node): Fault => [7, { kind: 'restart', node }]),
    ])
    const { requests } = before
    const during = before.advanceTo(7)
    expect(
      (during.requests('db') - requests('db')) / (during.requests('users') - requests('users')),
    ).toBeCloseTo(1, 1)
    const after = before.advanceTo(14)
    expect(after.memoryOf(caches[0]!).hits).toBeGreaterThan(200)
    expect(after.memoryOf('users').failed).toBeLessThan(caches.length === 1 ? 1 : 10)
  })

  test('a slow origin is not called a second time around its cache', () => {
    const { requests } = run(
      'users (20/s, 5s timeout) -> api -[timeout 100ms]-> cache -> db (200 workers, 500ms, constant)',
      3,
    )
    expect(requests('db')).toBeLessThanOrEqual(requests('cache'))
  })

  test('a write that arrives both through a cut-off cache and around it counts as a duplicate', () => {
    const cut: Fault = [2, { kind: 'cut', name: 'replies', links: [['cache', 'api']] }]
    expect(harmsOf(run('users -> api -> cache -> db', 4, [cut]))).toContain('duplicateWrites')
  })
})

describe('balancers', () => {
  test.each([
    ['users (300/s) -> lb -> (a + b + c) -> db'],
    ['users (300/s) -> lb (least connections); lb -> a; lb -> b; lb -> c; (a + b + c) -> db'],
    ['eu[lb + a] us[b + c]; users (300/s) -> lb (random) -> a, b, c -> db'],
  ])('%s gives each target its share within 10%%', (line) => {
    const { requests } = run(line, 10)
    for (const name of ['a', 'b', 'c'])
      expect(Math.abs((3 * requests(name)) / requests('lb') - 1)).toBeLessThan(0.1)
    expect(requests('db')).toBeLessThanOrEqual(requests('users'))
  })

  test('weights split the traffic', () => {
    const { requests } = run('users (300/s) -> lb -> stable x3; lb -[10%]-> canary', 10)
    expect(requests('canary') / requests('lb')).toBeCloseTo(0.1, 1)
  })

  test.each([
    ['users -> lb -> api x3 -> db', ['api1', 'api2']],
    ['users -> lb x2 -> api', ['lb1']],
    [
      'eu[api1 + db1] -40ms- us[api2 + db2]; users -> lb(checks every 500ms) -> (api1 + api2); api1 -> db1; api2 -> db2',
      ['api2', 'db2'],
    ],
    ['eu[api*2] -40ms- us[api*3]; users -> lb -> api -> db', ['api3', 'api4', 'api5']],
    ['eu[users + lb + api] us[lb + api]; users -> lb -> api', ['lb1', 'api1']],
  ])('%s serves everything again after losing %j', (line, lost) => {
    const detected = run(line, 7, crashAt(1, ...lost))
    const { failed, inTime } = detected.memoryOf('users')
    const later = detected.advanceTo(10).memoryOf('users')
    expect(failed).toBeGreaterThan(0)
    expect(later.failed).toBe(failed)
    expect(later.inTime - inTime).toBeGreaterThan(250)
  })

  test('a caller stays in its own region while it can', () => {
    const { memoryOf } = run('eu[users + api + auth] us[auth]; users -> api -> auth', 3)
    expect(memoryOf('auth2').came).toBe(0)
  })

  test('the autoscaled target of a pool starts small', () => {
    const { memoryOf } = run('users -> lb -> (old + api x3 (autoscale from 1))', 3)
    expect(['api1', 'api2', 'api3'].map((id) => memoryOf(id).came > 0)).toEqual([true, false, false])
  })
})

test.each(['kafka', 'sqs', 'rabbitmq'])('users do not wait for what is behind %s', (queue) => {
  const { outcome, requests } = run(`users (10/s) -> api -> ${queue} -> workers x3 (500ms) -> cassandra`, 10)
  expect(outcome.p99Ms).toBeLessThan(150)
  expect(requests('cassandra')).toBeGreaterThan(0.7 * requests('users'))
})

test('rate limiters that share a Redis share one limit', () => {
  const admitted = (counter: string) =>
    run(`users (300/s) -> lb -> rate limiter x3 (50 req/s) -> api; ${counter}`, 10).requests('api') / 10
  expect(admitted('rate limiter -> redis')).toBeCloseTo(50, -1)
  expect(admitted('')).toBeCloseTo(150, -1)
})

test('four shards split the keys, and the most popular key makes one of them hot', () => {
  const { memoryOf } = run('users (400/s) -> db (4 shards)', 5)
  const shards = [1, 2, 3, 4].map((n) => memoryOf(`db${n}`))
  const keys = shards.flatMap(({ versions }) => Object.keys(versions))
  expect(new Set(keys).size).toBe(keys.length)
  expect(Math.max(...shards.map(({ came }) => came))).toBeGreaterThan(1.2 * 500)
})

test('reads and writes can take different paths', () => {
  const { requests } = run('users -> api\napi -->|reads| search\napi -->|writes| db', 10)
  expect(requests('db') / requests('users')).toBeCloseTo(0.1, 1)
  expect(requests('api') - requests('db') - requests('search')).toBeLessThan(10)
})

test('request totals survive a crash', () => {
  const { requests } = run('users -> api', 4, [...crashAt(2, 'api'), [2.1, { kind: 'restart', node: 'api' }]])
  expect(requests('api')).toBeGreaterThan(0.9 * requests('users'))
})

test.each([
  'users(15/s, 5 keys, 40% writes) -> lb -> api x2 -> redis x2 (1s); api -> db(2 shards)',
  'users(15/s, 5 keys, 40% writes, 2 tries) -> cdn(1s) -> api -> cache(1s, write-back); api -> db',
  'users(15/s, 5 keys, 30% writes) -> api -> l1:cache(300ms); api -> l2:cache(2s); api -> db',
  'eu[users(15/s) + lb + api + cache(1s)] us[lb + api + cache + db]; users -> lb -> api -> cache; api -> db',
])('%s keeps every guarantee under random faults', (line) => {
  const { scenario } = placeOf(OWN, { line, grammar: 2 })
  const options = { settings: { recoveryUs: 8e6 }, broken: [], isChaotic: true, endUs: 40e6 }
  for (let seed = 1; seed <= tries(12); seed++)
    expect(trial(sim, scenario, String(seed), true, options), `seed ${seed}`).toMatchObject({
      violations: [],
      isStuck: false,
    })
})
