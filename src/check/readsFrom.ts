// Derives the reads-from relation of a history in which every value is written only once. A successful compare-and-set
// counts as a read followed by a write, and a failed one is ignored.

import type { CheckContext } from './checkContext.ts'
import {
  groupOperations,
  type History,
  type HistoryOperation,
  isBefore,
  isOpen,
  nonFailedOperations,
} from './history.ts'
import { type CheckMessage, checkMessage } from './messages.ts'
import { isList, textOf, type Value } from './values.ts'

/** A read or a write of one key. */
export interface Event {
  /** Index in the list of all events. */
  readonly index: number
  readonly operation: HistoryOperation
  readonly key: string
  readonly isWrite: boolean
  /** For a read, the indexes of the writes that it saw, latest last. Empty if it saw the initial value. */
  readonly saw: readonly number[]
  /** True if the key is a list. A list read shows every append, while any other read shows only the last write. */
  readonly isList: boolean
}

export type ReadsFrom =
  | { readonly is: 'known'; readonly events: readonly Event[] }
  /** A read returned a value that was never written. */
  | { readonly is: 'invented'; readonly operation: HistoryOperation; readonly value: string }
  /** The history does not determine which write each read saw. */
  | { readonly is: 'unclear'; readonly key: string; readonly why: CheckMessage }

/** The read or write half of an operation, with the values that it saw or wrote. */
interface Side {
  readonly operation: HistoryOperation
  readonly isWrite: boolean
  readonly values: readonly string[]
  readonly isList: boolean
}

const KNOWN: ReadonlySet<string> = new Set(['read', 'write', 'delete', 'cas', 'append'])

export function deriveReadsFrom(history: History, { initialOf }: CheckContext): ReadsFrom {
  const operations = nonFailedOperations(history)
  const strange = operations.find(({ f }) => !KNOWN.has(f))
  if (strange !== undefined)
    return { is: 'unclear', key: strange.key, why: checkMessage('notKnown', strange.f, strange.key) }
  const isListed = ({ f, key }: HistoryOperation) => f === 'append' || isList(initialOf(key))
  const listed = new Set(operations.filter(isListed).map(({ key }) => key))
  for (const [key, group] of groupOperations(operations, (operation) => operation.key))
    if (listed.has(key) && group.some(({ f }) => f !== 'append' && f !== 'read'))
      return { is: 'unclear', key, why: checkMessage('appendedAndWritten', key) }
  const sides = operations.flatMap((operation) =>
    listed.has(operation.key)
      ? sidesOfList(operation, initialOf(operation.key))
      : sidesOfValue(operation, textOf(initialOf(operation.key))),
  )
  return linkReadsToWrites(sides, initialOf)
}

function sidesOfValue(operation: HistoryOperation, initial: string): Side[] {
  const { f, input, output } = operation
  const side = (isWrite: boolean, value: string): Side => {
    const isFirst = !isWrite && value === initial
    return { operation, isWrite, values: isFirst ? [] : [value], isList: false }
  }
  if (f === 'read') return isOpen(operation) ? [] : [side(false, textOf(output))]
  if (f === 'write') return [side(true, textOf(input))]
  if (f === 'delete') return [side(true, 'null')]
  if (output === false || !isList(input)) return []
  const write = side(true, textOf(input[1]!))
  return isOpen(operation) ? [write] : [side(false, textOf(input[0]!)), write]
}

function sidesOfList(operation: HistoryOperation, initial: Value): Side[] {
  const { f, input, output } = operation
  const before = new Set(isList(initial) ? initial.map(textOf) : [])
  const values = isList(output) ? output.map(textOf).filter((value) => !before.has(value)) : []
  const write: Side = { operation, isWrite: true, values: [textOf(input)], isList: true }
  const read: Side = { operation, isWrite: false, values, isList: true }
  if (f === 'append') return output === null ? [write] : [write, read]
  return isOpen(operation) ? [] : [read]
}

function linkReadsToWrites(sides: readonly Side[], initialOf: CheckContext['initialOf']): ReadsFrom {
  const writers = new Map<string, number>()
  for (const [index, { operation, isWrite, values, isList: hasItems }] of sides.entries()) {
    if (!isWrite) continue
    const { key } = operation
    const value = values[0]!
    const isAgain = !hasItems && value === textOf(initialOf(key))
    if (isAgain || writers.has(nameOf(key, value)))
      return { is: 'unclear', key, why: checkMessage(isAgain ? 'writtenAgain' : 'writtenTwice', value, key) }
    writers.set(nameOf(key, value), index)
  }
  const events: Event[] = []
  for (const [index, { operation, isWrite, values, isList: hasItems }] of sides.entries()) {
    const { key } = operation
    const saw = isWrite ? [] : values.map((value) => writers.get(nameOf(key, value)) ?? -1)
    const invented = saw.indexOf(-1)
    if (invented >= 0) return { is: 'invented', operation, value: values[invented]! }
    events.push({ index, operation, key, isWrite, saw, isList: hasItems })
  }
  return { is: 'known', events }
}

function nameOf(key: string, value: string): string {
  return textOf([key, value])
}

/** True if `a` precedes `b` in the same session. */
export function comesBefore(a: Event, b: Event): boolean {
  return a.operation === b.operation ? a.index < b.index : isBefore(a.operation, b.operation)
}
