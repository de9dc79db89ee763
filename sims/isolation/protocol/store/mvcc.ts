// Row versions and snapshots, as in PostgreSQL. A write never changes a version in place: it sets `xmax` on the old
// version and appends a new one. An abort removes its versions at once, so every xid here is either active or committed.

import type { Level, Range, Row, SqlError, Statement } from '../sql.ts'

export interface Version {
  readonly value: number
  /** The transaction that created this version. */
  readonly xmin: number
  /** The transaction that replaced or deleted this version. */
  xmax: number | null
  /** True if `xmax` deleted the row. Otherwise `xmax` replaced this version with the next one in the list. */
  isDeleted: boolean
}

export interface VersionedRow {
  readonly key: string
  /** Oldest first. */
  versions: Version[]
  /** The transaction that holds the row lock. */
  lockedBy: number | null
}

/** A snapshot sees the transactions that have an xid below `nextXid` and had finished when the snapshot was taken. */
export interface Snapshot {
  readonly nextXid: number
  readonly active: readonly number[]
}

export interface Transaction {
  readonly xid: number
  readonly session: string
  readonly level: Level
  /** The number of the session's latest request in this transaction. */
  request: number
  /** Null before the first statement. Under read committed, the snapshot is set only while a statement is running. */
  snapshot: Snapshot | null
  /** Predicate (SIREAD) locks, used at the serializable level. They never block. */
  readonly reads: Range[]
  readonly writes: string[]
  /**
   * A committing transaction can no longer abort, but stays invisible and keeps its locks until its commit record is
   * flushed.
   */
  isCommitting: boolean
}

interface Waiter {
  readonly xid: number
  readonly statement: Statement
  holder: number
}

/** A committed serializable transaction, retained while it overlaps an active one. */
export interface Committed extends Pick<Transaction, 'xid' | 'reads' | 'writes'> {
  readonly snapshot: Snapshot
  /**
   * Whether this transaction has an outgoing read-write conflict: it did not see a write by a concurrent transaction
   * that committed first.
   */
  readonly hasConflictOut: boolean
}

/**
 * An action taken by the store. The server turns these effects into log records and replies, and the observer checks
 * them.
 */
export type Effect = { readonly xid: number; readonly session: string; readonly request: number } & (
  | { readonly kind: 'began'; readonly level: Level }
  | { readonly kind: 'blocked'; readonly key: string; readonly holder: number }
  | { readonly kind: 'executed'; readonly statement: Statement; readonly rows: readonly Row[] }
  | { readonly kind: 'aborted'; readonly error: SqlError | null }
  | { readonly kind: 'committing' }
  | { readonly kind: 'committed'; readonly rowsWritten: number }
)

export interface Store {
  nextXid: number
  /** Sorted by key. */
  readonly rows: VersionedRow[]
  active: Transaction[]
  /** Waiters are served in FIFO order. */
  waiters: Waiter[]
  /** Recently committed serializable transactions, in commit order. */
  readonly committed: Committed[]
  effects: Effect[]
}

export function takeSnapshot({ nextXid, active }: Store): Snapshot {
  return { nextXid, active: active.map(({ xid }) => xid) }
}

export function sees({ nextXid, active }: Snapshot, xid: number): boolean {
  return xid < nextXid && !active.includes(xid)
}

export function isVisible({ xmin, xmax }: Version, snapshot: Snapshot, reader: number): boolean {
  if (xmin !== reader && !sees(snapshot, xmin)) return false
  return xmax === null || (xmax !== reader && !sees(snapshot, xmax))
}

export function findTransaction({ active }: Store, xid: number | null): Transaction | undefined {
  return active.find((transaction) => transaction.xid === xid)
}

/** Whether the transaction's commit is visible to every current and future snapshot. */
export function isSeenByAll({ active }: Store, xid: number): boolean {
  return active.every((other) => other.xid !== xid && (other.snapshot === null || sees(other.snapshot, xid)))
}

/**
 * Removes the versions that no snapshot can see. One old snapshot prevents the removal of all later versions, which
 * causes table bloat.
 */
export function vacuum(store: Store, { versions }: VersionedRow): void {
  while (versions[0]?.xmax != null && isSeenByAll(store, versions[0].xmax)) versions.shift()
}
