// The broken invariant that the user is stepping through. It is kept in the view, because a frame from before the
// violation does not report it.

import type { Harm } from '../../../kit/outcome/outcome.ts'
import { useLabPart, useViewPart, type Workspace } from '../workspace.ts'
import { identifyRun } from './useGradedDrill.ts'

/** Opens the steps of a harm in the sandbox. Does nothing if the run has no such steps up to the playhead. */
export function showCollision({ lab, view, player }: Workspace, kind: string | null): void {
  const state = lab.getState()
  const harm = state.frame.clients?.outcome.harms.find((each) => each.kind === kind)
  if (!harm?.steps?.length) return
  view.set({ collision: { harm, runKey: identifyRun(state) }, designView: 'sandbox', selection: null })
  player.seek({ row: harm.event - 1 })
}

/** Null once the run has changed, because its events then have other numbers. */
export function useCollision(): Harm | null {
  const collision = useViewPart((view) => view.collision)
  return useLabPart((state) => (collision && collision.runKey === identifyRun(state) ? collision.harm : null))
}
