// Outcome findings specific to Raft.

import { countWrongAnswers, type Findings, incidentsAt, type OutcomeView } from '../../src/kit/index.ts'
import type { Truth } from './observer/truth.ts'

export function outcome(view: OutcomeView<Truth>): Findings {
  return { ...countWrongAnswers(view), duplicateWrites: incidentsAt(Object.values(view.truth.duplicates)) }
}
