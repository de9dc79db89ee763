// A puzzle's progress at the playhead. The lab knows the outcome of the whole run, but the user sees only what has happened
// so far.

import type { PartPicture } from '../../../lab/session/practice/picture.ts'

export function findUnmetPart(parts: readonly PartPicture[], row: number): PartPicture | undefined {
  return parts.find(({ met }) => met === null || met.row > row)
}

/** The row of the next event that meets a part of the goal, or null if none does. */
export function findNextStop(parts: readonly PartPicture[], row: number): number | null {
  const rows = parts.flatMap(({ met }) => (met !== null && met.row > row ? [met.row] : []))
  return rows.length === 0 ? null : Math.min(...rows)
}
