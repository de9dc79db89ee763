// Measures cache hit rates under Zipf's law, and the effect of a hot key expiring. Hit rates are compared with the
// characteristic time approximation, which is accurate to a fraction of a percent here.

import { exp, type Table, type TableRow, type World } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'
import type { CacheMemory } from '../../model/caching/cache.ts'
import type { StoreMemory } from '../../model/databases/store.ts'
import { bench, memoryOf } from './bench.ts'

const KEYS = 1_000
const RATE = 1_000
const BETA = 1.5

export const caches: Table = {
  id: 'caches',
  title: 'Cache hit rates, and database queries when a hot key expires',
  source:
    'Hits of LRU: Che et al. 2002; an empty cache: 1 - sum of p e^(-rate p t); an expired key: 1 + rate × fetch time; early refresh by Vattani et al. 2015: e^(1 / beta)',
  *rows(effort) {
    const isFull = effort === 'full'
    for (const size of [50, 100, 250]) yield lruRow(size, isFull ? 100 : 15, isFull ? 1 : 2)
    for (const second of [1, 10]) yield coldRow(second, (isFull ? 200 : 20) / second)
    const expiries = isFull ? 200 : 12
    yield stampedeRow(
      'queries when a hot key expires',
      'ttl=2s',
      101,
      3 * Math.sqrt(100 / expiries),
      expiries,
    )
    yield stampedeRow('with request coalescing', 'ttl=2s, coalescing', 1, 0, expiries)
    yield stampedeRow(
      'with early refresh, beta 1.5',
      // Early refresh begins about four seconds before expiry, so it needs a longer TTL.
      'ttl=8s, early-refresh',
      exp(1 / BETA),
      4 / Math.sqrt(expiries),
      expiries,
    )
  },
}

/** For each key, the fraction of all requests that ask for that key. */
function shares(): readonly number[] {
  const weights = Array.from({ length: KEYS }, (_, i) => 1 / (i + 1))
  const sum = weights.reduce((total, weight) => total + weight, 0)
  return weights.map((weight) => weight / sum)
}

/** The fraction of requests whose key also appeared in the previous `t` requests. */
function seenWithin(t: number): number {
  return shares().reduce((sum, p) => sum + p * (1 - exp(-p * t)), 0)
}

/**
 * The LRU hit rate by Che's approximation, which assumes that the cache holds exactly the keys requested within a fixed
 * window, called the characteristic time.
 */
function lruHits(size: number): number {
  let [low, high] = [0, 100 * KEYS]
  for (let i = 0; i < 60; i++) {
    const t = (low + high) / 2
    if (shares().reduce((sum, p) => sum + 1 - exp(-p * t), 0) < size) low = t
    else high = t
  }
  return seenWithin(low)
}

const cacheDesign = (entries: number | 'unlimited') => `
  users: users [rate=${RATE}/s, writes=0%, keys=${KEYS}, auto-health-checks=off]
  cache: cache [ttl=1000s, entries=${entries}]
  db: database [workers=100, service-time=1us, distribution=constant]
  users -> cache -> db`

function hitsBetween(world: World, fromS: number, toS: number): readonly [hits: number, reads: number] {
  world.advanceTo(fromS * S)
  const before = { ...memoryOf<CacheMemory>(world, 'cache') }
  world.advanceTo(toS * S)
  const { hits, misses } = memoryOf<CacheMemory>(world, 'cache')
  return [hits - before.hits, hits + misses - before.hits - before.misses]
}

function lruRow(size: number, seconds: number, allowed: number): TableRow {
  const world = bench(cacheDesign(size), '1')
  const [hits, reads] = hitsBetween(world, 5, 5 + seconds)
  return percentRow(
    `hit rate of an LRU cache for ${size} of ${KEYS} keys`,
    hits / reads,
    lruHits(size),
    allowed,
  )
}

/** Measures the hit rate of an initially empty cache at the given second, averaged over many runs. */
function coldRow(second: number, runs: number): TableRow {
  let [hits, reads] = [0, 0]
  for (let run = 1; run <= runs; run++) {
    const [more, all] = hitsBetween(
      bench(cacheDesign('unlimited'), String(run)),
      second * 0.95,
      second * 1.05,
    )
    hits += more
    reads += all
  }
  return percentRow(
    `hit rate of an empty cache after ${second} s`,
    hits / reads,
    seenWithin(RATE * second),
    1,
  )
}

function percentRow(label: string, measured: number, published: number, allowed: number): TableRow {
  return { label, measured: 100 * measured, published: 100 * published, allowed, unit: '%' }
}

const FILL_S = 0.5

/**
 * Measures the mean number of store requests caused by each expiry of a single key. Requests that arrive within twice
 * the cache fill time are attributed to the same expiry.
 */
function stampedeRow(
  label: string,
  options: string,
  published: number,
  allowed: number,
  expiries: number,
): TableRow {
  const text = `
    users: users [rate=200/s, writes=0%, keys=1, auto-health-checks=off]
    cache: cache [${options}]
    db: database [workers=1000, service-time=${FILL_S}s, distribution=constant]
    users -> cache [timeout=5s] -> db`
  const beta = options.includes('early') ? BETA : 0
  const world = bench(text, '1', [[0, { kind: 'plan', name: 'beta', nodes: ['cache'], plan: { beta } }]])
  let [asked, stampedes, sinceS, before] = [0, 0, 0, 0]
  while (stampedes <= expiries && world.step()) {
    const came = memoryOf<StoreMemory | null>(world, 'db')?.came ?? 0
    if (came === before) continue
    before = came
    if (world.nowUs / S > sinceS + 2 * FILL_S) {
      stampedes++
      sinceS = world.nowUs / S
    }
    // Skip the initial fill of the empty cache.
    if (stampedes > 0 && stampedes <= expiries) asked++
  }
  return { label, measured: asked / expiries, published, allowed, unit: '' }
}
