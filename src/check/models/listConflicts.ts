// Finds violations in an append-only list without searching: two reads where neither result is a prefix of the other, a
// read that returns a shorter list than an earlier read, or a read that misses an earlier append.

import { endOf, type HistoryOperation, isOpen } from '../history.ts'
import { type Item, itemOf, List } from './cell.ts'
import type { CellStep } from './cellOperations.ts'

/** Returns a few operations that contradict each other, or null if these quick checks find none. */
export function findListConflict(
  operations: readonly HistoryOperation[],
  stepOf: (operation: HistoryOperation) => CellStep,
): readonly HistoryOperation[] | null {
  const listOf = (operation: HistoryOperation) => stepOf(operation).needs as List
  const closed = operations.filter((operation) => !isOpen(operation))
  const reads = closed.filter((operation) => stepOf(operation).needs instanceof List)
  const longest = reads.reduce<HistoryOperation | undefined>(
    (best, read) => (best === undefined || listOf(read).length > listOf(best).length ? read : best),
    undefined,
  )
  if (longest === undefined) return null
  const lengthWith = new Map<Item, number>()
  const stages = new Set<List | null>()
  for (let list: List | null = listOf(longest); list !== null; list = list.before) {
    stages.add(list)
    lengthWith.set(list.item, list.length)
  }
  const strange = reads.find((read) => !stages.has(listOf(read)))
  if (strange !== undefined) return [longest, strange]
  const lengthSeen = (operation: HistoryOperation) =>
    operation.f === 'append'
      ? (lengthWith.get(itemOf(operation.input)) ?? Number.POSITIVE_INFINITY)
      : listOf(operation).length
  const pair = findShrunkenList(closed, lengthSeen)
  return pair === null ? null : [...new Set([longest, ...pair])]
}

/**
 * Finds a read whose list is shorter than the list implied by an operation that completed before the read began.
 * Returns both operations, or null.
 */
function findShrunkenList(
  closed: readonly HistoryOperation[],
  lengthSeen: (operation: HistoryOperation) => number,
): readonly HistoryOperation[] | null {
  const byEnd = [...closed].sort((a, b) => endOf(a) - endOf(b))
  let [ended, length] = [0, 0]
  let longest: HistoryOperation | null = null
  for (const operation of [...closed].sort((a, b) => a.calledAt - b.calledAt)) {
    for (; endOf(byEnd[ended]!) < operation.calledAt; ended++) {
      const seen = lengthSeen(byEnd[ended]!)
      if (seen <= length) continue
      length = seen
      longest = byEnd[ended]!
    }
    if (operation.f === 'read' && longest !== null && lengthSeen(operation) < length)
      return [longest, operation]
  }
  return null
}
