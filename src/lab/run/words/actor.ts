// Identifies who caused an intervention. Generated interventions are stored in the same way as the user's, including in
// links and run files, so only the id tells them apart.

import { isDrillId } from '../../../kit/challenge/drillId.ts'

export type InterventionActor = 'you' | 'scenario' | 'search' | 'sweep' | 'drill'

/** Matches the ids of interventions generated for chaos runs. */
const CHAOS_ID = /^(chaos|planned|operator|upheaval|region)-(\d|over)/

export function createGeneratedId(doer: 'scenario' | 'search', index: number): string {
  return `${doer}${index + 1}`
}

export function findActor(id: string, isPlanned = false): InterventionActor {
  if (isDrillId(id)) return 'drill'
  if (isPlanned || /^scenario\d+$/.test(id)) return 'scenario'
  if (/^search\d+$/.test(id)) return 'search'
  return CHAOS_ID.test(id) ? 'sweep' : 'you'
}
