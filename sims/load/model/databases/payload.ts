// The data that a replicated write carries beside its version.

import type { Json } from '../../../../src/kit/index.ts'
import { decodePayload } from '../../../../src/kit/system/hosted.ts'
import type { Row } from '../actions/rows.ts'
import type { ChangeRecord } from '../changes/feed.ts'

export interface Payload {
  readonly change?: ChangeRecord
  readonly row?: Row
  /** The session and serial number of the row's write. */
  readonly origin?: string
}

/** A change without a row is stored as the bare record. */
export function serializePayload(payload: Payload): { readonly payload?: string } {
  const content = payload.row === undefined ? payload.change : payload
  return content === undefined ? {} : { payload: JSON.stringify(content) }
}

export function parsePayload(stored: Json | undefined): Payload {
  const content = JSON.parse(decodePayload(stored ?? null) ?? '{}')
  return Array.isArray(content) ? { change: content as unknown as ChangeRecord } : content
}
