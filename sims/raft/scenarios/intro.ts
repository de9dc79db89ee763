// The first lesson: an election, a commit and a failover on three servers. The follower that missed a write is the first
// to ask for votes, so the write survives only because the two majorities overlap.

import {
  between,
  by,
  crash,
  cut,
  heal,
  labelNodes,
  MS,
  type Row,
  read,
  requestLatencyRow,
  STEADY_LATENCY,
  write,
} from '../../../src/kit/index.ts'
import type { Beat, Scenario, Story } from '../system.ts'
import { isCommitted, leads, onLeader, servers, stores, timesOut, topology } from './cluster.ts'
import { CRASH_MS, ending } from './introEnding.ts'
import { lostWrites, timeWithoutLeader } from './measures.ts'
import { findReadOf, findWriteAck, firstNoteAt, momentIf } from './moments.ts'

const HEAL_MS = 395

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

/** The moment at which the second follower learns that x=1 is committed. */
const heartbeat = (story: Story) =>
  story.first(
    'commitLearned',
    ({ row, fields }) =>
      fields.index === 2 &&
      leads(story.node('n1', row)) &&
      servers(3).every((id) => isCommitted(story.node(id, row, 'server'), 'x', 1)),
  )

const missedByN3 = (story: Story) =>
  momentIf(
    findWriteAck(story, 2),
    ({ row }) =>
      row < story.at(CRASH_MS * MS) && holders(story, 2, story.at(CRASH_MS * MS)).join() === 'n1,n2',
  )

const leaderCrash = (story: Story) =>
  missedByN3(story) && onLeader(story, 'crash', 'n1') && story.intervention('heal') && story.at(HEAL_MS * MS)

const refusal = (story: Story) =>
  needsMajority(story) && leaderCrash(story) !== null
    ? momentIf(firstNoteAt(story, 'n2', 'voteRefused', CRASH_MS), ({ fields }) => fields.why === 'logShorter')
    : null

const survives = (story: Story) =>
  refusal(story) &&
  momentIf(
    findReadOf(story, 2),
    ({ fields, row }) =>
      fields.server === 'n2' &&
      story.node('n2', row, 'server').disk.currentTerm === 3 &&
      holders(story, 2, row).includes('n3'),
  )

const staleLeader = (story: Story) =>
  missedByN3(story) &&
  momentIf(firstNoteAt(story, 'n3', 'elected', CRASH_MS), ({ fields }) => fields.votes === 1)

const withoutMajority: readonly Beat[] = [
  {
    at: (story) => (needsMajority(story) ? null : findWriteAck(story, 1)),
    say: 'Writes are faster: the leader replies in {elapsedUs:ms}, without waiting for a follower.',
    about: ['n1>c1: OK', 'n1/log: x=1'],
    why: 'The leader’s own disk now counts as enough. That saves the round trip to a follower, but an OK no longer promises a second copy.',
  },
  {
    at: (story) => (needsMajority(story) ? null : missedByN3(story)),
    say: 'The link to n3 breaks again. Alice gets an OK for x=2, which n3 misses.',
    about: ['n1>c1: OK', 'n1>n3: x=2', 'n3/log'],
    why: 'The leader replies before any follower has acknowledged the entry. To Alice, this OK looks exactly like the safe one.',
  },
  {
    at: (story) => (leaderCrash(story) === null ? null : staleLeader(story)),
    say: 'n1 crashes and the link recovers. This time n3 needs nobody’s vote, so it becomes the leader without x=2.',
    about: ['n3: leader', 'n3/log', 'n2/log: x=2'],
    why: 'n2 would still refuse, but its vote is no longer needed. Without majorities, the servers that elect a leader need not include any that stored the write.',
  },
  {
    at: (story) => staleLeader(story) && firstNoteAt(story, 'n2', 'truncated', CRASH_MS),
    say: 'Followers copy their leader’s log, so n2 replaces x=2 with n3’s no-op.',
    about: ['n3>n2: no-op', 'n2/log: t2 no-op'],
    why: 'Both servers had an entry 3, from different terms. Raft always settles that in the leader’s favor, which is safe only if the leader has every committed entry.',
    source: 'Raft paper, §5.3',
  },
]

export const intro: Scenario = {
  id: 'raft/intro',
  sim: 'raft',
  title: 'How does Raft survive a crash?',
  blurb: 'Three servers elect a leader and replicate a write. Then the leader crashes.',
  question: 'Why does Raft need a majority?',
  learnt:
    'Commits and elections both need a majority, and servers never vote for a log behind their own. So every new leader has every committed write.',
  minutes: 3,
  seed: '1',
  topology: labelNodes(topology(3, 1)),
  unusedParts: ['applied'],
  settings: { ...STEADY_LATENCY, heartbeatUs: 100 * MS },
  rules: [],
  interventions: [
    timesOut('n1', 1, 120),
    write('x1', 200, 'c1', 'x', 1),
    cut('cut', 340, { name: 'n1–n3 link down', links: between(['n1'], ['n3']) }),
    write('x2', 346, 'c1', 'x', 2),
    crash('crash', CRASH_MS, 'n1'),
    heal('heal', HEAL_MS, 'cut'),
    timesOut('n3', HEAL_MS, 90),
    timesOut('n2', HEAL_MS, 120),
    read('read', 570, 'c1', 'x', { to: 'n2' }),
  ],
  durationUs: 750 * MS,
  opensAt: (story) => story.at(0),
  press: { label: 'Next', does: 'next' },
  hidesOtherMessages: true,
  beats: [
    {
      at: (story) => story.at(0),
      say: 'Alice’s data must survive a crash, so three servers each keep a log: an ordered list of her writes. First they need a leader.',
      about: ['n1/log', 'n2/log', 'n3/log'],
      why: 'Servers that apply the same writes in the same order end up with the same data. Agreeing on that order is called consensus. Raft does it by letting one server, the leader, decide the order while the others follow.',
      source: 'Raft paper, §2',
    },
    {
      at: asksForVotes,
      say: 'n1’s election timer expired first and has restarted. Now a candidate, n1 asks for votes in term 1, a numbered round of voting.',
      about: ['n1/term: 1', 'n1>n2: vote for me', 'n1>n3: vote for me'],
      why: 'Servers share no clock, so Raft counts time in terms: each begins with an election and has at most one leader. Messages between servers carry the term, which exposes a sender that is out of date.',
      source: 'Raft paper, §5.1',
    },
    {
      at: (story) => firstLeader(story, 2),
      say: 'Its own vote plus one more is a majority, so n1 leads term 1. Every new leader first logs an empty entry, a no-op.',
      about: ['n1: leader', 'n2>n1: vote', 'n1/log: no-op'],
      why: 'Each server votes once per term, so two candidates cannot both get two of the three votes. The no-op changes no data. Committing it settles any entries that an earlier leader left unfinished.',
      source: 'Raft paper (extended version), §5.2 and §8',
    },
    {
      at: (story) =>
        firstLeader(story, 2) &&
        story.first(
          'appended',
          ({ node, row }) => holders(story, 1, row).includes(node) && leads(story.node('n1', row)),
        ),
      say: 'Alice writes x=1. The leader appends it to its log, tagged t1 for term 1, and copies it to its followers.',
      about: ['c1>n1: x=1', 'n1/log: t1 x=1', 'n1>n2: x=1', 'n1>n3: x=1'],
      why: 'A leader puts only one entry at each position, so position and term identify an entry on any server. Alice has to wait, because the leader does not know yet that a second copy exists.',
      source: 'Raft paper, §5.3',
    },
    {
      at: (story) => firstLeader(story, 2) && findWriteAck(story, 1),
      say: 'A follower acknowledges entry #2. Knowing that a majority stores it, n1 commits it (solid) and tells Alice. The followers find out later.',
      about: ['n2>n1: ack', 'n1/log: x=1', 'n1>c1: OK'],
      why: 'Committed means permanent: with copies on two of three disks, any one server can fail. Waiting for all three would let a single slow or dead server block every write.',
      source: 'Raft paper, §5.3',
    },
    {
      at: (story) => firstLeader(story, 2) && heartbeat(story),
      say: 'The leader sends regular heartbeats. Each tells a follower what is committed and resets its election timer, so nobody starts an election.',
      about: ['n1>n2: heartbeat', 'n1>n3: heartbeat', 'n2/election', 'n3/election'],
      why: 'A crashed server cannot announce its crash, so silence is the only sign. Heartbeats make sure that a healthy leader is never silent for long, even when nobody writes.',
      source: 'Raft paper, §5.2',
    },
    {
      at: (story) => (needsMajority(story) ? missedByN3(story) : null),
      say: 'The link to n3 breaks, so n3 misses Alice’s next write, x=2. n1 still commits it: n1 and n2 are a majority.',
      about: ['n1>n3: x=2', 'n1/log: x=2', 'n2/log: x=2'],
      why: 'The leader needs any two copies, so one unreachable follower delays nothing. n2 still draws x=2 dashed because followers hear of a commit only with the leader’s next message.',
    },
    {
      at: (story) => (needsMajority(story) ? leaderCrash(story) : null),
      say: 'The leader crashes, and the link recovers too late for n3. Of the running servers, only n2 has x=2.',
      about: ['n1: crashed', 'n2/log: x=2', 'n3/log'],
      why: 'Alice already has her OK, so x=2 must not disappear. With no heartbeats to reset them, both election timers now run down. Whoever leads next will make the other logs match its own.',
    },
    {
      at: (story) => refusal(story) && firstNoteAt(story, 'n3', 'voteDenied', CRASH_MS),
      showsAnswer: true,
      say: 'n3 times out and asks for votes in term 2. n2 refuses, because n3’s log is behind its own: it lacks x=2.',
      about: ['n2>n3: vote refused', 'n2/log: x=2', 'n3/log'],
      why: 'A voter compares last entries: the later term wins, and then the longer log. Both logs end in term 1, but n2 has three entries and n3 has two. Any two majorities share a server, so a candidate that lacks a committed entry always needs a vote that it cannot get.',
      source: 'Raft paper, §5.4.1',
    },
    {
      at: survives,
      say: 'n2 wins term 3 and copies the missing entry to n3. Alice reads x=2: her write survived the crash.',
      about: ['n2: leader', 'n3/log: x=2', 'n2>c1: 2'],
      why: 'Term 2 ended without a winner, and n2’s timer expired next. Its log is ahead of n3’s, so n3 voted for it. Replacing a failed leader like this is called failover.',
    },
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
    about: 'n1/status: needs 1',
    hidesOtherMessages: false,
    why: 'Waiting for a second server slows down every write and every election. This run has the same writes and the same faults, so it shows what that wait buys.',
    change: { rules: ['quorumTooSmall'] },
    isRuleExample: false,
    claims: [
      {
        text: 'Alice reads the old value, x=1. Her acknowledged write x=2 is lost',
        about: ['n3>c1: 1', 'n3/log: x=1'],
        why: 'The only copy of x=2 is on the crashed n1. If n1 returns, it will follow n3 and delete that copy too.',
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
          chooseWhen: 'Speed matters more than the latest writes. This is no longer consensus.',
        },
      ],
      rows: [lostWrites, requestLatencyRow('Time for a write', 'c1'), timeWithoutLeader(CRASH_MS * MS)],
    },
  },
  ending,
}
