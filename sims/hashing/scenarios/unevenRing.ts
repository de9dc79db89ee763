// Ten nodes with one token each. Hashing places the tokens at random, so the arcs are uneven.

import { count, MS, withFields } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { topology, viewOf } from './cluster.ts'
import { extremesAt, fullest } from './ringBalance.ts'
import { routingEntries, SINGLE_TOKEN, VIRTUAL_NODES } from './tradeoffs.ts'
import { unevenRingEnding } from './unevenRingEnding.ts'

const OPENS_MS = 100
const NODES = topology({ nodes: 10, clients: 2 })

/** Null unless each node has one position on a ring. */
function plainRingAt(story: Story, atMs: number) {
  const { scheme, tokens } = viewOf(story).now
  return scheme === 'ring' && tokens === 1 ? extremesAt(story, story.at(atMs * MS)) : null
}

function storedKeys(story: Story) {
  const moment = plainRingAt(story, 300)
  if (moment === null) return null
  const countKeys = (id: string) => Object.keys(story.node(id, moment.row, 'store').disk.data).length
  const [many, few] = [countKeys(moment.fields.largest), countKeys(moment.fields.smallest)]
  return many > few ? withFields(moment, { many, few }) : null
}

export const unevenRing: Scenario = {
  id: 'hashing/uneven-ring',
  sim: 'hashing',
  title: 'Does consistent hashing balance the load?',
  blurb: 'Compare one ring position per node with 100 virtual nodes each.',
  question: 'Each node has one position on the ring. How evenly are the keys spread?',
  learnt:
    'With one ring position per node, arcs vary widely in size. Many virtual nodes average out the differences.',
  minutes: 2,
  after: 'hashing/node-joins',
  seed: '2',
  topology: NODES,
  // Without cards, the ring and its bars fill the stage.
  unusedNodes: NODES.map(({ id }) => id),
  settings: { tokens: 1, workloadEveryUs: 50 * MS },
  rules: [],
  interventions: [],
  durationUs: 400 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Next', does: 'next' },
  beats: [
    {
      at: (story) => plainRingAt(story, OPENS_MS),
      say: 'You buy ten equal machines, expecting ten times the capacity. Each hashes to one ring position, and owns the arc before it.',
      about: 'ring',
      why: 'A key belongs to the first node clockwise from its hash. So the length of a node’s arc decides how much of the data it has to store.',
    },
    {
      at: (story) => plainRingAt(story, 150),
      say: 'A fair share would be 10% of the ring each: the dashed line. The bars show what each node really owns.',
      about: 'ring/share',
      why: 'A node cannot borrow disk or CPU from its neighbors. You get the full capacity of ten machines only if all ten fill up at the same rate.',
    },
    {
      at: (story) => plainRingAt(story, 200),
      say: '{largest} has the longest arc, and owns {max}% of the ring.',
      about: ['ring/{largest}', 'ring/share/{largest}: {max}%'],
      why: 'No other node landed in the long stretch before {largest}. Every key that hashes into that stretch goes to it.',
    },
    {
      at: (story) => plainRingAt(story, 250),
      say: '{smallest} landed just after its neighbor, and owns only {min}%.',
      about: ['ring/{smallest}', 'ring/share/{smallest}: {min}%'],
      why: 'The neighbor catches nearly all keys in that part of the ring first. You pay for a whole machine that has almost nothing to do.',
    },
    {
      at: storedKeys,
      say: 'The data follows the arcs: {largest} stores {many} keys, and {smallest} stores {few}.',
      about: ['ring/keys/{largest}: {many}', 'ring/keys/{smallest}: {few}'],
      why: 'Keys, the dots, land all around the ring, so a longer arc catches more of them. The cluster is out of space as soon as its fullest node is.',
    },
    {
      at: (story) => plainRingAt(story, 390),
      say: 'The hash function is not at fault. With only one random position per node, nothing offsets a long or short arc.',
      about: ['ring/positions: One position', 'ring/share'],
      why: 'A good hash places each node independently of the others, so gaps and clumps are normal. With ten nodes, the longest arc averages 29% of the ring, almost three fair shares.',
    },
  ],
  predict: {
    at: storedKeys,
    question: 'What would even out the shares?',
    options: [
      {
        text: 'A stronger hash function',
        feedback: 'Even perfectly random positions leave gaps and clumps.',
      },
      {
        text: 'More positions per node',
        feedback: 'Hashing evens out over many positions, and ten is too few.',
      },
      { text: 'More keys', feedback: 'More keys would fill the same uneven arcs.' },
    ],
    answer: (story) => (fullest(story) > 1.5 ? 1 : null),
  },
  contrast: {
    say: 'The same ten nodes, with 100 virtual nodes each',
    about: 'ring/positions: 100 positions',
    why: 'Each node hashes its name with 100 different numbers, and takes all those positions. These virtual nodes are only entries in the routing table, so there are still ten machines.',
    source: 'DeCandia et al., “Dynamo” (2007), §4.2',
    change: { settings: { tokens: 100 } },
    claims: [
      {
        text: 'Each node now has 100 small arcs. Long and short ones average out, so every share is close to 10%',
        about: 'ring/share',
        why: 'One arc can easily be twice the average, but hardly 100 at once. The spread shrinks with the square root of the count: 100 times the routing entries makes it ten times smaller.',
        holds: (story) => fullest(story) < 1.5,
      },
    ],
    tradeoff: {
      title: 'Virtual nodes even out the shares, but need a larger routing table.',
      sides: [SINGLE_TOKEN, VIRTUAL_NODES],
      rows: [(story) => count('Largest ring share (× fair share)', fullest(story)), routingEntries],
    },
  },
  ending: unevenRingEnding,
}
