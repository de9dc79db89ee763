// The column layout of the trace's pages, for rows, messages and notes.

import { PAGE_ROWS } from './pages.ts'

export const rowPage = () => ({
  atUs: new Float64Array(PAGE_ROWS),
  kind: new Uint8Array(PAGE_ROWS),
  node: new Uint16Array(PAGE_ROWS),
  cause: new Int32Array(PAGE_ROWS),
  /** The message id for deliver and lost rows. For other rows, the interned label. */
  what: new Int32Array(PAGE_ROWS),
  /** Index of the row's first note. */
  note: new Int32Array(PAGE_ROWS),
})

export const messagePage = () => ({
  from: new Uint16Array(PAGE_ROWS),
  to: new Uint16Array(PAGE_ROWS),
  sentRow: new Int32Array(PAGE_ROWS),
  endRow: new Int32Array(PAGE_ROWS),
  fate: new Uint8Array(PAGE_ROWS),
  fault: new Int32Array(PAGE_ROWS),
  shape: new Uint16Array(PAGE_ROWS),
  /** Offset of the message's values: WAITED, LATENCY and NTH, followed by the fields of the message itself. */
  fields: new Int32Array(PAGE_ROWS),
})

/**
 * Positions within a message's values: rows spent waiting for a sync, latency in µs, sequence number on the link, and
 * the first message field.
 */
export const [WAITED, LATENCY, NTH, FIELDS] = [0, 1, 2, 3]

export const notePage = () => ({
  node: new Uint16Array(PAGE_ROWS),
  code: new Int32Array(PAGE_ROWS),
  /** Offset of the note's first parameter. */
  params: new Int32Array(PAGE_ROWS),
})
