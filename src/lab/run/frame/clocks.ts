// Extracts the logical clock labels for a range of rows from the system's retained notes.

import type { ClockPicture } from '../../../kit/pictures/clockPicture.ts'
import type { RetainedNote, Sim } from '../../../kit/system/sim.ts'
import { firstWhere } from '../../../kit/util/firstWhere.ts'

/** Returns the clock labels from `fromRow` up to, but not including, `toRow`. */
export function clocksBetween(
  { clockLabel }: Pick<Sim, 'clockLabel'>,
  notes: readonly RetainedNote[],
  fromRow: number,
  toRow: number,
): ClockPicture[] {
  if (clockLabel === undefined) return []
  const indexOf = (row: number) => firstWhere(notes.length, (i) => notes[i]!.row >= row)
  return notes.slice(indexOf(fromRow), indexOf(toRow)).flatMap(({ row, atUs, node, code, params }) => {
    const label = clockLabel(code, params)
    return label === null ? [] : [{ row, atUs, node, ...label }]
  })
}
