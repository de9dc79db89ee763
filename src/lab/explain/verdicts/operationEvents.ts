// Orders the invocations and completions of all operations. Histories are checked and exported in this order.

import type { Operation } from '../../../kit/engineTypes.ts'

export interface OperationEvent {
  readonly operation: Operation
  readonly isInvoke: boolean
  readonly row: number
}

/** Returns the events in trace order. Within one row, a client's completion sorts before its next invocation. */
export function operationEvents(history: readonly Operation[]): OperationEvent[] {
  const begins = history.map((operation) => ({ operation, isInvoke: true, row: operation.invokedRow }))
  const ends = history.flatMap((operation) =>
    operation.completedRow === null ? [] : [{ operation, isInvoke: false, row: operation.completedRow }],
  )
  return [...begins, ...ends].sort(
    (a, b) => a.row - b.row || a.operation.id - b.operation.id || Number(b.isInvoke) - Number(a.isInvoke),
  )
}
