// A hot key. Virtual nodes do not help, because a single key always maps to a single node.

import { count, labelNodes, MS } from '../../../src/kit/index.ts'
import { celebrityKeyOf } from '../protocol/keys.ts'
import { ownersOf } from '../protocol/layout.ts'
import type { Scenario, Story } from '../system.ts'
import {
  busiestNodeShare,
  celebrityEnding,
  copiesInUse,
  END_MS,
  SALT_MS,
  saltHotKey,
} from './celebrityEnding.ts'
import { busiestAt, busiestShare, layoutAt, set, topology, WITHOUT_DIRECTORY } from './cluster.ts'

/** The hot key and its only owner. Null if there is no hot key, or it has several copies or is not on a ring. */
function hotKeyAt(story: Story, atMs: number) {
  const row = story.at(atMs * MS)
  const layout = layoutAt(story, row)
  const { crowd, crowdShare } = story.settings
  const isSalted = story.first('asks', (note) => note.row <= row && note.fields.key.includes('~')) !== null
  if (
    layout?.scheme !== 'ring' ||
    layout.copies > 1 ||
    isSalted ||
    crowd !== 'celebrity' ||
    crowdShare !== 0.8
  )
    return null
  const key = celebrityKeyOf(layout.posts)
  return { row, node: ownersOf(layout, key)[0]!, fields: { key, tokens: layout.tokens } }
}

function hotNodeAt(story: Story, atMs: number) {
  const moment = busiestAt(story, atMs)
  const { served, total } = moment.fields
  return total > 20 && served > total / 2 && hotKeyAt(story, atMs)?.node === moment.node ? moment : null
}

function reshuffled(story: Story) {
  const moment = hotKeyAt(story, 480)
  return moment?.fields.tokens === 200 ? moment : null
}

const morePositions = (story: Story) =>
  reshuffled(story) && hotKeyAt(story, 280)?.fields.tokens === 64 ? story.intervention('more-points') : null

export const celebrity: Scenario = {
  id: 'hashing/celebrity',
  sim: 'hashing',
  title: 'Hot shard: do more virtual nodes help?',
  blurb: 'One post gets 80% of the reads. Then you triple the number of virtual nodes.',
  question: 'One post goes viral. Will more virtual nodes spread the load?',
  learnt: 'Virtual nodes spread keys, not requests. A single hot key stays on one node.',
  minutes: 3,
  seed: '1',
  topology: labelNodes(topology({ nodes: 5, clients: 4 })),
  ...WITHOUT_DIRECTORY,
  settings: {
    workloadEveryUs: 16 * MS,
    workloadReads: 1,
    crowd: 'celebrity',
    crowdShare: 0.8,
    bytesPerSecond: 100_000_000,
  },
  rules: [],
  interventions: [set('more-points', 300, 'tokens', 200)],
  durationUs: 900 * MS,
  opensAt: (story) => story.at(10 * MS),
  press: { label: 'Next', does: 'next' },
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => hotKeyAt(story, 10),
      say: 'A social network shards its posts across five nodes, so that no single node has to serve all the readers.',
      about: 'ring/keys',
      why: 'Each post is one key, and the ring spreads the keys. That also spreads the requests, as long as all posts are about equally popular.',
    },
    {
      at: (story) => hotKeyAt(story, 100),
      say: 'One post, {key}, goes viral and draws most of the traffic. This hot key lives on {node}.',
      about: 'ring/featured/{node}: {key}',
      why: 'Real traffic is skewed: a few items get most of the attention. The ring places a key by its name alone, and knows nothing about its popularity.',
    },
    {
      at: (story) => hotNodeAt(story, 280),
      say: 'So {node} gets {served} of the last {total} requests. It is a hot shard, while the others have little to do.',
      about: ['ring/load/{node}: {served}', 'c1>{node}', 'c2>{node}', 'c3>{node}', 'c4>{node}'],
      why: 'Every client hashes the same key and reaches the same node. As traffic grows, that node saturates first, and every other post on it slows down too.',
    },
    {
      at: morePositions,
      say: 'Virtual nodes fixed an uneven ring before. So you try raising them from 64 to 200 per node.',
      about: 'ring/positions: 64',
      why: 'From the outside, this looks like the same problem: one node does too much. More virtual nodes cut the ring into smaller arcs, and even out each node’s share of it.',
    },
    {
      at: reshuffled,
      say: 'With 200 virtual nodes, {key} still hashes to one position, with one owner: {node}.',
      about: ['ring/featured/{node}: {key}', 'ring/positions: 200'],
      why: 'However small the arcs get, a point lies in exactly one of them. At best the key changes owner, and takes all of its traffic along.',
    },
    {
      at: (story) => hotNodeAt(story, END_MS),
      say: '{node} is still the hot shard, with {served} of the last {total} requests. The count fluctuates, but every read of that post goes there.',
      about: ['ring/load/{node}: {served}', 'ring/featured/{node}'],
      why: 'A key is the smallest unit that sharding can place, so adding machines would not help either. To spread these reads, the post has to exist in more than one place.',
    },
  ],
  predict: {
    at: morePositions,
    question: 'What will 200 virtual nodes do to the busiest node’s load?',
    options: [
      {
        text: 'Spread it over all five',
        feedback: 'That works when the load comes from many keys. Here it comes from one.',
      },
      { text: 'Almost nothing', feedback: 'All requests for one key go to that key’s owner.' },
    ],
    answer: (story) => (hotNodeAt(story, END_MS) ? 1 : null),
  },
  contrast: {
    say: 'Now salt the hot key: keep eight copies under different names, and read one at random',
    about: 'ring/featured',
    why: 'A salt is a suffix that changes the key’s hash, as in post:040~3. The application adds it, and the store sees eight unrelated keys. In this simulation the copies are stored in advance, so the key counts do not change.',
    change: saltHotKey(8),
    claims: [
      {
        holds: (story) => story.endUs > SALT_MS * MS && copiesInUse(story) > 1,
        text: 'The suffixes ~1 to ~7 give each copy its own hash, so the copies land on several nodes',
        about: 'ring/featured: ~7',
        why: 'Each name is a separate point on the ring. The points are random, so a node may get several copies, or none.',
      },
      {
        holds: (story) => story.endUs >= END_MS * MS && busiestShare(story, SALT_MS, END_MS) < 0.7,
        text: 'Those nodes now share the reads. The price is that an edit must update all eight copies',
        about: 'ring/load',
        why: 'Each copy gets about an eighth of the hot reads. A reader may pick any of them, so a copy that missed an edit would serve the old post.',
      },
    ],
    tradeoff: {
      title: 'Virtual nodes cannot split a hot key. Salting can, but multiplies writes.',
      sides: [
        { name: 'Virtual nodes only', chooseWhen: 'Keys are unevenly spread, but no single key is hot.' },
        { name: 'Key salting', chooseWhen: 'A few known keys are read often and written rarely.' },
      ],
      rows: [busiestNodeShare, (story) => count('Copies of the hot key to update', copiesInUse(story))],
    },
  },
  ending: celebrityEnding,
}
