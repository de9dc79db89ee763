// Tells the player's own attempt at a puzzle from one that a link brought.

import type { RunDocument } from '../../../document/document.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import { groupMoves } from '../../run/document/moves.ts'
import { measureUsage } from './allowance.ts'
import type { Puzzle, Run } from './puzzle.ts'

/** True if the player's edits lead to the current run from the puzzle's start, so that every move is theirs. */
export function isOwnAttempt(
  { place }: Run,
  { practice, start }: Puzzle,
  lineage: readonly RunDocument[],
): boolean {
  const isStart = (document: RunDocument): boolean => isSameJson(listChanges(document), listChanges(start))
  // In manual mode, a move after rewinding replaces all later ones in the same edit.
  const isFirstMove = (document: RunDocument): boolean =>
    practice.isManual === true &&
    groupMoves(measureUsage(practice.allowed, start, document, place.scenario).mine).length === 1
  return lineage.some(isStart) || lineage.slice(0, -1).some(isFirstMove)
}

function listChanges({ added, planned, disabled, settings, broken }: RunDocument): readonly unknown[] {
  return [added, planned, disabled, settings, broken]
}
