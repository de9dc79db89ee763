// Drills that several challenges share.

import type { Drill } from '../challenge.ts'

export const LARGE_TIER = 'In a large tier, this hits a tenth of the servers.'

export const SERVER_CRASH: Drill = {
  text: `The busiest server of a service crashes and stays down. ${LARGE_TIER}`,
  warmupS: 1,
  seconds: 6,
  faults: [{ kind: 'crash', target: 'service' }],
}
