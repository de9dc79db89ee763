// Finds the open operations (those with unknown outcomes) that could explain the results of a few completed operations.
// Open operations are indexed by the value that they write, so the cost of a lookup does not depend on the length of
// the history.

import type { HistoryOperation } from '../history.ts'
import { isList } from '../values.ts'
import { type Cell, type Item, itemOf } from './cell.ts'
import type { CellStep } from './cellOperations.ts'

/** The open operations of one key, indexed by the value that they write or the item that they append. */
interface OpenOperationIndex {
  readonly givers: Map<Cell, HistoryOperation[]>
  readonly appenders: Map<Item, HistoryOperation[]>
}

/** The operations found so far, and the list items already looked up. */
interface HelperSet {
  readonly operations: Set<HistoryOperation>
  readonly items: Set<Item>
}

export function createHelperLookup(
  open: readonly HistoryOperation[],
  stepOf: (operation: HistoryOperation) => CellStep,
): (closed: readonly HistoryOperation[]) => readonly HistoryOperation[] | null {
  const shelves = new Map<string, OpenOperationIndex>()
  for (const operation of open) {
    const shelf = shelves.get(operation.key) ?? { givers: new Map(), appenders: new Map() }
    shelves.set(operation.key, shelf)
    const { gives } = stepOf(operation)
    if (gives !== null) add(shelf.givers, gives, operation)
    if (operation.f === 'append') add(shelf.appenders, itemOf(operation.input), operation)
  }
  return (closed) => {
    const found: HelperSet = { operations: new Set(), items: new Set() }
    for (const operation of closed) {
      const shelf = shelves.get(operation.key)
      if (shelf !== undefined && !collectHelpers(operation, shelf, stepOf, found)) return null
    }
    return [...found.operations]
  }
}

/**
 * Collects the operations with an unknown outcome that could explain the result of `operation`. Returns false if the
 * index cannot identify them, which happens for a list that is also overwritten and for a cas that returned false.
 */
function collectHelpers(
  operation: HistoryOperation,
  { givers, appenders }: OpenOperationIndex,
  stepOf: (operation: HistoryOperation) => CellStep,
  { operations, items }: HelperSet,
): boolean {
  if (appenders.size > 0) {
    if (givers.size > 0) return false
    for (const value of isList(operation.output) ? operation.output : []) {
      const item = itemOf(value)
      if (items.has(item)) continue
      items.add(item)
      for (const other of appenders.get(item) ?? []) operations.add(other)
    }
    return true
  }
  const { isPure, needs } = stepOf(operation)
  if (needs === null) return !isPure
  const wanted = [needs]
  for (let cell = wanted.pop(); cell !== undefined; cell = wanted.pop())
    for (const other of givers.get(cell) ?? []) {
      if (operations.has(other)) continue
      operations.add(other)
      const { needs: next } = stepOf(other)
      if (next !== null) wanted.push(next)
    }
  return true
}

function add<Name>(map: Map<Name, HistoryOperation[]>, name: Name, operation: HistoryOperation): void {
  const group = map.get(name)
  if (group === undefined) map.set(name, [operation])
  else group.push(operation)
}
