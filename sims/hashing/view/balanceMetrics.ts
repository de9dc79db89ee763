// How evenly keys and requests lie on the nodes, beside what theory expects, and what the latest change moves.

import { count, harm, type Metric, share } from '../../../src/kit/index.ts'
import { listLostKeys } from '../observer/lostKeys.ts'
import { totalOf } from '../observer/observer.ts'
import { keysOf, type Layout, movesOfLayouts, ownersOf, type View } from '../protocol/layout.ts'
import { servedLately } from '../protocol/pace.ts'
import { type Evenness, evenness, heirsShare, leastMoved } from '../protocol/placement/measure.ts'
import type { PictureView } from '../system.ts'
import { isKeeper } from './picture.ts'

/** The layout that is announced, and the one before the latest change; null if there has been none. */
export interface Change {
  readonly before: Layout | null
  readonly now: Layout
}

/** What everybody looks at first. */
export function balanceMetrics({ nodes, nowUs }: PictureView, change: Change): readonly Metric[] {
  const { before, now } = change
  const moved = before === null ? null : movesOfLayouts(before, now)
  const loads = now.members.map(({ id }) =>
    servedLately(nodes.filter(isKeeper).find((node) => node.id === id)!.memory, nowUs),
  )
  const isIdle = loads.every((load) => load === 0)
  return [
    {
      ...share('keys reassigned', moved === null ? null : moved.moved / moved.keys),
      insteadOf: 'slowest write',
    },
    {
      ...share('minimum to rebalance', before === null ? null : leastMoved(before.members, now.members)),
      insteadOf: 'messages per operation',
    },
    count('key skew (max/mean)', evennessOf(now).maxOverMean),
    count('load skew (max/mean)', isIdle ? null : evenness(loads, now.members).maxOverMean),
    ...heirs(change),
  ]
}

/** Of the keys that members are the first to keep. */
export function evennessOf(layout: Layout): Evenness {
  const counts = new Map(layout.members.map(({ id }) => [id, 0]))
  for (const key of keysOf(layout)) {
    const id = ownersOf(layout, key)[0]!
    counts.set(id, counts.get(id)! + 1)
  }
  return evenness([...counts.values()], layout.members)
}

/** Of the keys of a node that went, those that its busiest heir has now. */
function heirs({ before, now }: Change): readonly Metric[] {
  const went = (before?.members ?? []).filter(({ id }) => now.members.every((member) => member.id !== id))
  if (before === null || went.length === 0) return []
  const moved = movesOfLayouts(before, now)
  return [
    share('largest share taken over by one node', Math.max(...went.map(({ id }) => heirsShare(moved, id)))),
  ]
}

/** Standard deviation over mean of the keys that members are the first to keep. */
export function spreadMetrics(layout: Layout): readonly Metric[] {
  const expected = expectedSpread(layout, keysOf(layout).length)
  return [
    count('key spread (stddev/mean)', evennessOf(layout).sdOverMean),
    ...(expected === null ? [] : [count('expected key spread', expected)]),
  ]
}

const DRAWN: ReadonlySet<Layout['scheme']> = new Set(['ring', 'modulo', 'rendezvous', 'jump', 'maglev'])

/**
 * Of shares that are Beta(v, (n-1)v) the square is (n-1)/(nv+1); that so many keys fall by chance adds (n-1)/K. null where
 * shares are dealt and not drawn, or differ by intention.
 */
export function expectedSpread(
  { scheme, members, tokens, partitionBy }: Pick<Layout, 'scheme' | 'members' | 'tokens' | 'partitionBy'>,
  keys: number,
): number | null {
  const n = members.length
  const isEven = members.every(({ weight }) => weight === members[0]!.weight)
  if (!isEven || partitionBy !== 'post' || !DRAWN.has(scheme)) return null
  const points = Math.max(1, Math.round(tokens * members[0]!.weight))
  const square = scheme === 'ring' ? (n - 1) / (n * points + 1) : 0
  return Math.sqrt(square * (1 - 1 / keys) + (n - 1) / keys)
}

/** What the move costs, where nodes keep what they have on disk. */
export function transferMetrics({ nodes, truth }: PictureView, change: Change): readonly Metric[] {
  if (nodes.every(({ process }) => process !== 'store')) return []
  return [
    count('kB moved', totalOf(truth, 'takenBytes') / 1000),
    ...copiesMoved(change),
    count('requests forwarded', totalOf(truth, 'forwarded')),
  ]
}

/** Of all copies that there are to be, those on nodes that did not keep the key before. */
function copiesMoved({ before, now }: Change): readonly Metric[] {
  if (before === null || Math.max(before.copies, now.copies) === 1) return []
  const keys = keysOf(now)
  const all = keys.flatMap((key) => ownersOf(now, key))
  const come = keys.flatMap((key) => ownersOf(now, key).filter((id) => !ownersOf(before, key).includes(id)))
  return [count('replicas on new nodes', come.length, all.length)]
}

/** Keys that are on no disk, and keys of which most copies are gone; while keys move, by the layout they come from. */
export function lossMetrics({ nodes }: PictureView, { now, was }: View): readonly Metric[] {
  const stores = nodes.filter((node) => node.process === 'store')
  if (stores.length === 0) return []
  const layout = was ?? now
  const has = (id: string, key: string) => key in (stores.find((node) => node.id === id)?.disk.data ?? {})
  const keys = keysOf(layout)
  const lost = listLostKeys(nodes, layout).length
  if (layout.copies === 1) return [harm('keys lost', lost)]
  const few = keys.filter((key) => {
    const owners = ownersOf(layout, key)
    return 2 * owners.filter((id) => has(id, key)).length <= owners.length
  })
  return [harm('keys lost', lost), count('keys without a majority', few.length)]
}
