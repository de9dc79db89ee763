// The campaign, in order. Each puzzle is defined in its system's `practice.ts`.

export interface PuzzleCard {
  readonly scenario: string
  readonly id: string
  readonly title: string
  /** The moves of the shortest known solution. */
  readonly par: number
  readonly isManual: boolean
  /** The title of the course's chapter that teaches it. */
  readonly chapter: string
  /** The core lesson that it uses. */
  readonly lesson: string
}

type Row = readonly [scenario: string, id: string, title: string, par: number, mode: 'manual' | 'live']

const BY_CHAPTER: Readonly<Record<string, readonly Row[]>> = {
  'Replication and quorums': [
    ['quorum/fast-or-consistent', 'miss-the-write', 'Read stale data', 3, 'manual'],
    ['replication/acked-and-lost', 'lose-a-write', 'Lose an acknowledged write', 1, 'live'],
    ['replication/old-primary', 'replaced-but-alive', 'Split brain', 1, 'live'],
    ['quorum/conflict-at-heal', 'two-carts', 'Two shopping carts', 1, 'live'],
    ['quorum/new-then-old', 'never-back', 'Back in time', 10, 'manual'],
  ],
  Transactions: [
    ['transactions/coordinator-dies', 'all-in-doubt', 'Block two-phase commit', 1, 'live'],
    ['transactions/unknown-payment', 'charged-twice', 'Charge Alice twice', 3, 'manual'],
    ['transactions/undo-first', 'refund-first', 'Refund before the charge', 4, 'manual'],
    ['transactions/three-phase', 'two-outcomes', 'Split three-phase commit', 5, 'manual'],
  ],
  'Events and messaging': [
    ['kafka/ordering', 'duplicate-record', 'Duplicate a Kafka record', 2, 'manual'],
    ['kafka/acks', 'lose-a-record', 'Lose a Kafka record', 1, 'live'],
    ['events/offset-first', 'lose-an-event', 'Skip an event', 4, 'manual'],
    ['events/offset-after', 'apply-twice', 'Apply an event twice', 2, 'live'],
  ],
  'Consensus and coordination': [
    ['leases/two-holders', 'lose-an-update', 'The paused lock holder', 2, 'live'],
    ['leases/server-restarts', 'forgotten-lease', 'Grant the lock twice', 3, 'manual'],
    ['gossip/slow-or-dead', 'declared-dead', 'Declared dead too soon', 2, 'live'],
    ['raft/split-vote', 'lost-term', 'Split the vote', 1, 'live'],
    ['raft/deaf-follower', 'keep-the-leader', 'The disruptive follower', 1, 'live'],
    ['raft/two-leaders', 'stale-read', 'The deposed leader', 1, 'live'],
    ['raft/leader-dies-2', 'double-deposit', 'Deposit twice', 6, 'manual'],
    ['raft/leader-dies-2', 'lose-deposit', 'Elect an outdated leader', 5, 'manual'],
    ['raft/intro', 'forgotten-vote', 'Two leaders in one term', 7, 'manual'],
    ['paxos/power-failure', 'two-values', 'Paxos chooses two values', 8, 'manual'],
    ['raft/figure-8', 'overwrite-committed', 'Figure 8', 12, 'manual'],
  ],
}

/** For the scenarios that are not core lessons themselves. */
const LESSON_OF: Readonly<Record<string, string>> = {
  'replication/acked-and-lost': 'replication/sync-vs-async',
  'quorum/conflict-at-heal': 'quorum/sloppy-quorum',
  'quorum/new-then-old': 'quorum/fast-or-consistent',
  'transactions/coordinator-dies': 'transactions/2pc-vs-saga-2',
  'transactions/undo-first': 'transactions/unknown-payment',
  'transactions/three-phase': 'transactions/one-says-no',
  'events/offset-first': 'events/offset-after',
  'leases/server-restarts': 'leases/two-holders',
  'raft/deaf-follower': 'raft/split-vote',
  'paxos/power-failure': 'paxos/intro',
  'raft/figure-8': 'raft/leader-dies-2',
}

export const PUZZLES: readonly PuzzleCard[] = Object.entries(BY_CHAPTER).flatMap(([chapter, rows]) =>
  rows.map(([scenario, id, title, par, mode]) => ({
    scenario,
    id,
    title,
    par,
    isManual: mode === 'manual',
    chapter,
    lesson: LESSON_OF[scenario] ?? scenario,
  })),
)
