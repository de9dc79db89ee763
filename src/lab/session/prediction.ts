// State of the story's prediction question: the user's answer, the feedback, and how much of the run may be revealed
// until the user answers.

import type { Horizon } from '../run/diagram/visibleRun.ts'
import type { Recording } from '../run/recording/recording.ts'
import type { Playhead } from '../run/timeline/seek.ts'
import type { LabState } from './state.ts'

export interface PredictionChoice {
  readonly chosen: number | null
  readonly skipped: boolean
}

export const UNANSWERED: PredictionChoice = { chosen: null, skipped: false }
export const SKIPPED: PredictionChoice = { chosen: null, skipped: true }

/** Converts the user's choice to a prediction. An invalid option counts as skipped. */
export function toPredictionChoice(choice: number | 'skip', { telling, place }: Recording): PredictionChoice {
  const predict = telling.predict ?? place.scenario.predict
  const isOption = choice !== 'skip' && predict?.options[choice] !== undefined
  return isOption ? { chosen: choice, skipped: false } : SKIPPED
}

/** Marks an unanswered question as skipped, as when a practice task starts. An existing answer is preserved. */
export function skipIfUnanswered(prediction: PredictionChoice): PredictionChoice {
  return prediction === UNANSWERED ? SKIPPED : prediction
}

/** Returns null if the run has no prediction question. */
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

/**
 * If seeking from `from` to `to` would skip an unanswered question, returns that question's row. Otherwise returns
 * null.
 */
export function questionBetween(
  prediction: PredictionChoice,
  { telling: { predict } }: Recording,
  from: Playhead,
  to: Playhead,
): number | null {
  if (predict === null || prediction !== UNANSWERED) return null
  return from.row < predict.row && to.row > predict.row ? predict.row : null
}

/**
 * Returns how much of the run may be shown. While the question is unanswered, the run is shown only up to the question
 * or the playhead, whichever is later.
 */
export function horizonOf(
  { chosen, skipped }: PredictionChoice,
  { telling: { predict }, timeline: { rows, endUs } }: Recording,
  { row, us }: Playhead,
): Horizon {
  if (predict === null || chosen !== null || skipped) return { rows, us: endUs }
  return { rows: Math.max(row, predict.row) + 1, us: Math.max(us, predict.atUs) }
}
