// A query for the latest posts. Hashing spreads the posts over all nodes, so the query must visit every shard. Range
// sharding keeps the posts together.

import { guaranteesHold, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { topology } from './cluster.ts'
import { HASH_SHARDING, latestOnOneShard, RANGE_SHARDING, shardsPerQuery } from './tradeoffs.ts'

const ASK_MS = 100

function shardsQueried(story: Story): number {
  return Number(story.first('asksAll')?.fields.shards)
}

function found(story: Story): unknown {
  return story.history.find(({ f }) => f === 'query')?.result
}

/** The schemes that place a key by its hash. */
const HASHED: ReadonlySet<string> = new Set([
  'ring',
  'modulo',
  'rendezvous',
  'jump',
  'maglev',
  'bounded',
  'partitions',
])

export const latestPosts: Scenario = {
  id: 'hashing/latest-posts',
  sim: 'hashing',
  title: 'Is hashing always the right way to shard?',
  blurb: 'With hash sharding, a query for the latest posts has to visit every shard.',
  question: 'How many shards does a query for the latest posts touch?',
  learnt: 'Hash sharding scatters adjacent keys, so a range query has to visit every shard.',
  minutes: 2,
  seed: '1',
  topology: topology({ nodes: 6, clients: 1 }),
  settings: {},
  rules: [],
  interventions: [
    {
      id: 'query',
      atUs: ASK_MS * MS,
      do: { kind: 'tell', node: 'c1', order: { name: 'query', of: 'recent' } },
    },
  ],
  durationUs: 250 * MS,
  opensAt: (story) => story.at(90 * MS),
  press: { label: 'Run the query', does: 'next' },
  beats: [
    {
      at: (story) => (HASHED.has(String(story.settings.scheme)) ? story.at(90 * MS) : null),
      say: 'Posts are hash-sharded across six nodes, so consecutive posts land on different nodes.',
    },
    {
      at: (story) => story.first('asksAll'),
      say: 'To find the latest posts, {node} queries {shards:nodes}.',
    },
    {
      at: (story) => story.first('isCounted', ({ fields }) => fields.shards > 1),
      say: 'All {shards} shards reply, with {count} posts in total. A scatter-gather query is as slow as its slowest shard.',
    },
  ],
  contrast: {
    say: 'The same query, with range sharding: each node stores consecutive posts',
    change: { settings: { scheme: 'ranges' } },
    claims: [
      { text: 'Adjacent posts are stored together', holds: (story) => shardsQueried(story) <= 2 },
      {
        text: 'The query returns the same 12 posts without involving the other shards',
        holds: (story) => found(story) === 12,
      },
    ],
    tradeoff: {
      title: 'Hashing scatters a range query. Ranges put all new posts on one shard.',
      sides: [HASH_SHARDING, RANGE_SHARDING],
      rows: [shardsPerQuery, latestOnOneShard],
    },
  },
  claims: [
    guaranteesHold,
    { text: 'All six nodes are asked', holds: (story) => shardsQueried(story) === 6 },
    { text: 'The latest tenth of 120 posts is found', holds: (story) => found(story) === 12 },
  ],
}
