// What holds on every seed in the lessons of hashing.intro.facts.ts.

import * as intro from '../../sims/hashing/scenarios/intro.ts'
import { guaranteesHold } from '../../src/kit/index.ts'
import type { Claims } from './claims.ts'

export const claims: Claims = {
  'hashing/intro': [
    guaranteesHold,
    {
      text: 'With hash mod N, a join moves three quarters of the keys',
      holds: (story) => intro.movesBetween(story, 'mod3', 'mod4')?.moved === 9,
    },
    {
      text: 'On the ring, keys move only to the new node',
      holds: (story) =>
        intro.movesBetween(story, 'ring3', 'ring4')?.flows.every(({ to }) => to === 'D') ?? false,
    },
  ],
  'hashing/intro-2': [
    guaranteesHold,
    {
      text: 'With hash mod N, a join moves three quarters of the keys',
      holds: (story) => intro.movesBetween(story, 'mod3', 'mod4')?.moved === 9,
    },
    {
      text: 'On the ring, keys move only to the new node',
      holds: (story) =>
        intro.movesBetween(story, 'ring3', 'ring4')?.flows.every(({ to }) => to === 'D') ?? false,
    },
  ],
}
