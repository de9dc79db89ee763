// A split vote: four servers time out at the same moment, each votes for itself, and none wins. Randomized timeouts
// then break the tie.

import { crash, guaranteesHold, MS, type Row, withFields } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { leads, n1Campaigns, onLeader, topology } from './cluster.ts'
import { candidacies, timeWithoutLeader } from './measures.ts'

const CRASH_US = 300 * MS
const OPENS_US = 290 * MS

function leaderAfterCrash(story: Story) {
  return story.first('elected', undefined, CRASH_US)
}

function isFollowedByAll(story: Story, row: Row): boolean {
  const others = ['n2', 'n3', 'n4', 'n5'].map((id) => story.node(id, row, 'server'))
  return (
    leads(story.node('n1', row)) &&
    others.every(({ memory }) => memory?.role === 'follower' && memory.leader === 'n1')
  )
}

/**
 * Finds the event after the crash at which the last of the four remaining servers becomes a candidate in the same term.
 * Null if there is none.
 */
function fourthCandidate(story: Story): StoryNote<'candidate'> | null {
  const first = story.first('candidate', undefined, CRASH_US)
  if (first === null) return null
  const inTerm = story.notes
    .filter((note) => note.code === 'candidate')
    .filter(({ fields }) => fields.term === first.fields.term)
  const fourth = inTerm[3] ?? null
  const areAll =
    fourth !== null &&
    inTerm.every(({ node }) => story.node(node, fourth.row, 'server').memory?.role === 'candidate')
  return areAll ? fourth : null
}

/** Whether a term had four candidates and no winner. */
function isVoteSplit(story: Story): boolean {
  const term = fourthCandidate(story)?.fields.term
  return term !== undefined && story.first('elected', ({ fields }) => fields.term === term) === null
}

export const splitVote: Scenario = {
  id: 'raft/split-vote',
  sim: 'raft',
  title: 'Split vote: what if nobody wins the election?',
  blurb: 'The leader is down, and four servers time out at the same moment. Each votes for itself.',
  question: 'Four servers become candidates at the same moment. Who wins?',
  learnt: 'A split vote elects no leader. Randomized election timeouts make a repeat unlikely.',
  minutes: 4,
  after: 'raft/first-election',
  seed: '2',
  topology: topology(5, 1),
  settings: {},
  rules: [],
  interventions: [
    n1Campaigns,
    crash('crash', 300, 'n1'),
    {
      id: 'align',
      atUs: 320 * MS,
      do: { kind: 'align', timer: 'election', nodes: ['n2', 'n3', 'n4', 'n5'], inUs: 40 * MS },
    },
  ],
  durationUs: 3_000 * MS,
  opensAt: (story) => story.at(OPENS_US),
  press: {
    label: 'Kill the leader and line up the timers',
    does: 'next',
    when: (story) => onLeader(story, 'crash', 'n1') !== null,
  },
  beats: [
    {
      at: (story) =>
        story.at(OPENS_US) >= 0 && isFollowedByAll(story, story.at(OPENS_US)) ? story.at(OPENS_US) : null,
      say: 'n1 is the leader. Its heartbeats keep the four followers from starting an election.',
    },
    {
      at: (story) => (onLeader(story, 'crash', 'n1') === null ? null : story.intervention('align')),
      say: 'n1 has crashed, and the election timers of the other four are set to expire at the same moment.',
    },
    {
      at: fourthCandidate,
      say: 'Now all four are candidates in term {term}. Each has voted for itself.',
    },
    {
      at: (story) =>
        isVoteSplit(story)
          ? story.first(
              'voteRefused',
              ({ node, fields }) => fields.why === 'alreadyVoted' && fields.theirs === node,
              CRASH_US,
            )
          : null,
      say: '{node} rejects {candidate} because it has already voted for itself in this term. No candidate can get three votes.',
      show: 'sequence',
    },
    {
      at: secondRound,
      say: 'The next election timeouts are random again. {node} times out first, and becomes a candidate in term {term}.',
      showsAnswer: true,
    },
    {
      at: (story) => {
        const elected = leaderAfterCrash(story)
        if (elected === null || !isVoteSplit(story)) return null
        return withFields(elected, { elapsedUs: elected.atUs - CRASH_US })
      },
      say: '{node} wins term {term} with {votes} votes, {elapsedUs:ms} after the crash. The split vote only cost time.',
    },
  ],
  predict: {
    at: fourthCandidate,
    question: 'Four candidates in one term. Who wins it?',
    options: [
      {
        text: 'The one with the lowest number',
        feedback: 'Server IDs do not matter in Raft: votes are first come, first served.',
      },
      {
        text: 'Whoever reaches the others first',
        feedback: 'Each server has already voted for itself, so there are no votes left.',
      },
      {
        text: 'Nobody',
        feedback: 'Four votes for four candidates. The term ends without a leader, and that is allowed.',
      },
    ],
    answer: (story) => (isVoteSplit(story) ? 2 : null),
  },
  contrast: {
    say: 'Now the election timeouts are fixed instead of random',
    change: { settings: { electionMinUs: 200 * MS, electionMaxUs: 200 * MS } },
    claims: [
      {
        text: 'The four servers keep timing out together, so every vote is split',
        holds: (story) => leaderAfterCrash(story) === null,
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'Without random timeouts, a split vote keeps repeating.',
      sides: [{ name: 'Randomized timeouts' }, { name: 'Identical timeouts' }],
      rows: [timeWithoutLeader(CRASH_US), candidacies],
    },
  },
  claims: [
    guaranteesHold,
    {
      text: 'Nobody wins the term in which all four are candidates',
      holds: (story) => {
        const term = story.first('candidate', undefined, CRASH_US)?.fields.term
        const candidates = story.count('candidate', ({ fields }) => fields.term === term)
        return candidates === 4 && story.first('elected', ({ fields }) => fields.term === term) === null
      },
    },
    { text: 'A later term has a leader', holds: (story) => leaderAfterCrash(story) !== null },
  ],
}

function secondRound(story: Story) {
  const { electionMinUs, electionMaxUs } = story.settings
  if (!isVoteSplit(story) || Number(electionMaxUs) <= Number(electionMinUs)) return null
  const first = fourthCandidate(story)?.fields.term
  return story.first('candidate', ({ fields }) => fields.term > Number(first), CRASH_US)
}
