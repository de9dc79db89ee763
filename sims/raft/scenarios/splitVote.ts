// A split vote: four servers time out at the same moment, each votes for itself, and none wins. Randomized timeouts
// then break the tie.

import { crash, guaranteesHold, MS, type Row, withFields } from '../../../src/kit/index.ts'
import type { Scenario, Story, StoryNote } from '../system.ts'
import { leads, n1Campaigns, onLeader, topology } from './cluster.ts'
import { tally, timeWithoutLeader } from './measures.ts'
import { momentIf } from './moments.ts'
import { CRASH_US, countFailedTerms, ending } from './splitVoteEnding.ts'

const OPENS_US = 290 * MS
/** Long enough for a new leader to reach every server and commit its no-op. */
const SETTLE_US = 40 * MS

function leaderAfterCrash(story: Story) {
  return story.first('elected', undefined, CRASH_US)
}

function isFollowedByAll(story: Story, row: Row, leader = 'n1'): boolean {
  const others = ['n2', 'n3', 'n4', 'n5']
    .filter((id) => id !== leader)
    .map((id) => story.node(id, row, 'server'))
  return (
    leads(story.node(leader, row)) &&
    others.every(({ memory }) => memory?.role === 'follower' && memory.leader === leader)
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

/** The last refusal of the split term, if each of the four candidates was refused by all three rivals. */
function allRefused(story: Story): StoryNote | null {
  if (!isVoteSplit(story)) return null
  const { row, atUs } = fourthCandidate(story)!
  const nextRow = story.first('candidate', (note) => note.row > row, atUs)?.row ?? Infinity
  const refusals = story.notes.filter(
    (note) => note.code === 'voteDenied' && note.row > row && note.row < nextRow,
  )
  return refusals.length === 4 * 3 ? refusals.at(-1)! : null
}

/** Whether the first 17 terms after the crash passed without a winner. */
function keepsSplitting(story: Story): boolean {
  return (
    leaderAfterCrash(story) === null && story.count('candidate', ({ fields }) => fields.term === 19) === 4
  )
}

export const splitVote: Scenario = {
  id: 'raft/split-vote',
  sim: 'raft',
  title: 'Split vote: what if nobody wins the election?',
  blurb: 'The leader is down, and four servers time out at the same moment. Each votes for itself.',
  question: 'Four servers become candidates at the same moment. Who wins?',
  learnt:
    'A split vote elects no leader. Randomized election timeouts usually give one server a head start, so it wins the next term.',
  minutes: 4,
  after: 'raft/intro',
  seed: '2',
  topology: topology(5, 1),
  unusedNodes: ['c1'],
  unusedParts: ['log', 'applied'],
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
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) =>
        story.at(OPENS_US) >= 0 && isFollowedByAll(story, story.at(OPENS_US)) ? story.at(OPENS_US) : null,
      say: 'n1 leads five servers. If it fails, all writes stop until another server collects a majority: three votes.',
      about: 'n1: leader',
      why: 'Only a leader can add to the log, so every election is a short outage. For now, n1’s heartbeats keep resetting the followers’ election timers.',
    },
    {
      at: (story) => (onLeader(story, 'crash', 'n1') === null ? null : story.intervention('align')),
      say: 'n1 crashes. We force the worst case: all four election timers will expire at the same moment.',
      about: ['n2/election: 40 ms', 'n3/election: 40 ms', 'n4/election: 40 ms', 'n5/election: 40 ms'],
      why: 'An exact tie is rare, but a near tie has the same effect. It is enough that servers time out before the first request for votes reaches them.',
    },
    {
      at: fourthCandidate,
      say: 'Now all four are candidates in term {term}. Each has voted for itself.',
      about: ['n2/voted for: n2', 'n3/voted for: n3', 'n4/voted for: n4', 'n5/voted for: n5'],
      why: 'A server that times out moves to the next term and votes for itself before it asks anyone. None of the four knows yet that it has rivals.',
      source: 'Raft paper, §5.2',
    },
    {
      at: allRefused,
      showsAnswer: true,
      say: 'A server has one vote per term, so they all refuse each other. Everyone has one vote and needs three: a split vote.',
      about: [
        'n2/status: has 1 vote',
        'n3/status: has 1 vote',
        'n4/status: has 1 vote',
        'n5/status: has 1 vote',
      ],
      why: 'If a server could change its vote, two candidates could each count a majority in the same term. Raft accepts a term with no leader to rule out a term with two.',
      source: 'Raft paper, §5.2',
    },
    {
      at: (story) =>
        secondRound(story) &&
        allRefused(story) &&
        momentIf(allRefused(story)!.row + 1, (row) => row < secondRound(story)!.row),
      say: 'Each candidate waits a random time before it tries again, so the four timers now differ.',
      about: ['n2/election', 'n3/election', 'n4/election', 'n5/election'],
      why: 'The servers cannot agree on who goes first, because that would itself be an election. Random timeouts, by default from 150 to 300 ms, break the tie without any messages.',
      source: 'Raft paper, §5.2',
    },
    {
      at: secondRound,
      say: '{node}’s timer expired first and has restarted. {node} asks for votes in term {term} while the others are still waiting.',
      about: [
        '{node}/term: {term}',
        '{node}>n2: vote for me',
        '{node}>n3: vote for me',
        '{node}>n5: vote for me',
      ],
      why: 'A new term gives every server a new vote. {node} needs only enough of a head start for its request to arrive before the other timers expire.',
    },
    {
      at: (story) => {
        const elected = leaderAfterCrash(story)
        if (elected === null || !isVoteSplit(story)) return null
        const row = story.at(elected.atUs + SETTLE_US)
        if (!isFollowedByAll(story, row, elected.node)) return null
        return withFields({ ...elected, row }, { elapsedUs: elected.atUs - CRASH_US })
      },
      say: '{node} wins term {term} with {votes} votes, {elapsedUs:ms} after the crash. Even a rival that voted for itself must follow the winner.',
      about: ['{node}: leader', 'n2/voted for: {node}', 'n5/voted for: {node}'],
      why: 'Two other candidates saw a higher term, became followers and voted for the first server that asked. A candidate gives up when it hears from the leader of its term. The split vote only cost time: nothing was written, so there is nothing to repair.',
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
    say: 'Now every election timer counts down from exactly 150 ms, instead of a random time',
    about: ['n2/election', 'n3/election', 'n4/election', 'n5/election'],
    why: 'A fixed timeout looks faster, because nobody waits longer than the minimum. But timers that start together now also end together.',
    change: { settings: { electionMaxUs: 150 * MS } },
    claims: [
      {
        text: 'All four time out together again, and each votes for itself in term 3',
        about: ['n2/voted for: n2', 'n3/voted for: n3', 'n4/voted for: n4', 'n5/voted for: n5'],
        why: 'They all became candidates at the same moment and waited equally long. Nobody has the head start that wins an election.',
        holds: (story) => story.count('candidate', ({ fields }) => fields.term === 3) === 4,
      },
      {
        text: 'After 17 terms without a winner, term 19 starts the same way. Four servers are healthy, but no write can commit',
        about: ['n2/term: 19', 'n3/term: 19', 'n4/term: 19', 'n5/term: 19'],
        why: 'This is a livelock: everyone is busy and nothing progresses. Real timers drift apart eventually, but without randomness Raft’s authors measured elections of over 10 seconds.',
        source: 'Raft paper (extended version), §9.3',
        holds: keepsSplitting,
      },
      guaranteesHold,
    ],
    tradeoff: {
      title: 'Without random timeouts, a split vote keeps repeating.',
      sides: [{ name: 'Randomized timeouts' }, { name: 'Identical timeouts' }],
      rows: [timeWithoutLeader(CRASH_US), tally('Terms without a winner', countFailedTerms)],
    },
  },
  ending,
}

function secondRound(story: Story) {
  const { electionMinUs, electionMaxUs } = story.settings
  if (!isVoteSplit(story) || Number(electionMaxUs) <= Number(electionMinUs)) return null
  const first = fourthCandidate(story)?.fields.term
  return story.first('candidate', ({ fields }) => fields.term > Number(first), CRASH_US)
}
