// A cache's entries: versioned values with a TTL and LRU eviction. It also tracks a minimum version (floor) for each
// key, so that a delayed reply cannot restore an older value.

import type { FoundVersion } from '../requests/requestMetadata.ts'
import { add, countOf, emptyLru, type Lru, remove, slotOf, touch } from './lru.ts'

export interface Entry extends FoundVersion {
  /** The time it took to fetch the value. */
  readonly tookUs: number
  /** True for a dirty value in a write-back cache, which has not been flushed to the store. */
  readonly isUnsaved: boolean
  /** Set for a row that a step wrote into the cache, which has no version from a store. */
  readonly isDirect?: true
}

export interface Entries {
  order: Lru
  /** Indexed by LRU slot. */
  list: (Entry | null)[]
  /** For each key, the latest written version that the cache knows of. */
  floors: Record<number, number>
  /** For each key, when a write without a version last passed. Only the observer reads this. */
  purgedUs: Record<number, number>
}

export type MissReason = 'absent' | 'stale' | 'written' | 'longTail'

export function noEntries(): Entries {
  return { order: emptyLru(), list: [], floors: {}, purgedUs: {} }
}

export function floorOf({ floors }: Entries, key: number): number {
  return floors[key] ?? 0
}

/** Records a write, after which older versions of the key must not be cached. */
export function raiseFloor(entries: Entries, key: number, version: number): void {
  if (version > floorOf(entries, key)) entries.floors[key] = version
}

/** The entry for a key, even if it has expired, or null. */
export function entryOf({ order, list }: Entries, key: number): Entry | null {
  const place = slotOf(order, key)
  return place < 0 ? null : list[place]!
}

export function isValid({ asOfUs, isUnsaved }: Entry, ttlUs: number, nowUs: number): boolean {
  return isUnsaved || nowUs < asOfUs + ttlUs
}

export function touchEntry({ order }: Entries, key: number): void {
  touch(order, slotOf(order, key))
}

/**
 * Stores the entry as the most recently used. Returns the evicted key, or null if none was evicted. A `size` of 0 means
 * unlimited.
 */
export function putEntry(entries: Entries, key: number, entry: Entry, size: number): number | null {
  const { order, list } = entries
  const known = slotOf(order, key)
  const last = known < 0 && size > 0 && countOf(order) >= size ? order.keys[order.oldest]! : null
  if (last !== null) drop(entries, last)
  const place = known < 0 ? add(order, key) : known
  touch(order, place)
  list[place] = Object.freeze(entry)
  return last
}

export function drop({ order, list }: Entries, key: number): void {
  const place = slotOf(order, key)
  if (place < 0) return
  remove(order, place)
  list[place] = null
}
