// What a log can be asked. It counts from 1 as in the paper, and may begin after entries that a snapshot has replaced (§7).
// Only this file knows where in the array an index stands.

import type { Disk, Entry, RaftCtx } from './state.ts'

export type Log = Pick<Disk, 'log' | 'compacted'>

/** Entries up to here are gone; 0 where none is. */
export function compactedIndex({ compacted }: Log): number {
  return compacted === undefined ? 0 : compacted.index
}

export function lastLogIndex(disk: Log): number {
  return compactedIndex(disk) + disk.log.length
}

/** 0 before the first entry and after the last; null where compaction has made it unknown. */
export function termAt(disk: Log, index: number): number | null {
  const place = index - compactedIndex(disk)
  if (place > 0) return place > disk.log.length ? 0 : disk.log[place - 1]!.term
  if (index < 1) return 0
  return place === 0 ? disk.compacted!.term : null
}

export function lastLogTerm(disk: Log): number {
  return termAt(disk, lastLogIndex(disk))!
}

/** The entry must be in the log. */
export function entryAt(disk: Log, index: number): Entry {
  return disk.log[index - compactedIndex(disk) - 1]!
}

export const NO_ENTRIES: readonly Entry[] = Object.freeze([])

/** Entries from an index on, at most `most` of them. */
export function entriesFrom(disk: Log, index: number, most: number): readonly Entry[] {
  const from = index - compactedIndex(disk) - 1
  return from >= disk.log.length ? NO_ENTRIES : disk.log.slice(from, from + most)
}

export function truncateAfter(disk: Log, index: number, ctx: RaftCtx): void {
  ctx.truncate('log', index - compactedIndex(disk))
}

/** From now on the log begins after this index, whose term the next consistency check needs. */
export function discardThrough(disk: Log, index: number, term: number, ctx: RaftCtx): void {
  ctx.discard('log', index - compactedIndex(disk))
  ctx.write('compacted', Object.freeze({ index, term }))
}

/** The highest index that the disk has room for: the option `logLimit` of a server says how many entries it holds. */
export function lastIndexThatFits(disk: Log, { plan: { logLimit } }: RaftCtx): number {
  return typeof logLimit === 'number' ? compactedIndex(disk) + logLimit : Number.MAX_SAFE_INTEGER
}
