// One of six nodes is slow. A point read hits that node one time in six, but a scatter-gather query hits it every time.

import type { Operation } from '../../../src/kit/index.ts'
import { MS, percent, share } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { latencies, momentWithValues, slow, topology } from './cluster.ts'
import { HASH_SHARDING, latestOnOneShard, RANGE_SHARDING, shardsPerQuery } from './tradeoffs.ts'

const SLOW_MS = 300
const END_MS = 1_000

/**
 * The fraction of matching operations that took over 35 ms while n2 was slow. Only operations that involve n2 take that
 * long.
 */
function slowShare(story: Story, isMeant: (operation: Operation) => boolean): number {
  const times = latencies(story, SLOW_MS, END_MS, isMeant)
  return times.filter((us) => us > 35 * MS).length / times.length
}

export const queries = (story: Story) => slowShare(story, ({ f }) => f === 'query')
export const reads = (story: Story) => slowShare(story, ({ f }) => f === 'read')

export const slowShard: Scenario = {
  id: 'hashing/slow-shard',
  sim: 'hashing',
  title: 'Tail latency: if one of six shards is slow, who notices?',
  blurb: 'Point reads touch one shard, and queries fan out to all six. Then n2 slows down.',
  question: 'If one of six shards is slow, how many requests are slow?',
  learnt:
    'A scatter-gather query waits for its slowest shard. So one slow shard sets the latency of all such queries.',
  minutes: 3,
  after: 'hashing/latest-posts',
  seed: '1',
  topology: topology({ nodes: 6, clients: 4 }),
  unusedNodes: ['dir'],
  settings: {
    workloadQueries: 0.3,
    workloadReads: 1,
    workloadEveryUs: 40 * MS,
    clientTimeoutUs: 1_000 * MS,
  },
  rules: [],
  interventions: [slow('slow', SLOW_MS, 'n2', 30)],
  durationUs: END_MS * MS,
  opensAt: (story) => story.at((SLOW_MS - 10) * MS),
  press: { label: 'Make n2 slow', does: 'next' },
  beats: [
    {
      at: (story) =>
        story.count('asksAll', ({ atUs, fields }) => fields.shards === 6 && atUs < SLOW_MS * MS) > 0
          ? story.at((SLOW_MS - 10) * MS)
          : null,
      say: 'Reading one post touches one shard. A query for the latest posts fans out to all six.',
      about: 'ring/featured',
    },
    {
      at: (story) => story.intervention('slow'),
      say: 'n2 slows down to 30 ms per request.',
      about: 'n2',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('isCountedPartly', ({ fields }) => fields.left === 1, SLOW_MS * MS),
      say: '{node}’s query has replies from every shard but one, and has to wait.',
      about: '{node}/status: needs n2',
      hidesOtherMessages: true,
      why: 'The result is incomplete without every shard. Five fast replies cannot offset one slow one.',
    },
    {
      at: (story) =>
        queries(story) > reads(story)
          ? momentWithValues(story, END_MS - 20, percent(queries(story)), percent(reads(story)))
          : null,
      say: 'Fan-out amplifies tail latency: {0}% of queries were slow, but only {1}% of point reads.',
      about: ['n2', 'ring/load'],
      hidesOtherMessages: true,
      why: 'A point read meets the slow shard about one time in six. A query that asks every shard meets it every time.',
    },
  ],
  predict: {
    at: (story) =>
      story.count('asksAll', ({ fields }) => fields.shards === 6) > 0 ? story.intervention('slow') : null,
    question: 'One of six shards is slow. How many scatter-gather queries are slow?',
    options: [
      { text: 'About a sixth', feedback: 'That is true of point reads, but every query includes n2.' },
      { text: 'All of them', feedback: 'A query over all shards is as slow as the slowest shard.' },
    ],
    answer: (story) => (queries(story) > 0.6 ? 1 : null),
  },
  contrast: {
    say: 'The same slow node, with range sharding: each query touches one shard',
    change: { settings: { scheme: 'ranges' } },
    claims: [
      {
        text: 'The latest posts are not on n2, so queries stay fast',
        about: 'ring/featured/n6',
        hidesOtherMessages: true,
        holds: (story) => queries(story) === 0,
      },
    ],
    tradeoff: {
      title: 'The more shards a query touches, the more likely it waits for a slow one.',
      sides: [HASH_SHARDING, RANGE_SHARDING],
      rows: [(story) => share('Slow queries', queries(story)), shardsPerQuery, latestOnOneShard],
    },
  },
}
