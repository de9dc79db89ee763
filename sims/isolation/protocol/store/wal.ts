// The write-ahead log and the data file. Only committed changes reach the data file, so recovery needs redo but no undo.

import { type Row, withRow } from '../sql.ts'

/** A change to a key, or a commit record if `key` is null. A change with a null value is a delete. */
export type LogRecord = { readonly xid: number; readonly key: string | null; readonly value: number | null }

export type Checkpoint = {
  readonly rows: readonly Row[]
  /** For each row, the xid of the transaction that wrote it. */
  readonly xmins: readonly Row[]
  readonly nextXid: number
  /** The number of commits that this checkpoint includes. */
  readonly commits: number
}

export type Disk = { checkpoint: Checkpoint; wal: LogRecord[] }

const FIRST_XID = 101

export function diskWith(rows: readonly Row[]): Disk {
  const xmins = rows.map(([key]): Row => [key, FIRST_XID - 1])
  return { checkpoint: { rows, xmins, nextXid: FIRST_XID, commits: 0 }, wal: [] }
}

export function listCommitted(wal: readonly LogRecord[]): number[] {
  return wal.filter(({ key }) => key === null).map(({ xid }) => xid)
}

/** Replays the log onto the checkpoint. Row locks ensure that the changes to a key are logged in commit order. */
export function redo({ checkpoint, wal }: Readonly<Disk>, includesUncommitted = false): Checkpoint {
  const committed = new Set(listCommitted(wal))
  let { rows, xmins, nextXid } = checkpoint
  for (const { xid, key, value } of wal) {
    nextXid = Math.max(nextXid, xid + 1)
    if (key === null || !(includesUncommitted || committed.has(xid))) continue
    rows = withRow(rows, key, value)
    xmins = withRow(xmins, key, value === null ? null : xid)
  }
  return { rows, xmins, nextXid, commits: checkpoint.commits + committed.size }
}
