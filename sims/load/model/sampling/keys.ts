// Draws keys by Zipf's law, and places them on servers. A sampled run would see most keys too rarely for a cache to hit,
// so it merges keys of similar popularity into groups, each named after its first key. The hottest keys stay apart.

import type { CachePlan } from '../../../../src/design/plan.ts'
import { idOfRow, tableOf } from '../../../../src/design/rowKeys.ts'
import { exp, firstWhere, ln } from '../../../../src/kit/index.ts'
import { SALE } from '../actions/population.ts'
import { mix } from '../structures/hash.ts'

/** Up to here the distribution is a table, on which released runs depend. */
const MAX_TABLE_KEYS = 100_000
/** Each doubling of the rank has this many groups, until a group has as many keys as the sample factor. */
const GROUPS_PER_OCTAVE = 32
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
export function harmonic(n: number): number {
  return ln(n + 0.5) + EULER_GAMMA
}

function accumulateShares(keys: number): Float64Array {
  const shares = new Float64Array(keys)
  let sum = 0
  for (let i = 0; i < keys; i++) shares[i] = sum += 1 / (i + 1)
  return shares.map((share) => share / sum)
}

export function groupOfKey(key: number, sample: number): number {
  return key - (key % groupSizeAt(key, sample))
}

function groupSizeAt(rank: number, sample: number): number {
  let size = 1
  while (size < sample && 2 * size * GROUPS_PER_OCTAVE <= rank) size *= 2
  return Math.min(size, sample)
}

/** A cache node holds its share of as many groups as the hottest keys that fit into the real cache form. */
export function simulatedSizeOf({ size, sample, standsFor = 1, splitOver }: CachePlan): number {
  if (sample === undefined || size === 0) return size
  const share = splitOver === undefined ? 1 : standsFor / splitOver
  return Math.ceil(share * countGroups(size * (splitOver ?? 1), sample))
}

function countGroups(keys: number, sample: number): number {
  let groups = 0
  for (let from = 0, to = 2 * GROUPS_PER_OCTAVE; from < keys; from = to, to *= 2)
    groups += (Math.min(to, keys) - from) / groupSizeAt(from, sample)
  return groups
}

/** The number of requests that a real key gets for each one that this simulated key gets. */
export function keyWeightOf(key: number, sample: number): number {
  return sample / groupSizeAt(rankOf(key), sample)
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
  if (rank > GROUPS_PER_OCTAVE) return rank
  let first = 1
  while (mix(first) % shards !== mix(rank) % shards) first++
  return first
}
