// The form of a domain invariant, and helpers for writing one.

import { group } from 'd3-array'
import type { ActionId } from '../../../../src/design/actions.ts'
import type { EventRef, NodeId } from '../../../../src/kit/index.ts'
import type { Recorded, Request } from './history.ts'

export interface Violation {
  /** The event at which users could first tell. */
  readonly at: EventRef
  /** Called only for the violations that are shown. */
  readonly explain: () => Explanation
}

export interface Reason {
  readonly text: string
  /** Decides which faults can be blamed. By default, those that interrupted the requests. */
  readonly cause?:
    | { readonly kind: 'design' }
    | { readonly kind: 'clock'; readonly node: NodeId }
    | { readonly kind: 'lostWrite'; readonly box: string }
}

/** A reason that needs no fault, such as a race. */
export const byDesign = (text: string): Reason => ({ text, cause: { kind: 'design' } })

export function explainWith(summary: string, reason: Reason, requests: readonly Request[]): Explanation {
  return { ...reason, summary, text: `${summary} ${reason.text}`.trimEnd(), requests }
}

export interface Explanation extends Reason {
  /** The first sentence of `text`, which says what went wrong. */
  readonly summary: string
  /** The request that went wrong, or the two that collided. */
  readonly requests: readonly Request[]
  /** Selects the events to show. By default, all of them. */
  readonly shows?: (event: Recorded) => boolean
}

export interface Evidence {
  readonly events: readonly Recorded[]
  /** Set if no flow asks for the action `count`, so that a plain write is not meant to add to a counter. */
  readonly isCountImplied?: boolean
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

export const bySubject = (requests: readonly Request[]): Map<number, Request[]> =>
  group(requests, ({ subject }) => subject)

export const inOrderTold = (requests: readonly Request[]): Request[] =>
  [...requests].sort((a, b) => a.told!.row - b.told!.row)
