// Classifies client requests. The outcome, the metrics and the account of a run all count by this one rule.

import type { Operation } from '../../engine/observer.ts'

/** Whether a finished operation was answered. A correct "no" can be an answer; "try again later" is not. */
export type IsAnswer = (operation: Operation) => boolean

export const isDone: IsAnswer = ({ outcome }) => outcome === 'ok'

export type RequestStatus = 'pending' | 'answered' | 'failed'

export function requestStatus(operation: Operation, isAnswer: IsAnswer = isDone): RequestStatus {
  if (operation.outcome === 'pending') return 'pending'
  return isAnswer(operation) ? 'answered' : 'failed'
}

export function groupByStatus(
  operations: readonly Operation[],
  isAnswer?: IsAnswer,
): Record<RequestStatus, readonly Operation[]> {
  const groups: Record<RequestStatus, Operation[]> = { pending: [], answered: [], failed: [] }
  for (const operation of operations) groups[requestStatus(operation, isAnswer)].push(operation)
  return groups
}

/** Null until a request has finished. */
export function errorFraction(answered: number, failed: number): number | null {
  return answered + failed === 0 ? null : failed / (answered + failed)
}
