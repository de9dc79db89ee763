// Audits the ledger one partition at a time, and caches the results outside the run's state. The audit of an active
// partition resumes where it stopped. For an idle partition that has been archived, only a summary is kept, which all
// checkpoints and branches share.

import { firstWhere, type Incidents, incidentsAt, noIncidents } from '../../../../src/kit/index.ts'
import type { NodeView } from '../../system.ts'
import { analyze } from './analysis.ts'
import { Audit, type Visible } from './audit.ts'
import type { Backlog } from './backlog.ts'
import { type Archive, type Entries, type LedgerEntry, type Partition, unpack } from './entries.ts'
import {
  classifyJobs,
  findMissingWrites,
  type Losses,
  type MissingWrite,
  sortMissingWrites,
} from './losses.ts'

type Nodes = readonly NodeView[]

interface Progress {
  readonly audit: Audit
  /**
   * The number of entries that the audit has processed: `own` from this partition, and `shared` from the shared list.
   */
  own: number
  shared: number
  /** The audit's result depends only on the first `needed` shared entries. */
  needed: number
}

/** A run has thousands of summaries, so each holds as little as it can. */
interface Summary {
  /**
   * The lost writes. Null if the partition has open jobs, because the status of those jobs depends on the current state
   * of their queue.
   */
  readonly lost: readonly MissingWrite[] | null
  /** The whole audit while the partition has open jobs. */
  readonly audit: Audit | Pick<Audit, 'duplicates' | 'appliedFailures' | 'backlog'>
  /** By store, the key, version and row of each key's newest write, sorted by key. */
  readonly newest: readonly (readonly number[])[]
  readonly needed: number
  readonly lastNeeded: LedgerEntry | undefined
}

const designs = new WeakMap<Entries, ReturnType<typeof analyze>>()
const progresses = new WeakMap<Partition, Progress>()
const summaries = new WeakMap<Archive, Summary>()

function catchUp(entries: Entries, partition: Partition, nodes: Nodes): Progress {
  const { archive, recent } = partition
  if (designs.get(entries)?.nodes.length !== nodes.length) {
    // An audit that began before a server joined does not know it.
    designs.set(entries, analyze(nodes))
    for (const each of entries.partitions) progresses.delete(each)
  }
  const known = progresses.get(partition)
  const progress = known ?? { audit: new Audit(designs.get(entries)!), own: 0, shared: 0, needed: 0 }
  const apply = (entry: LedgerEntry) => {
    applyShared(progress, entries, entry.after)
    progress.audit.apply(entry)
    progress.own++
  }
  const packed = archive?.count ?? 0
  if (progress.own < packed) unpack(archive!).slice(progress.own).forEach(apply)
  recent.slice(progress.own - packed).forEach(apply)
  applyShared(progress, entries, entries.shared.length)
  progresses.set(partition, progress)
  return progress
}

function applyShared(progress: Progress, { shared, isPartitioned }: Entries, end: number): void {
  while (progress.shared < end) {
    const entry = shared[progress.shared++]!
    if (isPartitioned && entry.fact.kind !== 'surveyed' && progress.audit.dirty.size === 0) continue
    progress.audit.apply(entry)
    progress.needed = progress.shared
  }
}

/**
 * Returns the audit summary of a ledger partition that has been packed into text, or null if the partition has unpacked
 * entries or unflushed writes.
 */
function summarize(entries: Entries, partition: Partition, nodes: Nodes): Summary | null {
  const { archive, recent } = partition
  if (archive === null || recent.length > 0) return null
  const known = summaries.get(archive)
  if (
    known !== undefined &&
    entries.lastSurvey < known.needed &&
    entries.shared[known.needed - 1] === known.lastNeeded
  )
    return known
  const { audit, needed } = catchUp(entries, partition, nodes)
  if (audit.dirty.size > 0) return null
  progresses.delete(partition)
  const lost =
    audit.unprocessed.size > 0 ? null : findMissingWrites([audit], { waiting: [], dead: [], gone: [] }, nodes)
  const newest = audit.close().map(packNewest)
  const { duplicates, appliedFailures, backlog } = audit
  const kept = lost === null ? audit : { duplicates, appliedFailures, backlog }
  const summary = { lost, audit: kept, newest, needed, lastNeeded: entries.shared[needed - 1] }
  summaries.set(archive, summary)
  return summary
}

function packNewest(writes: ReadonlyMap<number, Visible | null>): readonly number[] {
  const sorted = [...writes].sort(([a], [b]) => a - b)
  // `slice` drops the spare capacity that a list gains while it grows.
  return sorted.flatMap(([key, write]) => (write ? [key, write.version, write.row] : [])).slice()
}

function findNewest(packed: readonly number[], key: number): Visible | null {
  const at = 3 * firstWhere(packed.length / 3, (i) => packed[3 * i]! >= key)
  return packed[at] === key ? { version: packed[at + 1]!, row: packed[at + 2]! } : null
}

export interface Audited {
  readonly duplicates: Incidents
  readonly appliedFailures: number
  readonly backlogs: readonly Backlog[]
  /** The lost writes of partitions whose audit is final. Losses in the `open` audits are not included. */
  readonly lost: readonly MissingWrite[]
  readonly open: readonly Audit[]
}

function auditPartitions(entries: Entries, nodes: Nodes): readonly Pick<Summary, 'lost' | 'audit'>[] {
  return entries.partitions.map(
    (partition) =>
      summarize(entries, partition, nodes) ?? { lost: null, audit: catchUp(entries, partition, nodes).audit },
  )
}

export function auditLedger(entries: Entries, nodes: Nodes): Audited {
  const parts = auditPartitions(entries, nodes)
  return {
    duplicates: sumIncidents(parts.map(({ audit }) => incidentsAt(audit.duplicates))),
    appliedFailures: parts.reduce((sum, { audit }) => sum + audit.appliedFailures, 0),
    backlogs: parts.map(({ audit }) => audit.backlog),
    lost: parts.flatMap(({ lost }) => lost ?? []),
    open: parts.flatMap(({ audit }) => (audit instanceof Audit ? audit : [])),
  }
}

export function findLosses({ lost, open }: Audited, nodes: Nodes, jobs = classifyJobs(open, nodes)): Losses {
  return sortMissingWrites([...lost, ...findMissingWrites(open, jobs, nodes)], nodes)
}

function sumIncidents(parts: readonly Incidents[]): Incidents {
  const total = parts.reduce((sum, part) => {
    const isEarlier = part.first !== null && (sum.first === null || part.first.row < sum.first.row)
    return { ...(isEarlier ? part : sum), count: sum.count + part.count }
  }, noIncidents())
  return { ...total, events: parts.flatMap(({ events = [] }) => events).sort((a, b) => a.row - b.row) }
}

export interface Read {
  readonly key: number
  readonly version: number
  readonly startRow: number
}

/** The row by which a newer write had been both stored and acknowledged, if that was before the read began. */
export function findOverwriteRow(
  entries: Entries,
  nodes: Nodes,
  store: number,
  { key, version, startRow }: Read,
): number | null {
  for (let i = entries.partitions.length - 1; i >= 0; i--) {
    const partition = entries.partitions[i]!
    const summary = summarize(entries, partition, nodes)
    const newest = summary && findNewest(summary.newest[store]!, key)
    if (summary !== null && (newest === null || newest.version <= version)) continue
    if (newest !== null && newest.row < startRow) return newest.row
    const write = catchUp(entries, partition, nodes).audit.newest(store, key, startRow, version)
    if (write !== null) return write.row
  }
  return null
}
