// Draws keys by Zipf's law, and places them on servers. A sampled run would see most keys too rarely for a cache to hit,
// so it merges keys of similar popularity into groups, each named after its first key. The hottest keys stay apart.

import type { CachePlan, SampledPlan } from '../../../../src/design/plan.ts'
import { idOfRow, tableOf } from '../../../../src/design/rowKeys.ts'
import { exp, firstWhere, ln } from '../../../../src/kit/index.ts'
import { SALE } from '../actions/population.ts'
import { mix } from '../structures/hash.ts'

/** Up to here the distribution is a table, on which released runs depend. */
const MAX_TABLE_KEYS = 100_000
/** Each doubling of the rank has this many groups, until a group has as many keys as the sample factor. */
const GROUPS_PER_OCTAVE = { min: 4, max: 32 }
/** The share of reads that may miss a cache only because their key is sampled. */
const TOLERATED_MISSES = 0.005
const HOT_KEYS = 32
const EULER_GAMMA = 0.5772156649015329

const tables: Record<number, Float64Array> = {}

/** The second key is requested half as often as the first, and so on. */
export function keyAt(u: number, keys: number): number {
  if (keys > MAX_TABLE_KEYS) return Math.min(keys, Math.floor(exp(u * harmonic(keys) - EULER_GAMMA) + 0.5))
  tables[keys] ??= accumulateShares(keys)
  const shares = tables[keys]
  return firstWhere(keys - 1, (i) => shares[i]! > u) + 1
}

/** 1 + 1/2 + ... + 1/n, within 2% for n = 1 and far closer beyond. */
function harmonic(n: number): number {
  return ln(n + 0.5) + EULER_GAMMA
}

function accumulateShares(keys: number): Float64Array {
  const shares = new Float64Array(keys)
  let sum = 0
  for (let i = 0; i < keys; i++) shares[i] = sum += 1 / (i + 1)
  return shares.map((share) => share / sum)
}

/**
 * Every group that is smaller than the sample factor expires too often for its traffic. A short TTL therefore needs few
 * groups, although they load shards less evenly.
 */
export function chooseKeyGroups(sample: number, requestsPerTtl: number): number {
  const groups = (TOLERATED_MISSES * requestsPerTtl * Math.LN2) / ln(2 * sample)
  return Math.min(GROUPS_PER_OCTAVE.max, Math.max(GROUPS_PER_OCTAVE.min, Math.floor(groups)))
}

export function groupOfKey(key: number, plan: SampledPlan): number {
  return key - (key % groupSizeAt(key, plan))
}

function groupSizeAt(rank: number, { sample = 1, keyGroups = GROUPS_PER_OCTAVE.max }: SampledPlan): number {
  let size = 1
  while (size < sample && 2 * size * keyGroups <= rank) size *= 2
  return Math.min(size, sample)
}

/** A cache node holds its share of as many groups as the hottest keys that fit into the real cache form. */
export function simulatedSizeOf(plan: CachePlan): number {
  const { size, sample, standsFor = 1, splitOver } = plan
  if (sample === undefined || size === 0) return size
  const share = splitOver === undefined ? 1 : standsFor / splitOver
  return Math.ceil(share * countGroups(size * (splitOver ?? 1), plan))
}

function countGroups(keys: number, plan: SampledPlan): number {
  let groups = 0
  for (let from = 0, to = 2 * (plan.keyGroups ?? GROUPS_PER_OCTAVE.max); from < keys; from = to, to *= 2)
    groups += (Math.min(to, keys) - from) / groupSizeAt(from, plan)
  return groups
}

/** The number of requests that a real key gets for each one that this simulated key gets. */
export function keyWeightOf(key: number, plan: SampledPlan): number {
  return (plan.sample ?? 1) / groupSizeAt(rankOf(key), plan)
}

/** A key's place in the order of popularity. Infinite for a row that stands for many others, such as one driver's. */
function rankOf(key: number): number {
  switch (tableOf(key)) {
    case undefined:
      return key
    case 'counter':
    case 'sequence':
    case 'list':
      return idOfRow(key)
    case 'stock':
      return (idOfRow(key) % SALE.items) + 1
    case 'ids':
      return 1
    default:
      return Infinity
  }
}

/**
 * Returns the index of the server, shard or partition that has the key. With `tiers`, each stands for that many real
 * ones. The real ones are ordered by the hottest key that they have, so that those of a tier are about equally busy.
 */
export function placeKey(key: number, count: number, tiers?: readonly number[]): number {
  if (tiers === undefined) return mix(key) % count
  const total = tiers.reduce((sum, size) => sum + size, 0)
  const rank = rankOf(key)
  let left = rank >= 1 && rank <= total ? firstSharer(rank, total) - 1 : mix(key) % total
  let tier = 0
  while (tier < count - 1 && left >= tiers[tier]!) left -= tiers[tier++]!
  return tier
}

/** Hot keys that the real hash puts on one shard stay together. Returns the rank of the hottest of them. */
function firstSharer(rank: number, shards: number): number {
  if (rank > HOT_KEYS) return rank
  let first = 1
  while (mix(first) % shards !== mix(rank) % shards) first++
  return first
}
