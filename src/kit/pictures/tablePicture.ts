// The picture of what nodes store, as a table: a row for each node, a column for each index or key.

import type { Hue } from './picture.ts'

export interface CellPicture {
  /** The small number in the cell, such as the term in which the entry was written. */
  readonly tag: string
  readonly text: string
  readonly hue: Hue
  readonly state: 'appended' | 'committed' | 'overwritten'
  readonly isApplied: boolean
  /** False while the entry is only in the page cache. */
  readonly isOnDisk: boolean
  /** True if the leader knows that this node has the entry (matchIndex). */
  readonly isMatched: boolean
  /** For a configuration change entry, the new members. */
  readonly members?: string
}

export interface TableRowPicture {
  readonly node: string
  readonly isUp: boolean
  /** One cell per column; null where the node has no entry. */
  readonly cells: readonly (CellPicture | null)[]
  /** The last index that the node's snapshot covers, and the last index that was removed from its log. */
  readonly snapshot?: { readonly lastIndex: number; readonly goneIndex: number }
  /** Text shown in place of the entries before the first column, if there is no snapshot. Default: an ellipsis. */
  readonly front?: string
  /** A bar is drawn after the column with this index (the commit index); 0 for no bar. */
  readonly barAfter: number
  /** Printed at the end of the row, under `endTitle`. */
  readonly end: string
  /** Set in a local view if the row shows what the viewing node knows or can infer, rather than the actual state. */
  readonly isHearsay?: true
}

/** A table of logs aligned across nodes, or of each node's value for each key. */
export interface TablePicture {
  readonly title: string
  readonly endTitle: string
  /** The log index of the first column. The columns are consecutive. */
  readonly firstIndex: number
  readonly columns: number
  /** The number of entries before the first column that are not shown. */
  readonly hidden: number
  /** A line of text shown under the legend. */
  readonly note?: string
  /** Column headings, if the columns are not log entries. */
  readonly names?: readonly string[]
  /**
   * Overrides the legend text. Use this field if a symbol in the table has a different meaning than in a leader-based
   * replicated log.
   */
  readonly key?: {
    readonly bar?: string
    readonly matched?: string
    /** Legend text for the wedge under the last applied entry. */
    readonly applied?: string
    /** Legend text for solid (`committed`) and dashed (`appended`) cells, such as "newest" and "behind". */
    readonly committed?: string
    readonly appended?: string
    /** Legend text for the small number in a cell, such as "version". */
    readonly tag?: string
  }
  readonly rows: readonly TableRowPicture[]
}
