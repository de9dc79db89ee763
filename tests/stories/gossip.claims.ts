// What holds on every seed in the lessons of gossip.facts.ts.

import * as brokenLink from '../../sims/gossip/scenarios/brokenLink.ts'
import { firstFalsePositive } from '../../sims/gossip/scenarios/common.ts'
import * as intro from '../../sims/gossip/scenarios/intro.ts'
import * as staleRegistry from '../../sims/gossip/scenarios/staleRegistry.ts'
import { guaranteesHold, MS } from '../../src/kit/index.ts'
import { type Claims, showsSteps } from './claims.ts'

export const claims: Claims = {
  'gossip/intro': [
    guaranteesHold,
    {
      text: 'n1 detects the crash, and all learn of it',
      holds: (story) => intro.knownBy(story, intro.SIZE - 1) !== null,
    },
    {
      text: 'A member sends at most two messages per period',
      holds: ({ truth }) => truth.messages <= 2 * truth.periods,
    },
  ],
  'gossip/intro-2': [
    guaranteesHold,
    {
      text: 'n1 detects the crash, and all learn of it',
      holds: (story) => intro.knownBy(story, intro.SIZE - 1) !== null,
    },
    {
      text: 'A member sends at most two messages per period',
      holds: ({ truth }) => truth.messages <= 2 * truth.periods,
    },
  ],
  'gossip/broken-link': [
    guaranteesHold,
    {
      text: 'Nobody is declared dead',
      holds: (story) => brokenLink.confirmed(story) !== null && firstFalsePositive(story) === null,
    },
  ],
  'gossip/slow-or-dead': [
    guaranteesHold,
    { text: 'The paused member refutes in time', holds: showsSteps('gossip/slow-or-dead', 4) },
    {
      text: 'Detecting the crash takes over a second',
      holds: ({ truth }) => (truth.latestCrash?.detectedAfterUs ?? 0) > 1_000 * MS,
    },
  ],
  'gossip/stale-registry': [
    guaranteesHold,
    {
      text: 'More than five requests go to n3, some after all members know',
      holds: (story) => story.truth.misrouted.count > 5 && staleRegistry.failsAfterDetection(story) !== null,
    },
  ],
}
