// A hot key. Virtual nodes do not help, because a single key always maps to a single node.

import { count, guaranteesHold, MS, nodeNamed, percent, share } from '../../../src/kit/index.ts'
import { evenness } from '../protocol/placement/measure.ts'
import type { Scenario, Story } from '../system.ts'
import { busiestShare, momentWithValues, newOwners, set, topology, viewOf } from './cluster.ts'

/** The busiest node's request count divided by the mean. */
function busiest(story: Story): number {
  const { members } = viewOf(story).now
  const served = members.map(({ id }) => nodeNamed(story, id, 'store').memory?.served ?? 0)
  return evenness(served, members).maxOverMean
}

function copiesInUse(story: Story): number {
  const keys = story.notes.filter((note) => note.code === 'asks').map(({ fields }) => fields.key)
  return 1 + new Set(keys.filter((key) => key.includes('~'))).size
}

export const celebrity: Scenario = {
  id: 'hashing/celebrity',
  sim: 'hashing',
  title: 'Hot shard: do more virtual nodes help?',
  blurb: 'One post gets 80% of the reads. Then you triple the number of virtual nodes.',
  question: 'One post goes viral. Will more virtual nodes spread the load?',
  learnt: 'Virtual nodes spread keys, not requests. A single hot key stays on one node.',
  minutes: 3,
  seed: '1',
  topology: topology({ nodes: 5, clients: 4 }),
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
  opensAt: (story) => story.at(280 * MS),
  press: { label: 'Use 200 virtual nodes', does: 'next' },
  beats: [
    {
      at: (story) => {
        const load = story.settings.workloadReads === 1 ? busiestShare(story, 50, 280) : 0
        return load > 0.5 ? momentWithValues(story, 280, percent(load)) : null
      },
      say: 'One post is a hot key, so a single node serves {0}% of all requests.',
    },
    { at: (story) => story.intervention('more-points'), say: 'Each node gets 200 virtual nodes.' },
    {
      at: (story) => newOwners(story, 300),
      say: '{moved} of {total} keys get a new owner.',
    },
    {
      at: (story) => {
        const load = story.settings.workloadReads === 1 ? busiestShare(story, 600, 880) : 0
        return load > 0.5 ? momentWithValues(story, 880, percent(load)) : null
      },
      say: 'One node still serves {0}% of requests, because a single key has only one owner.',
    },
  ],
  contrast: {
    say: 'Now salt the hot key: store it under eight different keys, and read one at random',
    change: { settings: { salts: 8 }, without: ['more-points'] },
    claims: [
      {
        text: 'The eight salted keys hash to several nodes, which now share the reads',
        holds: (story) => busiest(story) < 3.5,
      },
    ],
    tradeoff: {
      title: 'Virtual nodes cannot split a hot key. Salting can, but multiplies writes.',
      sides: [
        { name: 'More virtual nodes', chooseWhen: 'Keys are unevenly spread, but no single key is hot.' },
        { name: 'Key salting', chooseWhen: 'A few known keys are read often and written rarely.' },
      ],
      rows: [
        { measure: (story) => share('Requests on the busiest node', busiestShare(story, 600, 880)) },
        { measure: (story) => count('Copies of the hot key to update', copiesInUse(story)) },
      ],
    },
  },
  claims: [
    guaranteesHold,
    { text: 'The busiest node serves twice the mean or more', holds: (story) => busiest(story) > 2 },
  ],
}
