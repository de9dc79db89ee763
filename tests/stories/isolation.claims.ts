// What holds on every seed in the lessons of isolation.facts.ts.

import { guaranteesHold } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'isolation/lost-update': [
    guaranteesHold,
    { text: 'Both commit 11', holds: showsSteps('isolation/lost-update', 6) },
  ],
  'isolation/read-skew': [
    guaranteesHold,
    { text: 'Alice’s total is 900', holds: showsSteps('isolation/read-skew', 6) },
  ],
  'isolation/write-skew': [
    guaranteesHold,
    { text: 'Both bookings commit', holds: showsSteps('isolation/write-skew', 6) },
  ],
  'isolation/crash-recovery': [
    guaranteesHold,
    {
      text: 'Alice’s transfer survives, and Bob’s withdrawal does not',
      holds: showsSteps('isolation/crash-recovery', 7),
    },
  ],
}
