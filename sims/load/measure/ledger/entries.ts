// Storage for ledger entries. All entries of a request go into one partition, however late they arrive, so each
// partition can be audited independently. An idle partition is packed into text, which takes about a tenth of the
// memory. Nothing is dropped, because a lost disk or a delayed duplicate can still affect the oldest write.

import type { EventRef } from '../../../../src/kit/index.ts'
import type { Versions } from '../../model/calls/callState.ts'
import type { Resend } from '../../model/calls/resends.ts'
import type { PartitionSurvey } from '../../model/kafka/state.ts'
import type { DataReceipt, RequestId } from '../../model/requests/receipts.ts'
import type { JobRef } from './heldJobs.ts'

export type Fact =
  | Exclude<DataReceipt, { kind: 'hit' | 'deleted' }>
  | Resend
  | (RequestId & { readonly kind: 'acknowledged' })
  | (RequestId & { readonly kind: 'failed' })
  | (JobRef & { readonly kind: 'released'; readonly workerState: 'crashed' | 'faulty' | 'healthy' })
  /**
   * A survey, which records the data that survived a crash or failover: the versions that a database still has, or the
   * number of jobs on a queue's disk.
   */
  | {
      readonly kind: 'surveyed'
      readonly versions: Versions
      readonly jobs: number
      /** Set if the survey covers one Kafka partition instead of a node. */
      readonly partition?: PartitionSurvey
      readonly isFailover?: boolean
      /** The term of the leader that took over. Set only if its predecessor can still acknowledge writes. */
      readonly term?: number
      /** Replaces `versions` where a bad delete or a restore can leave gaps: the ids of the surviving writes. */
      readonly writeIds?: readonly number[]
      /** Set if the table was replaced, so that earlier versions cannot be compared with later ones. */
      readonly isRewrite?: true
      /** A clause that says what became of a write that did not survive. */
      readonly fate?: string
      readonly explanation?: string
    }

/**
 * Returns the key under which a 'surveyed' fact records the last surviving version in a given term of a replicated log.
 */
export function termField(term: number): string {
  return `t${term}`
}

export interface LedgerEntry extends EventRef {
  readonly node: number
  /**
   * The length of `Entries.shared` when this entry was added. It orders this entry relative to the entries that all
   * partitions share.
   */
  readonly after: number
  readonly fact: Fact
}

/** Packed entries. The archive is frozen, so that checkpoints can share it. */
export interface Archive {
  readonly texts: readonly string[]
  readonly count: number
}

export interface Partition {
  archive: Archive | null
  recent: LedgerEntry[]
  isActive: boolean
}

export interface Entries {
  /**
   * Whether entries are partitioned by request number. False if a write-back cache flushes into a queue, because one
   * job can then carry the writes of many requests.
   */
  readonly isPartitioned: boolean
  /** The ledger entries, partitioned by request number. */
  readonly partitions: Partition[]
  /**
   * Entries that can affect any request: records of the data that survived a crash or failover, and the flushes of
   * write-back caches.
   */
  readonly shared: LedgerEntry[]
  /** The index in `shared` of the latest record of which data survived a crash or failover, or -1 if there is none. */
  lastSurvey: number
  /** The number of entries added since idle partitions were last packed. */
  added: number
  /** The number of jobs enqueued minus the number processed. */
  openJobs: number
}

const REQUESTS_PER_PARTITION = 1024
const PACK_EVERY = 4096
const BYTES_PER_OPEN_JOB = 500
const BYTES_PER_ENTRY = 200

export function noEntries(isPartitioned: boolean): Entries {
  return { isPartitioned, partitions: [], shared: [], lastSurvey: -1, added: 0, openJobs: 0 }
}

export function addEntry(entries: Entries, { row, atUs }: EventRef, node: number, fact: Fact): void {
  const { partitions, shared } = entries
  const entry = Object.freeze({ row, atUs, node, after: shared.length, fact })
  if (fact.kind === 'surveyed') entries.lastSurvey = shared.length
  if (!('n' in fact) || fact.n === 0) {
    shared.push(entry)
    return
  }
  const index = partitionOf(entries, fact.n)
  while (partitions.length <= index) partitions.push({ archive: null, recent: [], isActive: false })
  partitions[index]!.recent.push(entry)
  partitions[index]!.isActive = true
  if (++entries.added < PACK_EVERY) return
  entries.added = 0
  for (const partition of partitions) {
    if (!partition.isActive && partition.recent.length > 0) pack(partition)
    partition.isActive = false
  }
}

function partitionOf({ isPartitioned }: Entries, n: number): number {
  return isPartitioned ? Math.floor(n / REQUESTS_PER_PARTITION) : 0
}

/** False if no write of request `n` was acknowledged before `beforeRow`. A flush and a packed entry may have been. */
export function mayBeAcknowledged(entries: Entries, n: number, beforeRow: number): boolean {
  if (n === 0) return true
  const { archive, recent } = entries.partitions[partitionOf(entries, n)]!
  const isAcknowledgment = ({ row, fact }: LedgerEntry) =>
    row < beforeRow && (fact.kind === 'acknowledged' || fact.kind === 'published') && fact.n === n
  return archive !== null || recent.some(isAcknowledgment)
}

/** When the request's job was last enqueued, or 0 if that entry has been packed. */
export function findEnqueuedUs(entries: Entries, { n, size }: RequestId): number {
  const { recent = [] } = entries.partitions[partitionOf(entries, n)] ?? {}
  return (
    recent.findLast(({ fact }) => fact.kind === 'enqueued' && fact.n === n && fact.size === size)?.atUs ?? 0
  )
}

type Row = readonly [
  shape: number,
  rowStep: number,
  stepUs: number,
  node: number,
  after: number,
  ...unknown[],
]
type Shape = readonly [kind: string, fields: readonly string[]]

function pack(partition: Partition): void {
  const { archive, recent } = partition
  const shapes: Shape[] = []
  const rows = recent.map(({ row, atUs, node, after, fact }, i) => {
    let shape = shapes.findIndex(
      ([kind, fields]) => kind === fact.kind && fields.includes('writeId') === 'writeId' in fact,
    )
    if (shape < 0) shape = shapes.push([fact.kind, Object.keys(fact).filter((field) => field !== 'kind')]) - 1
    const values: unknown[] = [
      shape,
      row - (recent[i - 1]?.row ?? 0),
      atUs - (recent[i - 1]?.atUs ?? 0),
      node,
      after,
    ]
    for (const field of shapes[shape]![1]) values.push(fact[field as keyof Fact])
    return values
  })
  const texts = [...(archive?.texts ?? []), JSON.stringify([shapes, rows])]
  partition.archive = Object.freeze({ texts, count: (archive?.count ?? 0) + recent.length })
  partition.recent = []
}

export function unpack({ texts }: Archive): LedgerEntry[] {
  return texts.flatMap((text) => {
    const [shapes, rows] = JSON.parse(text) as [readonly Shape[], readonly Row[]]
    let [row, atUs] = [0, 0]
    return rows.map(([shape, rowStep, stepUs, node, after, ...values]) => {
      const [kind, fields] = shapes[shape]!
      const fact: Record<string, unknown> = { kind }
      for (const [i, field] of fields.entries()) fact[field] = values[i]
      row += rowStep
      atUs += stepUs
      return { row, atUs, node, after, fact: fact as Fact }
    })
  })
}

/**
 * Estimates the memory used by packed text and audit state, which the engine's own estimate omits. Open jobs are
 * counted separately, because one entry can represent 100,000 of them.
 */
export function estimateBytes({ partitions, shared, openJobs }: Entries): number {
  let bytes = Math.max(0, openJobs) * BYTES_PER_OPEN_JOB + shared.length * BYTES_PER_ENTRY
  for (const { archive, recent } of partitions) {
    for (const text of archive?.texts ?? []) bytes += 2 * text.length
    if (recent.length > 0) bytes += ((archive?.count ?? 0) + recent.length) * BYTES_PER_ENTRY
  }
  return bytes
}
