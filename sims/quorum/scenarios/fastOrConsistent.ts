// PACELC: a write is slow to reach n3. A quorum read at n3 still finds the write on n2, but a single-replica read
// misses it.

import {
  between,
  clientRows,
  guaranteesHold,
  MS,
  operation,
  read,
  requestLatencyRow,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { at, countCopies, firstNoteAt, isTwoOfThree, preloadedTopology, tookUs } from './store.ts'

const START_US = 90 * MS

const readBack = (story: Story) => operation(story, 'c1', 1)

function quorumWrite(story: Story): StoryNote<'writeDone'> | null {
  const done = firstNoteAt(story, 'writeDone', 'c1', 0, ({ row }) => countCopies(story, row, 'x', 2) >= 2)
  return done !== null && isTwoOfThree(story)
    ? withFields(done, { tookUs: tookUs(operation(story, 'c1')) })
    : null
}

export const fastOrConsistent: Scenario = {
  id: 'quorum/fast-or-consistent',
  sim: 'quorum',
  title: 'Quorums: what do R and W cost?',
  blurb: 'Three replicas and no failures. Write to one, then read from another that lags behind.',
  question: 'What do you gain by waiting for a second replica?',
  learnt:
    'With R + W > N, every read overlaps the last acknowledged write. Smaller quorums are faster but allow stale reads.',
  minutes: 3,
  seed: '1',
  topology: preloadedTopology(3, 1, { x: 1 }),
  settings: {
    latencyMinUs: 4 * MS,
    latencyMaxUs: 4 * MS,
    writeBack: false,
    hints: false,
    exchangeEveryUs: 0,
  },
  rules: [],
  interventions: [
    at('distance', 10, {
      kind: 'latency',
      links: between(['n2'], ['n1', 'n3']),
      latency: { kind: 'constant', us: 40 * MS },
    }),
    at('lag', 11, {
      kind: 'latency',
      links: between(['n1'], ['n3']),
      latency: { kind: 'constant', us: 300 * MS },
    }),
    write('x2', 100, 'c1', 'x', 2, { to: 'n1' }),
    read('read', 300, 'c1', 'x', { to: 'n3' }),
  ],
  durationUs: 600 * MS,
  opensAt: (story) => story.at(START_US),
  press: { label: 'Write x=2', does: 'next' },
  beats: [
    {
      at: (story) => (isTwoOfThree(story) ? story.at(START_US) : null),
      say: 'x is stored on N=3 replicas. A write waits for W=2 of them, and a read for R=2.',
    },
    {
      at: (story) => firstNoteAt(story, 'coordinatesPut', 'n1'),
      say: 'c1 writes x=2 through n1, which waits for {need:replicas} to store it.',
    },
    { at: quorumWrite, say: 'A second replica has confirmed the write, so c1 gets an OK after {tookUs:ms}.' },
    {
      at: (story) => firstNoteAt(story, 'coordinatesGet', 'n3'),
      say: 'c1 reads x through n3, which waits for {need:replicas} to respond.',
    },
    {
      at: (story) =>
        quorumWrite(story) && firstNoteAt(story, 'readDone', 'c1', 0, ({ fields }) => fields.value === '2'),
      say: 'c1 reads x=2. Any two of the three replicas include one that has the write.',
    },
  ],
  predict: {
    at: quorumWrite,
    question: 'c1 now reads from any two replicas. Can it get the old value?',
    options: [
      {
        text: 'No',
        feedback: 'At most one replica lacks the write, and the read returns the newer of two responses.',
      },
      {
        text: 'Yes, if one of them is behind',
        feedback: 'The other one has the write, and the newer version wins.',
      },
    ],
    answer: (story) => (readBack(story)?.result === 2 ? 0 : null),
  },
  contrast: {
    say: 'The same write and read with R=1 and W=1',
    change: { settings: { r: 1, w: 1 } },
    claims: [
      {
        text: 'n1 counts its own copy and replies OK before any other replica has x=2',
        holds: (story) =>
          firstNoteAt(story, 'writeDone', 'c1', 0, ({ row }) => countCopies(story, row, 'x', 2) === 1) !==
          null,
      },
      {
        text: 'n3 answers from its own copy, so c1 reads the stale x=1 after writing x=2',
        holds: (story) => readBack(story)?.result === 1,
      },
    ],
    tradeoff: {
      title: 'Quorums add round trips. R=W=1 allows stale reads.',
      sides: [
        {
          name: 'R=2, W=2',
          chooseWhen: 'A read must see every acknowledged write.',
          systems: 'Cassandra at consistency level QUORUM',
        },
        {
          name: 'R=1, W=1',
          chooseWhen: 'Latency matters more than reading the latest value.',
          systems: 'Cassandra at consistency level ONE',
        },
      ],
      rows: [
        requestLatencyRow('Write latency', 'c1'),
        requestLatencyRow('Read latency', 'c1', 1),
        clientRows.staleReads,
      ],
    },
  },
  claims: [
    guaranteesHold,
    { text: 'c1 reads its own write', holds: (story) => readBack(story)?.result === 2 },
  ],
}
