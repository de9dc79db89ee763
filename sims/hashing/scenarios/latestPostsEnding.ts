// The ending of the range query lesson: choose a shard key, then split a hot range.

import * as kit from '../../../src/kit/index.ts'
import { MS } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
import { orderDirectory } from './cluster.ts'
import { latestOnOneShard, shardsPerQuery } from './tradeoffs.ts'

const SPLIT_MS = 115

/** Alice reads each of the twelve latest posts once. */
const readLatest = (atMs: number) =>
  Array.from({ length: 12 }, (_, i) => kit.read(`read-${atMs}-${i}`, atMs, 'c1', `post:${108 + i}`))

export const latestPostsEnding: NonNullable<Scenario['ending']> = {
  control: {
    label: 'Shard by',
    prompt: 'Choose how to shard, and watch where the latest posts land.',
    options: [
      { label: 'ID hash', change: { settings: { partitionBy: 'post' } } },
      { label: 'User hash', change: { settings: { partitionBy: 'user' } } },
      { label: 'Day hash', change: { settings: { partitionBy: 'day' } } },
      { label: 'ID range', change: { settings: { scheme: 'ranges' } } },
    ],
    measure: shardsPerQuery,
    result(story) {
      const { row, fields } = story.first('isCounted')!
      const reason =
        fields.shards > 1 ? 'cannot tell where the latest posts are' : 'knows where the latest posts are'
      return {
        row,
        say: `Alice ${reason}, and asks ${kit.pluralize(fields.shards, 'shard')}. One shard holds ${latestOnOneShard(story).amount} of the ${fields.count}.`,
        about: ['ring/featured', 'ring/load'],
      }
    },
  },
  question: 'Would you shard a table of posts by hash or by range?',
  answer: [
    'Hashing spreads the load but sends range queries to every shard, while ranges keep scans local but send sequential writes to one shard.',
    'So I would start from the most frequent query, and pick a shard key that lets one shard answer it.',
    'If that is one user’s posts, I would hash the user ID and sort by time; a global feed like Alice’s then needs its own index.',
  ],
  followUp: {
    question: 'Suppose you use ranges, and all the traffic is for the latest posts. What now?',
    change: {
      settings: { scheme: 'ranges', parts: 6, bytesPerSecond: 100_000_000, latencyMaxUs: 3 * MS },
      without: ['query'],
      add: [orderDirectory('split', SPLIT_MS, 'split', { key: 'post:114', node: 'n1' }), ...readLatest(155)],
    },
    steps: [
      {
        at: (story) => story.at((SPLIT_MS - 1) * MS),
        say: 'All 12 of the latest posts are on n6, so it would get every read: a hot shard.',
        about: 'ring/featured/n6: 119',
        hidesOtherMessages: true,
        why: 'The ranges hold similar amounts of data, but old posts are rarely read. Five machines sit idle.',
      },
      {
        at: (story) => story.at(154 * MS),
        say: 'Split the hot range at post 114, and move its upper part to n1.',
        about: ['ring/featured/n1: 114', 'ring/featured/n6: 113'],
        hidesOtherMessages: true,
        why: 'Unlike a single hot key, a hot range can be divided. The split point has to halve the traffic, not the data.',
      },
      {
        at: (story) => story.at(245 * MS),
        say: 'Alice opens all 12 posts. The load is now shared: six reads go to n1, and six to n6.',
        about: ['ring/load/n1: 6', 'ring/load/n6: 6', 'ring/featured/n1: 119'],
        hidesOtherMessages: true,
        why: 'Two nodes now share the popular posts. But post 120 and all later ones belong to n1, so it will be the next hot shard.',
      },
    ],
    answer:
      'Splitting helps until new posts pile up in the last range again. For a lasting fix, prefix each key with hash(ID) mod 4, say, and query all four ranges.',
  },
}
