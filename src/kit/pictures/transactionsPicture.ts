// Display data for transactions: their locks, the wait-for graph, their progress, and the intermediate state visible to
// readers. Like all `Picture` types, these are plain data, independent of both the system and the view.

import type { Hue } from './picture.ts'

/**
 * An interval in which a transaction is waiting for row locks on a node, holding them, or holding them while in doubt.
 * Drawn as a bar on the node's lane.
 */
export interface HoldPicture {
  readonly node: string
  /** The transaction's id. Bars of the same transaction are drawn on one line. */
  readonly of: string
  readonly fromUs: number
  /** Null if the bar extends to the playhead. */
  readonly untilUs: number | null
  readonly style: 'waits' | 'locks' | 'doubts'
  readonly hue: Hue
  /** The bar's label, such as "in doubt: keeps its locks". */
  readonly text: string
}

/** A record appended to a node's log, drawn as a marker on the node's lane. */
export interface RecordPicture {
  readonly node: string
  readonly atUs: number
  /** True for a forced write: the node sends no message about the record until the record is on disk. */
  readonly isForced: boolean
  readonly hue: Hue
  /** The marker's label, such as "prepared t3". */
  readonly text: string
}

/** An edge of the wait-for graph: one transaction waits for a lock that another holds. */
export interface WaitPicture {
  readonly from: string
  readonly to: string
  readonly node: string
  /** The database row whose lock the transaction is waiting for. */
  readonly what: string
  readonly hue: Hue
  readonly isInCycle: boolean
}

/** A saga: its sequence of steps and their compensations. */
export interface StepsPicture {
  readonly of: string
  readonly hue: Hue
  /** Status text: "running", "compensating: no courier", "done". */
  readonly says: string
  readonly steps: readonly StepPicture[]
}

export interface StepPicture {
  readonly title: string
  readonly node: string
  readonly state: 'ahead' | 'running' | 'done' | 'failed' | 'undoing' | 'undone'
  /** The compensating action; null if the step cannot be compensated or does not need to be. */
  readonly undo: string | null
  /** True for the pivot step, after which the saga can no longer be rolled back. */
  readonly isPivot: boolean
}

/** The application data on each node, as a reader would see it now. */
export interface LedgerPicture {
  readonly columns: readonly string[]
  readonly rows: readonly {
    readonly node: string
    readonly cells: readonly string[]
    /** True if the row shows the effect of an unfinished transaction, which may still be rolled back. */
    readonly isHalf: boolean
  }[]
  /**
   * Transactions that have taken effect on some nodes but not on others. `isWrong` is true if the inconsistency is
   * permanent.
   */
  readonly halves: readonly { readonly text: string; readonly isWrong: boolean }[]
  /**
   * The sum of the application's values over all nodes, such as "200 in all". `isWrong` is true if it differs from the
   * expected sum.
   */
  readonly total: { readonly text: string; readonly isWrong: boolean } | null
}

/** The current state of transactions: their locks, log records, waits and progress. */
export interface TransactionsPicture {
  readonly holds: readonly HoldPicture[]
  readonly records: readonly RecordPicture[]
  readonly waits: readonly WaitPicture[]
  readonly sagas: readonly StepsPicture[]
  readonly ledger: LedgerPicture | null
}
