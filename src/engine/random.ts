// Named random streams, one per purpose and entity ("latency n1→n2", "election n3"). Each stream is seeded from the
// run's seed and the stream's name, so adding a fault, node or client does not shift the draws of any other stream.
//
// The generator is seedrandom's Alea. The state of all streams is stored in one table for memory locality, because a
// thousand clients have many thousands of streams.

import { type DiceVersion, LATEST_DICE } from './dice.ts'
import { type Seeding, type StreamState, seedingOf, TWO_TO_MINUS_32 } from './seeding.ts'

/** Returns the next number in [0, 1). */
export type Stream = () => number

export interface SavedStream extends StreamState {
  readonly name: string
  readonly drawn: number
}

const DRAWN = 4
const WIDTH = 5
const FIRST_STREAMS = 32

export function createStreams(
  seed: string,
  dice: DiceVersion = LATEST_DICE,
  saved: readonly SavedStream[] = [],
): Streams {
  return new Streams(seed, dice, saved)
}

export class Streams {
  readonly seed: string
  readonly dice: DiceVersion
  private readonly seeded: Seeding
  private readonly places = new Map<string, number>()
  /** Five entries per stream: the Alea generator's state (c, s0, s1, s2) and the number of draws. */
  private table = new Float64Array(FIRST_STREAMS * WIDTH)

  constructor(seed: string, dice: DiceVersion, saved: readonly SavedStream[]) {
    this.seed = seed
    this.dice = dice
    this.seeded = seedingOf(dice, seed)
    for (const stream of saved) this.add(stream.name, stream, stream.drawn)
  }

  /** Returns the named stream, which continues from its current or restored position. */
  open(name: string): Stream {
    const at = this.place(name)
    return () => this.next(at)
  }

  draw(name: string): number {
    return this.next(this.place(name))
  }

  /** Returns the named stream's handle (its table offset) for `next`, creating the stream on first use. */
  place(name: string): number {
    return this.places.get(name) ?? this.add(name, this.seeded(name), 0)
  }

  /**
   * One Alea step: multiplies s0 by a constant and adds the carry c. The integer part of the sum is the new carry, and
   * the fractional part is the result.
   */
  next(at: number): number {
    const { table } = this
    const t = 2091639 * table[at + 1]! + table[at]! * TWO_TO_MINUS_32
    const carry = t | 0
    table[at] = carry
    table[at + 1] = table[at + 2]!
    table[at + 2] = table[at + 3]!
    table[at + 3] = t - carry
    table[at + DRAWN]!++
    return t - carry
  }

  /**
   * Draws from stream `at` in lockstep with stream `ahead`. If `ahead` has made n draws, this returns the nth number of
   * `at`, skipping any earlier numbers that `at` has not drawn yet.
   */
  inStepWith(ahead: number, at: number): number {
    const { table } = this
    while (table[at + DRAWN]! < table[ahead + DRAWN]! - 1) this.next(at)
    return this.next(at)
  }

  save(): readonly SavedStream[] {
    const { table } = this
    const saved: SavedStream[] = []
    this.places.forEach((at, name) => {
      const drawn = table[at + DRAWN]!
      saved.push({ name, c: table[at]!, s0: table[at + 1]!, s1: table[at + 2]!, s2: table[at + 3]!, drawn })
    })
    return saved
  }

  private add(name: string, { c, s0, s1, s2 }: StreamState, drawn: number): number {
    const at = this.places.size * WIDTH
    if (at === this.table.length) this.table = doubled(this.table)
    this.table.set([c, s0, s1, s2, drawn], at)
    this.places.set(name, at)
    return at
  }
}

function doubled(table: Float64Array<ArrayBuffer>): Float64Array<ArrayBuffer> {
  const bigger = new Float64Array(table.length * 2)
  bigger.set(table)
  return bigger
}
