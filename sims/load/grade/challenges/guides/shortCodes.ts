// The interviewer's guide to the URL shortener.

import { formatThousands } from '../../../../../src/kit/index.ts'
import { RANDOM_IDS } from '../../../model/actions/population.ts'
import type { Guide } from './guide.ts'
import { AVAILABILITY, CACHE_DURABILITY, CACHE_LOSS, SCOPING } from './shared.ts'
import { CLOCKS, COLLISIONS, DATA_LOSS } from './topics.ts'

export const shortCodes: Guide = {
  prompt: 'Design a service that turns a URL into a short code, and the code back into the URL.',
  audience: '100 million daily users',
  formerEstimates: { average: 100, peak: 260, storage: 1_261, capacity: 800 },
  clarifications: {
    unique: {
      ...COLLISIONS,
      question: 'Is a rare collision acceptable?',
      answer: `No. Random ids have only ${formatThousands(RANDOM_IDS)} values here, and there are peaks.`,
      quotesDrill: true,
    },
    clock: {
      ...CLOCKS,
      question: 'Can we trust the servers’ clocks?',
      answer: 'No. NTP sometimes steps them back.',
    },
    server: AVAILABILITY,
    failover: {
      ...DATA_LOSS,
      question: 'Can a new link be lost?',
      answer: 'No, even if a database server loses its disk.',
    },
    cache: CACHE_DURABILITY,
  },
  followUps: [
    {
      question: 'Two URLs get the same code. How would you notice?',
      expected:
        'A plain write silently replaces the first URL. An insert rejects the second, and ranges and Snowflake ids avoid the collision.',
      test: 'unique',
    },
    {
      question: 'NTP steps the clocks back. Are your ids still unique?',
      expected:
        'Snowflake ids repeat unless the generator waits for the clock. Random ids and ranges do not depend on it.',
      test: 'clock',
    },
    {
      question: 'A database fails over during a deployment. Can a code be issued twice?',
      expected:
        'An async counter forgets its last leases, and hands out those ranges again. A counter on Raft does not.',
      test: 'failover',
    },
    {
      question: 'Links go viral. Which component takes the reads?',
      expected:
        'Codes never change, so a cache absorbs the reads, which would saturate two shards. But 75,000 req/s need 54 API servers, so the model answers miss this target. Listen for autoscaling, or redirects cached at a CDN.',
      lesson: 'hashing/celebrity',
      test: {
        id: 'viral',
        title: 'Viral links',
        drill: {
          text: 'Eight times as many codes are resolved.',
          warmupS: 1,
          seconds: 2.5,
          faults: [{ kind: 'traffic', factor: 8, action: 'resolve' }],
        },
        limits: [
          { metric: 'errorRate', max: 0.01 },
          { metric: 'p99Ms', only: 'reads', max: 200 },
        ],
      },
    },
    {
      question: 'The cache goes down. Do links still resolve?',
      expected:
        'Reads fall back to the database, which can carry the normal load. Ask whether it could during a peak.',
      lesson: 'load/stampede',
      test: {
        id: 'outage',
        title: 'Cache outage',
        drill: CACHE_LOSS,
        limits: [
          { metric: 'errorRate', only: 'reads', max: 0.01 },
          { metric: 'brokenCodes', max: 0 },
        ],
      },
    },
  ],
  rubric: [
    SCOPING,
    {
      topic: 'Ids',
      weak: 'Calls collisions unlikely.',
      strong: 'Compares random ids, ranges and Snowflake ids, and how each can repeat.',
    },
    {
      topic: 'Reads',
      weak: 'Adds a cache without an estimate.',
      strong: 'Sizes the database for misses and for a cold cache.',
    },
    {
      topic: 'Durability',
      weak: 'Replicates the links, but not the counter.',
      strong: 'Returns a code only once a failover cannot lose it.',
    },
  ],
}
