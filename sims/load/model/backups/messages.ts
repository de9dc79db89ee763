// The messages between a database and its backup storage. Bulk data travels in `$meta`, which is not hashed or traced.

import type { Marker, RowWrite, Snapshot } from './table.ts'

export interface BackupRequest {
  readonly type: 'BackupRequest'
  readonly askedUs: number
  readonly wantsSnapshot: boolean
  /** The log position that the storage has reached, and the id of the write there. */
  readonly position: number
  readonly lastId: number
}

export interface BackupUpload {
  readonly type: 'BackupUpload'
  readonly askedUs: number
  readonly asOfUs: number
  readonly term: number
  readonly isSnapshot: boolean
  /** The log position at the end of the upload. */
  readonly position: number
  readonly $meta:
    | { readonly snapshot: Snapshot }
    | { readonly afterId: number; readonly writes: readonly RowWrite[] }
}

interface RestoreStep {
  readonly type: 'RestoreStep'
  readonly step: number
  readonly $meta: Marker
}

/** The latest step of a restore that the shard has committed. */
interface RestoreStatus {
  readonly type: 'RestoreStatus'
  readonly step: number
}

export type BackupMessage = BackupRequest | BackupUpload | RestoreStep | RestoreStatus
