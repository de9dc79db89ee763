// The capacity search, checked against capacities that can be calculated.

import { expect, test } from 'vitest'
import { sim } from '../../../../sims/load/sim.ts'
import { stockDocument } from '../../../../src/document/document.ts'
import { drawOne } from '../../../../src/kit/chaos/random.ts'
import { kneeOf, type LoadPoint } from '../../../../src/kit/metrics/knee.ts'
import { describeKnee } from '../../../../src/kit/metrics/kneeText.ts'
import { findKnee } from '../../../../src/lab/explain/knee.ts'
import { tries } from '../../../effort.ts'
import { designOf, measureLoad } from '../sampling/measure.ts'

const scenario = sim.scenarios.find(({ id }) => id === 'load/own')!
// The scenario's own design would take precedence over the line.
const { design: _, ...stock } = stockDocument({ sim, scenario })
const documentWith = (line: string) => ({ ...stock, v: 3 as const, line })

test('the component with the least capacity is the bottleneck', () => {
  const knee = findKnee([sim], documentWith('users(60/s) -> web(2 workers, 200/s) -> db(2 workers, 100/s)'))!
  expect(knee.most!.offered).toBeGreaterThan(50)
  expect(knee.over!.offered).toBeLessThan(140)
  expect(knee.over!.boxes[0]!.box).toBe('db')
  for (const { inTime } of knee.points) expect(inTime).toBeLessThan(110)
})

const search = (line: string) => findKnee([sim], documentWith(line))!
const searchDesign = (line: string) => findKnee([sim], { ...documentWith(line), v: 5, grammar: 2 })!

function expectNear(perS: number | null | undefined, expectedPerS: number): void {
  expect(perS).toBeGreaterThan(0.85 * expectedPerS)
  expect(perS).toBeLessThan(1.15 * expectedPerS)
}

test('requests in flight are not failures', () => {
  const knee = search('users(20/s) -> api(100 workers, 200ms, 5s timeout)')
  expect(knee.over).toBeNull()
  expect(describeKnee(knee)[0]).toContain('in time at every load')
  expectNear(knee.saturationPerS, 500)
})

test.each([
  ['users(100/s) -> api -> jobs -> mail(10/s)', 10, 'mail', 'workers'],
  ['users(100/s) -> lb(at most 100/s) -> api*4 -> db', 100, 'lb', 'rate limit'],
  ['users(100/s) -> lb -> api*10(scales from 1)', 2000, 'api', 'workers'],
  ['users(100/s) -> api(at most 50/s, bursts of 1000)', 50, 'api', 'rate limit'],
  ['users(100/s) -> gate*3(at most 90/s, bursts of 50) -> db(counts for all)', 90, 'gate', 'rate limit'],
  ['users(100/s) -> api(100000 places, 900s timeout)', 200, 'api', 'workers'],
  ['users(5/s) -> jobs(900s) -> encode(200 workers, 20s)', 10, 'encode', 'workers'],
  ['users(10/s, 5 jobs each) -> jobs -> worker', 36, 'worker', 'consumers'],
  ['users(50/s) -> log(2 partitions) -> worker*4', 100, 'log', 'partitions'],
  ['users(50/s) -> log(8 partitions) -> worker(1 worker)', 50, 'worker', 'workers'],
  ['users(50/s) -> api(1ms, 8 threads, 5s timeout) -> db(100 workers, 100ms)', 78, 'api', 'threads'],
  ['users(50/s) -> api(1ms, 20 threads) -> db(2 workers, 100/s)', 100, 'db', 'workers'],
  ['users(100/s) -> jobs -> mail(1 worker, 2ms) -> db(1 worker, 3ms)', 250, 'mail', 'consumers'],
  // Erlang B: ten connections reject 1% of calls at 4.46 erlangs.
  ['users(50/s) -> api -> db(100 workers, 100ms, pool of 10)', 44, 'db', 'connection pool'],
  ['users(100/s) -> api -> recs(20/s, optional, 100ms timeout)', 200, 'api', 'workers'],
])('%s sustains %d req/s, limited by %s (%s)', (line, perS, box, resource) => {
  const { most, bottleneck } = search(line)
  expect(bottleneck).toMatchObject({ box, resource })
  expectNear(most?.offered, perS)
})

test.each(['users(10/s) -> api(100 workers, 2s)', 'users(100/s) -> api -> jobs'])(
  '%s fails at any load, and no component is blamed',
  (line) => {
    const knee = search(line)
    expect(knee).toMatchObject({ most: null, bottleneck: null })
    expect(describeKnee(knee).join(' ')).toContain('Nothing is overloaded')
  },
)

test.each([
  ['1 worker', /all 2 servers\. It handles less until/],
  ['1 thread', /all 2 servers\. .* may never scale that far/],
])('the result states what it assumes of an autoscaler: %s', (option, caveat) => {
  expect(describeKnee(search(`users(50/s) -> lb -> api*2(scales from 1, ${option})`)).at(-1)).toMatch(caveat)
})

test('a hot shard is named, with the load on the other shards', () => {
  const knee = searchDesign('users(60/s, 100 keys) -> api(64 workers, 1ms) -> db(16 shards, 1 worker, 50ms)')
  const { hot, others } = knee.bottleneck!.imbalance!
  expect(hot).toHaveLength(1)
  expect(others.count).toBe(15)
  // All shards together work 50 ms for each request.
  expectNear(hot[0]!.utilization + 15 * others.meanUtilization, 0.05 * knee.over!.inTime)
  expect(describeKnee(knee)[0]).toContain(`% used on ${hot[0]!.server}).`)
  expect(describeKnee(knee).join(' ')).toMatch(
    /uneven: db\d+ is at \d+%, while the other 15 servers average \d\d%/,
  )
})

test('a sampled run counts and averages the real shards', () => {
  const design = designOf(`sample 1:2000; users: users [rate=400k/s, keys=1B]
    db: database [shards=100, workers=8, service-time=0.4ms]; users -> db`)
  const point = measureLoad(design, 400_000)
  const { hot, others } = point.boxes[0]!.imbalance!
  expect(hot).toMatchObject([{ server: 'db1', count: 1 }])
  expect(others.count).toBe(99)
  // A shard serves 20,000 req/s.
  expectNear(20_000 * (hot[0]!.utilization + 99 * others.meanUtilization), point.inTime)
})

test.each([
  [
    'db(primary + 2 replicas, 2 shards, 1 worker, 50ms)',
    /db-s\d-1 \(primary\) and db-s\d-1 \(primary\) are at .* other 4 /,
  ],
  [
    'db(primary + 1 replica, 1 worker, 1ms)',
    /By extrapolation.* uneven: db-1 \(primary\) is at \d+%, while the other server is at 0%/,
  ],
  ['lb(hash by key) -> app x4(1 worker, 50ms)', /uneven: app\d is at/, '1 key'],
  ['lb -> app x4(1 worker, 50ms)', /^(?!.*(uneven|used on))/],
])('the result says whether load is uneven: %s', (tail, text, keys = 'no keys') => {
  expect(describeKnee(searchDesign(`users(20/s, ${keys}) -> ${tail}`)).join(' ')).toMatch(text)
})

/** The round trip in which a consumer fetches its next job. */
const FETCH_MS = 2

/** Any one of four tiers is the bottleneck. A tier's capacity is servers × workers / service time / visits per request. */
function randomDesign(seed: string) {
  const pick = <T>(what: string, ...values: T[]): T => drawOne(seed, what, values)!
  const perS = pick('capacity', 30, 55, 80, 130, 210, 340)
  const box = pick('bottleneck', 'lb', 'api', 'db', 'mail')
  const capacityOf = (name: string) => (name === box ? perS : perS * pick(`${name} headroom`, 1.3, 2, 5))
  const tier = (name: string, visits: number, options: string) => {
    const servers = pick(`${name} servers`, 1, 2, 3)
    const workers =
      pick(`${name} workers`, 1, 2, 4, 8) * (name === 'mail' ? Math.ceil(capacityOf(name) / 200) : 1)
    const ms = (1000 * servers * workers) / visits / capacityOf(name) - (name === 'mail' ? FETCH_MS : 0)
    const scales = name !== 'db' && servers > 1 ? pick(`${name} scales`, '', ', scales from 1') : ''
    const spread = pick(`${name} spread`, '', ', always the same')
    return `${name}*${servers}(${workers} workers, ${ms.toFixed(2)}ms${scales}${spread}${options})`
  }
  const [dbShare, jobs] = [pick('share', 50, 100), pick('jobs', 1, 2)]
  const limiter = pick('limiter', 'token bucket', 'cell rate', 'leaky bucket')
  const chain = [
    `users(${Math.round(perS * pick('load', 0.2, 0.7, 1.9, 9))}/s, ${jobs} jobs each)`,
    `lb(at most ${Math.round(capacityOf('lb'))}/s, ${limiter}, bursts of 30, 30s timeout)`,
    tier('api', 1, ', 30s timeout'),
    tier('db', dbShare / 100, `, ${dbShare}% of requests, 30s timeout`),
  ]
  return { line: `${chain.join(' -> ')}; api -> jobs -> ${tier('mail', jobs, '')}`, perS, box }
}

for (let seed = 1; seed <= tries(32); seed++) {
  const { line, perS, box } = randomDesign(String(seed))
  test(`random design ${seed} is within 15% of its analytic capacity: ${line}`, () => {
    const { most, bottleneck } = search(line)
    expect(bottleneck?.box).toBe(box)
    expectNear(most?.offered, perS)
  })
}

const point = (offered: number, inTime: number): LoadPoint => ({
  targetPerS: offered,
  offered,
  inTime,
  errorRate: 1 - inTime / offered,
  flow: null,
  p99Us: null,
  backlog: null,
  boxes: [],
})

test.each([
  [[point(10, 10), point(20, 20)], 20, null],
  [[point(10, 10), point(20, 19.9), point(30, 20)], 20, 30],
  [[point(30, 20), point(10, 9.8), point(20, 20)], 20, 30],
  [[point(10, 3)], null, 10],
])('the knee is at the highest sustained load (%#)', (points, most, over) => {
  const knee = kneeOf(points)
  expect([knee.most?.offered ?? null, knee.over?.offered ?? null]).toEqual([most, over])
})
