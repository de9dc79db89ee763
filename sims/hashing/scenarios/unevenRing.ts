// Ten nodes with one token each. Hashing places the tokens at random, so the arcs are uneven.

import { count, guaranteesHold, MS } from '../../../src/kit/index.ts'
import { placementOf } from '../protocol/layout.ts'
import { evenness } from '../protocol/placement/measure.ts'
import { isRing, ringShares } from '../protocol/placement/ring.ts'
import type { Scenario, Story } from '../system.ts'
import { evennessOf } from '../view/balanceMetrics.ts'
import { momentWithValues, topology, viewOf } from './cluster.ts'
import { routingEntries, SINGLE_TOKEN, VIRTUAL_NODES } from './tradeoffs.ts'

const OPENS_MS = 100

/** The most loaded node's share of the ring divided by its fair share. */
function fullest(story: Story): number {
  const { now } = viewOf(story)
  const ring = placementOf(now)
  return (isRing(ring) ? evenness(ringShares(ring), ring.members) : evennessOf(now)).maxOverMean
}

/** The max/mean ratios of ring share and of key count, rounded for the caption. */
function skewRatiosOf(story: Story): readonly [number, number] {
  const keys = evennessOf(viewOf(story).now).maxOverMean
  return [Math.round(10 * fullest(story)) / 10, Math.round(100 * keys) / 100]
}

function isPlain(story: Story): boolean {
  const { scheme, tokens } = viewOf(story).now
  return scheme === 'ring' && tokens === 1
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
  topology: topology({ nodes: 10, clients: 2 }),
  settings: { tokens: 1, workloadEveryUs: 50 * MS },
  rules: [],
  interventions: [],
  durationUs: 400 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Send traffic', does: 'next' },
  beats: [
    {
      at: (story) => (isPlain(story) ? story.at(OPENS_MS * MS) : null),
      say: 'Ten nodes hash to one position each, which divides the ring into ten arcs of random size.',
    },
    {
      at: (story) => (isPlain(story) ? story.at(300 * MS) : null),
      say: 'A longer arc holds more keys, so its node gets more requests.',
    },
    {
      at: (story) => (isPlain(story) ? momentWithValues(story, 390, ...skewRatiosOf(story)) : null),
      say: 'The longest arc is {0} times the average, and the largest shard holds {1} times its fair share of keys.',
    },
  ],
  predict: {
    at: (story) => (isPlain(story) ? story.at(300 * MS) : null),
    question: 'With ten random positions, how long is the longest arc?',
    options: [
      {
        text: 'Close to the average',
        feedback: 'Hashing evens out over many positions, and ten is too few.',
      },
      {
        text: 'At least 1.5 times the average',
        feedback: 'With ten nodes, it is typically almost three times the average.',
      },
    ],
    answer: (story) => (fullest(story) > 1.5 ? 1 : null),
  },
  contrast: {
    say: 'The same ten nodes, with 100 virtual nodes each',
    change: { settings: { tokens: 100 } },
    claims: [
      {
        text: 'Long and short arcs average out, so every node owns close to a tenth of the ring',
        holds: (story) => fullest(story) < 1.5,
      },
    ],
    tradeoff: {
      title: 'Virtual nodes even out the load, at the cost of a larger ring.',
      sides: [SINGLE_TOKEN, VIRTUAL_NODES],
      rows: [
        { measure: (story) => count('Largest ring share (× fair share)', fullest(story)) },
        routingEntries,
      ],
    },
  },
  claims: [
    guaranteesHold,
    { text: 'The fullest node has more than one and a half shares', holds: (story) => fullest(story) > 1.5 },
  ],
}
