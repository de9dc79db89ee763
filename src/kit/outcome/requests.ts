// Classifies client requests as pending, answered or failed. The outcome, the metrics and the "What happened" summary
// all use this classification.

import type { Operation } from '../../engine/observer.ts'

/**
 * Tests whether a finished operation counts as answered. A correct rejection can count as an answer, but a "try again
 * later" reply does not.
 */
export type IsAnswer = (operation: Operation) => boolean

export const isDone: IsAnswer = ({ outcome }) => outcome === 'ok'

export type RequestStatus = 'pending' | 'answered' | 'failed'

export function requestStatus(operation: Operation, isAnswer: IsAnswer = isDone): RequestStatus {
  if (operation.outcome === 'pending') return 'pending'
  return isAnswer(operation) ? 'answered' : 'failed'
}

/** True if the client declined the request without sending it, which shows nothing about the service. */
export function isDeclinedLocally({ outcome, invokedRow, completedRow }: Operation): boolean {
  return outcome === 'fail' && completedRow === invokedRow
}

/** True if the request may have changed data, although its client never heard so. */
export function isUnknownWrite({ outcome, f }: Operation): boolean {
  return outcome === 'unknown' && f !== 'read'
}

export function groupByStatus(
  operations: readonly Operation[],
  isAnswer?: IsAnswer,
): Record<RequestStatus, readonly Operation[]> {
  const groups: Record<RequestStatus, Operation[]> = { pending: [], answered: [], failed: [] }
  for (const operation of operations) groups[requestStatus(operation, isAnswer)].push(operation)
  return groups
}

/** Returns the fraction of finished requests that failed, or null if none has finished. */
export function errorFraction(answered: number, failed: number): number | null {
  return answered + failed === 0 ? null : failed / (answered + failed)
}
