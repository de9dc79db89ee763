// Converts the tagged JSON of fields, disks and messages to plain JSON: a Set becomes an array, and a Map an object.

import type { Json, NodeView } from '../../../src/kit/index.ts'
import type { Fields } from '../vm/effects.ts'

/** References can expand exponentially, so they are expanded only up to this many values. */
const MAX_EXPANDED_VALUES = 50_000

export const isRecord = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const isPairs = (value: unknown): value is [Json, Json][] =>
  Array.isArray(value) && value.every(Array.isArray)

/** Visits objects in the order in which `encodeFields` numbered them. */
class Reader {
  private readonly objects: ({ readonly value: Json; readonly size: number } | null)[] = []
  private size = 0

  readEntries(entries: readonly (readonly [Json, Json])[]): Fields {
    const pairs = entries.map(([key, value]) => [this.read(key), this.read(value)] as const)
    return Object.fromEntries(
      pairs.flatMap(([key, value]) =>
        value === undefined ? [] : [[typeof key === 'string' ? key : JSON.stringify(key), value]],
      ),
    )
  }

  private read(tagged: Json): Json | undefined {
    this.size++
    if (typeof tagged !== 'object' || tagged === null) return tagged
    const { $value, $ref, $constant, $copy } = tagged as Fields
    if ($value !== undefined) return $value === 'undefined' || $value === 'empty' ? undefined : $value
    if ($constant !== undefined) return new Reader().read($copy ?? '(a constant)')
    if (typeof $ref === 'number') return this.expand($ref)
    const [index, sizeBefore] = [this.objects.push(null) - 1, this.size]
    const value = this.readObject(tagged as Fields)
    this.objects[index] = { value, size: this.size - sizeBefore }
    return value
  }

  private readObject(tagged: Fields): Json {
    const [items, pairs] = [tagged.$set ?? tagged, tagged.$map ?? tagged.$object]
    if (Array.isArray(items)) return items.map((item) => this.read(item) ?? null)
    return this.readEntries(isPairs(pairs) ? pairs : Object.entries(tagged))
  }

  private expand(index: number): Json {
    const target = this.objects[index]
    if (!target) return '(circular)'
    this.size += target.size
    return this.size > MAX_EXPANDED_VALUES ? '(shared)' : target.value
  }
}

export const toPlain = (fields: Fields): Fields => new Reader().readEntries(Object.entries(fields))

/** A node's state as its author wrote it, without the adapter's bookkeeping. A client's state is unchanged. */
export function readableState({ disk, memory }: Pick<NodeView, 'disk' | 'memory'>): {
  disk: Fields
  memory: Fields | null
} {
  return { disk: toPlain(disk), memory: memory?.runtime ? toPlain(memory.fields) : memory }
}
