// Provides the result of the grading run (drill) that the user is watching. The result is valid only until the user
// changes that run.

import type { LabState } from '../../../lab/session/state.ts'
import type { WatchedDrill } from '../view.ts'
import { useLabPart, useViewPart } from '../workspace.ts'
import { interventionsKeyOf } from './useChain.ts'

export function identifyRun({ seed, line, frame, run }: LabState): string {
  return JSON.stringify([seed, line?.text, frame.settings, interventionsKeyOf(run)])
}

export function findGradedDrill(watched: WatchedDrill | null, state: LabState): WatchedDrill | null {
  return watched !== null && watched.runKey === identifyRun(state) ? watched : null
}

export function useGradedDrill(): WatchedDrill | null {
  const watched = useViewPart((view) => view.watched)
  return useLabPart((state) => findGradedDrill(watched, state))
}
