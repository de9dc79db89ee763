// The first lesson: an election, a commit and a failover on three servers. The follower that missed a write is the first
// to ask for votes, so the write survives only because the two majorities overlap.

import {
  between,
  by,
  crash,
  cut,
  guaranteesHold,
  heal,
  type Intervention,
  MS,
  type Row,
  read,
  STEADY_LATENCY,
  write,
} from '../../../src/kit/index.ts'
import type { Beat, Scenario, Story } from '../system.ts'
import { leads, onLeader, servers, stores, topology } from './cluster.ts'
import { lostWrites, timeWithoutLeader, writeLatency } from './measures.ts'
import { findReadOf, findWriteAck, firstNoteAt, momentIf } from './moments.ts'

const CRASH_MS = 392

/** Schedules a server's election timeout, so that servers time out in a fixed order instead of a random one. */
function timesOut(node: string, atMs: number, afterMs: number): Intervention {
  return {
    id: `${node}-timer`,
    atUs: atMs * MS,
    do: { kind: 'align', timer: 'election', nodes: [node], inUs: afterMs * MS },
  }
}

function holders(story: Story, value: number, row: Row): string[] {
  return servers(3).filter((id) => stores(story.node(id, row, 'server'), 'x', value))
}

const needsMajority = (story: Story) => story.follows('quorumTooSmall')

/** The row at which n1 sends its vote requests, which happens only once its own vote is on disk. */
function asksForVotes(story: Story): Row | null {
  const candidate = momentIf(story.first('candidate'), by('n1'))
  if (candidate === null) return null
  return needsMajority(story) ? story.at(candidate.atUs + MS) : candidate.row
}

const firstLeader = (story: Story, votes: number) =>
  momentIf(story.first('elected'), ({ node, fields }) => node === 'n1' && fields.votes === votes)

const missedByN3 = (story: Story) =>
  momentIf(
    findWriteAck(story, 2),
    ({ row }) =>
      row < story.at(CRASH_MS * MS) && holders(story, 2, story.at(CRASH_MS * MS)).join() === 'n1,n2',
  )

const leaderCrash = (story: Story) => missedByN3(story) && onLeader(story, 'crash', 'n1')

const refusal = (story: Story) =>
  needsMajority(story) && leaderCrash(story) !== null
    ? momentIf(firstNoteAt(story, 'n2', 'voteRefused', CRASH_MS), ({ fields }) => fields.why === 'logShorter')
    : null

const survives = (story: Story) =>
  refusal(story) && momentIf(findReadOf(story, 2), ({ fields }) => fields.server === 'n2')

const staleLeader = (story: Story) =>
  missedByN3(story) &&
  momentIf(firstNoteAt(story, 'n3', 'elected', CRASH_MS), ({ fields }) => fields.votes === 1)

const withoutMajority: readonly Beat[] = [
  {
    at: (story) => (needsMajority(story) ? null : findWriteAck(story, 1)),
    say: 'Writes are faster: the leader replies in {elapsedUs:ms}, without waiting for a follower.',
  },
  {
    at: (story) => (needsMajority(story) ? null : missedByN3(story)),
    say: 'Alice gets an OK for x=2, which n3 misses again.',
  },
  {
    at: (story) => (leaderCrash(story) === null ? null : staleLeader(story)),
    say: 'n1 has crashed, and the outdated n3 elects itself because it no longer needs n2’s vote.',
  },
  {
    at: (story) => staleLeader(story) && firstNoteAt(story, 'n2', 'truncated', CRASH_MS),
    say: 'Followers copy their leader, so n2 deletes x=2.',
  },
  { at: (story) => staleLeader(story) && findReadOf(story, 1), say: 'Alice reads x=1.' },
]

export const intro: Scenario = {
  id: 'raft/intro',
  sim: 'raft',
  title: 'How does Raft survive a crash?',
  blurb: 'Three servers elect a leader and replicate a write. Then the leader crashes.',
  question: 'Why does Raft need a majority?',
  learnt:
    'Commits and elections both need a majority. Any two majorities share a server, so every new leader has every committed write.',
  minutes: 3,
  seed: '1',
  topology: [...topology(3, 0), { id: 'c1', process: 'client', label: 'Alice' }],
  settings: { ...STEADY_LATENCY, heartbeatUs: 100 * MS },
  rules: [],
  interventions: [
    timesOut('n1', 1, 120),
    write('x1', 200, 'c1', 'x', 1),
    cut('cut', 340, { name: 'n1–n3 link down', links: between(['n1'], ['n3']) }),
    write('x2', 346, 'c1', 'x', 2),
    crash('crash', CRASH_MS, 'n1'),
    heal('heal', 395, 'cut'),
    timesOut('n3', 395, 90),
    timesOut('n2', 395, 120),
    read('read', 570, 'c1', 'x', { to: 'n2' }),
  ],
  durationUs: 750 * MS,
  opensAt: (story) => story.at(0),
  press: { label: 'Next', does: 'next' },
  beats: [
    {
      at: (story) => story.at(0),
      say: 'Raft keeps the same data on three servers, which first need to elect a leader.',
    },
    {
      at: asksForVotes,
      say: 'Each server runs a timer, and n1’s expires first, so it asks the others for votes.',
    },
    {
      at: (story) => firstLeader(story, 2),
      say: 'n1 becomes the leader with a majority: 2 of 3 votes, including its own.',
    },
    {
      at: (story) =>
        firstLeader(story, 2) &&
        story.first(
          'appended',
          ({ node, row }) => holders(story, 1, row).includes(node) && leads(story.node('n1', row)),
        ),
      say: 'Alice writes x=1 to the leader, which replicates it to its followers.',
    },
    {
      at: (story) => firstLeader(story, 2) && findWriteAck(story, 1),
      say: 'Once a majority has stored the write, it is committed and Alice gets an OK.',
    },
    {
      at: (story) => (needsMajority(story) ? missedByN3(story) : null),
      say: 'A broken link makes n3 miss x=2, but n1 and n2 are a majority, so it commits.',
    },
    {
      at: (story) => (needsMajority(story) ? leaderCrash(story) : null),
      say: 'The leader crashes, leaving n2 as the only running server with x=2.',
    },
    {
      at: (story) => refusal(story) && firstNoteAt(story, 'n3', 'voteDenied', CRASH_MS),
      showsAnswer: true,
      say: 'n3 needs n2’s vote for a majority, and n2 refuses because n3 is missing a write.',
    },
    { at: survives, say: 'n2 wins the next election and Alice reads x=2: the write survived.' },
    ...withoutMajority.map((beat): Beat => ({ ...beat, isForChangedRuns: true })),
  ],
  predict: {
    at: leaderCrash,
    question: 'n3 missed x=2 and will ask for votes first. Does it become the leader?',
    options: [
      {
        text: 'No, n2 refuses to vote for it',
        feedback: 'A server never votes for a candidate that is less up to date than itself.',
      },
      {
        text: 'Yes, the first to ask wins',
        feedback: 'Asking first is not enough. A candidate must be at least as up to date as its voters.',
      },
      {
        text: 'No, elections need all three servers',
        feedback: 'Two of three servers are enough, but only an up-to-date candidate gets both votes.',
      },
    ],
    answer: (story) => (survives(story) === null ? null : 0),
  },
  contrast: {
    say: 'Now without majorities: a single server can win an election or commit a write',
    change: { rules: ['quorumTooSmall'] },
    isRuleExample: false,
    claims: [
      {
        text: 'Her acknowledged write x=2 is lost',
        holds: (story) => staleLeader(story) !== null && findReadOf(story, 1) !== null,
      },
    ],
    tradeoff: {
      title: 'A majority costs a round trip. Without one, writes get lost.',
      sides: [
        {
          name: 'Majority (2 of 3)',
          chooseWhen: 'An acknowledged write must survive a crash: configuration, locks, metadata.',
          systems: 'etcd',
        },
        {
          name: 'No majority (1 of 3)',
          chooseWhen: 'Never for consensus. If you can afford to lose recent writes, use async replication.',
        },
      ],
      rows: [lostWrites, writeLatency, timeWithoutLeader(CRASH_MS * MS)],
    },
  },
  claims: [
    guaranteesHold,
    { text: 'n3 loses its election, and x=2 survives on n2', holds: (story) => survives(story) !== null },
  ],
}
