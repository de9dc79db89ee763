// The main thread's columnar copy of a run, assembled from the parts that the lab sends. With each request, a view
// tells the lab which rows are already loaded (`have`), and it passes the reply to `add`.

import type { ClockPicture } from '../../../kit/pictures/clockPicture.ts'
import { appendColumns } from './growableColumns.ts'
import type {
  DiagramOverlays,
  DiagramPart,
  LoadedRows,
  MessageColumns,
  OperationColumns,
  OperationLabels,
  RowColumns,
} from './part.ts'

const NO_ROWS: RowColumns = {
  atUs: new Float64Array(0),
  lane: new Uint8Array(0),
  kind: new Uint8Array(0),
  cause: new Int32Array(0),
  message: new Int32Array(0),
}
const NO_MESSAGES: MessageColumns = {
  from: new Uint8Array(0),
  to: new Uint8Array(0),
  sentRow: new Int32Array(0),
  endRow: new Int32Array(0),
  fate: new Uint8Array(0),
  mark: new Uint8Array(0),
  hue: new Uint8Array(0),
  wayUs: new Float32Array(0),
}
const NO_OPERATIONS: OperationColumns = {
  lane: new Uint8Array(0),
  askedRow: new Int32Array(0),
  answeredRow: new Int32Array(0),
  isBroken: new Uint8Array(0),
}
const NO_OVERLAYS: DiagramOverlays = {
  stretches: {
    lane: new Uint8Array(0),
    style: new Uint8Array(0),
    hue: new Uint8Array(0),
    fromRow: new Int32Array(0),
    untilRow: new Int32Array(0),
  },
  faults: [],
}

export class RunColumns {
  nodes: DiagramPart['nodes'] = []
  /** The number of valid entries in the columns. The arrays themselves may be longer. */
  rowCount = 0
  messageCount = 0
  operationCount = 0
  rows = NO_ROWS
  messages = NO_MESSAGES
  operations = NO_OPERATIONS
  readonly words: { readonly label: string[]; readonly answer: string[] } = { label: [], answer: [] }
  clocks: readonly ClockPicture[] = []
  circumstances = NO_OVERLAYS
  /** The visible horizon: the number of rows and the time up to which the run may be shown. */
  knownRows = 0
  knownUs = 0
  /** The first row and the first message changed by the most recently added `DiagramPart`. */
  changedRow = 0
  changedMessage = 0
  /** Incremented whenever new data arrives from the lab, so that views can invalidate data derived from the columns. */
  version = 0
  private edition = -1

  get have(): LoadedRows | null {
    return this.version === 0 ? null : { edition: this.edition, rows: this.rowCount }
  }

  /** True once every trace row that the user is allowed to see has been received. */
  get isWhole(): boolean {
    return this.version > 0 && this.rowCount === this.knownRows
  }

  add(part: DiagramPart): void {
    const { rows, messages, operations } = part
    this.rows = appendColumns(this.rows, part.fromRow, rows)
    this.rowCount = part.fromRow + rows.atUs.length
    this.messages = appendColumns(this.messages, part.fromMessage, messages)
    this.messageCount = part.fromMessage + messages.from.length
    this.addOperations(part.fromOperation, operations)
    this.end(part.ended)
    this.answer(part.answered)
    this.clocks = this.clocks.filter(({ row }) => row < part.fromRow).concat(part.clocks ?? [])
    this.nodes = part.nodes
    this.circumstances = part.circumstances ?? this.circumstances
    this.knownRows = part.knownRows
    this.knownUs = part.knownUs
    this.edition = part.edition
    this.changedRow = part.fromRow
    this.changedMessage = Math.min(part.fromMessage, part.ended.id[0] ?? part.fromMessage)
    this.version++
  }

  private addOperations(
    from: number,
    { label, answer, ...columns }: OperationColumns & OperationLabels,
  ): void {
    const { words } = this
    this.operations = appendColumns(this.operations, from, columns)
    this.operationCount = from + label.length
    words.label.length = from
    words.answer.length = from
    for (const text of label) words.label.push(text)
    for (const text of answer) words.answer.push(text)
  }

  private end({ id, endRow, fate, wayUs }: DiagramPart['ended']): void {
    const { messages } = this
    for (let i = 0; i < id.length; i++) {
      messages.endRow[id[i]!] = endRow[i]!
      messages.fate[id[i]!] = fate[i]!
      messages.wayUs[id[i]!] = wayUs[i]!
    }
  }

  private answer({ id, answeredRow, isBroken, answer }: DiagramPart['answered']): void {
    const { operations, words } = this
    for (let i = 0; i < id.length; i++) {
      operations.answeredRow[id[i]!] = answeredRow[i]!
      operations.isBroken[id[i]!] = isBroken[i]!
      words.answer[id[i]!] = answer[i]!
    }
  }
}
