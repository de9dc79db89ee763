// What holds on every seed in the lessons of paxos.facts.ts.

import * as intro from '../../sims/paxos/scenarios/intro.ts'
import { guaranteesHold } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'paxos/intro': [
    guaranteesHold,
    {
      text: 'y is chosen without a3, in a ballot of its own',
      holds: (story) => intro.chosenWithoutA3(story) !== null && story.truth.ballotCount === 2,
    },
  ],
  'paxos/adopt': [
    guaranteesHold,
    { text: 'Bob is told that x is already 1', holds: showsSteps('paxos/adopt', 6) },
  ],
  'paxos/power-failure': [
    guaranteesHold,
    { text: 'Bob is told that x is already 1', holds: showsSteps('paxos/power-failure', 6) },
  ],
  'paxos/dueling-proposers': [
    guaranteesHold,
    { text: 'Nothing is chosen until p1 crashes', holds: showsSteps('paxos/dueling-proposers', 6) },
  ],
}
