// The session state that survives a worker restart or a page reload: the user's actions and position. It is plain data,
// extracted from the latest `LabState`.

import type { Playhead } from '../run/timeline/seek.ts'
import type { ComparisonTarget } from './comparison.ts'
import type { PredictionChoice } from './prediction.ts'
import type { LabState } from './state.ts'
import type { Tree } from './tree.ts'

export interface StoredSession {
  readonly tree: Tree
  readonly playhead: Playhead
  /** The latest time that the user has viewed in the current branch. */
  readonly seenUs: number
  /** The user's answer to the story's question, or null while it is unanswered. */
  readonly prediction: PredictionChoice | null
  readonly against: ComparisonTarget | null
  /** The node whose local view was shown, or null for the global view. */
  readonly seenBy: string | null
}

/** Extracts the state to store. Returns null if no run has been opened yet. */
export function toStoredSession({
  tree,
  frame,
  branches,
  prediction,
  compare,
  seen,
}: LabState): StoredSession | null {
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
