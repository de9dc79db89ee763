// Whether somebody has just played a story to its end, and what became of their prediction.

import type { LabState } from '../../../lab/session/state.ts'
import type { Outcome } from './progress.ts'

/** null for who has not answered a question on the way: they came by a link. The run with a change is no story of its own. */
export function outcomeOf({ run, prediction, isContrast, isOwnStory }: LabState): Outcome | null {
  if (isContrast || isOwnStory) return null
  if (run.predict === null || prediction?.skipped) return 'played'
  if (prediction === null || prediction.chosen === null) return null
  return prediction.chosen === prediction.answer ? 'right' : 'wrong'
}
