// Outcome findings specific to leaderless replication. Duplicate writes are not measured, because a retry carries the
// same version as the original write.

import { countWrongAnswers, type Findings, type OutcomeView } from '../../src/kit/index.ts'
import type { Truth } from './observer/truth.ts'

export function outcome(view: OutcomeView<Truth>): Findings {
  return { ...countWrongAnswers(view), conflictingReads: view.truth.conflictingReads }
}
