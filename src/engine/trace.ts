// The record of a run, as three columnar tables: events (rows), messages and notes. Typed arrays and interned strings
// keep a million events cheap. Every row refers to the row that caused it. The trace is protocol-independent.
//
// A trace with a `TraceSource` keeps only a window of its pages in memory. Reading an evicted page replays that part of
// the run, so readers need not know about the window.

import { fail } from './assert.ts'
import { firstWhere } from './firstWhere.ts'
import type { MessageRef } from './intervention.ts'
import type { Scalar } from './json.ts'
import { Shapes } from './packed.ts'
import { IN_PAGE, PAGE_BITS, PAGE_ROWS, Pages } from './pages.ts'
import type { Layout, Message, NodeId } from './process.ts'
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

/** The lengths of a trace's tables at some moment. */
export interface TracePosition {
  readonly rows: number
  readonly messages: number
  readonly notes: number
  readonly values: number
  readonly params: number
}

type Table = keyof TracePosition

/** Recomputes the evicted parts of a trace. */
export interface TraceSource {
  /** The approximate number of rows to keep in memory. */
  readonly windowRows: number
  /** The last position at which a replay can start and that passes the test. */
  findStart(isEarlyEnough: (position: TracePosition) => boolean): TracePosition
  /** Starts a replay. The returned function records one more event into `trace`. */
  replay(start: TracePosition, trace: Trace): () => void
}

interface Replay {
  readonly start: TracePosition
  readonly trace: Trace
  readonly step: () => void
}

interface MessageEnd {
  readonly id: number
  readonly row: number
  readonly fate: number
  readonly fault: number
}

/**
 * A message's end is late if this many messages were sent after it. Late ends stay in memory, so that recomputing a
 * page need not replay all the time that a message spent at a hung server.
 */
export const LATE_MESSAGES = 65_536
const BYTES_PER_LATE_END = 50

export class Trace {
  source: TraceSource | null = null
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
  // One entry per page, so that searches and truncation touch no other page than they need.
  private firstUs: number[] = []
  private firstSentRows: number[] = []
  /** The last row in which a message of the page ended, late ends excepted. */
  private lastEndRows: number[] = []
  /** In the order of their rows. */
  private lateEnds: MessageEnd[] = []
  /** The latest replay, which a forward scan continues. */
  private replay: Replay | null = null

  /** Grows when nodes join. */
  nodeIds: readonly NodeId[]

  constructor(nodeIds: readonly NodeId[]) {
    this.nodeIds = nodeIds
    this.watchMisses()
  }

  // Recording methods, called by the world.

  row(atUs: number, kind: number, node: number, cause: number, which: number, label: string): void {
    const page = this.rowPages.of(this.rows)
    const i = this.rows++ & IN_PAGE
    if (i === 0) this.beginRowPage(atUs)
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
    layout?: Layout<Message>,
  ): void {
    if (id !== this.messages) fail(`message ${id} recorded as number ${this.messages}`)
    const { values } = this
    const page = this.messagePages.of(id)
    const i = this.messages++ & IN_PAGE
    if (i === 0) {
      this.firstSentRows.push(row)
      this.lastEndRows.push(-1)
    }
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
    page.shape[i] = this.shapes.pack(message, values, layout)
  }

  delivered(id: number, row: number): void {
    this.ended(id, row, DELIVERED, -1)
  }

  lost(id: number, row: number, reason: LossReason, fault: string | null): void {
    this.ended(id, row, LOST + LOSS_REASONS.indexOf(reason), fault === null ? -1 : this.texts.idOf(fault))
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
    return searchPages(this.firstSentRows, this.messages, row, (id) => this.sentRow(id))
  }

  /** Returns the last row at or before time `us`, or -1 if there is none. */
  rowAt(us: number): number {
    return searchPages(this.firstUs, this.rows, Math.floor(us) + 1, (row) => this.atUs(row)) - 1
  }

  /** A time at or shortly before the row's. Unlike `atUs`, it never recomputes a page. */
  roughUs(row: number): number {
    return this.firstUs[row >> PAGE_BITS] ?? 0
  }

  /** The position before this row. */
  positionAt(rows: number): TracePosition {
    const [notes, messages] = [this.notesFrom(rows), this.firstSentFrom(rows)]
    const values =
      messages < this.messages
        ? this.messagePages.of(messages).fields[messages & IN_PAGE]!
        : this.values.length
    return { rows, messages, notes, values, params: this.paramsFrom(notes) }
  }

  /** The ids of the messages whose end was late, and in this row or after it. */
  listLateEnds(row: number): number[] {
    return this.lateEnds.flatMap((end) => (end.row >= row ? end.id : []))
  }

  get position(): TracePosition {
    const { rows, messages, noteCount, values, noteParams } = this
    return { rows, messages, notes: noteCount, values: values.length, params: noteParams.length }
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
    fork.watchMisses()
    fork.source = this.source
    fork.reschedules = new Map(this.reschedules)
    fork.firstUs = this.firstUs.slice()
    fork.firstSentRows = this.firstSentRows.slice()
    fork.lastEndRows = this.lastEndRows.slice()
    fork.lateEnds = this.lateEnds.slice()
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
    const { messages, notes, values, params } = this.positionAt(rows)
    this.values.truncate(values)
    this.noteParams.truncate(params)
    this.notePages.truncate(notes)
    this.rowPages.truncate(rows)
    this.messagePages.truncate(messages)
    // Truncating a table may replay the old future, so the counts and the messages' ends change last.
    this.replay = null
    this.noteCount = notes
    this.messages = messages
    this.rows = rows
    this.firstUs.length = Math.ceil(rows / PAGE_ROWS)
    this.firstSentRows.length = Math.ceil(messages / PAGE_ROWS)
    this.lastEndRows.length = this.firstSentRows.length
    this.reopenMessages()
  }

  /**
   * Total size of the columns in bytes. Skips pages in `seen` and adds the rest to it, so that shared pages are counted
   * once.
   */
  bytes(seen: Set<object> = new Set()): number {
    const indexBytes = 8 * (this.firstUs.length + 2 * this.firstSentRows.length)
    const tables = Object.values(this.tables)
    return tables.reduce((sum, table) => sum + table.bytes(seen), indexBytes + this.lateBytes)
  }

  /** The size of the only part of a windowed trace that can grow with every message. */
  get lateBytes(): number {
    return this.lateEnds.length * BYTES_PER_LATE_END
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

  private ended(id: number, row: number, fate: number, fault: number): void {
    if (this.messages - id > LATE_MESSAGES) this.lateEnds.push({ id, row, fate, fault })
    else this.lastEndRows[id >> PAGE_BITS] = row
    this.writeEnd(id, row, fate, fault)
  }

  /** An evicted page gets the message's end when it is recomputed. */
  private writeEnd(id: number, row: number, fate: number, fault: number): void {
    if (!this.messagePages.has(id)) return
    const page = this.messagePages.own(id)
    page.endRow[id & IN_PAGE] = row
    page.fate[id & IN_PAGE] = fate
    page.fault[id & IN_PAGE] = fault
  }

  /** Marks the messages that ended after the last row as in flight again. */
  private reopenMessages(): void {
    const { rows, lateEnds, lastEndRows } = this
    const reopen = (id: number) => this.writeEnd(id, -1, FLYING, -1)
    for (const { id } of lateEnds.splice(firstWhere(lateEnds.length, (i) => lateEnds[i]!.row >= rows)))
      reopen(id)
    for (const [index, lastRow] of lastEndRows.entries()) {
      if (lastRow < rows) continue
      lastEndRows[index] = rows - 1
      const first = index * PAGE_ROWS
      if (!this.messagePages.has(first)) continue
      for (let id = first; id < Math.min(this.messages, first + PAGE_ROWS); id++)
        if (this.endRow(id) >= rows) reopen(id)
    }
  }

  // The window.

  private get tables(): Readonly<Record<Table, Pages<object>>> {
    const { rowPages, messagePages, notePages, values, noteParams } = this
    return {
      rows: rowPages,
      messages: messagePages,
      notes: notePages,
      values: values.pages,
      params: noteParams.pages,
    }
  }

  private watchMisses(): void {
    for (const [table, pages] of Object.entries(this.tables))
      pages.onMiss = (index) => this.recompute(table as Table, index * PAGE_ROWS)
  }

  private beginRowPage(atUs: number): void {
    this.firstUs.push(atUs)
    this.evict()
  }

  private evict(): void {
    if (this.source === null) return
    for (const pages of Object.values(this.tables)) pages.evictTo(this.source.windowRows / this.rows)
  }

  /** Replays until the page that begins at `first` is back. The pages on the way are kept too, as readers stay close. */
  private recompute(table: Table, first: number): void {
    const replay = this.replayBefore(table, first)
    const { trace } = replay
    while (!this.tables[table].has(first)) {
      if (trace.rows >= this.rows) fail(`the replay ended without entry ${first} of the ${table}`)
      this.evict()
      for (let left = Math.min(PAGE_ROWS, this.rows - trace.rows); left > 0; left--) replay.step()
      this.adopt(replay)
    }
  }

  private replayBefore(table: Table, first: number): Replay {
    const source = this.source ?? fail('a trace without a source has no evicted pages')
    const start = source.findStart((position) => position[table] <= first)
    const { replay } = this
    if (replay !== null && replay.trace.rows >= start.rows && replay.start[table] <= first) {
      const { position, tables } = replay.trace
      if (position[table] <= first || tables[table].has(first)) return replay
    }
    const trace = this.continuationAt(start)
    this.replay = { start, trace, step: source.replay(start, trace) }
    return this.replay
  }

  /** An empty trace that records from this position on. */
  private continuationAt({ rows, messages, notes, values, params }: TracePosition): Trace {
    const trace = new Trace(this.nodeIds)
    const { texts, shapes } = this
    Object.assign(trace, { texts, shapes, rows, messages, noteCount: notes })
    trace.values = new Scalars(texts)
    trace.noteParams = new Scalars(texts)
    trace.values.startAt(values)
    trace.noteParams.startAt(params)
    return trace
  }

  private adopt({ start, trace }: Replay): void {
    const { position, tables } = trace
    const isFinal = (index: number) => (this.lastEndRows[index] ?? -1) < trace.rows
    for (const table of ['rows', 'notes', 'values', 'params'] as const)
      this.tables[table].adopt(tables[table], start[table], position[table])
    const adopted = this.messagePages.adopt(trace.messagePages, start.messages, trace.messages, isFinal)
    if (adopted.length === 0) return
    for (const { id, row, fate, fault } of this.lateEnds)
      if (adopted.includes(id >> PAGE_BITS)) this.writeEnd(id, row, fate, fault)
  }
}

function isMessageRow(kind: number): boolean {
  return kind === ROW_DELIVER || kind === ROW_LOST
}

/** The first of `count` entries whose key is at least `key`. `firstKeys` holds the key of each page's first entry. */
function searchPages(
  firstKeys: readonly number[],
  count: number,
  key: number,
  keyOf: (i: number) => number,
): number {
  const pages = firstWhere(firstKeys.length, (index) => firstKeys[index]! >= key)
  if (pages === 0) return 0
  const first = (pages - 1) * PAGE_ROWS
  return first + firstWhere(Math.min(PAGE_ROWS, count - first), (i) => keyOf(first + i) >= key)
}
