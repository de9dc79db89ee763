// Compares sampled runs with full ones. NIGHTLY=1 takes every design and prints the errors; otherwise one is compared.

import { max } from 'd3-array'
import { expect, test } from 'vitest'
import { IS_NIGHTLY } from '../../../effort.ts'
import { DESIGNS, RATE } from './designs.ts'
import { designOf, findLimit, measureStates } from './measure.ts'

const SAMPLES = [10, 50]
const LOADS = [RATE, 1.6 * RATE, 2 * RATE]
const MIN_MATCHING = 12
const TIMEOUT_MS = 7_200_000

function measureAll(design, sample) {
  const limit = IS_NIGHTLY ? findLimit(designOf(design.text, sample), LOADS) : { perS: 1, bottleneck: '' }
  return { states: measureStates(design, sample), limit }
}

/** The largest errors over the three states: in points for shares, and in percent for the rest. */
function compare(full, sampled) {
  const pairs = Object.keys(full.states).map((state) => [full.states[state], sampled.states[state]])
  const points = (of) => Math.round(1_000 * max(pairs, ([a, b]) => Math.abs(of(a) - of(b)))) / 10
  const percent = (key) =>
    Math.round(100 * max(pairs, ([a, b]) => (a[key] && b[key] ? Math.abs(b[key] / a[key] - 1) : 0)))
  const names = full.states.healthy.components.map(({ name }) => name)
  const usage = (window, name) => window.components.find((each) => each.name === name).utilization
  return {
    isSameBottleneck: full.limit.bottleneck === sampled.limit.bottleneck,
    utilization: max(names, (name) => points((window) => usage(window, name))),
    errorRate: points(({ errorRate }) => errorRate),
    limit: Math.round(100 * Math.abs(sampled.limit.perS / full.limit.perS - 1)),
    p50: percent('p50Ms'),
    p99: percent('p99Ms'),
  }
}

const isClose = ({ isSameBottleneck, utilization, errorRate, limit }) =>
  isSameBottleneck && utilization <= 6 && errorRate <= 3 && limit <= 15

test('sampled runs match full runs when healthy, overloaded and with a fault', {
  timeout: TIMEOUT_MS,
}, () => {
  const designs = Object.entries(DESIGNS).slice(0, IS_NIGHTLY ? undefined : 1)
  const results = designs.map(([name, design]) => {
    const full = measureAll(design, 1)
    expect(full.states.healthy.errorRate, name).toBeLessThan(0.01)
    return SAMPLES.map((sample) => ({ name, sample, ...compare(full, measureAll(design, sample)) }))
  })
  if (IS_NIGHTLY) console.table(results.flat())
  const matching = results.filter((rows) => rows.every(isClose))
  expect(matching.length).toBeGreaterThanOrEqual(Math.min(MIN_MATCHING, designs.length))
})

test.runIf(IS_NIGHTLY)(
  'at 1,000,000 req/s the capacity limit matches the arithmetic',
  { timeout: TIMEOUT_MS },
  () => {
    const design = designOf(`users: users [rate=1M/s, keys=0]; lb: balancer; users -> lb -> api -> db
    api: service * 800 [workers=8, service-time=4ms]; db: database [shards=60, workers=8, service-time=0.4ms]`)
    const { perS, bottleneck } = findLimit(design, [1e6, 1.5e6])
    expect(bottleneck).toBe('db workers')
    expect(Math.abs(perS / (60 * 20_000) - 1)).toBeLessThan(0.1)
  },
)
