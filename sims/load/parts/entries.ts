// What a cache remembers: values by their versions, for as long as they are valid and as there is room. It also remembers of which
// version a key is at least, so that an answer that was on its way for long brings no older one back.

import type { Found } from './about.ts'
import { add, countOf, emptyLru, type Lru, remove, slotOf, touch } from './lru.ts'

export interface Entry extends Found {
  /** How long it took to get it. */
  readonly tookUs: number
  /** Written here, and nowhere else yet. */
  readonly isUnsaved: boolean
}

export interface Entries {
  order: Lru
  /** By place. */
  list: (Entry | null)[]
  /** By key: the latest version that was heard of. */
  floors: number[]
}

/** Why a key cannot be answered from here. */
export type Missing = 'absent' | 'stale' | 'written' | 'longTail'

export function noEntries(): Entries {
  return { order: emptyLru(), list: [], floors: [] }
}

export function floorOf({ floors }: Entries, key: number): number {
  return floors[key] ?? 0
}

/** A write was heard of: nothing older may be kept. */
export function raiseFloor(entries: Entries, key: number, version: number): void {
  while (entries.floors.length <= key) entries.floors.push(0)
  if (version > entries.floors[key]!) entries.floors[key] = version
}

/** What is kept under a key, valid or not. */
export function entryOf({ order, list }: Entries, key: number): Entry | null {
  const place = slotOf(order, key)
  return place < 0 ? null : list[place]!
}

export function isValid({ asOfUs, isUnsaved }: Entry, ttlUs: number, nowUs: number): boolean {
  return isUnsaved || nowUs < asOfUs + ttlUs
}

export function used({ order }: Entries, key: number): void {
  touch(order, slotOf(order, key))
}

/** Keeps it, as the one used last. Gives the key that had to make room for it; null if none had to. `size` 0: all fit. */
export function keep(entries: Entries, key: number, entry: Entry, size: number): number | null {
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
