// The bug in single-server changes that Ongaro reported in 2015. Two leaders each make a single-server change to the
// same four-server configuration, and their majorities no longer overlap. It needs exact timing, so latency is constant
// and elections are triggered explicitly.

import { split } from '../../../../src/kit/chaos/partitions.ts'
import { by, cut, heal, MS, type Row, read, tell, write } from '../../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { servers, stores, timeout, violates, withSpares } from '../cluster.ts'
import { lostWrites } from '../measures.ts'
import {
  findConfiguration,
  findProposal,
  findWriteAck,
  firstNoteAt,
  followsQuorumRules,
  momentIf,
  n1LeadsAt,
  n1LeadsInitialVoters,
} from '../moments.ts'

const OPENS_MS = 290
const ALL = servers(5)

const n5Promoted = (story: Story) =>
  momentIf(
    findConfiguration(story, 'n1, n2, n3, n4, n5'),
    ({ node, atUs }) => node === 'n1' && atUs < 500 * MS,
  )
const n2Elected = (story: Story) =>
  momentIf(
    firstNoteAt(story, 'n2', 'elected', 500),
    ({ fields }) => fields.votes === 3 && n5Promoted(story) !== null,
  )
const n1Elected = (story: Story) =>
  momentIf(
    firstNoteAt(story, 'n1', 'elected', 700),
    ({ fields, atUs }) => fields.votes === 3 && n5Promoted(story) !== null && atUs < 1_100 * MS,
  )
const waits = (story: Story) =>
  momentIf(
    firstNoteAt(story, 'n2', 'changeWaits'),
    ({ fields }) => fields.why === 'noopUncommitted' && followsQuorumRules(story),
  )

/**
 * The note at which n2 truncates x=1 from its log. If `isAcknowledged` is true, the write must have been acknowledged
 * by then. If it is false, the write must still be unacknowledged.
 */
function overwritten(story: Story, isAcknowledged: boolean): StoryNote<'truncated'> | null {
  return momentIf(
    firstNoteAt(story, 'n2', 'truncated'),
    ({ row }) =>
      (findWriteAck(story, 1)?.row ?? row) < row === isAcknowledged &&
      stores(story.node('n2', row - 1, 'server'), 'x', 1) &&
      !stores(story.node('n2', row, 'server'), 'x', 1),
  )
}

function n4MissesNoop(story: Story): Row | null {
  return momentIf(
    story.intervention('second-cut'),
    (row) =>
      (n2Elected(story)?.row ?? row) < row &&
      story.first('appended', ({ node, fields }) => node === 'n4' && fields.leader === 'n2') === null,
  )
}

export const publishedBug: Scenario = {
  id: 'raft/published-bug',
  sim: 'raft',
  title: 'Single-server changes were published with a bug. Can you see it?',
  blurb: 'Two leaders each change one server. Watch the corrected rule, then the rule as first published.',
  question: 'Why must a new leader commit a no-op entry before it changes membership?',
  learnt:
    'A new leader must commit an entry of its own term before any reconfiguration. Otherwise two configurations can have majorities that do not overlap.',
  minutes: 7,
  after: 'raft/replace-server',
  seed: '1',
  topology: withSpares(4, 1, 2),
  settings: {
    latencyMinUs: 10 * MS,
    latencyMaxUs: 10 * MS,
    electionMaxUs: 60_000 * MS,
    clientTimeoutUs: 2_000 * MS,
  },
  rules: [],
  interventions: [
    ...n1LeadsInitialVoters(4),
    tell('learner', 200, 'c1', { name: 'learner', server: 'n5' }),
    cut('first-cut', 300, split(['n1', 'n5'], ALL)),
    tell('promote', 310, 'c1', { name: 'promote', server: 'n5' }),
    timeout('n2-stands', 500, 'n2'),
    cut('second-cut', 524, split(['n2', 'n3'], ALL)),
    tell('remove', 560, 'c2', { name: 'remove', server: 'n1', to: 'n2' }),
    write('x1', 620, 'c2', 'x', 1, { to: 'n2' }),
    heal('first-heal', 700, 'first-cut'),
    timeout('n1-again', 1_000, 'n1'),
    heal('second-heal', 1_100, 'second-cut'),
    read('read', 1_200, 'c1', 'x', { to: 'n1' }),
  ],
  durationUs: 1_350 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Cut the network', does: 'next' },
  beats: [
    {
      at: (story) =>
        momentIf(n1LeadsAt(story, OPENS_MS), (row) =>
          story.node('n1', row, 'server').memory!.configuration.learners.includes('n5'),
        ),
      say: 'n1 leads four voters. n5 is a learner.',
      about: ['n1/status: n1 n2 n3 n4', 'n5: learner'],
    },
    {
      at: (story) => story.intervention('first-cut'),
      say: 'A partition separates n1 and n5 from the other servers.',
      about: 'partition',
    },
    {
      at: n5Promoted,
      say: 'n1 promotes n5, and now counts five voters. n2, n3 and n4 never receive that entry.',
      about: ['n1/status: of 5', 'n1/log: config'],
    },
    {
      at: n2Elected,
      say: 'n2 wins term {term} with three of the four voters it knows about. Like every new leader, it appends a no-op entry.',
      about: ['n2: leader', 'n2/log: t{term} no-op'],
    },
    {
      at: n4MissesNoop,
      say: 'n4 is cut off before the no-op entry arrives. n2 now reaches only n3.',
      about: ['n4/log', 'partition'],
    },
    {
      at: waits,
      say: 'c2 asks n2 to remove n1. n2 waits until its no-op entry is committed: this is the rule that was added in 2015.',
      about: ['c2>n2: remove n1', 'n2/status: no-op'],
      why: 'An earlier leader may have left an uncommitted change that n2 has never seen. Once the no-op commits, no server with that change can be elected.',
    },
    {
      at: (story) => momentIf(findConfiguration(story, 'n2, n3, n4', 'n5'), by('n2')),
      say: 'n2 removes n1, and now counts three voters. So n2 and n3 are a majority.',
      about: 'n2/status: 2 of n2 n3 n4',
      why: 'Each change differs from the original by one server, but they differ from each other by two. Their majorities need not overlap.',
      isForChangedRuns: true,
    },
    {
      at: (story) =>
        momentIf(
          findProposal(story, 1),
          ({ node }) =>
            node === 'n2' && waits(story) !== null && firstNoteAt(story, 'n2', 'committed') === null,
        ),
      say: 'n2 appends x=1, but cannot commit it: n2 and n3 are only two of four voters.',
      about: ['n2/log: x=1', 'n2/status: 2 of 4'],
      show: 'log',
    },
    {
      at: (story) => momentIf(findWriteAck(story, 1), ({ row }) => row < story.at(1_000 * MS)),
      say: 'x=1 is committed, and {node} gets an OK.',
      about: '{node}/status: x=1: OK',
      isForChangedRuns: true,
    },
    {
      at: (story) => story.intervention('first-heal'),
      say: 'n1 and n5 reach n4 again. n2 and n3 remain cut off.',
      about: ['partition', 'n4'],
    },
    {
      at: (story) =>
        momentIf(n1Elected(story), ({ row }) => !stores(story.node('n1', row, 'server'), 'x', 1)),
      say: 'n1 wins term {term} with n4 and n5: three of its five voters. Its log lacks x=1.',
      about: ['n1: leader', 'n1/log'],
    },
    {
      at: (story) => overwritten(story, false),
      say: 'The partition has healed, and n2 drops x=1 from its log. No client got an OK for it, so nothing is lost.',
      about: ['n2/log', 'c2/status: waiting'],
      show: 'log',
    },
    {
      at: (story) => overwritten(story, true),
      say: 'The partition has healed, and n2 drops x=1 from its log. An acknowledged write disappears.',
      about: ['n2/log', 'c2/status: lost'],
      show: 'log',
      isForChangedRuns: true,
    },
    {
      at: (story) => (overwritten(story, true) === null ? null : firstNoteAt(story, 'c1', 'foundNothing')),
      say: 'c1 reads x, and finds nothing.',
      about: 'c1/status: nothing',
      isForChangedRuns: true,
    },
  ],
  predict: {
    at: n4MissesNoop,
    question: 'Without n1 as a voter, n2 and n3 would be two of three. May n2 remove n1 now?',
    options: [
      {
        text: 'Yes: it changes only one server',
        feedback:
          'That was the published rule. But an earlier leader may have begun another change, and the two differ by two servers.',
      },
      {
        text: 'Not before its no-op entry is committed',
        feedback:
          'Once a majority has that entry, no server with an unfinished older change can win an election.',
      },
      {
        text: 'Not without n1’s consent',
        feedback:
          'A removal needs a majority, not the removed server. Otherwise no dead server could be removed.',
      },
    ],
    answer: (story) => (waits(story) === null ? null : 1),
  },
  contrast: {
    say: 'Now with the algorithm as first published: n2 does not wait for its no-op to commit',
    change: { rules: ['changesTooEarly'] },
    claims: [
      { ...violates('leaderCompleteness', 'That entry was committed'), about: 'n2/log: x=1' },
      {
        text: 'The two majorities had no server in common',
        about: 'n2/status: 2 of n2 n3 n4',
        holds: (story) => firstNoteAt(story, 'n2', 'committed') !== null && n1Elected(story) !== null,
      },
      {
        text: 'The write is permanently lost',
        about: 'c2/status: lost',
        holds: (story) =>
          overwritten(story, true) !== null && firstNoteAt(story, 'c1', 'foundNothing') !== null,
      },
    ],
    tradeoff: {
      title: 'Without the 2015 fix, two majorities can be disjoint and lose a write.',
      sides: [{ name: 'With the 2015 fix' }, { name: 'As first published' }],
      rows: [lostWrites],
    },
  },
}
