// State as a checkpoint holds it. It is a deep copy as in clone.ts, but a long list is held in chunks, and a chunk of frozen
// items is shared with every other copy that has the same: logs and histories grow at their end, so most of them is.

import { isMutable, mapped, mappedItems } from './clone.ts'

const CHUNK = 128

/** Stands in the place of a long list. No state has a key with a blank in front. */
interface Chunked {
  readonly ' chunks': readonly Chunk[]
}

interface Chunk {
  readonly items: readonly unknown[]
  readonly isFrozen: boolean
}

/** The latest chunk that began with an item. What it gives is compared before it is used, so no run depends on it. */
const chunkFrom = new WeakMap<object, Chunk>()

export function save(value: unknown): unknown {
  if (!isMutable(value)) return value
  if (!Array.isArray(value)) return mapped(value, save)
  if (value.length < CHUNK || typeof value[0] !== 'object') return mappedItems(value, save)
  const chunks: Chunk[] = []
  for (let from = 0; from < value.length; from += CHUNK) chunks.push(chunkOf(value, from))
  return { ' chunks': chunks } satisfies Chunked
}

/** A copy of what was saved, which may be changed. */
export function load(saved: unknown): unknown {
  if (!isMutable(saved)) return saved
  if (Array.isArray(saved)) return mappedItems(saved, load)
  const chunks = (saved as Partial<Chunked>)[' chunks']
  if (chunks === undefined) return mapped(saved, load)
  return ([] as unknown[]).concat(
    ...chunks.map(({ items, isFrozen }) => (isFrozen ? items : items.map(load))),
  )
}

function chunkOf(list: readonly unknown[], from: number): Chunk {
  const first = list[from] as object
  const known = chunkFrom.get(first)
  if (known?.items.every((item, i) => item === list[from + i])) return known
  const items = list.slice(from, from + CHUNK)
  if (items.some(isMutable)) return { items: items.map(save), isFrozen: false }
  const chunk = { items, isFrozen: true }
  if (items.length === CHUNK && typeof first === 'object' && first !== null) chunkFrom.set(first, chunk)
  return chunk
}
