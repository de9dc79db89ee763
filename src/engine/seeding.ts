// Seeds each random stream from a hash of the run's seed and the stream's name, so that streams with similar names are
// independent. Random stream version 1 uses the hash built into seedrandom's Alea, which is nearly linear in the last
// characters of the name.

import alea from 'seedrandom/lib/alea.js'
import type { DiceVersion } from './dice.ts'

/** The state of an Alea generator. */
export interface StreamState {
  readonly c: number
  readonly s0: number
  readonly s1: number
  readonly s2: number
}

/** Returns the initial state of the named stream. */
export type Seeding = (name: string) => StreamState

export function seedingOf(dice: DiceVersion, seed: string): Seeding {
  if (dice === 1) return (name) => alea(`${seed}|${name}`, { state: true }).state()
  const words = hash(seed, START)
  return (name) => {
    const [s0, s1, s2] = hash(name, words)
    return { c: 1, s0: toUnit(s0), s1: toUnit(s1), s2: toUnit(s2) }
  }
}

type Words = readonly [number, number, number, number]

const START: Words = [0x243f6a88, 0x85a308d3, 0x13198a2e, 0x03707344]

/** A 128-bit hash in which every bit depends on every character of `text` and every bit of `from`. */
function hash(text: string, from: Words): Words {
  let [a, b, c, d] = from
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    a = b ^ Math.imul(a ^ unit, 0x239b961b)
    b = c ^ Math.imul(b ^ unit, 0xab0e9789)
    c = d ^ Math.imul(c ^ unit, 0x38b34ae5)
    d = a ^ Math.imul(d ^ unit, 0xa1e38b93)
  }
  const [e, f, g, h] = spread(a, b, c, d).map(scramble) as unknown as Words
  return spread(e, f, g, h)
}

/** Mixes each 32-bit word with the other three. The mixing is invertible, so no entropy is lost. */
function spread(a: number, b: number, c: number, d: number): Words {
  const sum = (a + b + c + d) | 0
  return [sum, (b + sum) | 0, (c + sum) | 0, (d + sum) | 0]
}

/** Spreads every bit of a word over the whole word (Wellons' lowbias32). */
function scramble(word: number): number {
  const once = Math.imul(word ^ (word >>> 16), 0x7feb352d)
  const twice = Math.imul(once ^ (once >>> 15), 0x846ca68b)
  return twice ^ (twice >>> 16)
}

function toUnit(word: number): number {
  return (word >>> 0) * TWO_TO_MINUS_32
}

export const TWO_TO_MINUS_32 = 2.3283064365386963e-10
