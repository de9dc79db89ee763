// A write is stored on two of three servers, and one of them loses its disk. If that server voted again under its old
// id, a majority could elect a leader that lacks the write. It therefore stays out of elections, and is replaced by a
// server with a new id.

import {
  crash,
  cut,
  heal,
  isolateFromServers,
  MS,
  read,
  restart,
  tell,
  write,
} from '../../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { servers, stores, violates, withSpares } from '../cluster.ts'
import { lostWrites, timeWithoutLeader } from '../measures.ts'
import {
  findConfigurationCommit,
  findReadOf,
  findWriteAck,
  firstNoteAt,
  momentIf,
  n1LeadsAt,
  n1LeadsInitialVoters,
} from '../moments.ts'

const OPENS_MS = 290
const EMPTY_MS = 440
const BACK_MS = 1_000

/** The acknowledgement of x=1, if it precedes the disk loss and only n1 and n2 have the write. */
const onTwoDisks = (story: Story) =>
  momentIf(
    findWriteAck(story, 1),
    ({ row }) =>
      row < (story.intervention('disk') ?? row) &&
      ['n1', 'n2'].every((id) => stores(story.node(id, row, 'server'), 'x', 1)) &&
      !stores(story.node('n3', row, 'server'), 'x', 1),
  )

const electedMeanwhile = (story: Story) =>
  story.first('elected', ({ atUs }) => atUs < BACK_MS * MS, EMPTY_MS * MS)

/**
 * Finds the note that records n2 ignoring n3's vote request. Returns null if there is none, or if a leader is elected
 * before n1 restarts.
 */
function n2IgnoresElection(story: Story): StoryNote<'barred'> | null {
  const candidate = firstNoteAt(story, 'n3', 'candidate', EMPTY_MS)
  if (candidate === null || electedMeanwhile(story) !== null) return null
  return story.first('barred', ({ atUs }) => atUs < BACK_MS * MS, candidate.atUs)
}

export const replaced = (story: Story) =>
  findConfigurationCommit(story, (voters) => voters.includes('n4') && !voters.includes('n2'))

export const newDisk: Scenario = {
  id: 'raft/new-disk',
  sim: 'raft',
  title: 'Can a server vote again after losing its disk?',
  blurb: 'A server loses its disk, and restarts empty. It had acknowledged a write.',
  question: 'What happens when one server loses its disk?',
  learnt:
    'Raft relies on durable votes and log entries. A server that loses its disk must be removed and rejoin with a new ID.',
  minutes: 5,
  after: 'raft/replace-server',
  seed: '1',
  topology: withSpares(3, 1, 1),
  settings: {},
  rules: [],
  interventions: [
    ...n1LeadsInitialVoters(3),
    cut('cut', 300, isolateFromServers('n3', servers(3))),
    write('x1', 305, 'c1', 'x', 1),
    { id: 'disk', atUs: 390 * MS, do: { kind: 'crash', node: 'n2', loseDisk: true } },
    crash('crash', 410, 'n1'),
    heal('heal', 430, 'cut'),
    restart('empty', EMPTY_MS, 'n2'),
    restart('back', BACK_MS, 'n1'),
    tell('replace', 1_700, 'c1', { name: 'replace', server: 'n2', by: 'n4' }),
    read('read', 2_100, 'c1', 'x'),
  ],
  durationUs: 2_600 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Write x=1', does: 'next' },
  beats: [
    {
      at: (story) => n1LeadsAt(story, OPENS_MS),
      say: 'n1 leads three voters. n4 is a spare server.',
      about: ['n1: leader', 'n4: spare'],
    },
    {
      at: onTwoDisks,
      say: '{node} gets an OK for x=1. n3 is cut off, so only n1 and n2 have the write.',
      about: ['n1/log: x=1', 'n2/log: x=1', 'n3/log'],
    },
    {
      at: (story) => story.intervention('disk'),
      say: 'n2 crashes, and loses its disk.',
      about: ['n2: crashed', 'n2/log: empty'],
    },
    {
      at: (story) => onTwoDisks(story) && story.intervention('crash'),
      say: 'n1 crashes too. Its disk holds the only copy of x=1.',
      about: ['n1: crashed', 'n1/log: x=1'],
    },
    {
      at: (story) => story.intervention('empty'),
      say: 'n2 restarts with an empty disk, and n3 can reach it again.',
      about: 'n2/log: empty',
    },
    {
      at: n2IgnoresElection,
      say: 'n2 ignores n3’s vote request, because it no longer knows what it acknowledged. No leader is elected.',
      about: ['n3>n2: vote for me', 'n2/status: must not vote'],
      why: 'Overlapping majorities protect a write only if the shared server remembers it. With an empty log, n2 would vote for anyone.',
    },
    {
      at: (story) => onTwoDisks(story) && electedMeanwhile(story),
      say: '{node} is elected, although its log lacks x=1.',
      about: ['{node}: leader', '{node}/log'],
      why: 'n2 was the only voter that could have objected. It lost x=1 with its disk, so n3’s log looks up to date.',
      isForChangedRuns: true,
    },
    {
      at: (story) =>
        momentIf(firstNoteAt(story, 'n1', 'elected', BACK_MS), ({ row }) =>
          stores(story.node('n1', row, 'server'), 'x', 1),
        ),
      say: 'n1 has restarted with x=1 on its disk, and is elected.',
      about: ['n1: leader', 'n1/log: x=1'],
    },
    {
      at: (story) => (electedMeanwhile(story) === null ? replaced(story) : null),
      say: '{node} has replaced n2 with n4. A new ID is safe because it has never voted or acknowledged a write.',
      about: '{node}/status: n1 n3 n4',
    },
    {
      at: (story) => findReadOf(story, 1),
      say: '{node} reads x=1. The write has survived.',
      about: '{node}/status: read x: 1',
    },
    {
      at: (story) =>
        onTwoDisks(story) && story.first('foundNothing', ({ fields }) => fields.key === 'x', BACK_MS * MS),
      say: '{node} reads x and finds nothing, although x=1 was acknowledged.',
      about: '{node}/status: nothing',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => onTwoDisks(story) && story.intervention('empty'),
    question: 'n2 and n3 are up: two of three. Is it safe for them to elect a leader?',
    options: [
      {
        text: 'Yes: any majority has every committed entry',
        feedback: 'Two majorities share a server. That helps only if this server still has its disk.',
      },
      {
        text: 'Yes: n1 can add x=1 later',
        feedback:
          'A returning server follows the new leader, and drops the entries that conflict with the leader’s log.',
      },
      {
        text: 'No: x=1 would be lost',
        feedback: 'Neither has x=1. With its old disk, n2 would have refused to vote for n3.',
      },
    ],
    answer: (story) => (story.follows('ignoresUpToDate') ? 2 : null),
  },
  contrast: {
    say: 'Now the wiped n2 votes under its old ID',
    change: { rules: ['sameNameNewDisk'] },
    claims: [{ ...violates('noLostWrite', 'An acknowledged write is lost'), about: 'c1/status: lost' }],
    tradeoff: {
      title: 'Letting a wiped server vote ends the outage sooner but loses a write.',
      sides: [{ name: 'Rejoin with a new ID' }, { name: 'Vote with the old ID' }],
      rows: [lostWrites, timeWithoutLeader(410 * MS)],
    },
  },
}
