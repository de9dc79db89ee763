// The disks of two followers fill up, one after the other. Writes stop only when the second is full, and resume after a
// snapshot frees space.

import { guaranteesHold, MS, type NarratedMoment, tell, write } from '../../../../src/kit/index.ts'
import { lastLogIndex } from '../../protocol/log.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { isServer, n1Campaigns, topology } from '../cluster.ts'
import { slowestWrite, snapshotsTaken } from '../measures.ts'
import {
  commitsNothing,
  findWriteAck,
  firstNoteAt,
  followsQuorumRules,
  momentIf,
  n1LeadsAt,
} from '../moments.ts'

const OPENS_MS = 190
const COMPACT_MS = 950
const LOG_LIMITS: Readonly<Record<string, number>> = { n2: 5, n3: 3 }

const n3Full = (story: Story) => firstNoteAt(story, 'n3', 'diskFull')

/** Finds the commit of the entry that did not fit on n3's disk, or returns null if there is none. */
function commitWithoutN3(story: Story): StoryNote<'committed'> | null {
  const full = n3Full(story)
  if (full === null || !followsQuorumRules(story)) return null
  const commit = story.first('committed', ({ fields }) => fields.index === full.fields.index)
  return momentIf(
    commit,
    ({ row, fields }) => row > full.row && lastLogIndex(story.node('n3', row, 'server').disk) < fields.index,
  )
}

/**
 * Returns the note that n2's disk is also full, provided that nothing is committed from then until the scheduled
 * snapshot.
 */
function bothFull(story: Story): StoryNote<'diskFull'> | null {
  return momentIf(
    firstNoteAt(story, 'n2', 'diskFull'),
    ({ row, atUs }) =>
      story.count('elected') === 1 &&
      (n3Full(story)?.row ?? row) < row &&
      followsQuorumRules(story) &&
      commitsNothing(story, atUs, COMPACT_MS * MS),
  )
}

const snapshot = (story: Story) =>
  momentIf(firstNoteAt(story, 'n2', 'compacted'), ({ fields }) => fields.count > 0)

function answerAfterSnapshot(story: Story): NarratedMoment | null {
  return momentIf(
    findWriteAck(story, 5),
    ({ row }) => bothFull(story) !== null && (snapshot(story)?.row ?? row) < row,
  )
}

export const diskFull: Scenario = {
  id: 'raft/disk-full',
  sim: 'raft',
  title: 'If the log fills the disks, when do writes stop?',
  blurb: 'One key is overwritten repeatedly. The data stays small, but the log keeps growing.',
  question: 'What can a server discard without losing data?',
  learnt:
    'A log grows with every write, and writes stop when no majority has room. A snapshot keeps the data and discards the history.',
  minutes: 4,
  seed: '1',
  topology: topology(3, 1).map((node) =>
    node.id in LOG_LIMITS ? { ...node, plan: { logLimit: LOG_LIMITS[node.id]! } } : node,
  ),
  settings: { clientTimeoutUs: 1_000 * MS },
  rules: [],
  interventions: [
    n1Campaigns,
    ...[1, 2, 3, 4, 5].map((value) => write(`x${value}`, 100 + 100 * value, 'c1', 'x', value)),
    tell('compact', COMPACT_MS, 'n2', { name: 'compact' }),
  ],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Keep writing', does: 'next' },
  beats: [
    {
      at: (story) => n1LeadsAt(story, OPENS_MS),
      say: 'n1 is the leader. n3’s disk has room for three log entries, and n2’s for five.',
      about: ['n2/log', 'n3/log'],
    },
    {
      at: n3Full,
      say: 'n3’s disk is full: n3 cannot store entry {index}.',
      about: 'n3/status: no disk space',
      show: 'log',
    },
    {
      at: commitWithoutN3,
      say: '{node} commits entry {index} without n3. Two of three are a majority, so clients are unaffected.',
      about: ['{node}/log: {index}', 'n2/log: {index}'],
      show: 'log',
    },
    {
      at: bothFull,
      say: 'n2’s disk is full too. No majority can store entry {index}, so writes stop.',
      about: ['n2/status: no disk space', 'n1/status: needs 2'],
      why: 'A follower may acknowledge only what is on its disk. For new writes, a full server is as good as down.',
      show: 'log',
    },
    {
      at: snapshot,
      say: 'n2 takes a snapshot: it saves its current state, and discards {count:entries} of its log.',
      about: 'n2/log: snapshot',
      why: 'The log grows with every write, but the state has one value per key. A restart needs only that state and the later entries.',
      show: 'log',
    },
    {
      at: answerAfterSnapshot,
      say: 'n2 has room again, so x=5 commits. {node} waited {elapsedUs:ms} for its OK.',
      about: ['n2/log: x=5', '{node}/status: OK'],
    },
  ],
  predict: {
    at: n3Full,
    question: 'n3 has no room for entry {index}. What happens to that write?',
    options: [
      {
        text: 'It waits until n3 has room',
        feedback: 'A leader waits for a majority, not for every follower.',
      },
      {
        text: 'It is committed without n3',
        feedback: 'The majority masks one full disk just as it masks one crash, so it is easy to miss.',
      },
      {
        text: 'n3 overwrites its oldest entry',
        feedback: 'Without a snapshot, a server needs every entry to rebuild its state after a restart.',
      },
    ],
    answer: (story) => (commitWithoutN3(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now each server takes a snapshot every two entries',
    change: { settings: { snapshotAfter: 2 }, without: ['compact'] },
    claims: [
      guaranteesHold,
      {
        text: 'No disk fills up, and no log ends with more than two entries',
        about: ['n1/log', 'n2/log', 'n3/log'],
        holds: (story) =>
          story.count('diskFull') === 0 &&
          story.nodes.filter(isServer).every(({ disk }) => disk.log.length <= 2),
      },
      {
        text: 'x=5 is acknowledged within 100 ms',
        about: 'c1/status: x=5: OK',
        holds: (story) => Number(findWriteAck(story, 5)?.fields.elapsedUs) < 100 * MS,
      },
    ],
    tradeoff: {
      title: 'Regular snapshots cost extra work but keep the disks from filling up.',
      sides: [
        { name: 'Manual snapshot', chooseWhen: 'The log stays small and you monitor disk usage.' },
        {
          name: 'Automatic snapshots',
          chooseWhen: 'The cluster takes writes continuously and runs unattended.',
        },
      ],
      rows: [slowestWrite, snapshotsTaken],
      pictureAt: (story) => story.at(700 * MS),
    },
  },
}
