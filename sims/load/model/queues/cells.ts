// The unfinished jobs of a queue, following the rules of SQS. A delivered job is hidden from other consumers for the
// visibility timeout, and becomes visible again unless it is deleted by then. A job that was delivered too many times
// is dead-lettered.

import { NO_FLOW } from '../requests/requestMetadata.ts'
import { emptyFifo, type Fifo, lengthOf, push, pushFront, takeOldest } from '../structures/fifo.ts'

/** A job that is waiting or in flight. Cells are frozen, so a change replaces the cell. */
export interface Cell {
  /** The job's index among all jobs that the queue has ever held. */
  readonly at: number
  readonly receives: number
  readonly leg: number
  /** The time at which the visibility timeout expires, or 0 while the job is visible. */
  readonly dueUs: number
  /** The index of the consumer that last received the job, or -1 for none. */
  readonly by: number
}

export interface Cells {
  /** Cells by job index, starting at `first`. Null for finished jobs. */
  list: (Cell | null)[]
  first: number
  /** The number of leading entries in `list` that are finished. */
  over: number
  /**
   * The visible jobs, and the in-flight jobs in order of expiry. Both queues may contain outdated cells, which are
   * skipped. Each leg has its own line of visible jobs, because legs can have different consumers.
   */
  visible: Fifo<Cell>[]
  taken: Fifo<Cell>
  waiting: number
  inFlight: number
}

/** The finished prefix is dropped once it has this many entries and is at least half of the list. */
const MIN_COMPACTION_SLOTS = 64

export function noCells(): Cells {
  return { list: [], first: 0, over: 0, visible: [emptyFifo()], taken: emptyFifo(), waiting: 0, inFlight: 0 }
}

/**
 * Appends a visible job. After a restart, `receives` is the number of times that the job was delivered before the
 * restart.
 */
export function addCell(cells: Cells, receives = 0, leg = NO_FLOW): void {
  const cell = { at: cells.first + cells.list.length, receives, leg, dueUs: 0, by: -1 }
  cells.list.push(null)
  show(cells, cell)
}

/** After a restart, skips the index of a job that was already finished. */
export function skipCell(cells: Cells): void {
  cells.list.push(null)
  dropFinishedPrefix(cells)
}

export function cellAt({ list, first }: Cells, at: number): Cell | null {
  return list[at - first] ?? null
}

/** The oldest job at the head of a line that `isWanted` accepts, without removing it, or null if there is none. */
export function nextVisible(cells: Cells, isWanted = (_: Cell) => true): Cell | null {
  let next: Cell | null = null
  for (const line of cells.visible) {
    const cell = headOf(cells, line)
    if (cell !== null && (next === null || cell.at < next.at) && isWanted(cell)) next = cell
  }
  return next
}

function lineOf({ visible }: Cells, leg: number): Fifo<Cell> {
  while (visible.length <= leg - NO_FLOW) visible.push(emptyFifo())
  return visible[leg - NO_FLOW]!
}

function headOf(cells: Cells, visible: Fifo<Cell>): Cell | null {
  while (lengthOf(visible) > 0) {
    const cell = visible.items[visible.head]!
    if (isSame(cellAt(cells, cell.at), cell)) return cell
    takeOldest(visible)
  }
  return null
}

/** Delivers the leg's next visible job to consumer `by` and hides it until `dueUs`. */
export function take(cells: Cells, dueUs: number, by: number, leg = NO_FLOW): Cell {
  const { at, receives } = takeOldest(lineOf(cells, leg))
  cells.waiting--
  return hide(cells, { at, receives: receives + 1, leg, dueUs, by })
}

/** Extends a job's visibility timeout to `dueUs`. Returns false if the job is not in flight. */
export function extend(cells: Cells, at: number, dueUs: number): boolean {
  const cell = cellAt(cells, at)
  if (cell === null || cell.dueUs === 0) return false
  cells.inFlight--
  hide(cells, { ...cell, dueUs })
  return true
}

/** Removes a job, whether it is visible or in flight. Returns false if it was already removed. */
export function remove(cells: Cells, at: number): boolean {
  const cell = cellAt(cells, at)
  if (cell === null) return false
  if (cell.dueUs === 0) cells.waiting--
  else cells.inFlight--
  cells.list[at - cells.first] = null
  dropFinishedPrefix(cells)
  return true
}

/**
 * Makes the next job whose visibility timeout has expired visible again and returns it. Returns null if there is none.
 */
export function expireNext(cells: Cells, nowUs: number): Cell | null {
  const dueUs = nextDueUs(cells)
  if (dueUs === null || dueUs > nowUs) return null
  const cell = takeOldest(cells.taken)
  cells.inFlight--
  show(cells, { ...cell, dueUs: 0 })
  return cell
}

/** Returns a consumer's jobs in flight to the front of their lines, oldest first. */
export function requeueJobsOf(cells: Cells, consumer: number): Cell[] {
  const held = cells.list.filter(
    (cell): cell is Cell => cell !== null && cell.dueUs > 0 && cell.by === consumer,
  )
  for (const cell of held.toReversed()) {
    cells.inFlight--
    show(cells, { ...cell, dueUs: 0 }, pushFront)
  }
  return held
}

/** When the next visibility timeout expires; null if no job is in flight. */
export function nextDueUs(cells: Cells): number | null {
  const { taken } = cells
  while (lengthOf(taken) > 0) {
    const cell = taken.items[taken.head]!
    if (isSame(cellAt(cells, cell.at), cell)) return cell.dueUs
    takeOldest(taken)
  }
  return null
}

function isSame(now: Cell | null, then: Cell): boolean {
  return now !== null && now.receives === then.receives && now.dueUs === then.dueUs
}

function show(cells: Cells, cell: Cell, insert: typeof push = push): void {
  insert(lineOf(cells, cell.leg), cell)
  cells.waiting++
  cells.list[cell.at - cells.first] = cell
}

/**
 * Inserts the job into the in-flight queue, which is sorted by expiry time. Most jobs have the same timeout, so the
 * search starts at the end.
 */
function hide(cells: Cells, cell: Cell): Cell {
  const { taken } = cells
  push(taken, cell)
  const { items, head } = taken
  for (let i = items.length - 1; i > head && items[i - 1]!.dueUs > cell.dueUs; i--) {
    items[i] = items[i - 1]!
    items[i - 1] = cell
  }
  cells.inFlight++
  cells.list[cell.at - cells.first] = cell
  return cell
}

function dropFinishedPrefix(cells: Cells): void {
  const { list } = cells
  while (cells.over < list.length && list[cells.over] === null) cells.over++
  if (cells.over < MIN_COMPACTION_SLOTS || cells.over * 2 < list.length) return
  cells.list = list.slice(cells.over)
  cells.first += cells.over
  cells.over = 0
}
