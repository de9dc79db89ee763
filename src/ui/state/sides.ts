// The two runs of a comparison, for whatever reads the side that the user points at, or both.

import type { Frame } from '../../lab/run/frame.ts'
import type { LabState } from '../../lab/session/state.ts'

type Sides = Pick<LabState, 'frame' | 'compare'>

export function frameOfSide({ frame, compare }: Sides, isCompared = false): Frame {
  return isCompared && compare ? compare.frame : frame
}

/** Whether the user's actions hit a second run too. A branch keeps its own faults. */
export function sharesActions({ compare }: Sides): boolean {
  return compare !== null && !('branch' in compare.against)
}

/** The frames of the runs that an action hits. A trigger can leave them with different faults. */
export function listAffectedFrames(state: Sides): Frame[] {
  return sharesActions(state) ? [state.frame, state.compare!.frame] : [state.frame]
}
