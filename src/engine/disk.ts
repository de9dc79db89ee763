// A node's disk: the latest written state, plus an undo journal of the writes since the last sync. Discarding unsynced
// writes takes time proportional to the number of those writes, regardless of how long the node's logs are.

import { clone } from './clone.ts'
import type { Json } from './json.ts'

type Record_ = Record<string, unknown>

type Undo =
  | { readonly op: 'write'; readonly key: string; readonly before: unknown }
  | { readonly op: 'put'; readonly key: string; readonly name: string; readonly before: unknown }
  | { readonly op: 'append'; readonly key: string }
  | { readonly op: 'truncate' | 'discard'; readonly key: string; readonly removed: readonly unknown[] }

export interface DiskState {
  /** Number of writes since startup or the last crash. */
  writes: number
  /** Number of writes that the disk has reported to the process as durable. */
  synced: number
  /** Number of writes for which a sync has been requested. */
  asked: number
  /** Number of writes covered by the sync in progress, or 0 if no sync is in progress. */
  syncing: number
  /** One undo record per write that a crash would lose, oldest first. */
  journal: Undo[]
}

export function freshDisk(): DiskState {
  return { writes: 0, synced: 0, asked: 0, syncing: 0, journal: [] }
}

export function writeField(disk: DiskState, record: Record_, key: string, value: unknown): void {
  disk.journal.push({ op: 'write', key, before: record[key] })
  record[key] = value
  disk.writes++
}

export function putEntry(disk: DiskState, record: Record_, key: string, name: string, value: unknown): void {
  const table = record[key] as Record_
  disk.journal.push({ op: 'put', key, name, before: Object.hasOwn(table, name) ? table[name] : undefined })
  table[name] = value
  disk.writes++
}

export function appendItem(disk: DiskState, record: Record_, key: string, item: unknown): void {
  disk.journal.push({ op: 'append', key })
  ;(record[key] as unknown[]).push(typeof item === 'object' ? Object.freeze(item) : item)
  disk.writes++
}

export function truncateLog(disk: DiskState, record: Record_, key: string, length: number): void {
  const removed = (record[key] as unknown[]).splice(length)
  if (removed.length === 0) return
  disk.journal.push({ op: 'truncate', key, removed })
  disk.writes++
}

export function discardItems(disk: DiskState, record: Record_, key: string, count: number): void {
  const removed = (record[key] as unknown[]).splice(0, count)
  if (removed.length === 0) return
  disk.journal.push({ op: 'discard', key, removed })
  disk.writes++
}

/** Marks the first `writes` writes as durable by dropping their undo records. */
export function markDurable(disk: DiskState, writes: number): void {
  dropFirst(disk.journal, disk.journal.length - (disk.writes - writes))
}

/**
 * Removes the first `count` items. If no items remain, the list is emptied with `pop`, which preserves the array's
 * allocated capacity for the next write.
 */
export function dropFirst(list: unknown[], count: number): void {
  if (count < list.length) list.splice(0, count)
  else while (list.length > 0) list.pop()
}

/** Simulates power loss by undoing every write that is not durable. Returns the number of writes lost. */
export function losePower(disk: DiskState, record: Record_): number {
  const lost = disk.journal.length
  for (let i = lost - 1; i >= 0; i--) undo(record, disk.journal[i]!)
  Object.assign(disk, freshDisk())
  return lost
}

/** Returns what would be left of the record after power loss. */
export function durableCopy(disk: DiskState, record: Record_): Record_ {
  const copy = clone(record)
  losePower(saveDisk(disk), copy)
  return copy
}

function undo(record: Record_, entry: Undo): void {
  if (entry.op === 'write') restore(record, entry.key, entry.before)
  else if (entry.op === 'put') restore(record[entry.key] as Record_, entry.name, entry.before)
  else if (entry.op === 'append') (record[entry.key] as unknown[]).pop()
  else if (entry.op === 'discard') record[entry.key] = entry.removed.concat(record[entry.key])
  else (record[entry.key] as unknown[]).push(...entry.removed)
}

function restore(record: Record_, key: string, before: unknown): void {
  if (before === undefined) delete record[key]
  else record[key] = before
}

/** For each log on the disk, the number of leading items that would survive a crash. */
export function durableLengths(disk: DiskState, record: Readonly<Record_>): Record<string, number> {
  const lengths: Record<string, number> = {}
  for (const key in record) if (Array.isArray(record[key])) lengths[key] = (record[key] as unknown[]).length
  const now = { ...lengths }
  for (let i = disk.journal.length - 1; i >= 0; i--) {
    const entry = disk.journal[i]!
    if (entry.op === 'append') now[entry.key]!--
    if (entry.op === 'truncate') now[entry.key]! += entry.removed.length
    // If the whole log was overwritten, none of its items is known to be durable.
    const left = entry.op === 'write' ? 0 : Math.max(0, now[entry.key]!)
    if (entry.key in lengths) lengths[entry.key] = Math.min(lengths[entry.key]!, left)
  }
  return lengths
}

export function saveDisk(disk: DiskState): DiskState {
  return { ...disk, journal: disk.journal.map((entry) => clone(entry)) }
}

/**
 * Copies an initial disk into a record that the node may mutate. The disk either comes from the scenario or is freshly
 * formatted. Log items are frozen.
 */
export function copyDiskRecord(record: Json): Record_ {
  const own = clone(record) as Record_
  for (const key in own) {
    const field = own[key]
    if (Array.isArray(field)) for (const item of field) Object.freeze(item)
  }
  return own
}
