// A directory can place any key anywhere, but clients must look up each key's location. While the directory is down,
// new lookups fail. With computed placement, clients do not notice the outage.

import { count, crash, MS, nodeNamed, restart } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { latencies, topology } from './cluster.ts'
import { RING, routingEntries } from './tradeoffs.ts'

const DOWN_MS = 400
export const UP_MS = 900
export const END_MS = 1_300

/** Goodput in req/s: the rate of successful operations that began in a time range. */
export function rate(story: Story, fromMs: number, untilMs: number): number {
  return (latencies(story, fromMs, untilMs).length * 1_000) / (untilMs - fromMs)
}

export const before = (story: Story) => rate(story, 50, DOWN_MS - 20)
export const meanwhile = (story: Story) => rate(story, DOWN_MS + 100, UP_MS - 100)

export const directoryDown: Scenario = {
  id: 'hashing/directory-down',
  sim: 'hashing',
  title: 'Single point of failure: what if the lookup service is down?',
  blurb: 'Clients ask a directory which node has a key. Then the directory crashes.',
  question: 'Can clients reach their data while the directory is down?',
  learnt:
    'A lookup service can be a single point of failure: without it, clients cannot find data even on healthy nodes.',
  minutes: 3,
  after: 'hashing/node-joins',
  seed: '1',
  topology: topology({ nodes: 5, clients: 4 }),
  settings: {
    scheme: 'directory',
    workloadEveryUs: 25 * MS,
    clientTimeoutUs: 80 * MS,
    clientRetries: 10,
  },
  rules: [],
  interventions: [crash('crash', DOWN_MS, 'dir'), restart('restart', UP_MS, 'dir')],
  durationUs: END_MS * MS,
  opensAt: (story) => story.at((DOWN_MS - 10) * MS),
  press: { label: 'Crash the directory', does: 'next' },
  beats: [
    {
      at: (story) =>
        nodeNamed(story, 'dir', 'directory').disk.view?.now.scheme === 'directory'
          ? story.at((DOWN_MS - 10) * MS)
          : null,
      say: 'A directory maps each partition to a node. Clients look up the owner and cache the result.',
      about: 'dir',
    },
    {
      at: (story) => story.intervention('crash'),
      say: 'The directory crashes, but every storage node is still up.',
      about: 'dir: crashed',
    },
    {
      at: (story) => story.first('looksFor', ({ atUs }) => atUs < UP_MS * MS, DOWN_MS * MS),
      say: '{node} cannot look up the owner of {key}, so its request stalls.',
      about: ['{node}>dir', '{node}/status: {key}'],
      hidesOtherMessages: true,
      why: 'A directory may assign any partition to any node, so clients cannot compute the owner. Without a cached answer, healthy data is out of reach.',
    },
    {
      at: (story) => story.intervention('restart'),
      say: 'The directory restarts.',
      about: 'dir',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('located', undefined, UP_MS * MS),
      say: 'Lookups work again: {node} learns that partition {part} is on {owner}.',
      about: 'dir>{node}: {owner}',
      hidesOtherMessages: true,
    },
  ],
  contrast: {
    say: 'The same crash, with a hash ring: clients compute which node has a key',
    change: { settings: { scheme: 'ring' } },
    claims: [
      {
        text: 'Requests keep succeeding, because clients route without the directory',
        about: ['ring/load', 'dir: crashed'],
        why: 'Each client has the whole ring, and computes owners locally. The directory is needed only to change the membership.',
        holds: (story) => meanwhile(story) > 0.7 * before(story),
      },
    ],
    tradeoff: {
      title: 'A directory is a single point of failure. A ring needs no lookup.',
      sides: [
        {
          name: 'Directory lookup',
          chooseWhen: 'You need to place each partition freely, and can replicate the directory.',
        },
        { ...RING, chooseWhen: 'Routing must not depend on a lookup service.' },
      ],
      rows: [
        (story) => count('Goodput during the outage (req/s)', Math.round(meanwhile(story))),
        routingEntries,
      ],
    },
  },
}
