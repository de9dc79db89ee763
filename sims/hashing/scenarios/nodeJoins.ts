// A sixth node joins while clients read and write. The keys in the new node's arcs move to it in small batches. No
// other key moves, and no read is stale meanwhile.

import { MS } from '../../../src/kit/index.ts'
import { movesOfLayouts } from '../protocol/layout.ts'
import type { Scenario, Story } from '../system.ts'
import { join, newOwners, topology, viewOf } from './cluster.ts'
import { keysMoved, MOD_N, RING, routingEntries } from './tradeoffs.ts'

const OPENS_MS = 280
const JOIN_MS = 300

function isOnlyToN6(story: Story): boolean {
  const { origin, now } = viewOf(story)
  const { flows } = movesOfLayouts(origin, now)
  return flows.length > 0 && flows.every(({ to }) => to === 'n6')
}

export const nodeJoins: Scenario = {
  id: 'hashing/node-joins',
  sim: 'hashing',
  title: 'Consistent hashing: how many keys move when a node joins?',
  blurb: 'Five nodes share the keys on a hash ring. A sixth joins while clients read and write.',
  question: 'When a sixth node joins, how many keys move, and from where?',
  learnt:
    'With consistent hashing, a new node gets its share of the keys, and no key moves between the others.',
  minutes: 4,
  seed: '3',
  topology: topology({
    nodes: 5,
    spares: 1,
    clients: 3,
    domains: ['rack 1', 'rack 1', 'rack 2', 'rack 2', 'rack 3', 'rack 3'],
  }),
  settings: { workloadEveryUs: 40 * MS },
  rules: [],
  interventions: [join('join', JOIN_MS, 'n6')],
  durationUs: 1_200 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Let n6 join', does: 'next' },
  beats: [
    {
      at: (story) =>
        story.settings.scheme === 'ring' && story.follows('byModulo') ? story.at(OPENS_MS * MS) : null,
      say: 'Five nodes share a hash ring. Each key belongs to the first virtual node clockwise from its hash.',
      about: 'ring',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.intervention('join'),
      say: 'n6 asks to join the cluster.',
      about: 'n6>dir: join',
      hidesOtherMessages: true,
    },
    {
      at: (story) => (isOnlyToN6(story) ? newOwners(story, JOIN_MS) : null),
      say: '{moved} of {total} keys change owner, and all of them go to n6.',
      about: ['ring/title: {moved} of {total}', 'ring/keys/n6'],
      hidesOtherMessages: true,
      why: 'Only n6’s positions are new. A key either meets one of them first, or keeps its owner.',
    },
    {
      at: (story) =>
        isOnlyToN6(story) || Number(newOwners(story, JOIN_MS)?.fields.moved) === 0
          ? null
          : newOwners(story, JOIN_MS),
      say: '{moved} of {total} keys change owner, many of them between existing nodes.',
      about: 'ring/title: {moved} of {total}',
      hidesOtherMessages: true,
      isForChangedRuns: true,
    },
    {
      at: (story) => story.first('sendsKeys', ({ fields }) => fields.to === 'n6', JOIN_MS * MS),
      say: '{node} streams {count:keys} to {to} while reads and writes continue.',
      about: '{node}>{to}',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.last('ready', ({ atUs }) => atUs > JOIN_MS * MS),
      say: '{node} is the last node to finish receiving keys.',
      about: 'ring/keys/{node}',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('settles', undefined, JOIN_MS * MS),
      say: 'Rebalancing is done, so the old owners can delete their copies.',
      about: 'dir/map: {epoch}',
      hidesOtherMessages: true,
      why: 'Until now, an old owner might have had the only copy of a key. Deleting is safe once every new owner has reported that it has its data.',
    },
  ],
  predict: {
    at: (story) => story.intervention('join'),
    question: 'n6 joins five nodes. What share of all keys moves?',
    options: [
      {
        text: 'None: that is what consistent hashing is for',
        feedback: 'Then n6 would have no keys. It must get its share from the others.',
      },
      {
        text: 'About a sixth, all of it to n6',
        feedback: 'n6 gets its share from the other five, and no key moves between two of them.',
      },
      {
        text: 'About five sixths',
        feedback: 'Hash mod N would move that many. A ring moves far fewer.',
      },
    ],
    answer: (story) => {
      const moves = story.first('changesHands')
      return isOnlyToN6(story) && Number(moves?.fields.moved) * 2 < Number(moves?.fields.total) ? 1 : null
    },
  },
  contrast: {
    say: 'The same join, with hash mod N instead of a ring',
    change: { rules: ['byModulo'] },
    claims: [
      {
        text: 'Changing N changes most remainders',
        about: 'ring/rule: mod 6',
        holds: (story) => {
          const moves = story.first('changesHands')
          return Number(moves?.fields.moved) / Number(moves?.fields.total) > 0.7
        },
      },
    ],
    tradeoff: {
      title: 'A ring moves only the new node’s share. Hash mod N moves most keys.',
      sides: [RING, MOD_N],
      rows: [keysMoved, routingEntries],
    },
  },
}
