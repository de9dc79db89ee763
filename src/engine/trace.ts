// The record of a run, as three columnar tables: events (rows), messages and notes. Typed arrays and interned strings
// keep a million events cheap. Every row refers to the row that caused it. The trace is protocol-independent.

import { fail } from './assert.ts'
import { firstWhere } from './firstWhere.ts'
import type { MessageRef } from './intervention.ts'
import type { Scalar } from './json.ts'
import { Shapes } from './packed.ts'
import { IN_PAGE, Pages } from './pages.ts'
import type { Message, NodeId } from './process.ts'
import { Scalars, StringTable } from './scalars.ts'
import { FIELDS, LATENCY, messagePage, NTH, notePage, rowPage, WAITED } from './tracePages.ts'

export const ROW_KINDS = ['boot', 'deliver', 'lost', 'timer', 'synced', 'intervention'] as const
export type RowKind = (typeof ROW_KINDS)[number]

const LOSS_REASONS = ['cut', 'loss', 'down', 'dropped', 'crashed'] as const
export type LossReason = (typeof LOSS_REASONS)[number]

export interface TraceNote {
  readonly node: NodeId
  readonly code: string
  readonly params: readonly Scalar[]
}

export interface TraceMessage {
  readonly ref: MessageRef
  readonly from: NodeId
  readonly to: NodeId
  /**
   * The recorded message. Scalar fields are stored unchanged, arrays keep only their length, and nested records become
   * null.
   */
  readonly message: Message
  readonly sentRow: number
  readonly sentUs: number
  readonly arrivesUs: number
  /** The row in which the message was delivered or lost, or -1 while it is in flight. */
  readonly endRow: number
  readonly fate: 'flying' | 'delivered' | 'lost'
  readonly reason: LossReason | null
  /** Id of the fault that dropped the message, or null. */
  readonly fault: string | null
}

/** Row kind codes, in the order of ROW_KINDS. */
export const ROW_BOOT = 0
export const ROW_DELIVER = 1
export const ROW_LOST = 2
export const ROW_TIMER = 3
export const ROW_SYNCED = 4
export const ROW_INTERVENTION = 5

/** Message fate codes. A lost message has LOST plus the index of its reason in LOSS_REASONS. */
const FLYING = 0
const DELIVERED = 1
const LOST = 2
/** The node index stored for the observer's notes, which belong to no node. */
const NO_NODE = 0xffff

export class Trace {
  rows = 0
  messages = 0
  private noteCount = 0
  private texts = new StringTable()
  private rowPages = new Pages(rowPage)
  private messagePages = new Pages(messagePage)
  private notePages = new Pages(notePage)
  private shapes = new Shapes()
  private values = new Scalars(this.texts)
  private noteParams = new Scalars(this.texts)
  /**
   * Rescheduled arrival times, by message id. Each change records the row in which it was made, so that `truncate` can
   * undo the change.
   */
  private reschedules = new Map<number, readonly { readonly row: number; readonly dueUs: number }[]>()

  readonly nodeIds: readonly NodeId[]

  constructor(nodeIds: readonly NodeId[]) {
    this.nodeIds = nodeIds
  }

  // Recording methods, called by the world.

  row(atUs: number, kind: number, node: number, cause: number, which: number, label: string): void {
    const page = this.rowPages.of(this.rows)
    const i = this.rows++ & IN_PAGE
    page.atUs[i] = atUs
    page.kind[i] = kind
    page.node[i] = node
    page.cause[i] = cause
    page.what[i] = isMessageRow(kind) ? which : this.texts.idOf(label)
    page.note[i] = this.noteCount
  }

  note(node: number, code: string, a?: Scalar, b?: Scalar, c?: Scalar, d?: Scalar): void {
    const { texts, noteParams } = this
    const page = this.notePages.of(this.noteCount)
    const i = this.noteCount++ & IN_PAGE
    page.node[i] = node < 0 ? NO_NODE : node
    page.code[i] = texts.idOf(code)
    page.params[i] = noteParams.length
    if (a !== undefined) noteParams.push(a)
    if (b !== undefined) noteParams.push(b)
    if (c !== undefined) noteParams.push(c)
    if (d !== undefined) noteParams.push(d)
  }

  /**
   * Records a message that was transmitted in `row`. `by` is the row in which the handler sent it, which is earlier
   * than `row` if the message waited for a sync.
   */
  sent(
    id: number,
    from: number,
    to: number,
    nth: number,
    row: number,
    by: number,
    dueUs: number,
    message: Message,
  ): void {
    if (id !== this.messages) fail(`message ${id} recorded as number ${this.messages}`)
    const { values } = this
    const page = this.messagePages.of(id)
    const i = this.messages++ & IN_PAGE
    page.from[i] = from
    page.to[i] = to
    page.sentRow[i] = row
    page.endRow[i] = -1
    page.fate[i] = FLYING
    page.fault[i] = -1
    page.fields[i] = values.length
    values.push(row - by)
    values.push(dueUs - this.atUs(row))
    values.push(nth)
    page.shape[i] = this.shapes.pack(message, values)
  }

  delivered(id: number, row: number): void {
    const page = this.messagePages.own(id)
    page.endRow[id & IN_PAGE] = row
    page.fate[id & IN_PAGE] = DELIVERED
  }

  lost(id: number, row: number, reason: LossReason, fault: string | null): void {
    const page = this.messagePages.own(id)
    page.endRow[id & IN_PAGE] = row
    page.fate[id & IN_PAGE] = LOST + LOSS_REASONS.indexOf(reason)
    if (fault !== null) page.fault[id & IN_PAGE] = this.texts.idOf(fault)
  }

  /** Records a new arrival time for a message that was held or manually delivered. */
  rescheduled(id: number, dueUs: number): void {
    this.reschedules.set(id, [...(this.reschedules.get(id) ?? []), { row: this.rows - 1, dueUs }])
  }

  atUs(row: number): number {
    return this.rowPages.of(row).atUs[row & IN_PAGE]!
  }

  kind(row: number): RowKind {
    return ROW_KINDS[this.rowPages.of(row).kind[row & IN_PAGE]!]!
  }

  node(row: number): number {
    return this.rowPages.of(row).node[row & IN_PAGE]!
  }

  /** The row that caused this row, or -1 for a root event (the first boot or an intervention). */
  cause(row: number): number {
    return this.rowPages.of(row).cause[row & IN_PAGE]!
  }

  /** Id of the message delivered or lost in this row, or -1 for other kinds of row. */
  message(row: number): number {
    const { kind, what } = this.rowPages.of(row)
    return isMessageRow(kind[row & IN_PAGE]!) ? what[row & IN_PAGE]! : -1
  }

  /**
   * Returns the row's label: the type of the delivered message, the timer name, the intervention id or the loss reason.
   */
  label(row: number): string {
    const id = this.message(row)
    if (id < 0) return this.texts.textOf(this.rowPages.of(row).what[row & IN_PAGE]!)
    const { fate, shape } = this.messagePages.of(id)
    return this.isLost(id)
      ? LOSS_REASONS[fate[id & IN_PAGE]! - LOST]!
      : this.shapes.of(shape[id & IN_PAGE]!).type
  }

  /** Index of the row's first note. Its notes end at `notesFrom(row + 1)`. */
  notesFrom(row: number): number {
    return row < this.rows ? this.rowPages.of(row).note[row & IN_PAGE]! : this.noteCount
  }

  noteAtIndex(i: number): TraceNote {
    const node = this.notePages.of(i).node[i & IN_PAGE]!
    const to = this.paramsFrom(i + 1)
    const params: Scalar[] = []
    const values = this.noteParams.seek(this.paramsFrom(i))
    while (values.cursor < to) params.push(values.read() as Scalar)
    return { node: node === NO_NODE ? '' : this.nodeIds[node]!, code: this.noteCodeAt(i), params }
  }

  /** Returns a note's code without unpacking the rest of the note, which makes scans faster. */
  noteCodeAt(i: number): string {
    return this.texts.textOf(this.notePages.of(i).code[i & IN_PAGE]!)
  }

  /** Index of the node that recorded the note, or -1 for an observer note. */
  noteNodeAt(i: number): number {
    const node = this.notePages.of(i).node[i & IN_PAGE]!
    return node === NO_NODE ? -1 : node
  }

  notes(row: number): readonly TraceNote[] {
    const notes: TraceNote[] = []
    const end = this.notesFrom(row + 1)
    for (let i = this.notesFrom(row); i < end; i++) notes.push(this.noteAtIndex(i))
    return notes
  }

  messageAt(id: number): TraceMessage {
    const page = this.messagePages.of(id)
    const i = id & IN_PAGE
    const from = this.nodeIds[page.from[i]!]!
    const to = this.nodeIds[page.to[i]!]!
    const fate = page.fate[i]!
    const fault = page.fault[i]!
    const sentRow = page.sentRow[i]!
    return {
      ref: { from, to, nth: this.numberAt(id, NTH) },
      from,
      to,
      message: this.shapes.unpack(page.shape[i]!, this.values.seek(page.fields[i]!, FIELDS)),
      sentRow,
      sentUs: this.atUs(sentRow),
      arrivesUs: this.dueUs(id),
      endRow: page.endRow[i]!,
      fate: fate === FLYING ? 'flying' : fate === DELIVERED ? 'delivered' : 'lost',
      reason: LOSS_REASONS[fate - LOST] ?? null,
      fault: fault < 0 ? null : this.texts.textOf(fault),
    }
  }

  // Accessors for single columns of a message. They allocate nothing, which matters for scans.

  /** `senderOf` and `receiverOf` return indexes into `nodeIds`. */
  senderOf(id: number): number {
    return this.messagePages.of(id).from[id & IN_PAGE]!
  }

  receiverOf(id: number): number {
    return this.messagePages.of(id).to[id & IN_PAGE]!
  }

  sentRow(id: number): number {
    return this.messagePages.of(id).sentRow[id & IN_PAGE]!
  }

  /** Row of the event that sent the message. Earlier than `sentRow` if the message waited for a sync. */
  sentBy(id: number): number {
    return this.sentRow(id) - this.numberAt(id, WAITED)
  }

  /** Row in which the message was delivered or lost, or -1 while it is in flight. */
  endRow(id: number): number {
    return this.messagePages.of(id).endRow[id & IN_PAGE]!
  }

  isLost(id: number): boolean {
    return this.messagePages.of(id).fate[id & IN_PAGE]! >= LOST
  }

  /** The message's scheduled arrival time, after any rescheduling. */
  dueUs(id: number): number {
    return this.reschedules.get(id)?.at(-1)?.dueUs ?? this.atUs(this.sentRow(id)) + this.numberAt(id, LATENCY)
  }

  /** A numeric field of the message, or NaN if the field is missing or not a number. */
  numberIn(id: number, key: string): number {
    const place = this.shapes.of(this.messagePages.of(id).shape[id & IN_PAGE]!).keys.indexOf(key)
    return place < 0 ? Number.NaN : this.numberAt(id, FIELDS + place)
  }

  /** Id of the first message transmitted in this row or later. */
  firstSentFrom(row: number): number {
    return firstWhere(this.messages, (id) => this.sentRow(id) >= row)
  }

  /** Returns the last row at or before time `us`, or -1 if there is none. */
  rowAt(us: number): number {
    return firstWhere(this.rows, (row) => this.atUs(row) > us) - 1
  }

  /** Returns an independent trace that shares this trace's first `rows` rows, using copy-on-write. */
  fork(rows: number): Trace {
    const fork = new Trace(this.nodeIds)
    fork.texts = this.texts
    fork.rowPages = this.rowPages.fork(this.rows)
    fork.messagePages = this.messagePages.fork(this.messages)
    fork.notePages = this.notePages.fork(this.noteCount)
    fork.shapes = this.shapes
    fork.values = this.values.fork()
    fork.noteParams = this.noteParams.fork()
    fork.reschedules = new Map(this.reschedules)
    fork.rows = this.rows
    fork.messages = this.messages
    fork.noteCount = this.noteCount
    fork.truncate(rows)
    return fork
  }

  /** Removes all rows from `rows` on. Messages that were in flight at that point are marked as in flight again. */
  truncate(rows: number): void {
    if (rows >= this.rows) return
    this.unschedule(rows)
    const noteCount = this.notesFrom(rows)
    this.noteParams.truncate(this.paramsFrom(noteCount))
    this.noteCount = noteCount
    this.notePages.truncate(noteCount)
    this.truncateMessages(rows)
    this.rows = rows
    this.rowPages.truncate(rows)
  }

  /**
   * Total size of the columns in bytes. Skips pages in `seen` and adds the rest to it, so that shared pages are counted
   * once.
   */
  bytes(seen: Set<object> = new Set()): number {
    const tables = [this.rowPages, this.messagePages, this.notePages, this.values, this.noteParams]
    return tables.reduce((sum, table) => sum + table.bytes(seen), 0)
  }

  /**
   * Returns the offset of a note's first parameter. For the index after the last note, returns the end of all
   * parameters.
   */
  private paramsFrom(note: number): number {
    return note < this.noteCount ? this.notePages.of(note).params[note & IN_PAGE]! : this.noteParams.length
  }

  private numberAt(id: number, place: number): number {
    const value = this.values.seek(this.messagePages.of(id).fields[id & IN_PAGE]!, place).read()
    return typeof value === 'number' ? value : Number.NaN
  }

  private unschedule(rows: number): void {
    const isKept = ({ row }: { readonly row: number }) => row < rows
    for (const [id, changes] of this.reschedules) this.reschedules.set(id, changes.filter(isKept))
  }

  private truncateMessages(rows: number): void {
    let count = this.messages
    while (count > 0 && this.messagePages.of(count - 1).sentRow[(count - 1) & IN_PAGE]! >= rows) count--
    if (count < this.messages) this.values.truncate(this.messagePages.of(count).fields[count & IN_PAGE]!)
    this.messages = count
    this.messagePages.truncate(count)
    for (let id = 0; id < count; id++) {
      if (this.endRow(id) >= rows) markInFlight(this.messagePages.own(id), id & IN_PAGE)
    }
  }
}

function isMessageRow(kind: number): boolean {
  return kind === ROW_DELIVER || kind === ROW_LOST
}

function markInFlight(page: ReturnType<typeof messagePage>, i: number): void {
  page.endRow[i] = -1
  page.fate[i] = FLYING
  page.fault[i] = -1
}
