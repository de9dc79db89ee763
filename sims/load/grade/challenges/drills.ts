// Drills that several challenges share.

import type { Drill } from '../challenge.ts'

export const SERVER_CRASH: Drill = {
  text: 'The busiest server of a service crashes and stays down. A large service loses a tenth of its servers.',
  warmupS: 1,
  seconds: 6,
  faults: [{ kind: 'crash', target: 'service' }],
}
