// The result of a check. It is plain data, so that it can be posted from a worker or written to a file.

import type { CheckMessage } from './messages.ts'

/**
 * `holds`: the history contains no violation. `broken`: there is a definite violation, with evidence. `undecided`: the
 * budget ran out or the history is ambiguous, as `why` explains.
 */
export type Verdict = Holds | Broken | Undecided

export interface VerdictBase {
  /** The name of the consistency model that was checked, and the name of the data model. */
  readonly consistency: string
  readonly model: string
  /** The number of operations that did not fail, and the number of keys. */
  readonly operations: number
  readonly keys: number
  /** Total steps taken by all searches. This is deterministic for a given history. */
  readonly steps: number
  readonly figures: Readonly<Record<string, number>>
}

interface Holds extends VerdictBase {
  readonly verdict: 'holds'
  /**
   * A legal order for each key, or a single order across all keys. Empty for consistency models that are not defined by
   * an order.
   */
  readonly orders: readonly LegalOrder[]
}

export interface Broken extends VerdictBase {
  readonly verdict: 'broken'
  /** The key with the violation, or null if the evidence spans several keys. */
  readonly key: string | null
  readonly evidence: Evidence
  /** The anomaly that was found. Always set when the checked model is an isolation level. */
  readonly anomaly?: Anomaly
}

export interface Anomaly {
  /** The formal name, such as "G2-item". */
  readonly name: string
  /** The common name, such as "write skew". */
  readonly commonName: string
}

interface Undecided extends VerdictBase {
  readonly verdict: 'undecided'
  /**
   * The key that caused the check to be undecided, because it was the most expensive to search or was ambiguous. Null
   * if no single key is responsible.
   */
  readonly key: string | null
  readonly why: CheckMessage
}

interface LegalOrder {
  /** Null for a single order across all keys. */
  readonly key: string | null
  readonly placed: readonly PlacedOperation[]
}

/** One operation in a legal order, and the state after it. An order may omit operations whose outcome is unknown. */
export interface PlacedOperation {
  readonly id: number
  readonly state: string
}

export interface Evidence {
  /** A one-sentence description of the violation. */
  readonly claim: CheckMessage
  /**
   * The operations that prove the violation, each with its role, in invocation order. They contradict each other
   * regardless of what the rest of the history's operations returned, and of whether or when those operations took
   * effect.
   */
  readonly operations: readonly CitedOperation[]
  /** Ids of supporting operations, such as the writes whose values the operations above returned. */
  readonly context: readonly number[]
  /** All violations found, for checkers that report many. The other fields describe only one of the violations. */
  readonly all?: readonly CitedOperation[]
  /**
   * `isTight`: no operation can be removed from the evidence. `isShortest`: no smaller set proves a violation. Each
   * flag is false if the budget was too small to prove the property.
   */
  readonly isTight: boolean
  readonly isShortest: boolean
  /** For consistency models defined by an order: the longest legal prefix, and the operations that cannot follow it. */
  readonly longest: LongestOrder | null
}

export interface CitedOperation {
  readonly id: number
  readonly reason: CheckMessage
}

export interface LongestOrder {
  readonly placed: readonly PlacedOperation[]
  /** True if the search was exhaustive. Otherwise `placed` is only the longest order found within the budget. */
  readonly isLongest: boolean
  /** The operations that could have come next, in completion order, each with the reason why it is not legal there. */
  readonly stuck: readonly CitedOperation[]
  /** The number of completed operations that are missing from this order. */
  readonly missing: number
}
