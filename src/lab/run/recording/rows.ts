// Lookups over the rows of a recorded run.

import type { Trace } from '../../../engine/trace.ts'
import type { Landmark, RunInfo } from '../frame.ts'

/** Maps each row to its landmark kind. A story step has lower priority than any other landmark on the same row. */
export function landmarkByRow(landmarks: RunInfo['landmarks']): Map<number, Landmark['kind']> {
  const marks = new Map<number, Landmark['kind']>()
  for (const { row, kind } of landmarks) if (kind !== 'beat' || !marks.has(row)) marks.set(row, kind)
  return marks
}

/** Counts the rows before the time of a change, or all rows if `changeUs` is null. */
export function rowsBefore(trace: Trace, changeUs: number | null): number {
  return changeUs === null ? trace.rows : trace.rowAt(changeUs - 1) + 1
}
