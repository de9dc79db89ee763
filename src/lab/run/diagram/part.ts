// The data of the space-time diagram: a run as numeric columns. It is transferred to the main thread incrementally, and
// each part holds only new rows. No part contains anything beyond the visible horizon.

import type { ClockPicture } from '../../../kit/pictures/clockPicture.ts'
import type { Mark } from '../../../kit/pictures/picture.ts'

/** Values of `rows.kind`. They are indices into the engine's ROW_KINDS. */
export const DELIVER = 1
export const LOST = 2
export const INTERVENTION = 5

/** The value of `rows.lane` for a row that does not belong to any node. */
export const NO_LANE = 255

/** The message icons. `messages.mark` is an index into this list. Heartbeat replies also use the heartbeat icon. */
export const MARKS: readonly Mark[] = [
  'request',
  'reply',
  'vote',
  'granted',
  'refusal',
  'heartbeat',
  'snapshot',
  'handover',
]
export const HEARTBEAT = MARKS.indexOf('heartbeat')

/** Values of `messages.fate`. In `messages.hue`, 0 is the neutral color and 1 to 4 are the hues. */
export const FLYING = 0
export const DELIVERED = 1
export const LOST_IN_TRANSIT = 2

/** `stretches.style` is an index into this list. */
export const STYLES = ['leads', 'follows', 'stands', 'down', 'paused'] as const

/** The rows that the main thread has already loaded: the first `rows` rows of `edition`. */
export interface LoadedRows {
  readonly edition: number
  readonly rows: number
}

/** One column per field. Index n of each column is row `fromRow + n`. */
export interface RowColumns {
  readonly atUs: Float64Array
  readonly lane: Uint8Array
  readonly kind: Uint8Array
  /** The row that caused this one; -1 if there is none. */
  readonly cause: Int32Array
  /** The id of the delivered or lost message; -1 for other kinds of row. */
  readonly message: Int32Array
}

export interface MessageColumns {
  readonly from: Uint8Array
  readonly to: Uint8Array
  readonly sentRow: Int32Array
  /** The row in which the message was delivered or lost, or -1 while it is in flight. */
  readonly endRow: Int32Array
  readonly fate: Uint8Array
  readonly mark: Uint8Array
  readonly hue: Uint8Array
  /** The scheduled transit time in µs, even if the message was lost before it arrived. */
  readonly wayUs: Float32Array
}

/** The final state of messages that were still in flight when an earlier chunk of the trace was sent to the page. */
interface EndColumns {
  readonly id: Int32Array
  readonly endRow: Int32Array
  readonly fate: Uint8Array
  readonly wayUs: Float32Array
}

/** Client operations in invocation order. */
export interface OperationColumns {
  readonly lane: Uint8Array
  readonly askedRow: Int32Array
  /** The row in which the operation completed, or -1 while it is pending. */
  readonly answeredRow: Int32Array
  readonly isBroken: Uint8Array
}

/** The request and reply text of each operation, such as "x=7" and "OK". */
export interface OperationLabels {
  readonly label: readonly string[]
  readonly answer: readonly string[]
}

/** Intervals of each node's role or status. An `untilRow` of -1 means that the interval has not ended. */
interface StretchColumns {
  readonly lane: Uint8Array
  readonly style: Uint8Array
  readonly hue: Uint8Array
  readonly fromRow: Int32Array
  readonly untilRow: Int32Array
}

/** A fault with a duration. It is drawn as a band, or as a wall between the lanes whose link it cuts. */
export interface FaultStretch {
  readonly title: string
  readonly kind: string
  readonly node: string | null
  /** The directed links that a network partition blocks; null for other faults. */
  readonly cut: readonly (readonly [from: string, to: string])[] | null
  readonly fromRow: number
  /** Null while the fault is active. */
  readonly untilRow: number | null
}

/**
 * The faults, and the time intervals that each node spent in each role or status. This data is small, so it is sent in
 * full with the diagram's last part.
 */
export interface DiagramOverlays {
  readonly stretches: StretchColumns
  readonly faults: readonly FaultStretch[]
}

export interface DiagramPart {
  readonly edition: number
  /** The nodes, one per lane. `rows.lane` is an index into this list. */
  readonly nodes: readonly { readonly id: string; readonly isClient: boolean }[]
  /**
   * The indices at which this part's columns start. The receiver must discard any rows, messages and operations that it
   * holds from these indices on.
   */
  readonly fromRow: number
  readonly fromMessage: number
  readonly fromOperation: number
  /**
   * How much of the run may be shown, as a row count and as a time. More parts follow until the page has all
   * `knownRows` rows.
   */
  readonly knownRows: number
  readonly knownUs: number
  readonly rows: RowColumns
  readonly messages: MessageColumns
  readonly ended: EndColumns
  readonly operations: OperationColumns & OperationLabels
  readonly answered: { readonly id: Int32Array } & Pick<OperationColumns, 'answeredRow' | 'isBroken'> &
    Pick<OperationLabels, 'answer'>
  /** The logical clocks of these rows, if there are any. */
  readonly clocks?: readonly ClockPicture[]
  /**
   * The node states and faults to overlay. They are sent only with the last part of the diagram, and are null in all
   * other parts.
   */
  readonly circumstances: DiagramOverlays | null
}
