// Drops the open operations (those with unknown outcomes) that cannot affect the verdict. If no operation needs an open
// write's value, nothing observed that write and it can be omitted. If lists are both appended to and overwritten, all
// open updates are retained.

import { type HistoryOperation, isOpen } from '../history.ts'
import { textOf } from '../values.ts'
import type { Cell } from './cell.ts'
import type { CellStep } from './cellOperations.ts'
import { longestReturnedList } from './listPruner.ts'

export function relevantOperations(
  operations: readonly HistoryOperation[],
  stepOf: (operation: HistoryOperation) => CellStep,
): readonly HistoryOperation[] {
  const open = operations.filter(isOpen)
  if (open.length === 0) return operations
  const closed = operations.filter((operation) => !isOpen(operation))
  return [...closed, ...relevantOpenOperations(open, closed, stepOf)]
}

function relevantOpenOperations(
  open: readonly HistoryOperation[],
  closed: readonly HistoryOperation[],
  stepOf: (operation: HistoryOperation) => CellStep,
): readonly HistoryOperation[] {
  const changing = open.filter((operation) => !stepOf(operation).isPure)
  const names = new Set([...changing, ...closed].map(({ f }) => f))
  if (!names.has('append')) return neededWrites(changing, closed, stepOf)
  const hasOnlyLists = [...names].every((name) => name === 'append' || name === 'read')
  return hasOnlyLists ? observedAppends(changing, closed) : changing
}

/**
 * Returns the open writes whose values some other operation needs. If an open cas is retained, its expected value
 * counts as needed too.
 */
function neededWrites(
  open: readonly HistoryOperation[],
  closed: readonly HistoryOperation[],
  stepOf: (operation: HistoryOperation) => CellStep,
): readonly HistoryOperation[] {
  const steps = closed.map(stepOf)
  if (steps.some(({ isPure, needs }) => isPure && needs === null)) return open
  const needed = new Set<Cell | null>(steps.map(({ needs }) => needs))
  const kept = new Set<HistoryOperation>()
  for (let before = -1; before < kept.size;) {
    before = kept.size
    for (const operation of open) {
      const { needs, gives } = stepOf(operation)
      if (gives === null || !needed.has(gives)) continue
      kept.add(operation)
      needed.add(needs)
    }
  }
  return [...kept]
}

/**
 * Returns the appends with unknown outcomes whose item appears in the longest list that was read. Any other such append
 * took effect after all reads, or never.
 */
function observedAppends(
  open: readonly HistoryOperation[],
  closed: readonly HistoryOperation[],
): readonly HistoryOperation[] {
  const seen = new Set(longestReturnedList(closed).map(textOf))
  return open.filter(({ input }) => seen.has(textOf(input)))
}
