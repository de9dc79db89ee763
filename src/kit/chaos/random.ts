// Seeded random numbers for choices made before a run starts: its faults, settings and topology.

import { createStreams } from '../../engine/random.ts'

export interface RandomSource {
  unit(): number
  integer(min: number, max: number): number
  pick<T>(from: readonly T[]): T
}

export function createRandomSource(seed: string, stream: string): RandomSource {
  const draw = createStreams(seed).open(stream)
  const integer = (min: number, max: number) => min + Math.floor(draw() * (max - min + 1))
  return { unit: draw, integer, pick: (from) => from[integer(0, from.length - 1)]! }
}

/** Picks one item using the named random stream. Returns undefined if the list is empty. */
export function drawOne<T>(seed: string, stream: string, offered: readonly T[]): T | undefined {
  return offered[Math.floor(createStreams(seed).draw(stream) * offered.length)]
}

/** Picks `count` different items, and keeps their order. */
export function pickSome<T>(random: RandomSource, from: readonly T[], count: number): T[] {
  const rest = [...from]
  while (rest.length > count) rest.splice(random.integer(0, rest.length - 1), 1)
  return rest
}
