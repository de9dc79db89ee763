// What holds on every seed in the lessons of multileader.facts.ts.

import * as balance from '../../sims/multileader/scenarios/balance.ts'
import * as cart from '../../sims/multileader/scenarios/cart.ts'
import * as concurrent from '../../sims/multileader/scenarios/concurrent.ts'
import * as intro from '../../sims/multileader/scenarios/intro.ts'
import { guaranteesHold } from '../../src/kit/index.ts'
import type { Claims } from './claims.ts'

export const claims: Claims = {
  'multileader/intro': [
    guaranteesHold,
    {
      text: 'Bob’s acknowledged write is lost',
      holds: (story) => story.count('writeLost') === 1 && intro.readAs(story, 'x=2') !== null,
    },
  ],
  'multileader/concurrent': [
    guaranteesHold,
    {
      text: 'Both writes are kept as siblings',
      holds: (story) => concurrent.conflict(story) !== null && story.count('writeLost') === 0,
    },
  ],
  'multileader/cart': [
    guaranteesHold,
    {
      text: 'The tea returns',
      holds: (story) => cart.readAs(story, 'jam+tea') !== null && story.count('resurrected') === 1,
    },
  ],
  'multileader/balance': [
    guaranteesHold,
    {
      text: 'No write is lost, but the account is overdrawn',
      holds: (story) => balance.overdrawn(story) !== null && story.count('writeLost') === 0,
    },
  ],
}
