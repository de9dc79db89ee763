// Chance comes from named streams, one per purpose and entity ("latency n1→n2", "election n3"). Each is seeded by
// the run's seed and its own name, so one more fault, node or client shifts no other stream's draws.
//
// The numbers of a stream stand in one table with those of all others, and are moved on there as seedrandom's alea
// does it. A thousand clients have many thousands of streams: each on its own is far from all the rest in memory.

import { type DiceVersion, LATEST_DICE } from './dice.ts'
import { type Seeding, type StreamState, seedingOf, TWO_TO_MINUS_32 } from './seeding.ts'

/** Gives the next number in [0, 1). */
export type Stream = () => number

export interface SavedStream extends StreamState {
  readonly name: string
  /** How many numbers it has given. */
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
  /** c, s0, s1, s2 and the number of draws of every stream. */
  private table = new Float64Array(FIRST_STREAMS * WIDTH)

  constructor(seed: string, dice: DiceVersion, saved: readonly SavedStream[]) {
    this.seed = seed
    this.dice = dice
    this.seeded = seedingOf(dice, seed)
    for (const stream of saved) this.add(stream.name, stream, stream.drawn)
  }

  /** The stream of that name; opened at its start, or where it was restored to. */
  open(name: string): Stream {
    const at = this.place(name)
    return () => this.next(at)
  }

  draw(name: string): number {
    return this.next(this.place(name))
  }

  /** The place of that stream, for `next`. */
  place(name: string): number {
    return this.places.get(name) ?? this.add(name, this.seeded(name), 0)
  }

  /** Alea: s0 is multiplied, the carry c added, and what is whole in that is carried on. */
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

  /** The nth number of a stream, where the one at `ahead` has just given its nth. Those in between are skipped. */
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
