// The interviewer's guide to the news feed.

import { formatThousands } from '../../../../../src/kit/index.ts'
import { S } from '../../../../../src/kit/util/time.ts'
import { GRACE_US, NETWORK } from '../../../model/actions/population.ts'
import type { Guide } from './guide.ts'
import { AVAILABILITY, CACHE_LOSS, SCOPING } from './shared.ts'
import { DATA_LOSS, FAN_OUT, READ_PEAK } from './topics.ts'

export const timelines: Guide = {
  prompt:
    'Design a feed of posts by the people a user follows. A post goes to its author’s list, and a read loads the reader’s own feed, unless the step sets “For each”.',
  audience: '50 million daily users',
  formerEstimates: { average: 53, peak: 253, storage: 63, capacity: 800 },
  clarifications: {
    celebrity: {
      ...FAN_OUT,
      question: 'How many followers must a post reach, and how soon?',
      answer: `Usually ${NETWORK.followees}, but ${formatThousands(NETWORK.users)} for a celebrity, within ${GRACE_US / S} s. Posts come in bursts.`,
      quotesDrill: true,
    },
    reads: {
      ...READ_PEAK,
      question: 'What is the peak read load?',
      answer: `A feed merges ${NETWORK.followees} followees and ${NETWORK.celebrities} celebrities.`,
      quotesDrill: true,
    },
    server: AVAILABILITY,
    failover: {
      ...DATA_LOSS,
      question: 'Which data must survive a lost disk?',
      answer: 'The posts. Feeds can be rebuilt from them.',
    },
  },
  followUps: [
    {
      question: 'Celebrities post during a live event. When do other posts arrive?',
      expected:
        'With fan-out on write for everyone, they wait behind the backlog. Pulling celebrity posts at read time keeps feeds fresh.',
      test: 'celebrity',
    },
    {
      question: 'Everyone opens the app at once. How many lookups does a feed cost?',
      expected: `Fan-out on read costs ${NETWORK.followees + NETWORK.celebrities} and overloads the database. The hybrid costs ${1 + NETWORK.celebrities}.`,
      test: 'reads',
    },
    {
      question: 'At midnight on New Year’s Eve, ordinary users all post. Does the hybrid help?',
      expected: `No. Each post still costs ${NETWORK.followees} appends, so a backlog builds. Listen for sharded feeds, batching, and skipping inactive users.`,
      lesson: 'load/busy',
      test: {
        id: 'posts',
        title: 'Post peak',
        drill: {
          text: 'Ordinary users post twenty times as often.',
          warmupS: 1,
          seconds: 4,
          faults: [{ kind: 'traffic', factor: 20, action: 'post' }],
        },
        limits: [
          { metric: 'jobDelayS', max: 1 },
          { metric: 'errorRate', max: 0.01 },
        ],
      },
    },
    {
      question: 'The fan-out workers stop. Which alert fires?',
      expected: 'No request fails, but feeds go stale. Listen for an alert on the age of the oldest job.',
      lesson: 'events/projector-stops',
      test: {
        id: 'workers',
        title: 'Stalled fan-out',
        drill: {
          text: 'Every server of a consumer freezes.',
          warmupS: 1,
          seconds: 8,
          faults: [{ kind: 'pause', target: 'consumer', isWhole: true }],
        },
        limits: [
          { metric: 'errorRate', max: 0.01 },
          { metric: 'staleFeeds', max: 0 },
        ],
      },
    },
    {
      question: 'The cache goes down. Where do the feeds come from?',
      expected:
        'Cached celebrity lists fall back to the database, which can carry the normal load. Ask how feeds that exist only in memory would be rebuilt.',
      lesson: 'load/stampede',
      test: {
        id: 'cache',
        title: 'Cache outage',
        drill: CACHE_LOSS,
        limits: [
          { metric: 'errorRate', only: 'reads', max: 0.01 },
          { metric: 'staleFeeds', max: 0 },
        ],
      },
    },
  ],
  rubric: [
    SCOPING,
    {
      topic: 'Fan-out',
      weak: 'Picks push or pull by habit.',
      strong: 'Computes the cost of both, and splits by follower count.',
    },
    {
      topic: 'Hot keys',
      weak: 'Expects shards to spread one key.',
      strong: 'Caches or replicates the celebrities’ lists.',
    },
    {
      topic: 'Freshness',
      weak: 'Watches only errors and latency.',
      strong: 'Monitors lag, and leaves capacity to drain a backlog.',
    },
  ],
}
