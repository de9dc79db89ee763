// Per-key timelines of writes and reads, for the checkers that are based on real time: convergence, lost writes and
// staleness.

import type { CheckContext } from './checkContext.ts'
import {
  endOf,
  groupOperations,
  type History,
  type HistoryOperation,
  isOpen,
  nonFailedOperations,
} from './history.ts'
import { checkMessage } from './messages.ts'
import { isList, textOf, type Value } from './values.ts'
import type { Verdict } from './verdict.ts'

/** An update of a key, with the value that it wrote or appended. */
export interface Change {
  readonly operation: HistoryOperation
  readonly value: string
}

export interface ObservedRead {
  readonly operation: HistoryOperation
  readonly value: string
  /** The value that the read returned or, for a list, its items. */
  readonly shows: ReadonlySet<string>
  /**
   * The position in the history at which the last write of this value completed. It is -1 for the initial value, and
   * Infinity if the completion is unknown.
   */
  readonly writtenAt: number
}

/** The updates and reads of one key, in invocation order. */
export interface KeyTimeline {
  readonly key: string
  readonly isList: boolean
  /**
   * True if the key was both appended to and overwritten. Its expected contents are then unknown, so the key is not
   * checked.
   */
  readonly isMixed: boolean
  readonly initial: string
  readonly changes: readonly Change[]
  readonly sights: readonly ObservedRead[]
}

export function keyTimelinesOf(history: History, { initialOf }: CheckContext): readonly KeyTimeline[] {
  const byKey = groupOperations(nonFailedOperations(history), ({ key }) => key)
  return [...byKey].map(([key, operations]) => keyTimelineOf(key, operations, initialOf(key)))
}

function keyTimelineOf(key: string, operations: readonly HistoryOperation[], first: Value): KeyTimeline {
  const initial = textOf(first)
  const hasLists = isList(first) || operations.some(({ f }) => f === 'append')
  const changes = operations.flatMap((operation) => {
    const value = changedTo(operation)
    return value === null ? [] : [{ operation, value }]
  })
  const writtenAt = new Map([[initial, -1]])
  for (const { operation, value } of changes)
    writtenAt.set(value, Math.max(writtenAt.get(value) ?? -1, endOf(operation)))
  const reads = operations.filter((operation) => operation.f === 'read' && !isOpen(operation))
  const sights = reads.map((operation): ObservedRead => {
    const { output } = operation
    const value = hasLists && output === null ? '[]' : textOf(output)
    const shows = new Set(hasLists ? (isList(output) ? output.map(textOf) : []) : [value])
    return { operation, value, shows, writtenAt: writtenAt.get(value) ?? Number.POSITIVE_INFINITY }
  })
  const isMixed = hasLists && changes.some(({ operation }) => operation.f !== 'append')
  return { key, isList: hasLists, isMixed, initial, changes, sights }
}

/** The serialized value that the operation wrote or appended, or null if it changed nothing. */
function changedTo({ f, input, output }: HistoryOperation): string | null {
  if (f === 'write' || f === 'append') return textOf(input)
  if (f === 'delete') return 'null'
  return f === 'cas' && output !== false && isList(input) ? textOf(input[1]!) : null
}

/**
 * True if the read missed the update, and the update is certainly newer than the value that was read. For a list, it is
 * enough that the appended item is absent from the read's result.
 */
export function isNewer(
  { operation, value }: Change,
  { shows, writtenAt }: ObservedRead,
  { isList: hasItems, isMixed }: KeyTimeline,
): boolean {
  return !isMixed && !shows.has(value) && (hasItems || writtenAt < operation.calledAt)
}

/** Returns `verdict`, or `undecided` if some key was both appended to and overwritten. */
export function unlessMixed(stories: readonly KeyTimeline[], verdict: Verdict): Verdict {
  const mixed = stories.find(({ isMixed }) => isMixed)
  if (mixed === undefined) return verdict
  const { consistency, model, operations, keys, steps, figures } = verdict
  const why = checkMessage('appendedAndWritten', mixed.key)
  return { consistency, model, operations, keys, steps, figures, verdict: 'undecided', key: mixed.key, why }
}
