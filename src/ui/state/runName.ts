// The display name of the open run in a comparison.

import type { LabState } from '../../lab/session/state.ts'

/**
 * Returns the run's name. When a story is compared with its variant, this is the name of the approach that the story
 * uses, such as "2PC" or "Saga". Other runs use their branch name.
 */
export function nameOpenRun({ branches, scenario, compare }: LabState): string {
  const current = branches.find(({ isCurrent }) => isCurrent)
  const { beside } = scenario
  const isAgainstVariant =
    current?.name === 'main' && beside !== null && 'name' in beside && beside.name === compare?.name
  return isAgainstVariant ? (scenario.sides?.[0] ?? 'Original') : (current?.name ?? 'this run')
}
