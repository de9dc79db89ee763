// Commands for a scenario's variant: switch to it, switch back, or compare it with the original run.

import type { Workspace } from '../state/workspace.ts'
import { type Action, action } from './action.ts'

/**
 * Returns the action that switches to or from the variant. Null if the scenario has no variant, or during a puzzle,
 * because the variant would reveal the answer.
 */
export function contrastAction({ lab, player }: Workspace): Action | null {
  const { scenario, isContrast, task } = lab.getState()
  if (scenario.contrast === null || task !== null) return null
  return action({
    id: 'contrast',
    title: isContrast ? 'Back to the original run' : `Change one thing: ${uncapitalised(scenario.contrast)}`,
    group: 'Page',
    run: () => {
      player.pause()
      void lab.contrast(!isContrast)
    },
  })
}

/**
 * Returns the action that shows the variant next to the original run. Null if the variant cannot be shown side by side,
 * or if a comparison is already shown.
 */
export function sideBySideAction({ lab }: Workspace): Action | null {
  const { scenario, isContrast, compare, task } = lab.getState()
  const { beside, contrast } = scenario
  if (beside === null || contrast === null || isContrast || compare !== null || task !== null) return null
  return action({
    id: 'beside',
    title: `Side by side with: ${uncapitalised(contrast)}`,
    group: 'Page',
    run: () => void lab.compare(beside),
  })
}

/** Lowercases the first letter and drops a final full stop, for use inside a sentence. */
export function uncapitalised(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1).replace(/\.$/, '')
}
