// Builds the list of a run's interventions that the user sees and edits.

import {
  disabledPredicate,
  listedInterventions,
  type Place,
  type RunDocument,
} from '../../../document/document.ts'
import type { ListedIntervention } from '../frame.ts'
import { commandTitleOf } from '../timeline/runInfo.ts'

/** Lists the interventions in execution order. Disabled ones appear where they would run. */
export function interventionListOf(place: Place, document: RunDocument): readonly ListedIntervention[] {
  const { scenario } = place
  const isOff = disabledPredicate(document)
  const planned = new Set(scenario.interventions.map(({ id }) => id))
  const all = listedInterventions(document, scenario)
  return all.map((intervention) => ({
    ...intervention,
    isPlanned: planned.has(intervention.id),
    isDisabled: isOff(intervention.id),
    title: commandTitleOf(place, intervention, all),
  }))
}
