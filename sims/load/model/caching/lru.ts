// Exact LRU order, as a doubly linked list. The links are arrays of numbers, so keys need no objects of their own.

export interface Lru {
  /** The slot of each key, or -1 if it has lost its slot. The keys of rows are too sparse for an array. */
  places: Record<number, number>
  /** Indexed by slot: the key, and the slots of the next newer and next older keys. */
  keys: number[]
  newer: number[]
  older: number[]
  newest: number
  oldest: number
  free: number[]
}

const NONE = -1

export function emptyLru(): Lru {
  return { places: {}, keys: [], newer: [], older: [], newest: NONE, oldest: NONE, free: [] }
}

export function countOf({ keys, free }: Lru): number {
  return keys.length - free.length
}

export function slotOf({ places }: Lru, key: number): number {
  return places[key] ?? NONE
}

export function touch(lru: Lru, place: number): void {
  if (lru.newest === place) return
  unlink(lru, place)
  linkFirst(lru, place)
}

/** Adds a key that is not yet present, and returns its slot. */
export function add(lru: Lru, key: number): number {
  const place = lru.free.pop() ?? lru.keys.length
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
  const newer = lru.newer[place]!
  const older = lru.older[place]!
  if (newer === NONE) lru.newest = older
  else lru.older[newer] = older
  if (older === NONE) lru.oldest = newer
  else lru.newer[older] = newer
}
