// R + W > N does not give linearizability. While a write has reached only one replica, a read that includes that
// replica returns the new value, and a later read of the other two replicas returns the old value. Quorum overlap
// covers only completed writes.

import {
  clientRows,
  guaranteesHold,
  type Intervention,
  isWaiting,
  MS,
  operation,
  type Row,
  read,
  requestLatencyRow,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { at, countCopies, firstNoteAt, isTwoOfThree, preloadedTopology } from './store.ts'

export const firstRead = (story: Story) => operation(story, 'c2', 0)
export const secondRead = (story: Story) => operation(story, 'c3', 0)

function dropMessageToN2(id: string, atMs: number, nth: number): Intervention {
  return at(id, atMs, { kind: 'message', act: 'drop', message: { from: 'n1', to: 'n2', nth } })
}

/** Whether c1's write of x=2 is still unacknowledged at this row. */
function isUnfinished(story: Story, row: Row): boolean {
  return isWaiting(operation(story, 'c1') ?? null, row)
}

/** The note at which n3 starts c3's read, if c2's read has completed and c1's write is still in progress. */
function findSecondReadStart(story: Story): StoryNote<'coordinatesGet'> | null {
  const answeredRow = firstRead(story)?.completedRow ?? Number.POSITIVE_INFINITY
  return firstNoteAt(
    story,
    'coordinatesGet',
    'n3',
    0,
    ({ row, fields }) =>
      fields.client === 'c3' && row > answeredRow && isUnfinished(story, row) && isTwoOfThree(story),
  )
}

export const newThenOld: Scenario = {
  id: 'quorum/new-then-old',
  sim: 'quorum',
  title: 'R + W > N. Can a later read return an older value?',
  blurb: 'Two clients read in turn while a write is still in flight. Do they get the same value?',
  question: 'With N=3, R=2 and W=2, is the store linearizable?',
  learnt:
    'With R + W > N, reads see every completed write. During a write, a later read can still return the older value.',
  minutes: 5,
  after: 'quorum/two-operations',
  seed: '1',
  topology: preloadedTopology(3, 3, { x: 1 }),
  settings: {
    writeBack: false,
    hints: false,
    exchangeEveryUs: 0,
    latencyMinUs: 10 * MS,
    latencyMaxUs: 10 * MS,
    giveUpAfterUs: 600 * MS,
    clientTimeoutUs: 900 * MS,
  },
  rules: [],
  interventions: [
    write('x2', 100, 'c1', 'x', 2, { to: 'n1' }),
    at('slow', 140, { kind: 'latency', links: [['n1', 'n3']], latency: { kind: 'constant', us: 300 * MS } }),
    // The last argument is the index of the message from n1 to n2: 0 is the context read, 1 the write, 2 c2's read, and
    // 3 the read repair that follows.
    dropMessageToN2('write', 155, 1),
    read('first', 200, 'c2', 'x', { to: 'n1' }),
    dropMessageToN2('repair', 235, 3),
    read('second', 260, 'c3', 'x', { to: 'n3' }),
  ],
  durationUs: 900 * MS,
  opensAt: (story) => firstNoteAt(story, 'coordinatesPut', 'n1')?.row ?? null,
  press: { label: 'Let c2 read', does: 'next' },
  beats: [
    {
      at: (story) => firstNoteAt(story, 'coordinatesPut', 'n1'),
      say: '{client} writes {key}={value}. {node} sends it to the replicas and waits until {need} have it.',
      about: '{node}/status: needs {need}',
    },
    {
      at: (story) =>
        firstNoteAt(
          story,
          'readDone',
          'c2',
          0,
          ({ row, fields }) => fields.value === '2' && isUnfinished(story, row),
        ),
      say: '{node} reads {value}, the new value, although the write is not finished yet.',
      about: '{server}>{node}: {value}',
      why: 'A replica exposes a write as soon as it stores it. This read happened to include the one replica that has it.',
    },
    {
      at: findSecondReadStart,
      say: 'Now {client} reads at {node}, which waits for {need} replicas. The write is still not finished.',
      about: '{node}/status: needs {need}',
    },
    {
      at: (story) =>
        findSecondReadStart(story) === null || firstRead(story)?.result !== 2
          ? null
          : firstNoteAt(story, 'readDone', 'c3', 0, ({ fields }) => fields.value === '1'),
      say: '{node} reads the old value, {value}, after c2 already read 2. Its quorum does not have the write yet.',
      about: ['{server}>{node}: {value}', 'c2/status: 2'],
      why: 'Quorums overlap only once a write is on W replicas. Until then, the result depends on which replicas answer.',
      show: 'sequence',
    },
    {
      at: (story) => firstNoteAt(story, 'stored', 'n3'),
      say: '{node} stores {key}={value}.',
      about: '{node}/data: {key}={value}',
    },
    {
      at: (story) =>
        firstNoteAt(
          story,
          'writeDone',
          'c1',
          0,
          ({ row }) => countCopies(story, row, 'x', 2) >= 2 && isTwoOfThree(story),
        ),
      say: '{node} gets an OK. Two of three replicas have {key}={value}, so from now on every quorum read finds it.',
      about: ['n1/data: x=2', 'n3/data: x=2'],
    },
  ],
  predict: {
    at: (story) => (firstRead(story)?.result === 2 ? findSecondReadStart(story) : null),
    question: 'c2 just read 2. Now c3 reads from two of the three replicas. What does it get?',
    options: [
      {
        text: '2: c2 has just read it',
        feedback: 'c2 saw the write on one replica, and the other two do not have it yet.',
      },
      {
        text: '1: both replicas may be stale',
        feedback: 'The write is unfinished, so two reads of it need not agree.',
      },
      {
        text: 'Either, as a conflict',
        feedback: 'There is no conflict: x=2 replaces x=1. c3 just does not find it.',
      },
    ],
    answer: (story) => (secondRead(story)?.result === 1 ? 1 : null),
  },
  contrast: {
    say: 'The same reads, but each writes its result back to a quorum before returning',
    change: { settings: { writeBack: true } },
    claims: [
      {
        text: 'c2’s read returns 2 only now that a quorum has it, so no later read can return 1',
        about: 'n1>c2: x=2',
        holds: (story) =>
          firstRead(story)?.result === 2 &&
          secondRead(story)?.result === 1 &&
          (firstRead(story)?.completedUs ?? 0) > (secondRead(story)?.completedUs ?? 1e12),
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'Write-back stops reads from going backward, but slows them down.',
      sides: [
        { name: 'Plain quorum reads', chooseWhen: 'Reads only need to see completed writes.' },
        { name: 'Reads with write-back', chooseWhen: 'Reads must be linearizable.' },
      ],
      rows: [clientRows.staleReads, requestLatencyRow('Latency of c2’s read', 'c2')],
    },
  },
}
