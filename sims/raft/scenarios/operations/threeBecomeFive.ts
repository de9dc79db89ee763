// Two empty servers join a busy cluster while an existing server crashes. A learner does not count toward a majority
// until it has caught up. Adding an empty server directly as a voter has the same effect as a second crash.

import { crash, duration, MS, type Row, tell, withFields } from '../../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../../system.ts'
import { diskWith, violates, withSpares } from '../cluster.ts'
import { findConfiguration, momentIf, n1LeadsAt, n1LeadsInitialVoters } from '../moments.ts'

const OPENS_MS = 590
export const NOTICEABLE_US = 250 * MS
const disk = diskWith(1, Array(160).fill(1))

/**
 * The longest interval without a commit, from the time at which the lesson opens (`OPENS_MS`) to the end of the run.
 */
export function longestPauseUs(story: Story): number {
  const commits = story.notes.filter(({ code, atUs }) => code === 'committed' && atUs > OPENS_MS * MS)
  const times = [OPENS_MS * MS, ...commits.map(({ atUs }) => atUs), story.endUs]
  return times.reduce((max, atUs, i) => Math.max(max, atUs - (times[i - 1] ?? atUs)), 0)
}

const n4BecomesLearner = (story: Story) => findConfiguration(story, 'n1, n2, n3', 'n4')
const n4BecomesVoter = (story: Story) => findConfiguration(story, 'n1, n2, n3, n4')

/** The row at which n3 crashes, if n4 is a learner at that point. */
function crashMeanwhile(story: Story): Row | null {
  return momentIf(
    story.intervention('crash'),
    (row) => (n4BecomesLearner(story)?.row ?? row) < row && row < (n4BecomesVoter(story)?.row ?? row),
  )
}

function commitOfTwo(story: Story): StoryNote<'committed'> | null {
  const crashed = crashMeanwhile(story)
  if (crashed === null) return null
  return story.first(
    'committed',
    ({ row, fields }) => row > crashed && fields.copies === 2 && fields.total === 3,
  )
}

export const threeBecomeFive: Scenario = {
  id: 'raft/three-become-five',
  sim: 'raft',
  title: 'Membership change: do writes stop if a server crashes while others join?',
  blurb: 'Three servers become five under load. One of the three crashes in between.',
  question: 'When may a new server count toward the majority?',
  learnt:
    'An empty voter cannot ack new writes, so a new server joins as a learner and votes once it has caught up.',
  minutes: 5,
  after: 'raft/two-leaders',
  seed: '1',
  topology: withSpares(3, 2, 1).map((node, i) => (i < 3 ? { ...node, disk } : node)),
  settings: { maxEntriesPerMessage: 8, workloadEveryUs: 30 * MS, workloadReads: 0 },
  rules: [],
  interventions: [
    ...n1LeadsInitialVoters(3),
    tell('add-n4', 600, 'c1', { name: 'add', server: 'n4' }),
    crash('crash', 680, 'n3'),
    tell('add-n5', 900, 'c1', { name: 'add', server: 'n5' }),
  ],
  durationUs: 2_200 * MS,
  opensAt: (story) => story.at(OPENS_MS * MS),
  press: { label: 'Add n4', does: 'next' },
  beats: [
    {
      at: (story) => n1LeadsAt(story, OPENS_MS),
      say: 'n1 leads a three-server cluster with a long log. n4 and n5 are empty and have not joined yet.',
      about: ['n1/log', 'n4/log: empty', 'n5/log: empty'],
    },
    {
      at: n4BecomesLearner,
      say: '{node} adds n4 as a learner: n4 gets the log, but does not count toward a majority.',
      about: 'n4: learner',
      why: 'A server can acknowledge an entry only once it has all earlier ones. An empty voter would raise the majority without helping to reach it.',
    },
    {
      at: (story) => (n4BecomesLearner(story) === null ? n4BecomesVoter(story) : null),
      say: '{node} makes the empty n4 a voter immediately. A majority is now three of four.',
      about: ['n4: new voter', '{node}/status: needs 3'],
      isForChangedRuns: true,
    },
    { at: (story) => story.intervention('crash'), say: 'n3 crashes.', about: 'n3: crashed' },
    {
      at: commitOfTwo,
      say: '{node} commits entry {index} without waiting for n4. Two of the three voters are a majority.',
      about: ['{node}/log: {index}', 'n4/log'],
    },
    {
      at: (story) => (crashMeanwhile(story) === null ? null : n4BecomesVoter(story)),
      say: 'n4 has caught up, and becomes a voter. A majority of four is three: with n3 down, no other voter may fail.',
      about: ['n4/log', 'n1/status: of 4, needs 3'],
      why: 'Two of four is not enough, because two pairs could decide separately. So four voters tolerate no more failures than three.',
    },
    {
      at: (story) => n4BecomesLearner(story) && findConfiguration(story, 'n1, n2, n3, n4, n5'),
      say: 'n5 becomes a voter too. A majority of five is still three, so the cluster now tolerates two crashed servers.',
      about: 'n1/status: of 5, needs 3',
    },
    {
      at: (story) => withFields({ row: story.at(story.endUs) }, { elapsedUs: longestPauseUs(story) }),
      say: 'The longest time without a commit was {elapsedUs:ms}.',
      about: 'n1/log',
    },
  ],
  predict: {
    at: crashMeanwhile,
    question: 'n3 is down, and n4 is still a learner. Can n1 and n2 commit a write?',
    options: [
      {
        text: 'Yes: they are two of three voters',
        feedback: 'A learner does not change what a majority is.',
      },
      {
        text: 'No: they are only two of four servers',
        feedback: 'A majority is counted over the voters, and a learner is not a voter.',
      },
      {
        text: 'No: writes wait during a membership change',
        feedback: 'A configuration is one more entry in the log. Writes continue around it.',
      },
    ],
    answer: (story) => (commitOfTwo(story) === null ? null : 0),
  },
  contrast: {
    say: 'Now new servers become voters before they have caught up',
    change: { rules: ['addsUnprepared'] },
    claims: [
      {
        ...violates('readyVoters', 'n4 cannot acknowledge new writes until it catches up'),
        about: 'n4/log: empty',
      },
      {
        text: 'Writes stall for more than 250 ms, because the majority now depends on n4',
        about: ['n1/status: 2 of 4', 'n4/log'],
        holds: (story) => longestPauseUs(story) > NOTICEABLE_US,
      },
    ],
    tradeoff: {
      title: 'An empty voter can stall commits. A learner cannot.',
      sides: [{ name: 'Join as a learner' }, { name: 'Join as a voter' }],
      rows: [(story) => duration('Longest time without a commit', longestPauseUs(story))],
      pictureAt: (story) => story.at(800 * MS),
    },
  },
}
