// Checks the cache freshness guarantee. A cache may serve an old value until the value's TTL expires, but not after the
// cache has learned of a newer write. The observer records when each version was written by watching the stores.

import { boxPlan, cachePlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import { floorOf } from '../../model/caching/entries.ts'
import { keyField } from '../../model/databases/store.ts'
import { isDatabase } from '../../model/roles.ts'
import type { NodeView, Report, WorldView } from '../../system.ts'
import { awaitedHopsOf } from '../ledger/design.ts'
import { forgetAfter, noWriteTimes, recordWriteTime, type WriteTimes, writtenUs } from './writeTimes.ts'

export interface Freshness {
  // All three are keyed by node index.
  /** For each store and key, the time at which each version was written. */
  readonly written: Record<number, Record<number, WriteTimes>>
  /** The number of writes (for a store) or hits (for a cache) that have been checked. */
  readonly seen: Record<number, number>
  /**
   * For each cache, the stores behind it. Empty if the stores' versions cannot be compared, for example because the
   * stores belong to different components.
   */
  readonly sources: Record<number, readonly number[]>
}

interface Stale {
  readonly key: number
  readonly version: number
  /** The newer version that the cache should already have seen. */
  readonly later: number
}

/** Clocks may run a few percent slow, which makes a TTL last longer by up to this factor. */
const SLOWEST_CLOCK = 1.1

export function emptyFreshness(): Freshness {
  return { written: {}, seen: {}, sources: {} }
}

export function checkFreshness(freshness: Freshness, world: WorldView, index: number, report: Report): void {
  const node = world.nodes[index]!
  if (node.memory === null) afterCrash(freshness, index, node)
  else if (node.process === 'store') afterStore(freshness, index, node, world.nowUs)
  else if (node.process === 'cache' && cachePlan(node).versionCheck !== false) {
    const stale = findStaleHit(freshness, world, index, node)
    if (stale !== null) report.violate('fresh', node.id, stale.key, stale.version, stale.later)
  }
}

function afterStore(
  { written, seen }: Freshness,
  index: number,
  { memory }: NodeView<'store'>,
  nowUs: number,
): void {
  const { writes, written: latest, backup } = memory!
  // A restore reuses version numbers, so they no longer tell when a cached value was replaced.
  if (backup?.table.markerId) return void delete written[index]
  if (latest === null || writes === seen[index]) return
  seen[index] = writes
  written[index] ??= {}
  written[index][latest.key] ??= noWriteTimes()
  recordWriteTime(written[index][latest.key]!, latest.version, nowUs)
}

/**
 * Discards the writes that were lost in a crash before they reached the disk. None of those writes had been
 * acknowledged.
 */
function afterCrash({ written, seen }: Freshness, index: number, { process, disk }: NodeView): void {
  delete seen[index]
  if (process !== 'store') return
  for (const [key, times] of Object.entries(written[index] ?? {}))
    forgetAfter(times, disk[keyField(Number(key))] ?? 0)
}

/**
 * Checks the value that the cache has just served. If the value was stale, returns its key and version and the newer
 * version. Otherwise returns null.
 */
function findStaleHit(
  freshness: Freshness,
  world: WorldView,
  index: number,
  node: NodeView<'cache'>,
): Stale | null {
  const { written, seen, sources } = freshness
  const { hits, told, entries } = node.memory!
  if (hits === seen[index]) return null
  seen[index] = hits
  if (told === null) return null
  const { key, version } = told
  const floor = floorOf(entries, key)
  if (version < floor) return { key, version, later: floor }
  const maxAgeUs = cachePlan(node).ttlUs * SLOWEST_CLOCK
  if (world.nowUs <= maxAgeUs) return null
  sources[index] ??= indexesOf(storesBehind(node, world.nodes), world.nodes)
  const replacedUs = findWrittenUs(written, sources[index], key, version + 1)
  const isOver = replacedUs !== undefined && world.nowUs - replacedUs > maxAgeUs
  return isOver ? { key, version, later: version + 1 } : null
}

function findWrittenUs(
  written: Freshness['written'],
  stores: readonly number[],
  key: number,
  version: number,
): number | undefined {
  for (const store of stores) {
    const times = written[store]?.[key]
    if (times !== undefined) return writtenUs(times, version)
  }
  return undefined
}

function indexesOf(ids: readonly NodeId[], nodes: readonly NodeView[]): number[] {
  return ids.map((id) => nodes.findIndex((node) => node.id === id))
}

function storesBehind(node: NodeView, nodes: readonly NodeView[]): readonly NodeId[] {
  const { stores: planned } = cachePlan(node)
  if (planned !== undefined) return planned
  const behind = new Set([node])
  for (const one of behind)
    if (!isDatabase(one))
      for (const id of [...awaitedHopsOf(one).flatMap(({ to }) => to), ...(cachePlan(one).origins ?? [])])
        behind.add(nodes.find((other) => other.id === id)!)
  const stores = [...behind].filter(isDatabase)
  const boxes = new Set(stores.map((store) => boxPlan(store).box))
  // If requests are not routed by key, each server numbers a key's versions independently, so the versions cannot be
  // compared.
  const isScattered = (cachePlan(node).origins === undefined ? [...behind] : nodes)
    .flatMap((one) => Object.entries(boxPlan(one).calls))
    .some(([box, { to, choose }]) => boxes.has(box) && to.length > 1 && choose !== 'key')
  // A downstream write-back cache serves new values that the store has not versioned yet.
  const isUnversioned = [...behind].some(
    (one) => cachePlan(one).isUnversioned || (one !== node && cachePlan(one).policy === 'back'),
  )
  const isShared = nodes.some((one) => boxPlan(one).calls[boxPlan(node).box]?.cache?.keyspace !== undefined)
  return boxes.size === 1 && !isShared && !isScattered && !isUnversioned ? stores.map(({ id }) => id) : []
}
