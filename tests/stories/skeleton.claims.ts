// What holds on every seed in the lessons of skeleton.facts.ts.

import * as scenarios from '../../sims/skeleton/scenarios.ts'
import * as kit from '../../src/kit/index.ts'
import { guaranteesHold } from '../../src/kit/index.ts'
import type { Claims } from './claims.ts'

export const claims: Claims = {
  'skeleton/power-cut': [
    guaranteesHold,
    {
      text: 'c1 is answered after the restart',
      holds: (story) => (scenarios.answered(story)?.atUs ?? 0) > 60 * kit.MS,
    },
    {
      text: 'In the end n1 holds 7',
      holds: (story) => kit.nodeNamed(story, 'n1', 'register').disk.value === 7,
    },
  ],
}
