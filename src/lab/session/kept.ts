// What outlives the worker that holds a run, and the page: all that a person did in a session, and where they stood. It is
// plain data, taken from what the page was told last.

import type { Playhead } from '../run/timeline/seek.ts'
import type { Against } from './comparison.ts'
import type { PredictionChoice } from './prediction.ts'
import type { LabState } from './state.ts'
import type { Tree } from './tree.ts'

export interface Kept {
  readonly tree: Tree
  readonly playhead: Playhead
  /** The latest moment that was looked at in the run on show. */
  readonly seenUs: number
  /** What was said to the story's question; null while it is open. */
  readonly prediction: PredictionChoice | null
  readonly against: Against | null
  /** Whose view was on. */
  readonly seenBy: string | null
}

/** Null before anything was opened. */
export function keptOf({ tree, frame, branches, prediction, compare, seen }: LabState): Kept | null {
  if (tree === null) return null
  const isAnswered = prediction !== null && (prediction.chosen !== null || prediction.skipped)
  return {
    tree,
    playhead: { row: frame.row, us: frame.atUs },
    seenUs: branches.find(({ isCurrent }) => isCurrent)?.seenUs ?? 0,
    prediction: isAnswered ? { chosen: prediction.chosen, skipped: prediction.skipped } : null,
    against: compare?.against ?? null,
    seenBy: seen?.node ?? null,
  }
}
