// Refutes "the A in CAP is uptime". A partition isolates one client together with one node, while the other two clients
// are served without interruption. Nearly every request succeeds, but the store is not available in the CAP sense,
// because a live node rejected a request.

import {
  between,
  clientRows,
  count,
  cut,
  type Intervention,
  MS,
  operation,
  read,
  withFields,
} from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { firstNoteAt, preloadedTopology } from './store.ts'

const MINORITY_SIDE = ['n1', 'c1']
const MAJORITY_SIDE = ['n2', 'n3', 'n4', 'n5', 'c2', 'c3']
const FROM_MS = 300
const EVERY_MS = 80
export const READS = 25

const backgroundReads: readonly Intervention[] = Array.from({ length: READS }, (_, i) => [
  read(`c2-${i}`, FROM_MS + i * EVERY_MS, 'c2', 'x', { to: 'n2' }),
  read(`c3-${i}`, FROM_MS + 40 + i * EVERY_MS, 'c3', 'x', { to: 'n3' }),
]).flat()

export const completedOperations = (story: Story) =>
  story.history.filter(({ outcome }) => outcome !== 'pending')
export const countSucceeded = (story: Story) =>
  completedOperations(story).filter(({ outcome }) => outcome === 'ok').length
const partitionedRead = (story: Story) => operation(story, 'c1')

export const notUptime: Scenario = {
  id: 'quorum/not-uptime',
  sim: 'quorum',
  title: 'CAP: is a 98% success rate available?',
  blurb: 'One node and one client are cut off. Other clients are unaffected.',
  question: 'If 50 of 51 requests succeed, is the store available in the CAP sense?',
  learnt:
    'CAP availability requires every live node to serve requests. A store can give that up and still have high uptime.',
  minutes: 3,
  after: 'quorum/sloppy-quorum',
  seed: '8',
  topology: preloadedTopology(5, 3, { x: 1 }),
  settings: { exchangeEveryUs: 0 },
  rules: [],
  interventions: [
    cut('cut', 200, { name: 'n1 cut off', links: between(MINORITY_SIDE, MAJORITY_SIDE) }),
    ...backgroundReads,
    read('lonely', 1_200, 'c1', 'x', { to: 'n1' }),
  ],
  durationUs: 2_700 * MS,
  opensAt: (story) => story.at(190 * MS),
  press: { label: 'Cut n1 off', does: 'next' },
  beats: [
    {
      at: (story) => (story.settings.n === 3 ? story.at(190 * MS) : null),
      say: 'Five nodes and three clients. x is on three replicas: n1, n2 and n3.',
      about: ['n1/data: x=1', 'n2/data: x=1', 'n3/data: x=1'],
    },
    {
      at: (story) => story.intervention('cut'),
      say: 'A network partition: n1 and client c1 are cut off.',
      about: 'partition',
    },
    {
      at: (story) =>
        firstNoteAt(story, 'readDone', 'c2', 1_000 * MS, ({ row }) =>
          completedOperations(story).every((one) => one.outcome === 'ok' || Number(one.completedRow) > row),
        ),
      say: 'c2 and c3 keep reading, and every request succeeds.',
      about: ['c2/status', 'c3/status'],
    },
    {
      at: (story) => firstNoteAt(story, 'refused', 'c1'),
      say: '{server} rejects {node}’s read. It has a copy of x but cannot tell whether it is current.',
      about: '{server}>{node}: no quorum',
      why: 'The other two replicas form a quorum without n1. They could have accepted a write that it has not seen.',
    },
    {
      at: (story) => {
        const last = story.last('readDone')
        if (last === null || partitionedRead(story)?.outcome !== 'fail') return null
        const done = completedOperations(story).filter(({ completedRow }) => Number(completedRow) <= last.row)
        return withFields(
          { row: last.row },
          { succeeded: done.filter(({ outcome }) => outcome === 'ok').length, total: done.length },
        )
      },
      say: '{succeeded} of {total} requests succeeded. Uptime is high, but CAP availability requires every live node to serve requests.',
      about: 'c1/status: refused',
      why: 'Uptime is an average over all requests. It hides a client for which every request fails.',
    },
  ],
  predict: {
    at: (story) =>
      firstNoteAt(
        story,
        'readDone',
        'c2',
        1_000 * MS,
        ({ atUs }) => atUs < 1_200 * MS && story.settings.n === 3,
      ),
    question: 'c1 is going to read x at n1, which is up and has a copy. What does it get?',
    options: [
      {
        text: '1: nobody has written for a long time',
        feedback: 'It would be right this time. But n1 cannot know that nobody has written.',
      },
      {
        text: 'An error',
        feedback: 'The store chooses consistency. One rejection by a live node breaks CAP availability.',
      },
    ],
    answer: (story) => (partitionedRead(story)?.outcome === 'fail' ? 1 : null),
  },
  contrast: {
    say: 'The same partition, but nodes respond even without a quorum',
    change: { settings: { whenCutOff: 'answer' } },
    claims: [
      {
        text: 'n1 returns its own copy to c1. It is current only because nobody has written x',
        about: 'c1/status: read x: 1',
        holds: (story) => countSucceeded(story) === completedOperations(story).length,
      },
    ],
    tradeoff: {
      title: 'Serving the last 2% of requests means answering without a quorum.',
      sides: [
        {
          name: 'Strict quorum',
          chooseWhen: 'A wrong answer is worse than an error.',
          systems: 'Cassandra at consistency level QUORUM',
        },
        { name: 'Sloppy quorum', chooseWhen: 'Requests must succeed on both sides of a partition.' },
      ],
      rows: [
        clientRows.failures,
        (story) => count('Reads not confirmed by a quorum', story.count('answersSloppily')),
      ],
    },
  },
}
