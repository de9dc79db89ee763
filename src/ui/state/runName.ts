// What the open run is called when it is compared with another.

import type { LabState } from '../../lab/session/state.ts'

/** A story and its variant go by the names of their trade-off ("2PC", "Saga"); other runs by their branch. */
export function nameOpenRun({ branches, scenario, compare }: LabState): string {
  const current = branches.find(({ isCurrent }) => isCurrent)
  const { beside } = scenario
  const isAgainstVariant =
    current?.name === 'main' && beside !== null && 'name' in beside && beside.name === compare?.name
  return isAgainstVariant ? (scenario.sides?.[0] ?? 'Original') : (current?.name ?? 'this run')
}
