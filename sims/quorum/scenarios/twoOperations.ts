// Refutes "a database is either CP or AP". During a partition, one client reads the same key twice: at level ONE it
// gets a stale value at once, and at level QUORUM it gets an error. The choice is made per operation.

import { between, clientRows, cut, heal, MS, operation, read, write } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { countCopies, firstNoteAt, isAwaitingReply, topology } from './store.ts'

const ALONE = ['n1', 'c1']
const OTHERS = ['n2', 'n3', 'n4', 'n5', 'c2', 'c3']
const HEAL_US = 1_600 * MS

export const quickRead = (story: Story) => operation(story, 'c1', 0)
const strongRead = (story: Story) => operation(story, 'c1', 1)
export const lateRead = (story: Story) => operation(story, 'c1', 2)

/** Finds the event in which the partitioned node n1 starts c1's read at level QUORUM. */
function findQuorumReadStart(story: Story): StoryNote<'coordinatesGet'> | null {
  return firstNoteAt(
    story,
    'coordinatesGet',
    'n1',
    1_050 * MS,
    ({ row, atUs, fields }) =>
      fields.client === 'c1' &&
      fields.need === 2 &&
      isAwaitingReply(story, 'c1', row) &&
      countCopies(story, row, 'x', 2) >= 2 &&
      atUs < HEAL_US &&
      story.intervention('cut') !== null,
  )
}

const contrast: NonNullable<Scenario['contrast']> = {
  say: 'The same five operations, without a partition',
  change: { without: ['cut'] },
  claims: [
    {
      text: 'n1 can reach a quorum, so both QUORUM reads return the latest value, 2',
      about: 'n1>c1: x=2',
      holds: (story) => strongRead(story)?.result === 2 && lateRead(story)?.result === 2,
    },
    {
      text: 'No request failed: the CAP trade-off only applies during a partition',
      about: 'c1/status',
      holds: (story) => story.history.every(({ outcome }) => outcome === 'ok'),
    },
  ],
  tradeoff: {
    title: 'In a partition, ONE returns stale data and QUORUM fails.',
    sides: [{ name: 'Partitioned' }, { name: 'Healthy network' }],
    rows: [clientRows.staleReads, clientRows.failures],
  },
}

export const twoOperations: Scenario = {
  id: 'quorum/two-operations',
  sim: 'quorum',
  title: 'Consistency levels: is this store CP or AP?',
  blurb: 'A node is cut off. Read the same key there twice: once from one replica, once from a quorum.',
  question: 'n1 is partitioned. What does c1 get when it reads x there?',
  learnt:
    'Consistency levels let each operation choose: during a partition, level ONE stays available and QUORUM stays consistent.',
  minutes: 4,
  seed: '3',
  topology: topology(5, 3),
  settings: {},
  rules: [],
  interventions: [
    write('x1', 50, 'c2', 'x', 1),
    cut('cut', 300, { name: 'n1 cut off', links: between(ALONE, OTHERS) }),
    write('x2', 500, 'c2', 'x', 2),
    read('quick', 900, 'c1', 'x', { to: 'n1', level: 'one' }),
    read('strong', 1_100, 'c1', 'x', { to: 'n1', level: 'quorum' }),
    heal('heal', 1_600),
    read('again', 1_900, 'c1', 'x', { to: 'n1', level: 'quorum' }),
  ],
  durationUs: 2_600 * MS,
  opensAt: (story) => story.at(290 * MS),
  press: { label: 'Cut n1 off', does: 'next' },
  beats: [
    {
      at: (story) => (countCopies(story, story.at(290 * MS), 'x', 1) === 3 ? story.at(290 * MS) : null),
      say: 'x=1 is on its three home replicas: n1, n2 and n3.',
      about: ['n1/data: x=1', 'n2/data: x=1', 'n3/data: x=1'],
    },
    {
      at: (story) => story.intervention('cut'),
      say: 'A network partition: n1 and client c1 are cut off.',
      about: 'partition',
    },
    {
      at: (story) =>
        firstNoteAt(
          story,
          'writeDone',
          'c2',
          500 * MS,
          ({ row, fields }) => fields.value === '2' && countCopies(story, row, 'x', 2) === 2,
        ),
      say: 'On the other side, {node} writes {key}={value} to two of the three replicas and gets an OK.',
      about: ['n2/data: x=2', 'n3/data: x=2'],
    },
    {
      at: (story) =>
        firstNoteAt(
          story,
          'readDone',
          'c1',
          0,
          ({ row, fields }) =>
            fields.value === '1' &&
            quickRead(story)?.completedRow === row &&
            countCopies(story, row, 'x', 2) > 0,
        ),
      say: '{node} reads at level ONE. {server} returns its stale copy, {value}: available, but not consistent.',
      about: '{server}>{node}: stale',
      why: 'Level ONE needs a single response. n1’s own copy is enough, however old it is.',
    },
    {
      at: findQuorumReadStart,
      say: '{client} reads again, at level QUORUM. {node} needs {need} replicas for that.',
      about: '{node}/status: needs {need}',
    },
    {
      at: (story) =>
        firstNoteAt(story, 'refused', 'c1', 0, ({ row }) => strongRead(story)?.completedRow === row),
      say: '{server} cannot reach {need} replicas and returns an error: consistent, but not available.',
      about: '{server}>{node}: no quorum',
      why: 'Only two replicas are sure to overlap the latest write. n1 cannot reach a second one.',
    },
    {
      at: (story) => (story.intervention('cut') === null ? null : story.intervention('heal')),
      say: 'The partition heals.',
      about: ['n1/data', 'n2/data'],
    },
    {
      at: (story) =>
        strongRead(story)?.outcome === 'fail'
          ? firstNoteAt(story, 'readDone', 'c1', HEAL_US, ({ fields }) => fields.value === '2')
          : null,
      say: '{node} reads {value} at level QUORUM. Each request made its own choice between consistency and availability.',
      about: '{server}>{node}: {value}',
    },
  ],
  predict: {
    at: findQuorumReadStart,
    question: 'c1 reads x at n1 again, now at level QUORUM. n1 is still cut off. What does c1 get?',
    options: [
      {
        text: '1: n1 has just answered that',
        feedback:
          'One replica is not a quorum. A read at level QUORUM waits for two, and n1 reaches no other.',
      },
      {
        text: '2: a quorum always has the latest value',
        feedback: 'A quorum has it, but n1 cannot reach one.',
      },
      {
        text: 'An error: no quorum',
        feedback: 'So the same store was available for one read, and consistent for the next.',
      },
    ],
    answer: (story) =>
      strongRead(story)?.outcome === 'fail' && quickRead(story)?.outcome === 'ok' ? 2 : null,
  },
  contrast,
}
