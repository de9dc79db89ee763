// Records a story as completed. This component is rendered at the story's last step.

import { useEffect } from 'react'
import type { LabState } from '../../../lab/session/state.ts'
import { outcomeOf } from '../../state/progress/completion.ts'
import { recordOutcome } from '../../state/progress/progress.ts'
import { updateProgress } from '../../state/progress/storage.ts'

/** Runs already recorded, so that returning to the last step does not count a second completion. */
const recorded = new WeakSet<LabState['run']>()

export function CompletionRecorder({ state }: { state: LabState }) {
  const { run, scenario } = state
  const outcome = outcomeOf(state)
  useEffect(() => {
    if (outcome === null || recorded.has(run)) return
    recorded.add(run)
    updateProgress((progress) => recordOutcome(progress, scenario.id, outcome))
  }, [run, scenario.id, outcome])
  return null
}
