// Rules out a stale read without an audit. Most reads of an old version only overlap a write that is still in progress,
// and the latest few writes are enough to show that.

import { type Entries, type Fact, findEnqueuedUs, type LedgerEntry, mayBeAcknowledged } from './entries.ts'
import type { Read } from './partitions.ts'

type Stored = Extract<Fact, { kind: 'stored' }>

interface RecentWrite extends Pick<Stored, 'n' | 'key' | 'version'>, Pick<LedgerEntry, 'row'> {}

/** The writes of one store. */
export interface RecentWrites {
  readonly latest: RecentWrite[]
  /** By key, the highest version among the writes that have left `latest`. */
  readonly olderVersions: Record<number, number>
  /** By key, when its latest write was enqueued. Absent if that write did not come through a queue. */
  readonly enqueuedUs: Record<number, number>
}

const MAX_RECENT_WRITES = 32

export function noRecentWrites(): RecentWrites {
  return { latest: [], olderVersions: {}, enqueuedUs: {} }
}

export function addRecentWrite(writes: RecentWrites, entries: Entries, fact: Stored, row: number): void {
  const { latest, olderVersions, enqueuedUs } = writes
  const { n, key, version, job } = fact
  if (job !== 0) enqueuedUs[key] = findEnqueuedUs(entries, fact)
  else if (key in enqueuedUs) delete enqueuedUs[key]
  if (latest.push({ n, key, version, row }) <= MAX_RECENT_WRITES) return
  const oldest = latest.shift()!
  if (oldest.version > (olderVersions[oldest.key] ?? 0)) olderVersions[oldest.key] = oldest.version
}

/** False if no newer version can have been both stored and acknowledged before the read began. */
export function mayBeOverwritten(writes: RecentWrites, entries: Entries, read: Read): boolean {
  return (
    (writes.olderVersions[read.key] ?? 0) > read.version ||
    writes.latest.some(
      ({ n, key, version, row }) =>
        key === read.key &&
        version > read.version &&
        row < read.startRow &&
        mayBeAcknowledged(entries, n, read.startRow),
    )
  )
}
