// Does a cache answer with what it should know to be out of date? It may have an old value for as long as the TTL, but not after it
// has heard of the write. What stores were told to write, and when, is known here from watching them.

import { boxPlan, cachePlan } from '../../../src/design/plan.ts'
import type { NodeId } from '../../../src/kit/index.ts'
import { floorOf } from '../parts/entries.ts'
import { isDatabase } from '../parts/roles.ts'
import { nameOf } from '../protocol/components/store.ts'
import type { NodeView, Report, WorldView } from '../system.ts'

export interface Freshness {
  /** By store and key: when the first version was written, the second, and so on. */
  readonly written: Record<NodeId, Record<string, number[]>>
  /** Writes of each store, and answers from each cache, that were looked at. */
  readonly seen: Record<NodeId, number>
  /** By cache: the stores whose keys it has. None where several boxes keep keys, because these are not the same keys. */
  readonly sources: Record<NodeId, readonly NodeId[]>
}

interface Stale {
  readonly key: number
  readonly version: number
  /** A later one that it should know. */
  readonly later: number
}

/** Clocks may run a few percent slow: by such a clock a TTL lasts longer. */
const SLOWEST_CLOCK = 1.1

export function nothingWritten(): Freshness {
  return { written: {}, seen: {}, sources: {} }
}

export function afterKeys(freshness: Freshness, world: WorldView, node: NodeView, report: Report): void {
  if (node.memory === null) afterCrash(freshness, node)
  else if (node.process === 'store') afterStore(freshness, node, world.nowUs)
  else if (node.process === 'cache' && cachePlan(node).versionCheck !== false) {
    const stale = staleIn(freshness, world, node)
    if (stale !== null) report.violate('fresh', node.id, stale.key, stale.version, stale.later)
  }
}

function afterStore({ written, seen }: Freshness, { id, memory }: NodeView<'store'>, nowUs: number): void {
  const { writes, written: latest } = memory!
  if (latest === null || writes === seen[id]) return
  seen[id] = writes
  written[id] ??= {}
  const name = nameOf(latest.key)
  written[id][name] ??= []
  const times = written[id][name]
  // What was on its disk from the start has always been there.
  while (times.length < latest.version - 1) times.push(0)
  times[latest.version - 1] = nowUs
}

/** A crash takes back what was not on disk yet. Nobody had heard of it. */
function afterCrash({ written, seen }: Freshness, { id, process, disk }: NodeView): void {
  delete seen[id]
  if (process !== 'store') return
  for (const [name, times] of Object.entries(written[id] ?? {}))
    times.length = Math.min(times.length, disk[name] ?? 0)
}

/** What a cache has just told somebody, if that was out of date. */
function staleIn(freshness: Freshness, world: WorldView, node: NodeView<'cache'>): Stale | null {
  const { written, seen, sources } = freshness
  const { hits, told, entries } = node.memory!
  if (hits === seen[node.id]) return null
  seen[node.id] = hits
  if (told === null) return null
  const { key, version } = told
  const floor = floorOf(entries, key)
  if (version < floor) return { key, version, later: floor }
  sources[node.id] ??= storesBehind(node, world.nodes)
  const times = sources[node.id]!.map((id) => written[id]?.[nameOf(key)]).find((one) => one !== undefined)
  const replacedUs = times?.[version]
  const isOver = replacedUs !== undefined && world.nowUs - replacedUs > cachePlan(node).ttlUs * SLOWEST_CLOCK
  return isOver ? { key, version, later: version + 1 } : null
}

function storesBehind(node: NodeView, nodes: readonly NodeView[]): readonly NodeId[] {
  const behind = new Set([node])
  for (const one of behind)
    if (!isDatabase(one))
      for (const id of [
        ...Object.values(boxPlan(one).calls).flatMap(({ to }) => to),
        ...(cachePlan(one).origins ?? []),
      ])
        behind.add(nodes.find((other) => other.id === id)!)
  const stores = [...behind].filter(isDatabase)
  const boxes = new Set(stores.map((store) => boxPlan(store).box))
  // Without routing by key, each server numbers the versions of a key by itself, and they cannot be compared.
  const isScattered = (cachePlan(node).origins === undefined ? [...behind] : nodes)
    .flatMap((one) => Object.entries(boxPlan(one).calls))
    .some(([box, { to, choose }]) => boxes.has(box) && to.length > 1 && choose !== 'key')
  // A write-back cache further down serves new values that the store has not given a version yet.
  const isUnversioned = [...behind].some(
    (one) => cachePlan(one).isUnversioned || (one !== node && cachePlan(one).policy === 'back'),
  )
  const isShared = nodes.some((one) => boxPlan(one).calls[boxPlan(node).box]?.cache?.keyspace !== undefined)
  return boxes.size === 1 && !isShared && !isScattered && !isUnversioned ? stores.map(({ id }) => id) : []
}
