// A query for the latest posts. Hashing spreads the posts over all nodes, so the query must visit every shard. Range
// sharding keeps the posts together.

import { labelNodes, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { topology, WITHOUT_DIRECTORY } from './cluster.ts'
import { latestPostsEnding } from './latestPostsEnding.ts'
import { HASH_SHARDING, latestOnOneShard, RANGE_SHARDING, shardsPerQuery } from './tradeoffs.ts'

const ASK_MS = 100

export function shardsQueried(story: Story): number {
  return Number(story.first('asksAll')?.fields.shards)
}

export function found(story: Story): unknown {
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

/** Nothing happens between startup and the query, so the opening steps use the last events of the startup. */
const idleRow = (story: Story, rowsBack: number) => Math.max(0, story.at(90 * MS) - rowsBack)

function isScattered(story: Story): boolean {
  const { scheme, partitionBy, posts } = story.settings
  return HASHED.has(scheme) && partitionBy === 'post' && posts === 120 && shardsQueried(story) === 6
}

const beforeQuery = (rowsBack: number) => (story: Story) =>
  isScattered(story) ? idleRow(story, rowsBack) : null

function lastShardAwaited(story: Story) {
  const note = isScattered(story) ? story.first('isCountedPartly', ({ fields }) => fields.left === 1) : null
  const task = note && story.node('c1', note.row, 'client').memory?.task
  const node = task?.nodes?.find((id) => task.heard[id] === undefined)
  return note && node ? { row: note.row, node } : null
}

export const latestPosts: Scenario = {
  id: 'hashing/latest-posts',
  sim: 'hashing',
  title: 'Is hashing always the right way to shard?',
  blurb: 'With hash sharding, a query for the latest posts has to visit every shard.',
  question: 'How many shards does a query for the latest posts touch?',
  learnt: 'Hash sharding scatters adjacent keys, so a range query has to visit every shard.',
  minutes: 2,
  seed: '1',
  topology: labelNodes(topology({ nodes: 6, clients: 1 })),
  ...WITHOUT_DIRECTORY,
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
  opensAt: (story) => idleRow(story, 2),
  press: { label: 'Next', does: 'next' },
  beats: [
    {
      at: beforeQuery(2),
      say: 'Six shards hold 120 numbered posts, plus seven salted copies of post 40. Each is placed by hashing its ID, the shard key.',
      about: 'ring/keys',
      hidesOtherMessages: true,
      why: 'The shard key is the field that decides where a record lives. Hashing it spreads the data, and anyone who knows a post’s ID can go straight to its shard.',
    },
    {
      at: beforeQuery(1),
      say: 'Hashing destroys the order. The twelve latest posts, 108 to 119, are scattered across the shards.',
      about: 'ring/featured: 119',
      hidesOtherMessages: true,
      why: 'A hash gives similar inputs unrelated outputs. That is what balances the load, and also what separates post 118 from post 119.',
    },
    {
      at: beforeQuery(0),
      say: 'Alice’s home page needs every post from 108 onward. That is a range query.',
      about: 'ring/featured: 108',
      hidesOtherMessages: true,
      why: 'A range query names a boundary instead of a list of keys. Alice does not know which posts exist beyond it until the store tells her.',
    },
    {
      at: (story) => (isScattered(story) ? story.first('asksAll') : null),
      say: 'Any shard might hold a match, so Alice has to ask all six. This is called scatter-gather.',
      about: ['c1>n1', 'c1>n2', 'c1>n3', 'c1>n4', 'c1>n5', 'c1>n6'],
      why: 'You can hash a key, but not a range. Even a shard with no matching post has to be asked, because only it knows that.',
    },
    {
      at: lastShardAwaited,
      say: 'Five shards have replied, but Alice still needs {node}. The query is as slow as its slowest shard.',
      about: ['c1/status: needs {node}', '{node}>c1'],
      hidesOtherMessages: true,
      why: 'The missing reply could contain the newest post. The more shards a query touches, the more likely it is that one of them is slow or down.',
      source: 'Dean and Barroso, “The Tail at Scale” (2013)',
    },
    {
      at: (story) => (isScattered(story) ? story.first('isCounted') : null),
      say: 'The replies add up to {count} posts. One page view has put all six shards to work.',
      about: ['ring/load', 'ring/featured'],
      why: 'Every shard handles every such query. Adding shards gives you more storage, but does not reduce the number of queries that each one gets.',
    },
  ],
  predict: {
    at: beforeQuery(0),
    question: 'How many shards must Alice ask?',
    options: [
      {
        text: 'One: the owner of post 108',
        feedback: 'The owner of one post says nothing about where the next post is.',
      },
      { text: 'All six', feedback: 'A range of IDs has no single place on the ring.' },
    ],
    answer: (story) => (isScattered(story) ? 1 : null),
  },
  contrast: {
    say: 'The same query, with range sharding: each node stores consecutive posts',
    about: 'ring/featured/n6: 119',
    why: 'Range sharding skips the hash, and cuts the sorted keys into ranges. The routing table records where each range starts. Each range has 20 posts, and n3 also holds the seven copies of post 40.',
    change: { settings: { scheme: 'ranges' } },
    claims: [
      {
        holds: (story) => shardsQueried(story) === 1,
        text: 'The latest posts are all in the last range, so Alice asks only n6',
        about: 'c1>n6',
        why: 'Alice compares 108 with the range boundaries. Every other node’s range ends before it, so none of them can hold a match.',
      },
      {
        holds: (story) => found(story) === 12,
        text: 'One shard finds all 12 posts. The catch is that every new post will land on that shard too',
        about: ['ring/featured/n6: 119', 'ring/load/n6: 1'],
        why: 'IDs only grow, so a new post always sorts into the last range. The order that makes this query cheap also concentrates the writes.',
      },
    ],
    tradeoff: {
      title: 'Hashing scatters a range query. Ranges put all new posts on one shard.',
      sides: [HASH_SHARDING, RANGE_SHARDING],
      rows: [shardsPerQuery, latestOnOneShard],
    },
  },
  ending: latestPostsEnding,
}
