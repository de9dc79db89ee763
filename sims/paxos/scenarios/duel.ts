// Duelling proposers: two proposers that retry immediately keep preempting each other until one crashes. The variant
// runs the same writes and the same crash with a stable leader, so the trade-off table shows both the benefit of a
// leader and the cost of a failover.

import * as kit from '../../../src/kit/index.ts'
import { findNote } from '../../../src/kit/index.ts'
import type { Scenario, Story } from '../system.ts'
import { ballotsRow, hasLeader, interventionAt, TIMING, topology } from './common.ts'

const FIRST_WRITE_MS = 10
const CRASH_MS = 440
const MIN_DUEL_BALLOTS = 8

const firstChosen = (story: Story) => findNote(story, 'truth', { key: 'x' })

/** Returns `moment` if the run has no stable leader and no value has been chosen for x by then, and null otherwise. */
function inDuel<Moment extends kit.NarratedMoment>(story: Story, moment: Moment | null): Moment | null {
  return moment && !hasLeader(story) && moment.row < (firstChosen(story)?.row ?? Infinity) ? moment : null
}

/**
 * Finds the moment at which the last of the acceptors rejects this ballot's Accept, having already promised the next
 * ballot. Returns null unless all acceptors reject it.
 */
function ballotPreemptedAt(story: Story, ballot: number): kit.NarratedMoment | null {
  const rejections = ['a1', 'a2', 'a3'].map((node) =>
    findNote(story, 'rejects', { node, ballot, promised: ballot + 1 }),
  )
  if (findNote(story, 'proposes', { ballot }) === null || rejections.includes(null)) return null
  return inDuel(story, { row: Math.max(...rejections.map((note) => note!.row)) })
}

function rivalPreparesAt(story: Story): kit.NarratedMoment | null {
  const second = findNote(story, 'prepares', { node: 'p2', ballot: 2 })
  return second && story.node('p1', second.row, 'proposer').memory?.attempts.x?.phase === 'prepare'
    ? second
    : null
}

function livelocked(story: Story): kit.NarratedMoment | null {
  const last = inDuel(
    story,
    story.last('preempted', ({ atUs }) => atUs < CRASH_MS * kit.MS),
  )
  const ballots = story.count('prepares', ({ row }) => row <= (last?.row ?? -1))
  return last && ballots >= MIN_DUEL_BALLOTS ? kit.withFields(last, { ballots }) : null
}

function settledByCrash(story: Story): kit.NarratedMoment | null {
  const crash = livelocked(story) && inDuel(story, interventionAt(story, 'crash'))
  return crash && findNote(story, 'learns', { node: 'p2', key: 'x' })
}

const leaderTimeout = (story: Story) => findNote(story, 'leaderTimedOut', { node: 'p2', key: 'y' })

export const duel: Scenario = {
  id: 'paxos/dueling-proposers',
  sim: 'paxos',
  after: 'paxos/intro',
  title: 'What if two proposers compete?',
  blurb: 'Dueling proposers preempt each other in a livelock. A stable leader, as in Raft, prevents it.',
  question: 'Why do Multi-Paxos and Raft have a leader?',
  learnt:
    'Paxos stays safe with competing proposers, but may make no progress. Randomized backoff or a stable leader breaks the livelock.',
  minutes: 4,
  seed: '1',
  topology: topology(2, 3),
  settings: { ...TIMING, backoffUs: 0 },
  rules: [],
  interventions: [
    kit.write('alice', FIRST_WRITE_MS, 'c1', 'x', 1),
    kit.write('bob', 35, 'c2', 'x', 2),
    kit.crash('crash', CRASH_MS, 'p1'),
    kit.write('bob-y', 650, 'c2', 'y', 3),
  ],
  durationUs: 980 * kit.MS,
  opensAt: (story) => story.at(0),
  press: { label: 'Next', does: 'next' },
  beats: [
    {
      at: (story) => story.at(0),
      say: 'Alice and Bob are about to write x at almost the same time, through different proposers.',
      about: ['p1', 'p2'],
    },
    {
      at: rivalPreparesAt,
      say: 'p1 is collecting promises for ballot #1 when p2 starts ballot #2.',
      about: ['p1/ballot: #1', 'p2/ballot: #2'],
    },
    {
      at: (story) => ballotPreemptedAt(story, 1),
      say: 'The acceptors promise #2 first, so they reject p1’s request to accept x=1.',
      about: ['a1/promised: #2', 'a1>p1: no to #1'],
      why: 'The acceptors told p2 that they had accepted nothing. Accepting an older ballot now would make that report false.',
    },
    {
      at: (story) => ballotPreemptedAt(story, 1) && findNote(story, 'prepares', { node: 'p1', ballot: 3 }),
      say: 'p1 starts over with the higher ballot #3.',
      about: 'p1/ballot: #3',
    },
    {
      at: (story) => ballotPreemptedAt(story, 2),
      say: 'That arrives just ahead of p2’s request to accept x=2, so now p2 is rejected.',
      about: ['a1/promised: #3', 'a1>p2: no to #2'],
    },
    {
      at: livelocked,
      showsAnswer: true,
      say: 'After {ballots} ballots, nothing is chosen. Every node is healthy and busy: this is a livelock.',
      about: ['p1/ballot', 'p2/ballot', 'a1/accepted: none'],
      why: 'A proposer needs two round trips without interruption. Its rival needs only one message to interrupt it.',
    },
    {
      at: settledByCrash,
      say: 'The duel ends only because p1 crashes. p2 then gets x={value} chosen.',
      about: ['p1: crashed', 'p2/learned: x={value}'],
    },
    {
      at: (story) => settledByCrash(story) && findNote(story, 'acknowledged', { key: 'y' }),
      say: 'Bob’s next write, y=3, succeeds right away, because there is no leader to replace.',
      about: 'p2>c2: OK y=3',
    },
    ...kit.forChangedRuns([
      {
        at: (story: Story) => findNote(story, 'forwards', { node: 'p2', key: 'x' }),
        say: 'p2 does not compete. It forwards Bob’s write to the leader, p1.',
        about: 'p2>p1: forward',
      },
      {
        at: (story: Story) =>
          hasLeader(story) ? findNote(story, 'learns', { node: 'p1', key: 'x', ballot: 1 }) : null,
        say: 'With no rival, x={value} is chosen in the first ballot.',
        about: ['p1/learned: x={value}', 'p1/ballot: #1'],
      },
      {
        at: leaderTimeout,
        say: 'Then the leader crashes. Bob’s next write stalls until p2 times out and runs for leader.',
        about: ['p1: crashed', 'c2/status: waiting', 'p2/ballot'],
      },
    ]),
  ],
  predict: {
    at: (story) => ballotPreemptedAt(story, 2),
    question: 'Both proposers retry without a pause. What happens next?',
    options: [
      {
        text: 'The higher ballot soon wins',
        feedback: 'The highest ballot keeps changing, because each rejected proposer picks a higher one.',
      },
      {
        text: 'Both values are chosen',
        feedback: 'Competition never breaks safety. The rejections are what prevents two values.',
      },
      {
        text: 'They keep preempting each other',
        feedback: 'Each prepare arrives just before the rival’s accept, so neither finishes phase 2.',
      },
    ],
    answer: (story) => (livelocked(story) === null ? null : 2),
  },
  contrast: {
    say: 'Now with a stable leader, as in Multi-Paxos and Raft',
    change: { settings: { stableLeader: true } },
    claims: [
      kit.guaranteesHold,
      {
        text: 'p2 is the new leader, and Bob finally gets his OK. Raft makes the same trade',
        about: ['p2: leader', 'p2>c2: OK'],
        holds: (story) =>
          findNote(story, 'learns', { ballot: 1 }) !== null &&
          leaderTimeout(story) !== null &&
          kit.isOk(story, 'c2', 1),
      },
    ],
    tradeoff: {
      title: 'A leader ends the duel, but writes stall when it crashes.',
      sides: [
        {
          name: 'Any node proposes',
          chooseWhen: 'Writers rarely compete for the same key. Add randomized backoff.',
          systems: 'Cassandra lightweight transactions',
        },
        {
          name: 'Stable leader',
          chooseWhen: 'Writers often compete, as they do for the next entry of a log.',
          systems: 'etcd (Raft), Spanner (Multi-Paxos)',
        },
      ],
      rows: [
        (story) => ({
          ...kit.duration(
            'Time to choose x',
            (firstChosen(story)?.atUs ?? story.endUs) - FIRST_WRITE_MS * kit.MS,
          ),
          ...(firstChosen(story) === null && { isSoFar: true }),
        }),
        ballotsRow,
        kit.requestLatencyRow('Write latency after p1 crashes', 'c2', 1),
      ],
      pictureAt: (story) => (livelocked(story) ?? findNote(story, 'learns', { key: 'x' }))?.row ?? null,
    },
  },
}
