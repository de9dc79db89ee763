// What the audit knows about a write, and about each copy of it that a component holds.

import type { EventRef } from '../../../../src/kit/index.ts'
import type { LedgerEntry } from './entries.ts'

export interface Write {
  /** The number of the request that made it. */
  readonly request: number
  acknowledged: EventRef | null
  isDuplicated: boolean
  /** The first component to store or enqueue it. */
  store: string | null
  /** The row at which the user was told that the request had failed, or -1. */
  failedRow: number
  /** The store whose change feed has published it, or -1. */
  publisher: number
}

/**
 * A path through the design. Retries of the same delivery share a route, but each job of a fan-out has a separate
 * route.
 */
export interface Route {
  readonly copies: Map<Write, Copy[]>
  readonly next: Map<string, Route>
}

export interface Copy {
  readonly write: Write
  readonly route: Route
  /** All copies of the same write on the same route, including this one. */
  readonly siblings: Copy[]
  readonly accepted: LedgerEntry
  /** The job or dirty cache entry that delivered this copy and could redeliver it. */
  readonly source: Copy | null
  isPassedOn: boolean
  /** For a job, the row at which a consumer first finished it, or 0. */
  finishedRow: number
  /** For a job that was deleted on receipt, when it last left a worker’s memory, finished or not. */
  released?: LedgerEntry
  destroyed: LedgerEntry | null
}

export interface Duplicate extends EventRef {
  readonly explanation: string | null
  readonly request: number
  /** The rows at which the first copy, and any jobs that carried the two copies, were accepted. */
  readonly evidence: readonly number[]
  readonly component: string
}

export interface QueuedJob {
  readonly key: string
  readonly at: number
  readonly group: number
  readonly accepted: LedgerEntry
  readonly copies: readonly Copy[]
  isDestroyed: boolean
}
