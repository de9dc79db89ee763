// Selects the cache entries to display. It picks the hottest keys, and lists stale entries first.

import { boxPlan, cachePlan } from '../../../src/design/plan.ts'
import { nameRowKeys } from '../../../src/design/rowKeys.ts'
import type { PartValue } from '../../../src/kit/index.ts'
import type { EntryPicture } from '../../../src/kit/pictures/flowPicture.ts'
import { S } from '../../../src/kit/util/time.ts'
import type { CacheMemory } from '../model/caching/cache.ts'
import { entryOf, floorOf, isValid } from '../model/caching/entries.ts'
import { PROTOCOLS } from '../model/databases/protocols.ts'
import { listShards, type Server, type ShardStatus } from '../model/databases/status.ts'
import { keyField } from '../model/databases/store.ts'
import { indexOf, termOf } from '../model/databases/versions.ts'
import { isReplicated } from '../model/roles.ts'
import type { NodeView, PictureNode, PictureView } from '../system.ts'
import { describeRow, listLatestRows } from './latestRows.ts'

export interface ShownEntry {
  readonly key: string
  /** The displayed value, such as "v3", "expired" or "dirty", and its styling. */
  readonly value: PartValue
  /** For a stale entry, text that names the newer version, such as "db has v4". Otherwise null. */
  readonly newer: string | null
  /** When a fresh entry expires, or that a dirty entry is not stored yet. */
  readonly note?: string
}

/**
 * Only this many of the lowest-numbered keys are examined, which bounds the cost of drawing a frame. Key popularity
 * follows Zipf's law, so the lowest-numbered keys are the hottest.
 */
const HOT_KEYS = 24
/**
 * A small cache may hold none of the hot keys, so the list of displayed keys is padded to this length with recently
 * used keys.
 */
const RECENT_KEYS = 3
const MAX_COUNTDOWN_S = 600

/** "k3" for a plain key, and "stock:item3" for a row. */
export function labelKey(key: number): string {
  return nameRowKeys(keyField(key))
}

/** Formats a version as "v12", or as "v2.12" for entry 12 of a replicated log in term 2. */
export function formatVersion(version: number): string {
  return termOf(version) > 1 ? `v${termOf(version)}.${indexOf(version)}` : `v${version}`
}

/**
 * Returns the key's version on a server. Returns 0 if the server has no value for the key, or if the server is down and
 * keeps its values only in memory.
 */
export function versionOn(server: Server, key: number): number {
  const protocol = PROTOCOLS[boxPlan(server).shard!.protocol]
  if (protocol.log !== undefined && server.memory === null) return 0
  return protocol.latest({ disk: server.disk, memory: server.memory?.protocol }, keyField(key))
}

/**
 * Lists the cache entries to display. If `view` is omitted, the other nodes' state is unknown, so no entry is marked
 * stale.
 */
export function listEntries(node: PictureNode<'cache'>, view?: PictureView): readonly ShownEntry[] {
  const { memory, clock } = node
  if (memory === null) return []
  const { ttlUs, isUnversioned } = cachePlan(node)
  const stores =
    view?.truth.ledger.backingStores[view.nodes.indexOf(node)]?.map((index) => view.nodes[index]!) ?? []
  const shards = view && stores.some(isReplicated) ? listShards(view.nodes) : []
  const entries = listKeys(memory).map((key): ShownEntry => {
    const entry = entryOf(memory.entries, key)!
    const shown = (value: PartValue, newer: string | null = null) => ({ key: labelKey(key), value, newer })
    if (entry.isUnsaved)
      return {
        ...shown({ text: 'dirty', state: 'pending', isVolatile: true }),
        note: 'not in the database yet',
      }
    if (!isValid(entry, ttlUs, clock.monotonicUs)) return shown({ text: 'expired' })
    const text = entry.row
      ? `= ${describeRow(node, key, entry.row)}`
      : isUnversioned
        ? 'cached'
        : formatVersion(entry.version)
    const newest = Math.max(0, ...stores.map((store) => newestAt(store, shards, key)))
    const leftS = (entry.asOfUs + ttlUs - clock.monotonicUs) / S
    const note = leftS <= MAX_COUNTDOWN_S ? `${labelKey(key)} expires in ${leftS.toFixed(1)} s` : ''
    if (newest <= entry.version || entry.isDirect)
      return { ...shown(entry.row ? { text } : { text, hue: 1 }), note }
    return shown(
      { text, state: 'stale' },
      `${boxPlan(stores[0]!).box} has ${entry.row ? 'a newer row' : formatVersion(newest)}`,
    )
  })
  return entries.sort((a, b) => Number(b.newer !== null) - Number(a.newer !== null))
}

/** The version of the hottest key that a cache checks fills against, or null if there is none. */
export function describeFloor(node: PictureNode, { broken }: PictureView): string | null {
  if (node.process !== 'cache' || node.memory === null) return null
  const isChecked = broken.fillsBlindly !== true && cachePlan(node).versionCheck !== false
  const floor = floorOf(node.memory.entries, 1)
  return isChecked && floor > 0 ? `has seen ${formatVersion(floor)}` : null
}

/** `cache` and `store` are node indexes. */
export function isBackedBy({ nodes, truth }: PictureView, cache: number, store: number): boolean {
  return nodes[cache]!.process === 'cache' && truth.ledger.backingStores[cache]?.includes(store) === true
}

/** Lists a store's latest rows, or its versions of the keys that its caches show, or of the hottest key. */
export function listStored(
  view: PictureView,
  store: number,
  shown: readonly (readonly ShownEntry[] | null)[],
): EntryPicture[] {
  const node = view.nodes[store] as PictureNode<'store'>
  const { history } = view.truth.ledger
  // Rows have no color: green would vouch for a value that may have broken an invariant.
  if (history)
    return listLatestRows(node, history).map(({ key, text }) => ({
      text: `${key} = ${text}`,
      shortText: key,
    }))
  const keys = shown.flatMap((entries, cache) =>
    isBackedBy(view, cache, store) ? entries!.map(({ key }) => key) : [],
  )
  // A key that was never written has version 0, unless it belongs to another shard.
  const isSharded = view.nodes.some((other) => other !== node && boxPlan(other).box === boxPlan(node).box)
  return [...new Set(keys.length > 0 ? keys : [keyField(1)])]
    .filter((key) => !isSharded || key in node.disk)
    .map((key) => ({ text: `${key} ${formatVersion(node.disk[key] ?? 0)}`, hue: 1 }))
}

function listKeys({ entries }: CacheMemory): number[] {
  const keys = new Set<number>()
  for (let key = 1; key <= HOT_KEYS; key++) if (entryOf(entries, key) !== null) keys.add(key)
  const { order } = entries
  for (let place = order.newest; place >= 0 && keys.size < RECENT_KEYS; place = order.older[place]!)
    keys.add(order.keys[place]!)
  return [...keys]
}

/**
 * The newest version of a key in a store. In a shard with a leader, only the current leader counts, because a deposed
 * leader may hold writes that will be discarded.
 */
function newestAt(store: NodeView, shards: readonly ShardStatus[], key: number): number {
  if (store.process === 'store') return store.disk[keyField(key)] ?? 0
  const { plan, members, leader } = shards.find((shard) => shard.members[0]!.id === store.id)!
  const sources = plan.protocol === 'quorum' ? members : leader === null ? [] : [leader]
  return Math.max(0, ...sources.map((server) => versionOn(server, key)))
}
