// What holds on every seed in the lessons of replication.intro.facts.ts.

import * as syncVsAsync from '../../sims/replication/scenarios/syncVsAsync.ts'
import { guaranteesHold, isOk } from '../../src/kit/index.ts'
import type { Claims } from './claims.ts'

export const claims: Claims = {
  'replication/sync-vs-async': [
    guaranteesHold,
    {
      text: 'x=2 is acknowledged and then lost',
      holds: (story) =>
        isOk(story, 'c1', 1) && story.count('writeLost') === 1 && syncVsAsync.finalRead(story)?.result === 1,
    },
  ],
}
