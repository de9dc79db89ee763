// Backups on an unreplicated database. It keeps a write-ahead log beside its rows, and syncs both together.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { LoadCtx, Versions } from '../calls/callState.ts'
import type { Delivery } from '../requests/receipts.ts'
import { type Agent, createAgent, reportProgress } from './agent.ts'
import {
  applyEntry,
  emptyTable,
  hashId,
  isRowKey,
  type Marker,
  type Table,
  type TableEntry,
} from './table.ts'

interface Store {
  readonly versions: Record<string, number>
  backup?: Agent
}

const LENGTH_FIELD = 'wal length'
/** Entries are stored in short frozen lists, so that checkpoints can share them. */
const ENTRIES_PER_FIELD = 64

const fieldAt = (position: number) => `wal ${Math.floor(position / ENTRIES_PER_FIELD)}`

function listAt(fields: Versions, position: number): readonly TableEntry[] {
  return (fields[fieldAt(position)] ?? []) as unknown as readonly TableEntry[]
}

function write({ versions }: Store, name: string, value: unknown, ctx: LoadCtx): void {
  versions[name] = value as number
  ctx.write(name, value as number)
}

export function readStoreTable(disk: Versions): Table {
  const table = emptyTable()
  for (let position = 0; position < (disk[LENGTH_FIELD] ?? 0); position += ENTRIES_PER_FIELD)
    for (const entry of listAt(disk, position)) applyEntry(table, entry)
  return table
}

/** A database without backups has an agent only after a bad delete. */
export function bootAgent(disk: Versions, ctx: LoadCtx): Pick<Store, 'backup'> {
  if (!boxPlan(ctx).backupStorage && !disk[LENGTH_FIELD]) return {}
  const table = readStoreTable(disk)
  return { backup: { table, term: 1, reportedId: table.markerId } }
}

export function agentOf(store: Store): Agent {
  store.backup ??= { ...createAgent(), term: 1 }
  return store.backup
}

export function storeWriteId({ n, size, job, version }: Delivery & { readonly version: number }): number {
  return hashId(`${n} ${size} ${job} ${version}`)
}

export function appendToLog(store: Store, entry: TableEntry, ctx: LoadCtx): void {
  const length = store.versions[LENGTH_FIELD] ?? 0
  write(store, fieldAt(length), Object.freeze([...listAt(store.versions, length), entry]), ctx)
  write(store, LENGTH_FIELD, length + 1, ctx)
  applyEntry(agentOf(store).table, entry)
}

export function applyMarker(store: Store, marker: Marker, ctx: LoadCtx): void {
  const fields = Object.keys(store.versions).filter((key) => isRowKey(key) || key.startsWith('row '))
  for (const key of fields) write(store, key, 0, ctx)
  for (const [key, value] of Object.entries(marker.contents?.rows ?? {})) write(store, key, value, ctx)
  appendToLog(store, { id: hashId(`${marker.status} ${ctx.now()}`), marker }, ctx)
  ctx.sync()
  reportProgress(agentOf(store), 1, ctx)
}
