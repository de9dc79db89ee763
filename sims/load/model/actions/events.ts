// A node's state for requests with an action, and the events that it reports to the ledger. No handler reads the events.

import type { OperationId } from '../../../../src/design/operations.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ctx } from '../../system.ts'
import type { FailureReason } from '../requests/messages.ts'
import { addReceipt, noReceipts, type Receipts } from '../requests/receipts.ts'
import type { RequestData } from './request.ts'
import type { Access, Row } from './rows.ts'

export interface CallFailure {
  readonly kind: 'callFailed'
  readonly callee: string
  /** Null if the call was never sent. */
  readonly server: NodeId | null
  /** The row, if the call is one of a fan-out. */
  readonly key: number | null
  readonly why: FailureReason
  /** Whether this caller's own timeout fired, rather than one further down. */
  readonly isTimeout: boolean
  readonly next: 'retry' | 'fallback' | 'ignore' | 'drop' | 'fail'
}

interface Step {
  readonly callee: string
  readonly operation: OperationId
}

export type DataEvent = { readonly data: RequestData } & (
  | { readonly kind: 'sent'; readonly awaitsPush: boolean }
  | { readonly kind: 'answered' | 'failed' | 'pushed' | 'consumed' }
  | {
      readonly kind: 'generated'
      readonly generator: 'random' | 'snowflake' | 'range'
      readonly wallUs: number
    }
  | CallFailure
  /** A lookaside cache did not have the row. `ttlUs` is set if its entry had expired. */
  | { readonly kind: 'missed'; readonly key: number; readonly ttlUs: number | null }
  /** A step ended the request because of a conflict. */
  | (Step & { readonly kind: 'gaveUp'; readonly attempts: number; readonly canRetry: boolean })
  /** A step found the request's own row, so the calls to `skipped` are not made. */
  | (Step & { readonly kind: 'stopped'; readonly skipped: readonly string[] })
  | {
      readonly kind: 'accessed'
      readonly key: number
      readonly access: Access
      /** The row after the operation. */
      readonly result: Row | null
      readonly isRefused: boolean
    }
)

export interface DataState {
  readonly receipts: Receipts<DataEvent>
  /** By database, the leased ids that are left. */
  readonly ranges: Record<string, { next: number; readonly last: number }>
  readonly snowflake: { tick: number; sequence: number }
  /** A load generator's codes: those that it has not resolved yet, and the latest that it has. */
  readonly newCodes: { readonly code: number; readonly atUs: number }[]
  readonly knownCodes: number[]
  heartbeats: number
}

export interface DataMemory {
  /** Absent until the node handles a request with an action. */
  data?: DataState
}

export function dataStateOf(memory: DataMemory): DataState {
  memory.data ??= {
    receipts: noReceipts(),
    ranges: {},
    snowflake: { tick: -1, sequence: 0 },
    newCodes: [],
    knownCodes: [],
    heartbeats: 0,
  }
  return memory.data
}

export function report(memory: DataMemory, event: DataEvent, ctx: Pick<Ctx<object>, 'now'>): void {
  addReceipt(dataStateOf(memory).receipts, Object.freeze(event), ctx)
}
