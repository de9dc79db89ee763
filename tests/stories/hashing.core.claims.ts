// What holds on every seed in the lessons of hashing.core.facts.ts.

import { evenness } from '../../sims/hashing/protocol/placement/measure.ts'
import { viewOf } from '../../sims/hashing/scenarios/cluster.ts'
import * as latestPosts from '../../sims/hashing/scenarios/latestPosts.ts'
import { fullest } from '../../sims/hashing/scenarios/ringBalance.ts'
import type { Story } from '../../sims/hashing/system.ts'
import { guaranteesHold, nodeNamed } from '../../src/kit/index.ts'
import type { Claims } from './claims.ts'

/** The busiest node's request count divided by the mean. */
function busiest(story: Story): number {
  const { members } = viewOf(story).now
  const served = members.map(({ id }) => nodeNamed(story, id, 'store').memory?.served ?? 0)
  return evenness(served, members).maxOverMean
}

export const claims: Claims = {
  'hashing/uneven-ring': [
    guaranteesHold,
    { text: 'The fullest node has more than one and a half shares', holds: (story) => fullest(story) > 1.5 },
  ],
  'hashing/celebrity': [
    guaranteesHold,
    { text: 'The busiest node serves twice the mean or more', holds: (story) => busiest(story) > 2 },
  ],
  'hashing/latest-posts': [
    guaranteesHold,
    { text: 'All six nodes are asked', holds: (story) => latestPosts.shardsQueried(story) === 6 },
    { text: 'The latest tenth of 120 posts is found', holds: (story) => latestPosts.found(story) === 12 },
  ],
}
