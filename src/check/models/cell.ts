// The state of one key (a cell): a serialized value or a list. Lists are interned in a trie, so appending takes
// constant time and equal lists with the same root are the same object.

import { isList, textOf, type Value } from '../values.ts'

export type Cell = string | List

/** Maximum number of list items shown. For a longer list, only the last items are shown. */
const MAX_SHOWN = 12

/** A list item: a number, or the serialized form of any other value. */
export type Item = string | number

export class List {
  readonly before: List | null
  readonly item: Item
  readonly length: number
  private readonly longer = new Map<Item, List>()

  /** Without arguments, creates the empty list at the root of a new trie. */
  constructor(before: List | null = null, item: Item = '') {
    this.before = before
    this.item = item
    this.length = before === null ? 0 : before.length + 1
  }

  with(value: Value): List {
    const item = itemOf(value)
    const known = this.longer.get(item)
    if (known !== undefined) return known
    const list = new List(this, item)
    this.longer.set(item, list)
    return list
  }

  /** Formats the list. A long list shows its last items and the number omitted. */
  show(): string {
    const items: string[] = []
    let list: List = this
    for (; list.before !== null && items.length < MAX_SHOWN; list = list.before) items.push(String(list.item))
    if (list.length > 0) items.push(`… ${list.length} more`)
    return `[${items.reverse().join(',')}]`
  }
}

export function itemOf(value: Value): Item {
  return typeof value === 'number' ? value : textOf(value)
}

/** Converts a value to a cell. Lists are interned in the trie rooted at `empty`. */
export function cellOf(value: Value, empty: List): Cell {
  return isList(value) ? value.reduce<List>((list, item) => list.with(item), empty) : textOf(value)
}

export function cellText(cell: Cell): string {
  return typeof cell === 'string' ? cell : cell.show()
}

export function displayValue(value: Value): string {
  return cellText(cellOf(value, new List()))
}
