// Two posts by the same user should be updated together. If the posts are on different nodes, one write can succeed
// while the other fails. If the posts are on the same node, both writes succeed or both fail, as long as that node
// stays up or stays down.

import type { Intervention } from '../../../src/kit/index.ts'
import { count, crash, MS } from '../../../src/kit/index.ts'
import { postName } from '../protocol/keys.ts'
import { listPartialWrites } from '../protocol/pairs.ts'
import type { Scenario, Story } from '../system.ts'
import { momentWithValues, topology } from './cluster.ts'

const DIE_MS = 150
const PAIRS = 24
const CLIENTS = 4

/**
 * One two-key write per user, to that user's first two posts. The writes are spread over the clients, and each client
 * runs its writes sequentially.
 */
const pairs = Array.from(
  { length: PAIRS },
  (_, user): Intervention => ({
    id: `pair-${user}`,
    atUs: (DIE_MS + 50) * MS,
    do: {
      kind: 'tell',
      node: `c${(user % CLIENTS) + 1}`,
      order: { name: 'both', key: postName(5 * user), other: postName(5 * user + 1), value: user + 1 },
    },
  }),
)

const halves = ({ nodes, history }: Story) => listPartialWrites(nodes, history).length

export const twoPosts: Scenario = {
  id: 'hashing/two-posts',
  sim: 'hashing',
  title: 'Two records must change together. What if they are on two shards?',
  blurb: 'Two posts per user should get the same new value, but one of four nodes is down.',
  question: 'If n2 is down, what happens to pairs that have one post there?',
  learnt:
    'Records that must change together belong on one shard. Otherwise the change needs a distributed transaction.',
  minutes: 3,
  after: 'hashing/partition-key',
  seed: '1',
  topology: topology({ nodes: 4, clients: CLIENTS }),
  unusedNodes: ['dir'],
  settings: { clientTimeoutUs: 40 * MS, clientRetries: 1 },
  rules: [],
  interventions: [crash('crash', DIE_MS, 'n2'), ...pairs],
  durationUs: 1_000 * MS,
  opensAt: (story) => story.at((DIE_MS - 10) * MS),
  press: { label: 'Crash n2', does: 'next' },
  beats: [
    {
      at: (story) => story.at((DIE_MS - 10) * MS),
      say: 'Clients will update posts in pairs. Both posts in a pair should change, or neither.',
      about: ['c1', 'c2', 'c3', 'c4'],
    },
    {
      at: (story) => {
        const row = story.intervention('crash')
        return row === null
          ? null
          : { row, params: [Object.keys(story.node('n2', row, 'store').disk.data).length] }
      },
      say: 'n2 crashes, with {0:keys} on its disk.',
      about: 'n2/status: {0} keys',
    },
    {
      at: (story) => story.first('isHalfDone'),
      say: '{from} has stored {key}. {node} goes on to the second post, {nextKey}.',
      about: ['{from}>{node}: OK', '{node}/status: {nextKey}'],
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('gaveUp'),
      say: '{node} times out on {key}. Nothing rolls back a write that has already succeeded.',
      about: ['{node}', 'n2: crashed'],
      hidesOtherMessages: true,
      why: 'Each write commits on its own. A shard does not know that its write was half of a pair.',
    },
    {
      at: (story) => (halves(story) > 0 ? momentWithValues(story, 990, halves(story)) : null),
      say: '{0} of 24 pairs are only half updated. Atomic writes across shards need a distributed transaction.',
      about: ['c2/status: unknown', 'c3/status: unknown'],
    },
  ],
  contrast: {
    say: 'The same pairs, with each user’s posts on one node',
    change: { settings: { partitionBy: 'user' } },
    claims: [
      {
        text: 'Both posts are on the same node, so in this outage each pair fully succeeds or fully fails',
        about: ['n2: crashed', 'c2/status: OK'],
        why: 'The node was either up for both writes or down for both. A crash between them would still split a pair, unless the node applies both in one local transaction.',
        holds: (story) => halves(story) === 0,
      },
    ],
    tradeoff: {
      title: 'Cross-shard writes can partially fail. Sharding by user keeps them together.',
      sides: [
        { name: 'Shard by post', chooseWhen: 'Records are updated independently.' },
        {
          name: 'Shard by user',
          chooseWhen: 'A user’s records are updated together. The risk of a hot shard is not measured here.',
        },
      ],
      rows: [(story) => count('Partially applied updates', halves(story), PAIRS)],
    },
  },
}
