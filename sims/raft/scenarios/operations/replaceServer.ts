// n4 replaces n3, and n2 crashes between the two membership changes (adding n4 and removing n3). Whether the cluster
// stays available depends on the order of those two changes.

import { crash, guaranteesHold, MS, tell, write } from '../../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { withSpares } from '../cluster.ts'
import { acknowledgedWrites } from '../measures.ts'
import {
  commitsNothing,
  findConfiguration,
  findConfigurationCommit,
  findProposal,
  findWriteAck,
  followsQuorumRules,
  n1LeadsAt,
  n1LeadsInitialVoters,
} from '../moments.ts'

const OPENS_MS = 290
const CRASH_MS = 550
const ADD = { name: 'add', server: 'n4' }
const REMOVE = { name: 'remove', server: 'n3' }

/** Whether only two voters are left when n2 crashes, and nothing is committed after that. */
function isStuck(story: Story): boolean {
  const removal = findConfigurationCommit(story, (voters) => voters.join() === 'n1,n2')
  return (
    removal !== null &&
    followsQuorumRules(story) &&
    story.intervention('crash') !== null &&
    commitsNothing(story, CRASH_MS * MS)
  )
}

export function findReplacementCommit(story: Story): StoryNote | null {
  return findConfigurationCommit(story, (voters) => voters.includes('n4') && !voters.includes('n3'))
}

export const replaceServer: Scenario = {
  id: 'raft/replace-server',
  sim: 'raft',
  title: 'Replace a server: remove the old one first, or add the new one first?',
  blurb: 'A replacement takes two steps. Another server crashes between them.',
  question: 'Which order survives one crash?',
  learnt:
    'Two voters cannot tolerate a crash, but four can. To replace a working server, add the new one first.',
  minutes: 4,
  after: 'raft/three-become-five',
  seed: '1',
  topology: withSpares(3, 1, 1),
  settings: { clientTimeoutUs: 1_000 * MS },
  rules: [],
  interventions: [
    ...n1LeadsInitialVoters(3),
    tell('remove', 300, 'c1', REMOVE),
    crash('crash', CRASH_MS, 'n2'),
    tell('add', 600, 'c1', ADD),
    write('x1', 750, 'c1', 'x', 1),
  ],
  durationUs: 1_300 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Remove n3', does: 'next', when: (story) => story.intervention('remove') !== null },
  beats: [
    {
      at: (story) => n1LeadsAt(story, OPENS_MS),
      say: 'n1, n2 and n3 are the voters, and n1 is the leader. The spare server n4 is meant to replace n3.',
      about: ['n1/status: n1 n2 n3', 'n4: spare'],
    },
    {
      at: (story) => findConfiguration(story, 'n1, n2'),
      say: '{node} removes n3. Two voters are left, and a majority of two is both.',
      about: '{node}/status: of 2, needs 2',
    },
    {
      at: (story) => findConfiguration(story, 'n1, n2, n3, n4'),
      say: 'n4 becomes the fourth voter. A majority is three, so one server may fail.',
      about: 'n1/status: of 4, needs 3',
      why: 'Adding first keeps the healthy n3 as a voter. The cluster tolerates one failure at every stage.',
      isForChangedRuns: true,
    },
    { at: (story) => story.intervention('crash'), say: 'n2 crashes.', about: 'n2: crashed' },
    {
      at: (story) => (isStuck(story) ? findConfiguration(story, 'n1, n2', 'n4') : null),
      say: '{node} appends the entry that adds n4 as a learner. Without n2 it cannot be committed, so n4 cannot become a voter.',
      about: ['{node}/status: 1 of 2', 'n4: learner'],
      why: 'A membership change needs a majority like any write. Removing n3 first left no voter to spare.',
    },
    {
      at: (story) => (isStuck(story) ? findProposal(story, 1) : null),
      say: 'x=1 cannot be committed either. Three servers are up, but only n1 is a voter.',
      about: ['n1/log: x=1', 'c1/status: waiting'],
    },
    {
      at: (story) => findWriteAck(story, 1),
      say: '{node} gets an OK for x=1 after {elapsedUs:ms}.',
      about: '{node}/status: x=1: OK',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: (story) => story.intervention('crash'),
    question: 'n3 is removed, and n2 is down. Can n1 repair the cluster by adding n4?',
    options: [
      {
        text: 'Yes: n1 and n4 are two of three',
        feedback: 'n4 must first become a learner, and that entry needs both voters.',
      },
      {
        text: 'Yes: n3 still runs, and can help',
        feedback: 'A removed server does not count toward a majority, even if it still runs.',
      },
      {
        text: 'No: that change needs n2 as well',
        feedback: 'A membership change is a log entry. It needs a majority like any write.',
      },
    ],
    answer: (story) => (isStuck(story) && story.follows('addsUnprepared') ? 2 : null),
  },
  contrast: {
    say: 'Now n4 is added before n3 is removed',
    change: {
      without: ['remove', 'add'],
      add: [tell('add-first', 300, 'c1', ADD), tell('remove-last', 600, 'c1', REMOVE)],
    },
    claims: [
      guaranteesHold,
      {
        text: 'n4 has replaced n3',
        about: ['n1/status: n1 n2 n4', 'n3: removed'],
        holds: (story) => findReplacementCommit(story) !== null,
      },
      {
        text: 'The cluster stayed available',
        about: 'n4/log: x=1',
        holds: (story) => findWriteAck(story, 1) !== null,
      },
    ],
    tradeoff: {
      title: 'Add before you remove, so the cluster can still survive a crash.',
      sides: [
        {
          name: 'Remove first',
          chooseWhen:
            'The old server is already dead, so it adds no fault tolerance. That case is not measured here.',
        },
        { name: 'Add first', chooseWhen: 'The old server still works.' },
      ],
      rows: [acknowledgedWrites],
    },
  },
}
