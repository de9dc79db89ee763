// Random designs for `sweep load --any-cluster`. Each has spare capacity and short recovery timers, so an outage that
// outlasts the faults points to a bug in the model and not in the design. Rates are low to keep sweeps fast.

import { createRandomSource } from '../../src/kit/chaos/random.ts'
import type { RandomDesigns } from '../../src/kit/chaos/randomDesigns.ts'
import type { RandomSource } from '../../src/kit/index.ts'
import { S } from '../../src/kit/util/time.ts'

const ROUTING = ['by turns', 'random', 'two choices', 'least busy', 'by key']
const LIMITERS = [
  'token bucket',
  'cell rate',
  'leaky bucket, no delay',
  'fixed window',
  'sliding window',
  'sliding log',
]
/**
 * Limiters that delay requests. They are used only with high rate limits, because under overload they would make every
 * request time out, even without faults.
 */
const DELAYING_LIMITERS = ['leaky bucket', 'leaky bucket, 2 undelayed']
const HIGH_LIMIT_PER_S = 30

export const randomDesigns: RandomDesigns = {
  draw: (seed) => design(createRandomSource(seed, 'any design')),
  // Recovery can take this long because an ejected server returns only at the next ejection sweep, which runs every 10
  // s. A circuit breaker may then still have to close.
  settings: { recoveryUs: 16 * S },
  durationUs: 60 * S,
}

function design(dice: RandomSource): string {
  const front = [users(dice, 'users'), ...maybe(dice, 0.6, balancer(dice)), service(dice, 'api')]
  return [
    [...front, ...backend(dice)].join(' -> '),
    ...maybe(
      dice,
      0.2,
      `api -> (${service(dice, 'auth')} + ${service(dice, 'recs', 'optional', '80ms timeout')})`,
    ),
    ...maybe(dice, 0.15, sharedLimit(dice)),
  ].join('; ')
}

function backend(dice: RandomSource): string[] {
  return dice.pick<() => string[]>([
    () => maybe(dice, 0.7, store(dice)),
    () => [service(dice, 'core', ...maybe(dice, 0.3, '50% of requests')), store(dice)],
    () => [cache(dice, 'cache'), store(dice)],
    () => [
      cache(dice, 'cdn'),
      service(dice, 'origin'),
      ...maybe(dice, 0.5, cache(dice, 'cache')),
      store(dice),
    ],
    () => [...queue(dice), ...maybe(dice, 0.7, store(dice))],
    () => [...log(dice), ...maybe(dice, 0.7, store(dice))],
    () => [...log(dice), ...queue(dice), store(dice)],
  ])()
}

// Generators for random components.

function users(dice: RandomSource, name: string): string {
  const rate = `${dice.integer(3, 15)}/s`
  const people = `${dice.integer(2, 8)} people, think ${dice.pick([600, 1000])}ms`
  return component(name, 1, [
    dice.pick([rate, rate, `${rate}, evenly`, people, `3/s, ${people}`]),
    ...maybe(dice, 0.7, `${dice.pick([3, 20, 500])} keys, ${dice.pick([0, 10, 50])}% writes`),
    ...maybe(dice, 0.3, `from ${dice.integer(2, 5)} users`),
    ...maybe(dice, 0.1, '2 jobs each'),
    ...resilience(dice),
  ])
}

/** Generates a random load balancer. Its rate limit, if any, may be below the offered load. */
function balancer(dice: RandomSource): string {
  const limit = maybe(dice, 0.4, limiter(dice, [2.5, 8, 40]))
  return component('lb', dice.pick([1, 1, 2]), [dice.pick(ROUTING), ...healthChecks(dice), ...limit])
}

function service(dice: RandomSource, name: string, ...options: string[]): string {
  return server(dice, name, [...resilience(dice), ...options])
}

function server(dice: RandomSource, name: string, options: readonly string[]): string {
  const count = dice.integer(1, 4)
  const scaling = `scales from 1, target ${dice.pick([2, 50])}%, starts in 1s, looks every 1s, window of 4s`
  return component(name, count, [
    ...work(dice),
    ...healthChecks(dice),
    ...maybe(dice, 0.15, dice.pick(ROUTING)),
    ...maybe(dice, 0.15, limiter(dice, [100, 250])),
    ...maybe(dice, count > 1 ? 0.2 : 0, scaling),
    ...options,
  ])
}

function store(dice: RandomSource): string {
  return component('db', dice.integer(1, 3), [...work(dice), ...resilience(dice)])
}

function cache(dice: RandomSource, name: string): string {
  return component(name, dice.integer(1, 3), [
    dice.pick(['300ms', '2s', '60s']),
    dice.pick(['cache-aside', 'write-through', 'write-back']),
    ...someOf(dice, ['5 entries', 'one fill for all', 'early refresh', 'tells other caches']),
    ...healthChecks(dice),
    ...resilience(dice),
  ])
}

function queue(dice: RandomSource): string[] {
  const options = [dice.pick(['1s', '3s']), ...someOf(dice, ['aside after 4']), ...resilience(dice)]
  return [
    component('jobs', dice.pick([1, 1, 2]), options),
    server(dice, 'worker', someOf(dice, ['extends every 400ms'])),
  ]
}

function log(dice: RandomSource): string[] {
  const options = [
    `${dice.integer(2, 8)} partitions, session of ${dice.pick([1, 2, 3, 5, 10])}s`,
    ...maybe(dice, 0.5, 'cooperative'),
    ...resilience(dice),
  ]
  return [
    component('log', dice.pick([1, 1, 2]), options),
    server(dice, 'consumer', someOf(dice, ['commits every 500ms'])),
  ]
}

/** A second group of users, behind gateways that share one rate limit. */
function sharedLimit(dice: RandomSource): string {
  const gate = component('gate', dice.integer(2, 3), ['1ms', limiter(dice, [4, 30])])
  const counter = component('counter:store', dice.integer(1, 2), [
    'counts for all',
    '1ms',
    ...someOf(dice, ['optional']),
  ])
  return `${users(dice, 'partners')} -> ${gate} -> ${counter}; gate -> api`
}

// Random component options.

function work(dice: RandomSource): string[] {
  return [
    `${dice.integer(2, 6)} workers, ${dice.integer(1, 10)}ms`,
    ...someOf(dice, [
      dice.pick(['always the same', '100% luck']),
      `${dice.pick([5, 30])} places`,
      'newest first',
      '16 threads',
    ]),
  ]
}

/** Generates the options that protect a caller when the component that it calls fails. */
function resilience(dice: RandomSource): string[] {
  const breaker = `breaker at 50%, breaker of ${dice.pick([4, 20])}, tries again after 1s, ${dice.integer(2, 5)} probes`
  return someOf(dice, [
    `${dice.pick([400, 2000])}ms timeout`,
    [`${dice.integer(2, 3)} tries`, ...someOf(dice, ['backoff 50ms', 'no jitter', 'budget 50%'])].join(', '),
    [breaker, ...someOf(dice, ['a breaker each'])].join(', '),
    `hedge after ${dice.pick([5, 30])}ms`,
    `pool of ${dice.pick([8, 20])}`,
    'tells no deadline',
  ])
}

function healthChecks(dice: RandomSource): string[] {
  return someOf(dice, [
    `checks every ${dice.pick([500, 1000])}ms`,
    `out after ${dice.integer(2, 5)} errors, out for 500ms`,
  ])
}

function limiter(dice: RandomSource, rates: readonly number[]): string {
  const rate = dice.pick(rates)
  const kinds = rate < HIGH_LIMIT_PER_S ? LIMITERS : [...LIMITERS, ...DELAYING_LIMITERS]
  const limit = `at most ${rate}/s, bursts of ${dice.pick([3, 10, 30])}`
  return [limit, dice.pick(kinds), ...someOf(dice, ['for each user'])].join(', ')
}

function component(name: string, count: number, options: readonly string[]): string {
  return `${name}${count > 1 ? `*${count}` : ''}(${options.join(', ')})`
}

function maybe(dice: RandomSource, probability: number, text: string): string[] {
  return dice.unit() < probability ? [text] : []
}

function someOf(dice: RandomSource, options: readonly string[]): string[] {
  return options.flatMap((option) => maybe(dice, 0.3, option))
}
