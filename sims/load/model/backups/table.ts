// A shard's table, as its log defines it. Besides writes, the log holds markers that replace the whole table: one for a
// bad delete, and one each for the start and the end of a restore. Markers replicate like any other entry.

import type { Json } from '../../../../src/kit/index.ts'
import { hashOf } from '../structures/hash.ts'

export type TableStatus = 'online' | 'dropped' | 'restoring'

export interface RowWrite {
  readonly id: number
  /** The stored values that the write set, by key. */
  readonly rows: Readonly<Record<string, Json>>
}

export interface Snapshot {
  readonly rows: RowWrite['rows']
  /** The ids of the writes that produced the rows, in order. Their count is the snapshot's log position. */
  readonly writeIds: readonly number[]
}

export interface Marker {
  readonly status: TableStatus
  /** Orders the steps of restores, so that a repeated or delayed step has no effect. */
  readonly step: number
  /** At the end of a restore: the new contents, and the time at which they were current. */
  readonly contents?: Snapshot
  readonly asOfUs?: number
}

export type TableEntry = RowWrite | { readonly id: number; readonly marker: Marker }

export interface Table {
  /** The latest marker. Its id is 0 if the log has none. */
  marker: Marker
  markerId: number
  rows: Record<string, Json>
  rowCount: number
  /** The contents after the latest restore, and the writes since. A drop keeps both, as it leaves the log intact. */
  base: Snapshot
  writes: RowWrite[]
}

const EMPTY: Snapshot = Object.freeze({ rows: {}, writeIds: [] })
const ONLINE: Marker = Object.freeze({ status: 'online', step: 0 })
const TWO_20 = 1_048_576

export function emptyTable(): Table {
  return { marker: ONLINE, markerId: 0, rows: {}, rowCount: 0, base: EMPTY, writes: [] }
}

/** Leases, fencing tokens, idempotency keys and feed positions are stored outside the table. */
export function isRowKey(key: string): boolean {
  return /^k\d+$/.test(key)
}

/** An unreplicated store keeps a row's data in a second field, which does not count. */
export function countRows({ rows }: Pick<Snapshot, 'rows'>): number {
  return Object.keys(rows).filter(isRowKey).length
}

/** Ids have 52 bits, because 32 would collide in a long run. */
export function hashId(identity: string): number {
  return hashOf(identity) * TWO_20 + (hashOf(`#${identity}`) % TWO_20)
}

export function applyEntry(table: Table, entry: TableEntry): void {
  if ('rows' in entry) {
    for (const key in entry.rows) if (isRowKey(key) && !(key in table.rows)) table.rowCount++
    Object.assign(table.rows, entry.rows)
    table.writes.push(Object.freeze(entry))
    return
  }
  const { contents, ...marker } = entry.marker
  table.marker = Object.freeze(marker)
  table.markerId = entry.id
  table.rows = { ...contents?.rows }
  table.rowCount = countRows(table)
  if (contents === undefined) return
  table.base = Object.freeze(contents)
  table.writes = []
}

type History = { readonly base: Snapshot; readonly writes: readonly RowWrite[] }

export function positionOf({ base, writes }: History): number {
  return base.writeIds.length + writes.length
}

/** The id of the write at a 1-based position, or 0 if there is none. */
export function writeIdAt({ base, writes }: History, position: number): number {
  return base.writeIds[position - 1] ?? writes[position - base.writeIds.length - 1]?.id ?? 0
}

/** Replays the writes on top of the snapshot. */
export function replay({ base, writes }: History): Snapshot {
  const rows = { ...base.rows }
  for (const write of writes) Object.assign(rows, write.rows)
  return Object.freeze({ rows, writeIds: base.writeIds.concat(writes.map(({ id }) => id)) })
}
