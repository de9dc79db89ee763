// PACELC: a write is slow to reach n3. A quorum read at n3 still finds the write on n2, but a single-replica read
// misses it.

import {
  between,
  clientRows,
  MS,
  operation,
  read,
  requestLatencyRow,
  withFields,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { ending } from './fastOrConsistentEnding.ts'
import {
  at,
  countCopies,
  firstNoteAt,
  isAwaitingReply,
  isTwoOfThree,
  preloadedTopology,
  tookUs,
  withClientName,
} from './store.ts'

const START_US = 90 * MS

export const readBack = (story: Story) => operation(story, 'c1', 1)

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
  topology: preloadedTopology(3, 1, { x: 1 }).map(withClientName),
  unusedParts: ['timeout'],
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
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => (isTwoOfThree(story) ? story.at(START_US) : null),
      say: 'x is on N=3 replicas, with no primary. A write waits for W=2 of them, and a read for R=2. These groups are quorums.',
      about: ['n1/data: x=1', 'n2/data: x=1', 'n3/data: x=1'],
      why: 'Without a primary there is no failover, because any replica can take a request. But no single copy is sure to be current, so requests involve several.',
      source: 'Dynamo paper, §4.5',
    },
    {
      at: (story) => firstNoteAt(story, 'asked', 'c1'),
      say: 'Before writing, Alice looks up x’s version number. This lookup is a read, so its latency depends on R.',
      about: ['c1>n1: get version', 'c1/status: waiting'],
      why: 'Replicas keep the highest version, so her write needs a higher one than x has now. Cassandra skips this lookup by using timestamps, and depends on clocks instead.',
    },
    {
      at: (story) => firstNoteAt(story, 'coordinatesPut', 'n1'),
      say: 'Alice writes x=2 through n1, which waits for {need:replicas} to store it.',
      about: ['n1/status: needs {need}', 'n1>n2: x=2'],
      why: 'The replica that takes a request is its coordinator. It sends the write to all replicas with a higher version number, v2, and counts its own copy as the first.',
    },
    {
      at: quorumWrite,
      say: 'A second replica has confirmed the write, so Alice gets an OK after {tookUs:ms}.',
      about: ['n1/data: x=2', 'n2/data: x=2', 'n1>c1: OK'],
      why: 'The link to n3 is slow, so its copy is still on the way. A quorum lets the write finish without the slowest replica.',
    },
    {
      at: (story) => firstNoteAt(story, 'coordinatesGet', 'n3'),
      say: 'Alice reads x through n3, which waits for {need:replicas} to respond.',
      about: ['c1>n3: read x', 'n3/data: x=1'],
      why: 'n3 has missed the write, and does not know it. Its own copy counts as one response.',
    },
    {
      at: (story) =>
        quorumWrite(story) &&
        firstNoteAt(
          story,
          'readAnswered',
          'n2',
          0,
          ({ fields, row }) =>
            fields.from === 'n3' &&
            fields.value === '2' &&
            countCopies(story, row, 'x', 2) === 2 &&
            isAwaitingReply(story, 'c1', row),
        ),
      say: 'n2 responds with x=2. It is in both the write quorum and the read quorum.',
      about: ['n2>n3: x=2', 'n1/replies', 'n3/replies'],
      why: 'The write left out only one replica. A read that hears from two cannot hear only from that one.',
    },
    {
      at: (story) =>
        quorumWrite(story) && firstNoteAt(story, 'readDone', 'c1', 0, ({ fields }) => fields.value === '2'),
      say: 'Alice reads x=2. Any two of the three replicas include one that has the write.',
      about: ['n2>n3: x=2', 'n3>c1: x=2'],
      why: 'The write reached n1 and n2, and the read heard from n2 and n3. Since 2 + 2 > 3, the groups must share a replica. The higher version wins, and n3 repairs its own copy.',
    },
  ],
  predict: {
    at: quorumWrite,
    question: 'Alice now reads from any two replicas. Can she get the old value?',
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
    say: 'The same write and read with R=1, so R + W no longer exceeds N',
    about: ['n1/data', 'n2/data', 'n3/data'],
    hidesOtherMessages: false,
    why: 'Waiting for a second replica costs a round trip on every read. With R=1, the coordinator can answer by itself.',
    change: { settings: { r: 1 } },
    claims: [
      {
        text: 'n3 answers from its own copy, so Alice reads the stale x=1 after writing x=2',
        about: ['n3>c1: x=1', 'n3/data: x=1', 'n2/data: x=2'],
        why: 'The write quorum was n1 and n2, and the read quorum is n3 alone. They share no replica.',
        holds: (story) => readBack(story)?.result === 1,
      },
    ],
    tradeoff: {
      title: 'A smaller read quorum is faster, but can miss the latest write.',
      sides: [
        {
          name: 'R=2, W=2',
          chooseWhen: 'A read must see every acknowledged write.',
          systems: 'Cassandra at consistency level QUORUM',
        },
        {
          name: 'R=1, W=2',
          chooseWhen: 'Latency matters more than reading the latest value.',
          systems: 'Cassandra with reads at consistency level ONE',
        },
      ],
      rows: [requestLatencyRow('Read latency', 'c1', 1), clientRows.staleReads],
    },
  },
  ending,
}
