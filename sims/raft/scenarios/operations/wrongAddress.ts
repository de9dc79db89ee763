// A single-server cluster adds an unreachable voter. From then on every commit needs both servers, so even the entry
// that would undo the change cannot commit.

import { cut, guaranteesHold, isolateFromServers, MS, tell, write } from '../../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { n1Campaigns, servers, withSpares } from '../cluster.ts'
import { acknowledgedWrites } from '../measures.ts'
import {
  commitsNothing,
  findConfiguration,
  findProposal,
  findWriteAck,
  firstNoteAt,
  momentIf,
  n1LeadsAt,
} from '../moments.ts'

const OPENS_MS = 590

const n2Votes = (story: Story) => findConfiguration(story, 'n1, n2')

function isStuck(story: Story): boolean {
  return momentIf(n2Votes(story), ({ atUs }) => commitsNothing(story, atUs)) !== null
}

function removalRefused(story: Story): StoryNote<'operatorAnswered'> | null {
  return isStuck(story)
    ? story.first('operatorAnswered', ({ fields }) => fields.client === 'c2' && fields.status === 'BUSY')
    : null
}

export const wrongAddress: Scenario = {
  id: 'raft/wrong-address',
  sim: 'raft',
  title: 'Can adding one server stop a healthy cluster?',
  blurb: 'A second server joins directly as a voter, but its address has a typo.',
  question: 'Why can’t you just undo the change?',
  learnt:
    'A configuration takes effect once it is appended. An unreachable voter can block even its own removal; an unreachable learner blocks nothing.',
  minutes: 3,
  after: 'raft/three-become-five',
  seed: '1',
  topology: withSpares(1, 1, 2),
  settings: { clientTimeoutUs: 1_000 * MS },
  rules: [],
  interventions: [
    n1Campaigns,
    write('x1', 100, 'c1', 'x', 1),
    cut('typo', 500, isolateFromServers('n2', servers(2))),
    { id: 'no-learners', atUs: 550 * MS, do: { kind: 'rule', rule: 'addsUnprepared', broken: true } },
    tell('add', 600, 'c1', { name: 'add', server: 'n2' }),
    write('x2', 700, 'c1', 'x', 2),
    tell('remove', 1_050, 'c2', { name: 'remove', server: 'n2', to: 'n1' }),
  ],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Add n2', does: 'next' },
  beats: [
    {
      at: (story) => n1LeadsAt(story, OPENS_MS),
      say: 'n1 is the only member and commits alone. It has the wrong address for n2, so n2 is unreachable.',
      about: ['n1/status: 1 of n1', 'partition'],
    },
    {
      at: n2Votes,
      say: 'n1 adds n2 as a voter. The configuration takes effect immediately, so a majority now means both servers.',
      about: ['n1/status: needs 2', 'n2: new voter'],
    },
    {
      at: (story) => findConfiguration(story, 'n1', 'n2'),
      say: 'n1 adds n2 as a learner, and remains the only voter.',
      about: 'n2: learner',
      why: 'A learner gets the log but does not count toward a majority. An unreachable one blocks nothing.',
      isForChangedRuns: true,
    },
    {
      at: (story) => (isStuck(story) ? findProposal(story, 2) : null),
      say: 'n1 appends x=2. The entry gets no second copy, so it cannot be committed.',
      about: ['n1/log: x=2', 'c1/status: waiting'],
    },
    {
      at: removalRefused,
      say: 'n1 rejects c2’s request to remove n2. The previous change must commit first, and that needs n2.',
      about: ['n1>c2: busy', 'n1/status: needs 2'],
      why: 'Membership changes are log entries too. A cluster that cannot commit cannot repair its own membership.',
    },
    {
      at: (story) => story.first('operatorAnswered', ({ fields }) => fields.status === 'TIMEOUT'),
      say: 'n2 makes no progress, so n1 does not promote it and reports an error.',
      about: ['n1>c1: timeout', 'n2: learner'],
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => findProposal(story, 2),
    question: 'Writes have stopped. Does removing n2 help?',
    options: [
      {
        text: 'Yes: the leader decides who is a member',
        feedback: 'A leader only proposes a configuration. A majority has to commit it.',
      },
      {
        text: 'No need: the addition expires by itself',
        feedback: 'A leader never takes an entry out of its own log.',
      },
      {
        text: 'No: the removal needs n2 too',
        feedback: 'Changes go one at a time, and the addition is still waiting for its copy on n2.',
      },
    ],
    answer: (story) => (removalRefused(story) === null ? null : 2),
  },
  contrast: {
    say: 'Now the unreachable n2 joins as a learner',
    change: { without: ['no-learners'] },
    claims: [
      guaranteesHold,
      {
        text: 'x=2 is committed, and c1 gets an OK',
        about: 'c1/status: x=2: OK',
        holds: (story) => findWriteAck(story, 2) !== null,
      },
      {
        text: 'Removing n2 succeeds, because n1 alone is still a majority',
        about: ['n1>c2: OK', 'n1/status: 1 of n1'],
        holds: (story) => firstNoteAt(story, 'c2', 'operatorDone') !== null,
      },
    ],
    tradeoff: {
      title: 'An unreachable voter blocks this cluster. An unreachable learner does not.',
      sides: [{ name: 'Join as a voter' }, { name: 'Join as a learner' }],
      rows: [acknowledgedWrites],
    },
  },
}
