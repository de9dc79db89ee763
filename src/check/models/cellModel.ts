// Builds a model from a set of allowed operations. Each key holds either a value or a list.

import type { HistoryOperation } from '../history.ts'
import type { Value } from '../values.ts'
import { type Cell, cellOf, cellText, List } from './cell.ts'
import { findCellConflict } from './cellConflicts.ts'
import { createHelperLookup } from './cellHelpers.ts'
import { type CellOperationName, type CellStep, cellOperation } from './cellOperations.ts'
import { CellPruner } from './cellPruner.ts'
import { forcedOrder } from './forcedOrder.ts'
import { findListConflict } from './listConflicts.ts'
import { ListPruner } from './listPruner.ts'
import type { Machine, Model } from './model.ts'
import { relevantOperations } from './relevantOperations.ts'

export function cellModel(name: string, operations: readonly CellOperationName[], initial: Value): Model {
  return {
    name,
    operations,
    initial,
    problem: (operation) => cellOperation(operation.f).problem(operation),
    partOf: ({ key }) => key,
    start: () => start(!operations.includes('write')),
    forced: forcedOrder,
  }
}

/** Creates the state machine. With `hasOnlyLists`, a read that returned null counts as a read of the empty list. */
function start(hasOnlyLists: boolean): Machine<Cell> {
  const empty = new List()
  const steps = new Map<HistoryOperation, CellStep>()
  const make = (operation: HistoryOperation): CellStep => {
    const { f, output } = operation
    const isNothing = hasOnlyLists && f === 'read' && output === null
    return cellOperation(f).stepOf(isNothing ? { ...operation, output: [] } : operation, empty)
  }
  const stepOf = (operation: HistoryOperation): CellStep => {
    const step = steps.get(operation) ?? make(operation)
    steps.set(operation, step)
    return step
  }
  return {
    holding: (value) => cellOf(value, empty),
    stepOf,
    serving: (operations) => relevantOperations(operations, stepOf),
    seenAtOnce: (operations, initial) =>
      (isAppendOnly(operations) && findListConflict(operations, stepOf)) ||
      findCellConflict(operations, initial, stepOf),
    helpers: (open) => createHelperLookup(open, stepOf),
    watch(operations, isInTime) {
      const made = operations.map(stepOf)
      return isAppendOnly(operations)
        ? new ListPruner(operations, made, empty)
        : new CellPruner(operations, made, isInTime)
    },
    refusal: (operation, cell) => cellOperation(operation.f).refusal(operation, cellText(cell)),
    show: cellText,
  }
}

function isAppendOnly(operations: readonly HistoryOperation[]): boolean {
  return (
    operations.some(({ f }) => f === 'append') && operations.every(({ f }) => f === 'append' || f === 'read')
  )
}
