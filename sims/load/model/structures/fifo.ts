// A queue stored as an array with a moving head, so that operations at both ends take amortized constant time. Items
// are frozen, so a checkpoint of a long queue copies only references.

export interface Fifo<T> {
  items: (T | null)[]
  head: number
}

/** The consumed prefix is dropped once it has this many slots and is more than half of the array. */
const MIN_COMPACTION_SLOTS = 64

export function emptyFifo<T>(): Fifo<T> {
  return { items: [], head: 0 }
}

export function lengthOf({ items, head }: Fifo<unknown>): number {
  return items.length - head
}

export function push<T extends object>(fifo: Fifo<T>, item: T): void {
  fifo.items.push(Object.freeze(item) as T)
}

/** Inserts the item behind the last one that `isAhead` accepts. */
export function insert<T extends object>(fifo: Fifo<T>, item: T, isAhead: (other: T) => boolean): void {
  let at = fifo.items.length
  while (at > fifo.head && !isAhead(fifo.items[at - 1]!)) at--
  fifo.items.splice(at, 0, Object.freeze(item) as T)
}

export function oldestOf<T>({ items, head }: Fifo<T>): T | undefined {
  return items[head] ?? undefined
}

export function pushFront<T extends object>(fifo: Fifo<T>, item: T): void {
  fifo.items.splice(fifo.head, 0, Object.freeze(item) as T)
}

/** Removes and returns the oldest item. The queue must not be empty. */
export function takeOldest<T>(fifo: Fifo<T>): T {
  const item = fifo.items[fifo.head]!
  fifo.items[fifo.head++] = null
  if (fifo.head === fifo.items.length) clear(fifo)
  else if (fifo.head >= MIN_COMPACTION_SLOTS && fifo.head * 2 > fifo.items.length) {
    fifo.items = fifo.items.slice(fifo.head)
    fifo.head = 0
  }
  return item
}

/** Removes and returns the newest item. The queue must not be empty. */
export function takeNewest<T>(fifo: Fifo<T>): T {
  const item = fifo.items.pop()!
  if (fifo.head === fifo.items.length) clear(fifo)
  return item
}

function clear(fifo: Fifo<unknown>): void {
  fifo.items = []
  fifo.head = 0
}
