// What holds on every seed in the lessons of kafka.facts.ts.

import { guaranteesHold } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'kafka/acks': [
    guaranteesHold,
    { text: 'x=3 is acknowledged and lost', holds: showsSteps('kafka/acks', 6) },
  ],
  'kafka/ordering': [guaranteesHold, { text: 'x=2 overtakes x=1', holds: showsSteps('kafka/ordering', 5) }],
  'kafka/rebalance': [
    guaranteesHold,
    { text: 'y=2 is processed twice', holds: showsSteps('kafka/rebalance', 7) },
  ],
}
