// Receipts record what a node did with requests during its latest event. They are stored in the node's memory for the
// observer, and no handler reads them.

import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'
import type { Cause } from './causes.ts'
import type { RequestMetadata } from './messages.ts'
import { flowOf, legOf, NO_FLOW } from './requestMetadata.ts'

/**
 * Identifies a request. Request numbers repeat across user groups and restarts, so the id also includes `size`, the 32
 * random bits that determine the request's service time.
 */
export interface RequestId {
  /** The request number. When a write-back cache flushes a key, `n` is 0 and `size` holds the key. */
  readonly n: number
  readonly size: number
}

export interface Delivery extends RequestId {
  readonly from: NodeId
  /** The id of the queue job that the request belongs to, or 0 for none. */
  readonly job: number
  /** Null if the request has no flow and a user waits for it. */
  readonly path: Path | null
}

/** How a request reached a node, from the tags of the same names. */
type Path = readonly [flow: number, lineage: number, branch: number, leg: number]

export const NO_PATH: Path = [NO_FLOW, 0, 0, NO_FLOW]

export function pathOf(about: RequestMetadata | null): Path | null {
  const tags = about?.tags
  if (tags === undefined || (tags.flow === undefined && tags.branch === undefined)) return null
  return [flowOf(about), tags.lineage ?? 0, tags.branch ?? 0, legOf(about)]
}

/** Where a broker appended a batch. */
export type LogPlace = readonly [part: number, epoch: number, position: number]

export type UserReceipt =
  | {
      readonly kind: 'started'
      readonly slot: number
      readonly n: number
      readonly flow: number
      readonly isWrite: boolean
    }
  | (RequestId & {
      readonly kind: 'failed'
      readonly slot: number
      readonly flow: number
      readonly isWrite: boolean
      readonly cause: Cause
    })
  | (RequestId & {
      readonly kind: 'succeeded'
      readonly slot: number
      readonly isWrite: boolean
      readonly isDeclined: boolean
      /** The request's longest wait. */
      readonly cause: Cause | null
      readonly version: number
    })

/** A fire-and-forget call that failed. */
export interface Drop extends RequestId {
  readonly flow: number
  readonly cause: Cause
}

export type DataReceipt =
  /**
   * `version` is 0 if an unreplicated store applied a job that does not write a key. `epoch` is the job's epoch or, in
   * a replicated log, the term of the log entry.
   */
  | (Delivery & {
      readonly kind: 'stored'
      readonly epoch: number
      readonly key: number
      readonly version: number
      /** Identifies the log entry, in a replicated database with backups. */
      readonly writeId?: number
    })
  | (Delivery & { readonly kind: 'deduplicated' })
  | (Delivery & { readonly kind: 'processed' })
  /** A worker deleted a job on receipt. */
  | (RequestId & { readonly kind: 'deleted'; readonly job: number })
  | (Delivery & {
      readonly kind: 'enqueued'
      readonly at: number
      readonly count: number
      readonly place: LogPlace | null
    })
  | (Delivery & { readonly kind: 'buffered'; readonly key: number })
  /** The target of change data capture has acknowledged a change. */
  | (RequestId & { readonly kind: 'published'; readonly branch: number })
  | { readonly kind: 'flushing' | 'flushed'; readonly key: number }
  | (RequestId & { readonly kind: 'hit'; readonly key: number; readonly version: number })

/** A write that a replicated database has started. It counts as stored once a server applies it. */
export interface Proposal extends Omit<Extract<DataReceipt, { kind: 'stored' }>, 'kind'> {
  readonly kind: 'proposed'
  readonly session: string
}

export interface Receipts<Receipt = DataReceipt> {
  /** The number of receipts since the node started. */
  total: number
  atUs: number
  latest: Receipt[]
}

export function noReceipts<Receipt = DataReceipt>(): Receipts<Receipt> {
  return { total: 0, atUs: -1, latest: [] }
}

export function addReceipt<Receipt>(
  receipts: Receipts<Receipt>,
  receipt: NoInfer<Receipt>,
  ctx: Pick<Ctx<object>, 'now'>,
): void {
  const nowUs = ctx.now()
  const { latest } = receipts
  if (nowUs !== receipts.atUs) while (latest.length > 0) latest.pop()
  latest.push(receipt)
  receipts.atUs = nowUs
  receipts.total++
}

export function requestKey({ n, size }: RequestId): string {
  return `${n}:${size}`
}
