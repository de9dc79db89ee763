// Three shard keys, tried in sequence in one run. For queries by user, sharding by region is too coarse and sharding by
// post is too fine, so user is the right shard key. A different query would need a different shard key.

import { MS, percent } from '../../../src/kit/index.ts'
import { allKeys } from '../protocol/keys.ts'
import type { Scenario, Story } from '../system.ts'
import { momentWithValues, set, topology, viewOf } from './cluster.ts'
import { shardsPerQuery } from './tradeoffs.ts'

export const POST_MS = 400
export const USER_MS = 1_100
export const END_MS = 1_800
const POSTS = 100

/** The number of shards contacted by each query that began in a time range. */
export function shardsQueried(story: Story, fromMs: number, untilMs: number): readonly number[] {
  return story.notes
    .filter((note) => note.code === 'asksAll')
    .filter(({ atUs }) => atUs >= fromMs * MS && atUs < untilMs * MS)
    .map(({ fields }) => fields.shards)
}

export function settledAt(story: Story, fromMs: number): number {
  return (story.first('settles', undefined, fromMs * MS)?.atUs ?? story.endUs) / MS
}

/** The highest initial key count of any node, divided by the mean. */
export function fullestAtStart(story: Story): number {
  const loaded = story.notes.filter((note) => note.code === 'loaded').map(({ fields }) => fields.count)
  return (Math.max(...loaded) * 6) / allKeys(POSTS).length
}

export const partitionKey: Scenario = {
  id: 'hashing/partition-key',
  sim: 'hashing',
  title: 'Shard key: by region, by post or by user?',
  blurb: 'Clients query posts by user while you try three shard keys.',
  question: 'Which shard key spreads the keys evenly and keeps queries on few nodes?',
  learnt:
    'Choose the shard key for your most frequent query: data that is read together belongs on one shard.',
  minutes: 4,
  after: 'hashing/latest-posts',
  seed: '1',
  topology: topology({ nodes: 6, clients: 3 }),
  unusedNodes: ['dir'],
  settings: {
    partitionBy: 'region',
    posts: POSTS,
    queryBy: 'user',
    workloadQueries: 0.4,
    workloadEveryUs: 30 * MS,
    bytesPerSecond: 50_000_000,
  },
  rules: [],
  interventions: [
    set('by-post', POST_MS, 'partitionBy', 'post'),
    set('by-user', USER_MS, 'partitionBy', 'user'),
  ],
  durationUs: END_MS * MS,
  opensAt: (story) => story.at((POST_MS - 10) * MS),
  press: { label: 'Shard by post', does: 'next' },
  beats: [
    {
      at: (story) => {
        const times = Math.round(10 * fullestAtStart(story)) / 10
        return times > 2 && viewOf(story).origin.partitionBy === 'region' && story.settings.copies === 1
          ? momentWithValues(story, POST_MS - 10, times)
          : null
      },
      say: 'Sharding by region gives only three distinct values, so one node stores {0} times its fair share.',
      about: 'ring/keys',
      why: 'Records with the same shard key always stay together. Three values can fill at most three nodes, however many you have.',
    },
    {
      at: (story) => story.intervention('by-post'),
      say: 'Now shard by post ID.',
      about: 'ring/keys',
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        story.first(
          'asksAll',
          ({ fields, atUs }) => fields.shards === 6 && atUs < USER_MS * MS,
          settledAt(story, POST_MS) * MS,
        ),
      say: 'Keys are now spread evenly, but {node}’s query fans out to {shards:nodes}.',
      about: ['ring/keys', '{node}/status: count'],
    },
    {
      at: (story) => story.intervention('by-user'),
      say: 'Now shard by user ID, which keeps each user’s posts together.',
      about: 'ring/keys',
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        story.first('asksAll', ({ fields }) => fields.shards === 1, settledAt(story, USER_MS) * MS),
      say: '{node}’s query for one user’s posts touches only {shards:nodes}.',
      about: '{node}/status: needs',
      why: 'The query names the shard key, so the client can compute the one owner. There are also enough users to spread over the nodes.',
    },
    {
      at: (story) => {
        const moved = story.notes
          .filter((note) => note.code === 'changesHands')
          .map(({ fields }) => fields.moved / fields.total)
        return moved.length === 2
          ? momentWithValues(story, END_MS - 10, percent(moved[0]!), percent(moved[1]!))
          : null
      },
      say: 'Resharding is expensive: the first change moved {0}% of the keys, and the second {1}%.',
      about: 'ring/keys',
      hidesOtherMessages: true,
    },
  ],
  contrast: {
    say: 'The same three shard keys, with queries for the latest posts',
    change: { settings: { queryBy: 'recent' } },
    claims: [
      {
        text: 'None of these shard keys groups posts by time, so every query fanned out to all six nodes',
        about: 'ring/featured',
        holds: (story) => shardsQueried(story, 0, END_MS).every((nodes) => nodes === 6),
      },
    ],
    tradeoff: {
      title: 'Sharding by user helps only queries that filter by user.',
      sides: [{ name: 'Query by user' }, { name: 'Query by time' }],
      rows: [shardsPerQuery],
    },
  },
}
