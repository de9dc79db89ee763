// A prediction asked of the person: what they chose, what of it is shown, and how far the run may be known meanwhile.

import type { Horizon } from '../run/diagram/known.ts'
import type { Recording } from '../run/recording/recording.ts'
import type { Playhead } from '../run/timeline/seek.ts'
import type { LabState } from './state.ts'

export interface PredictionChoice {
  readonly chosen: number | null
  readonly skipped: boolean
}

export const UNASKED: PredictionChoice = { chosen: null, skipped: false }
export const SKIPPED: PredictionChoice = { chosen: null, skipped: true }

/** What was said to a story's question. */
export function chosen(choice: number | 'skip', { telling, place }: Recording): PredictionChoice {
  const predict = telling.predict ?? place.scenario.predict
  const isOption = choice !== 'skip' && predict?.options[choice] !== undefined
  return isOption ? { chosen: choice, skipped: false } : SKIPPED
}

/** Whoever practises is not asked what to expect; what was said to the story stays. */
export function settled(prediction: PredictionChoice): PredictionChoice {
  return prediction === UNASKED ? SKIPPED : prediction
}

/** null for a run that asks for none. */
export function predictionState(
  { chosen, skipped }: PredictionChoice,
  { telling }: Recording,
): LabState['prediction'] {
  if (telling.predict === null) return null
  const isOpen = chosen === null && !skipped
  const feedback = chosen === null ? null : (telling.feedback[chosen] ?? null)
  const answer = isOpen || telling.answer < 0 ? null : telling.answer
  const answerRow = chosen === null ? undefined : telling.findAnswerRow?.()
  return { chosen, skipped, feedback, answer, ...(answerRow !== undefined && { answerRow }) }
}

/** The row of the question that one would go past without having been asked; null if there is none. */
export function questionBetween(
  prediction: PredictionChoice,
  { telling: { predict } }: Recording,
  from: Playhead,
  to: Playhead,
): number | null {
  if (predict === null || prediction !== UNASKED) return null
  return from.row < predict.row && to.row > predict.row ? predict.row : null
}

/** Until it is answered, nothing behind the question may be known. */
export function horizonOf(
  { chosen, skipped }: PredictionChoice,
  { telling: { predict }, timeline: { rows, endUs } }: Recording,
  { row, us }: Playhead,
): Horizon {
  if (predict === null || chosen !== null || skipped) return { rows, us: endUs }
  return { rows: Math.max(row, predict.row) + 1, us: Math.max(us, predict.atUs) }
}
