// Finds the task that a run is an attempt at, and the run that the task starts with.

import { produce } from 'immer'
import { type Place, type RunDocument, stockDocument, withoutPlayhead } from '../../../document/document.ts'
import type { PuzzleRef } from '../../../document/puzzle.ts'
import { fillCaption, momentOf } from '../../../kit/story/narration.ts'
import type { GoalPart, Practice } from '../../../kit/story/practice.ts'
import { withChange } from '../../run/document/contrast.ts'
import type { Timeline } from '../../run/timeline/timeline.ts'
import { readOwnPuzzle } from './ownPuzzle.ts'
import type { Evidence } from './picture.ts'

export const MANUAL_ID = 'manual'

export interface Run {
  readonly place: Place
  readonly document: RunDocument
  readonly timeline: Timeline
}

export interface Puzzle {
  readonly practice: Practice
  /** The run before the player's first move, with the fix if one is being tried. */
  readonly start: RunDocument
  /** False if the start of a user's puzzle is no longer the one that its author shared. */
  readonly isIntact: boolean
}

/** Returns null if `ref` names no puzzle of this scenario. */
export async function findPuzzle(run: Run, ref: PuzzleRef | undefined): Promise<Puzzle | null> {
  if (ref?.own) return readOwnPuzzle(run, ref)
  const { sim, scenario } = run.place
  const practice = (await sim.practice?.())?.find((one) => one.id === ref?.id && one.scenario === scenario.id)
  return ref && practice ? { practice, start: createStart(run.place, practice, ref), isIntact: true } : null
}

export function createStart(place: Place, practice: Practice, puzzle: PuzzleRef): RunDocument {
  const { start = {}, fromMs, isManual, fixes = [] } = practice
  const { settings = {}, restores = [] } = fixes[puzzle.fix ?? -1] ?? {}
  const atUs = fromMs * 1000
  const later = isManual ? place.scenario.interventions.filter((one) => one.atUs >= atUs) : []
  const without = [...(start.without ?? []), ...later.map(({ id }) => id)]
  const document = produce(withChange(stockDocument(place), { ...start, without }), (draft) => {
    if (isManual) draft.added.push({ id: MANUAL_ID, atUs, do: { kind: 'manual' } })
    Object.assign(draft.settings, settings)
    draft.broken = draft.broken.filter((rule) => !restores.includes(rule))
  })
  return withoutPlayhead({ ...document, puzzle: { ...puzzle, given: document.added.length } })
}

export function findEvidence(timeline: Timeline, { at, say }: Omit<GoalPart, 'missing'>): Evidence | null {
  const moment = momentOf(at(timeline.story()))
  if (moment === null) return null
  return {
    row: moment.row,
    atUs: moment.row < 0 ? 0 : timeline.trace.atUs(moment.row),
    says: fillCaption(say, moment),
  }
}
