// Aggregates messages that are too dense to draw individually, by pixel column and lane pair. Near-vertical messages
// merge into one stroke per column and lane gap. Slanted messages form one ribbon per lane pair. Lost messages are
// always marked separately.

import type { Layout } from './layout.ts'
import type { Model } from './model.ts'
import type { Scale } from './scale.ts'
import {
  FULL_DISTANCE,
  HEARTBEAT_OFFSET,
  LOST,
  LOST_DISTANCE_OFFSET,
  ORDINARY_OFFSET,
  type Pair,
  PER_PAIR,
} from './tallies.ts'

const HUES = 5
/** The weight of a heartbeat relative to other messages. */
const HEARTBEAT_WEIGHT = 0.35
/** The X markers of lost messages are merged if they fall in the same grid cell. This is the cell size in pixels. */
const CROSS_CELL_PX = 6

/**
 * Vertical strokes between adjacent lanes. `spaces` is the number of gaps between lanes. `strength` holds the messages
 * per pixel for each column and gap.
 */
export interface DensityStrokes {
  readonly columnPx: number
  /** Left edge of the first column. */
  readonly x: number
  readonly columns: number
  readonly spaces: number
  /** Indexed by `column * spaces + space`. */
  readonly strength: Float32Array
  readonly hue: Uint8Array
}

/** A slanted band, one column wide, from one lane to another. */
export interface Ribbon {
  readonly x: number
  readonly w: number
  /** The horizontal offset in pixels from send to arrival. */
  readonly slant: number
  readonly y1: number
  readonly y2: number
  readonly hue: number
  readonly strength: number
}

export interface Aggregates {
  readonly ink: DensityStrokes | null
  readonly ribbons: readonly Ribbon[]
  readonly crosses: readonly { readonly x: number; readonly y: number }[]
  /** The range [from, to) of the model's message list that is aggregated here instead of drawn individually. */
  readonly from: number
  readonly to: number
  /** The number of messages in each column. */
  readonly counts: Uint32Array
  readonly columnPx: number
  readonly x: number
}

/**
 * Divides the diagram into columns that are `columnPx` pixels wide. The columns are aligned to the run rather than the
 * viewport, so that their boundaries stay fixed when panning.
 */
export interface Columns {
  readonly columnPx: number
  readonly x: number
  /** The index of each column's first message, plus a final entry for the end. */
  readonly places: Int32Array
}

export function columnsOf(scale: Scale, columnPx: number, placeFrom: (row: number) => number): Columns {
  const unit = scale.perPx * columnPx
  const first = Math.floor(scale.span.from / unit)
  const x = (first * unit - scale.span.from) / scale.perPx
  const count = Math.ceil((scale.width - x) / columnPx)
  const places = new Int32Array(count + 1)
  for (let c = 0; c <= count; c++) places[c] = placeFrom(scale.rowFrom(x + c * columnPx))
  return { columnPx, x, places }
}

/**
 * Caches the previous frame's counts. Panning exposes only a few new columns, so the counts of the other columns are
 * reused.
 */
const lastCounted = new WeakMap<Model, Counter>()

/**
 * Aggregates messages by pixel column. `slantPx` is the horizontal distance from a message's send to its arrival. If it
 * is below `uprightPx`, messages are drawn vertically.
 */
export function aggregate(
  model: Model,
  layout: Layout,
  columns: Columns,
  slantPx: number,
  uprightPx: number,
): Aggregates {
  const { columnPx, x, places } = columns
  const count = places.length - 1
  const isUpright = slantPx < uprightPx
  const counter = new Counter(model, layout, columns, isUpright ? 0 : slantPx)
  counter.addAll(isUpright ? lastCounted.get(model) : undefined)
  if (isUpright) lastCounted.set(model, counter)
  return {
    ink: isUpright ? counter.inked() : null,
    ribbons: counter.ribbons,
    crosses: counter.crosses,
    from: places[0]!,
    to: places[count]!,
    counts: counter.counts,
    columnPx,
    x,
  }
}

class Counter {
  readonly ribbons: Ribbon[] = []
  readonly crosses: { x: number; y: number }[] = []
  readonly counts: Uint32Array
  private readonly model: Model
  private readonly layout: Layout
  private readonly columns: Columns
  private readonly slantPx: number
  private readonly spaces: number
  private readonly tally: Uint32Array
  /** Indexed by `(column * spaces + space) * HUES + hue`. */
  private readonly weights: Float32Array
  private readonly orderOf: readonly number[]
  private readonly crossed = new Set<number>()
  /**
   * For each column, the lane pairs with lost messages, and the average fraction of the path that those messages
   * traveled.
   */
  private readonly losses: { readonly pair: Pair; readonly share: number }[][] = []

  constructor(model: Model, layout: Layout, columns: Columns, slantPx: number) {
    this.model = model
    this.layout = layout
    this.columns = columns
    this.slantPx = slantPx
    const count = columns.places.length - 1
    this.spaces = Math.max(0, layout.lanes.length - 1)
    this.tally = new Uint32Array(model.tallies.width)
    this.counts = new Uint32Array(count)
    this.weights = new Float32Array(slantPx > 0 ? 0 : count * this.spaces * HUES)
    this.orderOf = model.columns.nodes.map((_, lane) => layout.lanes.findIndex((row) => row.lane === lane))
  }

  addAll(before: Counter | undefined): void {
    const { places } = this.columns
    const known = before?.columns.places ?? new Int32Array()
    let old = 0
    for (let column = 0; column < places.length - 1; column++) {
      const from = places[column]!
      const to = places[column + 1]!
      this.losses.push([])
      if (from === to) continue
      while (old + 1 < known.length && known[old + 1]! <= from) old++
      if (before !== undefined && known[old] === from && known[old + 1] === to)
        this.takeOver(column, before, old)
      else this.add(column, from, to)
      this.counts[column] = to - from
      for (const { pair, share } of this.losses[column]!) this.addCross(column, pair, share)
    }
  }

  private takeOver(column: number, before: Counter, old: number): void {
    const size = this.spaces * HUES
    for (let i = 0; i < size; i++) this.weights[column * size + i] = before.weights[old * size + i]!
    this.losses[column] = before.losses[old]!
  }

  private add(column: number, from: number, to: number): void {
    const { tallies } = this.model
    tallies.between(from, to, this.tally)
    for (let p = 0; p < tallies.pairs.length; p++) this.addPair(column, tallies.pairs[p]!, p * PER_PAIR)
  }

  private addPair(column: number, pair: Pair, at: number): void {
    const { tally } = this
    let total = 0
    for (let hue = 0; hue < HUES; hue++) {
      const weight =
        tally[at + ORDINARY_OFFSET + hue]! + tally[at + HEARTBEAT_OFFSET + hue]! * HEARTBEAT_WEIGHT
      if (weight === 0) continue
      total += weight
      if (this.slantPx === 0) this.addInk(column, pair, hue, weight)
    }
    if (total === 0) return
    if (this.slantPx > 0) this.addRibbon(column, pair, at, total)
    if (tally[at + LOST]! > 0)
      this.losses[column]!.push({
        pair,
        share: tally[at + LOST_DISTANCE_OFFSET]! / FULL_DISTANCE / tally[at + LOST]!,
      })
  }

  private addInk(column: number, { from, to }: Pair, hue: number, weight: number): void {
    const [a, b] = [this.orderOf[from]!, this.orderOf[to]!]
    for (let space = Math.min(a, b); space < Math.max(a, b); space++)
      this.weights[(column * this.spaces + space) * HUES + hue]! += weight
  }

  private addRibbon(column: number, { from, to }: Pair, at: number, total: number): void {
    const { x, columnPx } = this.columns
    const { yOf } = this.layout
    let hue = 0
    const weightOf = (h: number) =>
      this.tally[at + ORDINARY_OFFSET + h]! + this.tally[at + HEARTBEAT_OFFSET + h]! * HEARTBEAT_WEIGHT
    for (let h = 1; h < HUES; h++) if (weightOf(h) > weightOf(hue)) hue = h
    this.ribbons.push({
      x: x + column * columnPx,
      w: columnPx,
      slant: this.slantPx,
      y1: yOf[from]!,
      y2: yOf[to]!,
      hue,
      strength: total / columnPx,
    })
  }

  private addCross(column: number, { from, to }: Pair, share: number): void {
    const { x, columnPx } = this.columns
    const { yOf } = this.layout
    const at = {
      x: x + (column + 0.5) * columnPx + this.slantPx * share,
      y: yOf[from]! + (yOf[to]! - yOf[from]!) * share,
    }
    const cell = Math.floor(at.x / CROSS_CELL_PX) * 4096 + Math.floor(at.y / CROSS_CELL_PX)
    if (this.crossed.has(cell)) return
    this.crossed.add(cell)
    this.crosses.push(at)
  }

  /** Returns the strokes, each in the dominant hue of its messages. */
  inked(): DensityStrokes {
    const { columnPx, x, places } = this.columns
    const [columns, spaces] = [places.length - 1, this.spaces]
    const strength = new Float32Array(columns * spaces)
    const hue = new Uint8Array(columns * spaces)
    for (let i = 0; i < strength.length; i++) {
      let total = 0
      let best = 0
      for (let h = 0; h < HUES; h++) {
        const weight = this.weights[i * HUES + h]!
        total += weight
        if (weight > this.weights[i * HUES + best]!) best = h
      }
      strength[i] = total / columnPx
      hue[i] = best
    }
    return { columnPx, x, columns, spaces, strength, hue }
  }
}
