// Read repair: a node misses a write while it is down. The next read goes to all three replicas and completes after two
// replies. The stale replica's reply triggers a repair, which the client does not wait for.

import { breaks, count, crash, MS, operation, read, restart, write } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { finalValueAt, firstNoteAt, isAwaitingReply, preloadedTopology, valueAtRow } from './store.ts'

export const RESTART_US = 600 * MS

/** Returns the note that n2 sent c2's read to all three replicas while n3 still had the old value. */
function findReadOfStaleReplica(story: Story): StoryNote<'coordinatesGet'> | null {
  return firstNoteAt(
    story,
    'coordinatesGet',
    'n2',
    RESTART_US,
    ({ row, fields }) =>
      fields.asked === 3 && isAwaitingReply(story, 'c2', row) && valueAtRow(story, 'n3', row, 'x') === 1,
  )
}

export const readRepair: Scenario = {
  id: 'quorum/read-repair',
  sim: 'quorum',
  title: 'Read repair: can a read fix a stale replica?',
  blurb: 'n3 was down during a write. The next read finds its old value and updates it.',
  question: 'If n3 is back with an old value, what does a read do about it?',
  learnt: 'Read repair updates the stale replicas that a read finds. Keys that nobody reads stay stale.',
  minutes: 3,
  after: 'quorum/two-operations',
  seed: '3',
  topology: preloadedTopology(3, 2, { x: 1 }),
  settings: { hints: false, exchangeEveryUs: 0, writeBack: false },
  rules: [],
  interventions: [
    crash('crash', 100, 'n3'),
    write('x2', 200, 'c1', 'x', 2, { to: 'n1' }),
    restart('back', 600, 'n3'),
    read('read', 1_000, 'c2', 'x', { to: 'n2' }),
    read('late', 2_400, 'c1', 'x', { to: 'n1' }),
  ],
  durationUs: 2_600 * MS,
  opensAt: (story) => story.at(90 * MS),
  press: { label: 'Crash n3', does: 'next' },
  beats: [
    {
      at: (story) =>
        story.settings.hints === false && story.settings.exchangeEveryUs === 0 && story.settings.n === 3
          ? story.at(90 * MS)
          : null,
      say: 'x=1 is on three replicas. Hints and anti-entropy are off.',
      about: ['n1/data: x=1', 'n2/data: x=1', 'n3/data: x=1'],
    },
    { at: (story) => story.intervention('crash'), say: 'n3 crashes.', about: 'n3: crashed' },
    {
      at: (story) => firstNoteAt(story, 'writeDone', 'c1', 0, ({ row }) => !story.node('n3', row).up),
      say: '{server} acknowledges {key}={value}. n3 misses it.',
      about: ['{server}/data: x=2', 'n3/data: x=1'],
    },
    {
      at: (story) =>
        valueAtRow(story, 'n3', story.intervention('back') ?? -1, 'x') === 1
          ? story.intervention('back')
          : null,
      say: 'n3 restarts and still has x=1.',
      about: 'n3/data: x=1',
      why: 'There is no primary with a log to replay. Nothing tells n3 that it missed a write.',
    },
    {
      at: findReadOfStaleReplica,
      say: '{client} reads at {node}, which asks {asked} replicas and waits for {need} responses.',
      about: '{node}/status: needs {need}',
    },
    {
      at: (story) => firstNoteAt(story, 'repairs', 'n2', 0, ({ fields }) => fields.replica === 'n3'),
      say: 'Read repair: {replica} returned the stale {key}={value}, so {node} sends it {latest}.',
      about: '{node}>{replica}: repair x=2',
      why: 'The coordinator compares versions to answer the read anyway. Fixing the stale copy costs only one more write.',
    },
    {
      at: (story) => firstNoteAt(story, 'stored', 'n3', RESTART_US, ({ fields }) => fields.why === 'repair'),
      say: '{node} has {key}={value} now, because a client has read it.',
      about: '{node}/data: {key}={value}',
    },
  ],
  predict: {
    at: findReadOfStaleReplica,
    question: 'n2 reads x for c2, and asks n3 too, which has an old value. What happens to that value?',
    options: [
      {
        text: 'Nothing: reads do not write',
        feedback: 'This one does. n2 sees which value is old, and one more message repairs it.',
      },
      { text: 'It is repaired', feedback: 'n2 sends n3 the newer value. c2 does not have to wait for that.' },
      { text: 'n3 is no longer queried', feedback: 'n3 stays one of the three replicas of x.' },
    ],
    answer: (story) => (firstNoteAt(story, 'stored', 'n3', RESTART_US)?.fields.why === 'repair' ? 1 : null),
  },
  contrast: {
    say: 'The same read, without read repair',
    change: { rules: ['noReadRepair'] },
    claims: [
      {
        text: 'c2 reads x=2, but n2 does not send that value to the stale replica n3',
        about: ['n2>c2: x=2', 'n3/data: x=1'],
        holds: (story) => operation(story, 'c2')?.result === 2 && story.count('repairs') === 0,
      },
      {
        ...breaks('repairs', 'the read found a stale replica and did not repair it'),
        about: 'n3/status: x=2',
      },
      { text: 'n3 keeps x=1', about: 'n3/data: x=1', holds: (story) => finalValueAt(story, 'n3', 'x') === 1 },
    ],
    tradeoff: {
      title: 'Without read repair, a stale replica stays stale.',
      sides: [{ name: 'Read repair' }, { name: 'No read repair' }],
      rows: [
        (story) =>
          count(
            'Stale replicas at the end',
            ['n1', 'n2', 'n3'].filter((id) => finalValueAt(story, id, 'x') === 1).length,
            3,
          ),
      ],
    },
  },
}
