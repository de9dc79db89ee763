// Who caused an intervention. Generated ones are stored like a user's own, so their ids tell them apart, in links and
// run files too.

import { isDrillId } from '../../../kit/challenge/drillId.ts'

export type Doer = 'you' | 'scenario' | 'search' | 'sweep' | 'drill'

/** The ids that src/kit/chaos gives. */
const CHAOS_ID = /^(chaos|planned|operator|upheaval|region)-(\d|over)/

export function createGeneratedId(doer: 'scenario' | 'search', index: number): string {
  return `${doer}${index + 1}`
}

export function findDoer(id: string, isPlanned = false): Doer {
  if (isDrillId(id)) return 'drill'
  if (isPlanned || /^scenario\d+$/.test(id)) return 'scenario'
  if (/^search\d+$/.test(id)) return 'search'
  return CHAOS_ID.test(id) ? 'sweep' : 'you'
}
