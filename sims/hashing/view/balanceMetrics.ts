// Metrics for how evenly keys and requests are spread, compared with theory, and for how many keys the latest change
// moved.

import { count, harm, type Metric, share } from '../../../src/kit/index.ts'
import { listLostKeys } from '../observer/lostKeys.ts'
import { totalOf } from '../observer/observer.ts'
import { keysOf, type Layout, movesOfLayouts, ownersOf, type View } from '../protocol/layout.ts'
import { type Evenness, evenness, maxTakeoverShare, minMoved } from '../protocol/placement/measure.ts'
import { recentlyServedCount } from '../protocol/rateCounter.ts'
import type { PictureView } from '../system.ts'
import { isDataNode } from './picture.ts'

/** The current layout, and the one before the latest change. `before` is null if there has been no change. */
export interface Change {
  readonly before: Layout | null
  readonly now: Layout
}

/** The headline metrics: keys moved and skew. */
export function balanceMetrics({ nodes, nowUs }: PictureView, change: Change): readonly Metric[] {
  const { before, now } = change
  const moved = before === null ? null : movesOfLayouts(before, now)
  const loads = now.members.map(({ id }) =>
    recentlyServedCount(nodes.filter(isDataNode).find((node) => node.id === id)!.memory, nowUs),
  )
  const isIdle = loads.every((load) => load === 0)
  return [
    {
      ...share('keys reassigned', moved === null ? null : moved.moved / moved.keys),
      insteadOf: 'slowest write',
    },
    {
      ...share('minimum to rebalance', before === null ? null : minMoved(before.members, now.members)),
      insteadOf: 'messages per operation',
    },
    count('key skew (max/mean)', evennessOf(now).maxOverMean),
    count('load skew (max/mean)', isIdle ? null : evenness(loads, now.members).maxOverMean),
    ...takeoverMetrics(change),
  ]
}

/** The balance of keys across the members, counting each key at its primary. */
export function evennessOf(layout: Layout): Evenness {
  const counts = new Map(layout.members.map(({ id }) => [id, 0]))
  for (const key of keysOf(layout)) {
    const id = ownersOf(layout, key)[0]!
    counts.set(id, counts.get(id)! + 1)
  }
  return evenness([...counts.values()], layout.members)
}

/**
 * The largest fraction of a removed node's keys that any single node took over. Empty if the change did not remove a
 * node.
 */
function takeoverMetrics({ before, now }: Change): readonly Metric[] {
  const went = (before?.members ?? []).filter(({ id }) => now.members.every((member) => member.id !== id))
  if (before === null || went.length === 0) return []
  const moved = movesOfLayouts(before, now)
  return [
    share(
      'largest share taken over by one node',
      Math.max(...went.map(({ id }) => maxTakeoverShare(moved, id))),
    ),
  ]
}

/** The measured and the expected coefficient of variation (stddev/mean) of the number of primary keys per member. */
export function spreadMetrics(layout: Layout): readonly Metric[] {
  const expected = expectedSpread(layout, keysOf(layout).length)
  return [
    count('key spread (stddev/mean)', evennessOf(layout).sdOverMean),
    ...(expected === null ? [] : [count('expected key spread', expected)]),
  ]
}

const RANDOM_SCHEMES: ReadonlySet<Layout['scheme']> = new Set([
  'ring',
  'modulo',
  'rendezvous',
  'jump',
  'maglev',
])

/**
 * The expected coefficient of variation (stddev/mean) of key counts. Its square is the sum of two terms: (n-1)/(nv+1)
 * from the Beta(v, (n-1)v) distribution of ring shares, and (n-1)/K from sampling K keys. Returns null if the scheme
 * does not place keys at random, or if the distribution is uneven by design.
 */
function expectedSpread(
  { scheme, members, tokens, partitionBy }: Pick<Layout, 'scheme' | 'members' | 'tokens' | 'partitionBy'>,
  keys: number,
): number | null {
  const n = members.length
  const isEven = members.every(({ weight }) => weight === members[0]!.weight)
  if (!isEven || partitionBy !== 'post' || !RANDOM_SCHEMES.has(scheme)) return null
  const points = Math.max(1, Math.round(tokens * members[0]!.weight))
  const square = scheme === 'ring' ? (n - 1) / (n * points + 1) : 0
  return Math.sqrt(square * (1 - 1 / keys) + (n - 1) / keys)
}

/** The cost of rebalancing. Empty for a cache tier, which transfers nothing. */
export function transferMetrics({ nodes, truth }: PictureView, change: Change): readonly Metric[] {
  if (nodes.every(({ process }) => process !== 'store')) return []
  return [
    count('kB moved', totalOf(truth, 'takenBytes') / 1000),
    ...copiesMoved(change),
    count('requests forwarded', totalOf(truth, 'forwarded')),
  ]
}

/** Reports how many replicas, out of the total, were placed on a node that did not hold the key before. */
function copiesMoved({ before, now }: Change): readonly Metric[] {
  if (before === null || Math.max(before.copies, now.copies) === 1) return []
  const keys = keysOf(now)
  const all = keys.flatMap((key) => ownersOf(now, key))
  const come = keys.flatMap((key) => ownersOf(now, key).filter((id) => !ownersOf(before, key).includes(id)))
  return [count('replicas on new nodes', come.length, all.length)]
}

/**
 * Counts the keys that are not on any disk, and the keys that lack a majority of their replicas. During rebalancing,
 * the old layout is used.
 */
export function lossMetrics({ nodes }: PictureView, { now, was }: View): readonly Metric[] {
  const stores = nodes.filter((node) => node.process === 'store')
  if (stores.length === 0) return []
  const layout = was ?? now
  const has = (id: string, key: string) => key in (stores.find((node) => node.id === id)?.disk.data ?? {})
  const keys = keysOf(layout)
  const lost = listLostKeys(nodes, layout).length
  const keysLost: Metric = { ...harm('keys lost', lost), kind: 'lostData' }
  if (layout.copies === 1) return [keysLost]
  const few = keys.filter((key) => {
    const owners = ownersOf(layout, key)
    return 2 * owners.filter((id) => has(id, key)).length <= owners.length
  })
  return [keysLost, count('keys without a majority', few.length)]
}
