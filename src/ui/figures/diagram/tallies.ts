// Counts the messages in any index range by sender, receiver, hue and outcome (such as lost). Prefix sums are stored at
// every 64th message, so a query takes constant time for any range.

import type { RunColumns } from '../../../lab/run/diagram/columns.ts'
import { HEARTBEAT, LOST_IN_TRANSIT } from '../../../lab/run/diagram/part.ts'
import { lostShare } from './messageProgress.ts'

const HUES = 5
/**
 * Offsets into each lane pair's counters. The counters are: ordinary messages by hue, heartbeats by hue, lost messages,
 * and the total distance that lost messages traveled, in units of 1/255 of a path.
 */
export const ORDINARY_OFFSET = 0
export const HEARTBEAT_OFFSET = HUES
export const LOST = 2 * HUES
export const LOST_DISTANCE_OFFSET = LOST + 1
export const PER_PAIR = LOST_DISTANCE_OFFSET + 1
export const FULL_DISTANCE = 255

const BITS = 6
const BLOCK_SIZE = 1 << BITS

export interface Pair {
  readonly from: number
  readonly to: number
}

export class Tallies {
  /** The lane pairs with at least one message. */
  readonly pairs: readonly Pair[]
  private readonly columns: RunColumns
  private readonly shown: Int32Array
  private readonly pairOf: Int16Array
  private readonly lanes: number
  /** Row n holds the sums over the first 64 × n messages. */
  private readonly sums: Uint32Array

  /** Indexes the messages in `shown`. All ranges passed to this class are indexes into `shown`. */
  constructor(columns: RunColumns, shown: Int32Array) {
    this.columns = columns
    this.shown = shown
    this.lanes = columns.nodes.length
    this.pairOf = new Int16Array(this.lanes * this.lanes).fill(-1)
    this.pairs = this.findPairs()
    this.sums = this.sumUp()
  }

  /** The array length that `between` needs: PER_PAIR counters for each pair. */
  get width(): number {
    return this.pairs.length * PER_PAIR
  }

  /** Counts the messages at indexes [from, to). The counts overwrite the contents of `into`. */
  between(from: number, to: number, into: Uint32Array): void {
    const first = (from + BLOCK_SIZE - 1) >> BITS
    const last = to >> BITS
    if (first >= last) {
      into.fill(0)
      this.count(from, to, into)
      return
    }
    const { sums, width } = this
    const [low, high] = [first * width, last * width]
    for (let i = 0; i < width; i++) into[i] = sums[high + i]! - sums[low + i]!
    this.count(from, first << BITS, into)
    this.count(last << BITS, to, into)
  }

  private count(from: number, to: number, into: Uint32Array): void {
    const { messages } = this.columns
    for (let i = from; i < to; i++) {
      const id = this.shown[i]!
      const at = this.pairOf[messages.from[id]! * this.lanes + messages.to[id]!]! * PER_PAIR
      into[at + (messages.mark[id] === HEARTBEAT ? HEARTBEAT_OFFSET : ORDINARY_OFFSET) + messages.hue[id]!]!++
      if (messages.fate[id] !== LOST_IN_TRANSIT) continue
      into[at + LOST]!++
      into[at + LOST_DISTANCE_OFFSET]! += Math.round(lostShare(this.columns, id) * FULL_DISTANCE)
    }
  }

  private findPairs(): readonly Pair[] {
    const { messages } = this.columns
    const pairs: Pair[] = []
    for (const id of this.shown) {
      const key = messages.from[id]! * this.lanes + messages.to[id]!
      if (this.pairOf[key]! >= 0) continue
      this.pairOf[key] = pairs.length
      pairs.push({ from: messages.from[id]!, to: messages.to[id]! })
    }
    return pairs
  }

  private sumUp(): Uint32Array {
    const { width } = this
    const marks = this.shown.length >> BITS
    const sums = new Uint32Array((marks + 1) * width)
    for (let mark = 1; mark <= marks; mark++) {
      sums.copyWithin(mark * width, (mark - 1) * width, mark * width)
      this.count((mark - 1) << BITS, mark << BITS, sums.subarray(mark * width, (mark + 1) * width))
    }
    return sums
  }
}
