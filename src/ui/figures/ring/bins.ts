// Bins the ring or ruler by pixel, so that sub-pixel detail is aggregated instead of dropped.

import { CIRCLE } from './arcs.ts'

/** Adds the range's fractional coverage to each bin that it overlaps. */
export function addCoverage(pieces: Float32Array, from: number, until: number): void {
  const perPiece = pieces.length / CIRCLE
  const [first, end] = [from * perPiece, until * perPiece]
  for (let piece = Math.floor(first); piece < end; piece++)
    pieces[piece]! += Math.min(end, piece + 1) - Math.max(first, piece)
}

/** Counts the positions in each of `pieces` equal bins. */
export function histogramOf(pieces: number, places: ArrayLike<number>): Uint32Array {
  const counts = new Uint32Array(pieces)
  const perPiece = pieces / CIRCLE
  for (let i = 0; i < places.length; i++) counts[Math.floor(places[i]! * perPiece)]!++
  return counts
}

/** Returns the largest count, or at least 1 so that it is safe to divide by. */
export function maxCountOf(counts: ArrayLike<number>): number {
  let largest = 1
  for (let i = 0; i < counts.length; i++) largest = Math.max(largest, counts[i]!)
  return largest
}
