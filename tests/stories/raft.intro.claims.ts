// What holds on every seed in the lessons of raft.intro.facts.ts.

import { guaranteesHold } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'raft/intro': [
    guaranteesHold,
    { text: 'n3 loses its election, and x=2 survives on n2', holds: showsSteps('raft/intro', 9) },
  ],
  'raft/leader-dies-2': [
    guaranteesHold,
    { text: 'The retry is recognized, and the balance is 110', holds: showsSteps('raft/leader-dies-2', 7) },
  ],
}
