// Binary search in sorted columns.

import { firstWhere } from '../../../kit/util/firstWhere.ts'

interface Sorted {
  readonly [index: number]: number
}

/** Returns the first index in [from, to) whose value is at least `value`, or `to` if there is none. */
export function firstAtLeast(column: Sorted, value: number, from: number, to: number): number {
  return from + firstWhere(to - from, (place) => column[from + place]! >= value)
}
