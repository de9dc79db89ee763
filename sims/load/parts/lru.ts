// The order in which keys were last used, exactly, as a list linked in both directions. Everything is in lists of numbers: a
// checkpoint copies them quickly, and no key costs an object.

export interface Lru {
  /** By key: its place; -1 where it has none. */
  places: number[]
  /** By place: its key, and the places of those used just after and just before it. */
  keys: number[]
  newer: number[]
  older: number[]
  newest: number
  oldest: number
  free: number[]
}

const NONE = -1

export function emptyLru(): Lru {
  return { places: [], keys: [], newer: [], older: [], newest: NONE, oldest: NONE, free: [] }
}

export function countOf({ keys, free }: Lru): number {
  return keys.length - free.length
}

/** -1 where it has none. */
export function slotOf({ places }: Lru, key: number): number {
  return places[key] ?? NONE
}

/** It was used just now. */
export function touch(lru: Lru, place: number): void {
  if (lru.newest === place) return
  unlink(lru, place)
  linkFirst(lru, place)
}

/** Gives a place to a key that has none. */
export function add(lru: Lru, key: number): number {
  const place = lru.free.pop() ?? lru.keys.length
  while (lru.places.length <= key) lru.places.push(NONE)
  lru.places[key] = place
  lru.keys[place] = key
  linkFirst(lru, place)
  return place
}

export function remove(lru: Lru, place: number): void {
  unlink(lru, place)
  lru.places[lru.keys[place]!] = NONE
  lru.free.push(place)
}

function linkFirst(lru: Lru, place: number): void {
  lru.newer[place] = NONE
  lru.older[place] = lru.newest
  if (lru.newest === NONE) lru.oldest = place
  else lru.newer[lru.newest] = place
  lru.newest = place
}

function unlink(lru: Lru, place: number): void {
  const [newer, older] = [lru.newer[place]!, lru.older[place]!]
  if (newer === NONE) lru.newest = older
  else lru.older[newer] = older
  if (older === NONE) lru.oldest = newer
  else lru.newer[older] = newer
}
