// The form of a domain invariant, and helpers for writing one.

import type { ActionId } from '../../../src/design/actions.ts'
import type { EventRef } from '../../../src/kit/index.ts'
import type { Recorded, Request } from './history.ts'

export interface Violation {
  /** The event at which users could first tell. */
  readonly at: EventRef
  /** Called only for the violation that is shown. */
  readonly explain: () => Explanation
}

export interface Explanation {
  readonly text: string
  /** The request that went wrong, or the two that collided. */
  readonly requests: readonly Request[]
  /** Selects the events to show. By default, all of them. */
  readonly shows?: (event: Recorded) => boolean
}

export interface Evidence {
  /** The requests with these actions, in the order in which they were sent. */
  requestsOf(...actions: ActionId[]): Request[]
  /** The moment at which the effect of an event is overdue, or undefined if that is still to come. */
  deadlineFor(start: EventRef): EventRef | undefined
}

export interface Invariant {
  /** The invariant is checked in every design that has a flow with such an action. */
  readonly action: ActionId | readonly ActionId[]
  /** What one violation is called, such as "oversold unit". */
  readonly noun: string
  readonly check: (evidence: Evidence) => Violation[]
}

export function groupBy<Key>(
  requests: readonly Request[],
  keyOf: (request: Request) => Key,
): Map<Key, Request[]> {
  const groups = new Map<Key, Request[]>()
  for (const request of requests) {
    const key = keyOf(request)
    if (groups.has(key)) groups.get(key)!.push(request)
    else groups.set(key, [request])
  }
  return groups
}

export const bySubject = (requests: readonly Request[]): Map<number, Request[]> =>
  groupBy(requests, ({ subject }) => subject)

export const inOrderTold = (requests: readonly Request[]): Request[] =>
  [...requests].sort((a, b) => a.told!.row - b.told!.row)
