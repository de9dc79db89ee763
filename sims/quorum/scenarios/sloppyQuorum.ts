// Sloppy quorums need not overlap. Two nodes acknowledge a write, but only one of them is a home replica. The other two
// home replicas serve a read on the other side of the partition, so the read is stale although R + W > N (2 + 2 > 3).
// The fallback node delivers its hint after the partition heals.

import {
  between,
  clientRows,
  cut,
  guaranteesHold,
  heal,
  MS,
  operation,
  read,
  write,
} from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { ending } from './sloppyQuorumEnding.ts'
import { firstNoteAt, isTwoOfThree, preloadedTopology, valueAtRow, withClientName } from './store.ts'

/** The two sides of the partition. The home replicas of x are n1, n2 and n3. */
const READER_SIDE = ['n1', 'n2', 'c2']
const WRITER_SIDE = ['n3', 'n4', 'n5', 'c1']
const HEAL_US = 1_000 * MS

export const staleRead = (story: Story) => operation(story, 'c2', 0)

/** The acknowledgement of c1's write, if neither n1 nor n2 has the write at that point. Otherwise null. */
function findSloppyAck(story: Story): StoryNote<'writeDone'> | null {
  return firstNoteAt(
    story,
    'writeDone',
    'c1',
    0,
    ({ row, atUs }) =>
      atUs < HEAL_US &&
      isTwoOfThree(story) &&
      valueAtRow(story, 'n3', row, 'x') === 2 &&
      ['n1', 'n2'].every((id) => valueAtRow(story, id, row, 'x') === 1),
  )
}

export const sloppyQuorum: Scenario = {
  id: 'quorum/sloppy-quorum',
  sim: 'quorum',
  title: 'Sloppy quorum: is R + W > N still enough?',
  blurb:
    'Fallback nodes accept writes for replicas that cannot be reached. They count toward W, but reads can miss them.',
  question: 'With W=2 and R=2, must a read see the latest write?',
  learnt:
    'A sloppy quorum keeps accepting writes on fallback nodes. Reads can miss such a write until it reaches its home replicas, as it now has.',
  minutes: 5,
  seed: '2',
  topology: preloadedTopology(5, 2, { x: 1 }).map(withClientName),
  unusedParts: ['timeout', 'replies'],
  settings: { whenCutOff: 'answer' },
  rules: [],
  interventions: [
    cut('cut', 200, { name: 'n1, n2 cut off', links: between(READER_SIDE, WRITER_SIDE) }),
    write('x2', 300, 'c1', 'x', 2, { to: 'n3' }),
    read('stale', 700, 'c2', 'x', { to: 'n1' }),
    heal('heal', 1_000),
    read('fresh', 1_700, 'c2', 'x', { to: 'n1' }),
  ],
  durationUs: 2_300 * MS,
  opensAt: (story) => story.at(190 * MS),
  press: { label: 'Cut n1 and n2 off', does: 'next' },
  beats: [
    {
      at: (story) => (isTwoOfThree(story) ? story.at(190 * MS) : null),
      say: 'x=1 is on its three home replicas: n1, n2 and n3. R=2 and W=2, so R + W > N.',
      about: ['n1/data: x=1', 'n2/data: x=1', 'n3/data: x=1'],
      why: 'A cluster has more nodes than a key has copies. Consistent hashing assigns each key to N of them, its home replicas.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => (story.settings.n === 3 ? story.intervention('cut') : null),
      say: 'A network partition: n1 and n2 on one side, n3 on the other.',
      about: 'partition',
      why: 'Alice is about to write x=2. She can reach three healthy nodes, but only one is a home replica of x.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => firstNoteAt(story, 'sendsHint', 'n3', 0, ({ atUs }) => atUs < HEAL_US),
      say: 'Alice writes x=2. {node} cannot reach {owner}, so it sends the write to a fallback node, {fallback}, as a hint to deliver later.',
      about: 'n3>{fallback}: hint x=2',
      why: 'Any node has a disk that can keep the write safe. The hint records which home replica it is meant for.',
      source: 'Dynamo paper, §4.6',
      hidesOtherMessages: true,
    },
    {
      at: findSloppyAck,
      say: '{node} gets an OK: n3 has {key}={value}, and fallback nodes count toward W too. This is a sloppy quorum.',
      about: ['n3>c1: OK', 'n4', 'n5'],
      why: 'The write is on enough disks to survive the loss of one. The store accepts that, so that Alice can keep working during the partition.',
      hidesOtherMessages: true,
    },
    {
      at: (story) =>
        findSloppyAck(story) === null
          ? null
          : firstNoteAt(
              story,
              'readDone',
              'c2',
              0,
              ({ atUs, fields }) => fields.value === '1' && atUs < HEAL_US,
            ),
      say: '{node} reads the stale value {value} from n1 and n2. The read and write quorums did not overlap.',
      about: ['n1>c2: stale', 'n2/data: x=1', 'n3/data: x=2'],
      why: 'Two groups of two must overlap among three nodes, but not among five. The write used n3 and the fallback nodes, and the read used none of them.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.intervention('heal'),
      say: 'The partition heals.',
      about: ['n1/data: x=1', 'n3/data'],
      why: 'Healing changes no data by itself. It only lets messages through again, including any hints that are waiting.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => story.first('hintHome', undefined, HEAL_US),
      say: '{node} delivers {key} to {owner} and deletes the hint. This is hinted handoff.',
      about: ['{owner}/data: x=2', '{node}/hints', '{node}>{owner}: x=2'],
      why: 'A fallback node retries until the home replica confirms the write. Only then is it safe to delete the extra copy.',
      hidesOtherMessages: true,
    },
    {
      at: (story) => firstNoteAt(story, 'readDone', 'c2', HEAL_US, ({ fields }) => fields.value === '2'),
      say: '{node} now reads {value}. The write was delayed, not lost.',
      about: ['n1>c2: x=2', 'n1/data: x=2', 'n2/data: x=2'],
      why: 'The write is now on its home replicas. Read and write quorums overlap again.',
      hidesOtherMessages: true,
    },
  ],
  predict: {
    at: findSloppyAck,
    question: 'Alice got an OK for x=2. Now Bob reads from two replicas on the other side. What does he get?',
    options: [
      {
        text: 'x=2, because R + W > N',
        feedback: 'That holds only if all of them are among the N home replicas. A fallback node is not.',
      },
      {
        text: 'x=1, because both replicas are stale',
        feedback: 'R + W > N assumes N fixed replicas, but a sloppy quorum also counts fallback nodes.',
      },
      {
        text: 'An error: no quorum',
        feedback: 'n1 and n2 are both home replicas of x, so Bob gets a full quorum.',
      },
    ],
    answer: (story) => (staleRead(story)?.result === 1 ? 1 : null),
  },
  contrast: {
    say: 'The same partition with a strict quorum: only home replicas count',
    about: ['n1', 'n2', 'n3'],
    why: 'The stale read was possible because fallback nodes counted toward W. Without them, only one side of a partition can reach two of the three replicas.',
    change: { settings: { whenCutOff: 'refuse' } },
    claims: [
      guaranteesHold,
      {
        text: 'Alice’s side has only one home replica, so her write is rejected',
        about: 'n3>c1: no quorum',
        why: 'n4 and n5 are healthy, but a read on the other side would never ask them. A strict quorum chooses consistency over availability.',
        hidesOtherMessages: true,
        holds: (story) => operation(story, 'c1')?.outcome === 'fail',
      },
      {
        text: 'Bob reads x=1, which is still the latest value',
        about: ['n1>c2: x=1', 'n3/data: x=1'],
        why: 'Bob gets the same value as before. This time it is correct, because nobody was told that x=2 succeeded.',
        hidesOtherMessages: true,
        holds: (story) => staleRead(story)?.result === 1 && story.count('writeDone') === 0,
      },
    ],
    tradeoff: {
      title: 'A sloppy quorum allows stale reads. A strict quorum rejects writes.',
      sides: [
        {
          name: 'Sloppy quorum',
          chooseWhen: 'Rejecting a write costs more than a stale read.',
          systems: 'Amazon’s Dynamo (2007)',
        },
        {
          name: 'Strict quorum',
          chooseWhen: 'A read must see every acknowledged write.',
          systems: 'Cassandra at consistency level QUORUM',
        },
      ],
      pictureAt: (story) => staleRead(story)?.completedRow ?? null,
      rows: [clientRows.staleReads, clientRows.failures],
    },
  },
  ending,
}
