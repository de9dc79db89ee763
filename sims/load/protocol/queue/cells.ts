// Jobs of a queue that are not over, by the rules of SQS. Whoever takes a job has it alone for the visibility timeout; if it is not
// deleted by then, anybody may take it again. A job that was taken too often is set aside as a dead letter.

import { emptyFifo, type Fifo, lengthOf, push, takeOldest } from '../../parts/fifo.ts'

/** A job that is waiting or taken. Frozen: a change puts another in its place. */
export interface Cell {
  /** Its place among all jobs that the queue ever had. */
  readonly at: number
  readonly receives: number
  /** Until then it belongs to whoever took it last; 0 while anybody may take it. */
  readonly dueUs: number
  /** Who took it last; -1 for nobody. */
  readonly by: number
}

export interface Cells {
  /** By place, from `first` on; null for those that are over. */
  list: (Cell | null)[]
  first: number
  /** So many at the beginning of the list are over. */
  over: number
  /** Those that anybody may take, and those that are taken, in the order in which that ends. Some are out of date. */
  visible: Fifo<Cell>
  taken: Fifo<Cell>
  waiting: number
  inFlight: number
}

/** From here on, what is over is cut off as soon as it is the larger part. */
const MIN_CUT = 64

export function noCells(): Cells {
  return { list: [], first: 0, over: 0, visible: emptyFifo(), taken: emptyFifo(), waiting: 0, inFlight: 0 }
}

/** The next job of the queue; after a restart, one that had been taken so often before. */
export function addCell(cells: Cells, receives = 0): void {
  const cell = { at: cells.first + cells.list.length, receives, dueUs: 0, by: -1 }
  cells.list.push(null)
  show(cells, cell)
}

/** After a restart: this one was over before. */
export function skipCell(cells: Cells): void {
  cells.list.push(null)
  forget(cells)
}

export function cellAt({ list, first }: Cells, at: number): Cell | null {
  return list[at - first] ?? null
}

/** The next that anybody may take; null when there is none. It stays in its place. */
export function nextVisible(cells: Cells): Cell | null {
  const { visible } = cells
  while (lengthOf(visible) > 0) {
    const cell = visible.items[visible.head]!
    if (isSame(cellAt(cells, cell.at), cell)) return cell
    takeOldest(visible)
  }
  return null
}

/** Somebody takes the next one until `dueUs`. */
export function take(cells: Cells, dueUs: number, by: number): Cell {
  const { at, receives } = takeOldest(cells.visible)
  cells.waiting--
  return hide(cells, { at, receives: receives + 1, dueUs, by })
}

/** Whoever has it may keep it until then. False if nobody has it any more. */
export function extend(cells: Cells, at: number, dueUs: number): boolean {
  const cell = cellAt(cells, at)
  if (cell === null || cell.dueUs === 0) return false
  cells.inFlight--
  hide(cells, { ...cell, dueUs })
  return true
}

/** It is over, whoever has it now. False if it was over before. */
export function remove(cells: Cells, at: number): boolean {
  const cell = cellAt(cells, at)
  if (cell === null) return false
  if (cell.dueUs === 0) cells.waiting--
  else cells.inFlight--
  cells.list[at - cells.first] = null
  forget(cells)
  return true
}

/** The next whose time is over becomes visible again; null when there is none. */
export function expireNext(cells: Cells, nowUs: number): Cell | null {
  const dueUs = nextDueUs(cells)
  if (dueUs === null || dueUs > nowUs) return null
  const cell = takeOldest(cells.taken)
  cells.inFlight--
  show(cells, { ...cell, dueUs: 0 })
  return cell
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

function show(cells: Cells, cell: Cell): void {
  push(cells.visible, cell)
  cells.waiting++
  cells.list[cell.at - cells.first] = cell
}

/** The timeout is mostly the same for all, so it mostly belongs at the end. */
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

function forget(cells: Cells): void {
  const { list } = cells
  while (cells.over < list.length && list[cells.over] === null) cells.over++
  if (cells.over < MIN_CUT || cells.over * 2 < list.length) return
  cells.list = list.slice(cells.over)
  cells.first += cells.over
  cells.over = 0
}
