// A node joins at peak load. Each key transfer occupies both nodes, and client requests queue up meanwhile.

import { duration, MS } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { join, latencies, mean, momentWithValues, topology } from './cluster.ts'

const JOIN_MS = 400

/** The mean latency during rebalancing divided by the mean latency before rebalancing. */
export function latencyRatio(story: Story): number {
  const begins = (story.first('announces')?.atUs ?? 0) / MS
  const ends = Math.max(
    begins + 60,
    (story.first('settles', undefined, JOIN_MS * MS)?.atUs ?? story.endUs) / MS,
  )
  return mean(latencies(story, begins - 10, ends)) / mean(latencies(story, 50, JOIN_MS))
}

function rebalancingLatencyUs(story: Story): number | null {
  const settled = story.first('settles', undefined, JOIN_MS * MS)
  return settled && (mean(latencies(story, JOIN_MS, settled.atUs / MS)) || null)
}

export const joinAtPeak: Scenario = {
  id: 'hashing/join-at-peak',
  sim: 'hashing',
  title: 'Rebalancing: should we add a node at peak load?',
  blurb: 'A node joins at peak load, and moving its keys makes everything slower.',
  question: 'What happens to latency while keys move to n5?',
  learnt: 'Rebalancing uses capacity before it adds any. Add nodes before the peak, not during it.',
  minutes: 3,
  after: 'hashing/node-joins',
  seed: '1',
  topology: topology({ nodes: 4, spares: 1, clients: 4 }),
  settings: { workloadEveryUs: 14 * MS, bytesPerSecond: 500_000, clientTimeoutUs: 2_000 * MS },
  rules: [],
  interventions: [join('join', JOIN_MS, 'n5')],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.at(390 * MS),
  press: { label: 'Let n5 join', does: 'next' },
  beats: [
    {
      at: (story) => momentWithValues(story, 390, mean(latencies(story, 50, 390))),
      say: 'Four nodes serve four busy clients, with a mean latency of {0:ms}.',
      about: 'ring/load',
    },
    {
      at: (story) => story.intervention('join'),
      say: 'n5 asks to join.',
      about: 'n5>dir: join',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('sendsKeys', undefined, JOIN_MS * MS),
      say: 'While {node} streams {count:keys} to {to}, its client requests queue up.',
      about: ['{node}>{to}', '{node}'],
      hidesOtherMessages: true,
      why: 'Transfers and requests compete for the same node. Adding capacity first takes some away.',
    },
    {
      at: (story) => {
        const settled = story.first('settles', undefined, JOIN_MS * MS)
        const us = rebalancingLatencyUs(story)
        return settled === null || us === null ? null : { ...settled, params: [us] }
      },
      say: 'Rebalancing is done. While it ran, mean latency was {0:ms}.',
      about: ['ring/title', 'ring/keys/n5'],
      hidesOtherMessages: true,
    },
  ],
  contrast: {
    say: 'The same join, with 200 times the bandwidth',
    change: { settings: { bytesPerSecond: 100_000_000 } },
    claims: [
      {
        text: 'With bandwidth to spare, transfers finish before long queues can build up',
        about: 'ring/keys/n5',
        hidesOtherMessages: true,
        why: 'The same keys move, but each batch occupies its node only briefly. Few requests arrive in that time.',
        holds: (story) => latencyRatio(story) < 2,
      },
    ],
    tradeoff: {
      title: 'Without spare bandwidth, rebalancing slows down client requests.',
      sides: [{ name: '0.5 MB/s' }, { name: '100 MB/s' }],
      rows: [
        (story) => duration('Mean latency while rebalancing', rebalancingLatencyUs(story)),
        (story) => duration('Slowest request', Math.max(0, ...latencies(story, JOIN_MS, story.endUs / MS))),
      ],
    },
  },
}
