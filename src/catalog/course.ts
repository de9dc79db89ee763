// The course: its chapters and their core lessons, in order. Each system's catalog gives its other lessons a chapter.

export interface Chapter {
  readonly title: string
  /** Scenario ids. */
  readonly lessons: readonly string[]
  /** The puzzle or design challenge that ends the chapter. */
  readonly capstone: {
    readonly title: string
    readonly scenario: string
    /** One of the scenario's puzzles. Omit it for a design challenge. */
    readonly puzzle?: string
    /** The chapter's capstone in an earlier release. Having solved it still counts. */
    readonly replaces?: string
  }
}

export const CHAPTERS: readonly Chapter[] = [
  {
    title: 'Five big ideas',
    lessons: [
      'raft/intro',
      'quorum/cap-intro',
      'replication/sync-vs-async',
      'hashing/intro-2',
      'transactions/2pc-vs-saga-2',
    ],
    capstone: {
      title: 'Lose an acknowledged write',
      scenario: 'replication/acked-and-lost',
      puzzle: 'lose-a-write',
    },
  },
  {
    title: 'Load and overload',
    lessons: [
      'load/busy',
      'load/slow-one',
      'load/longer-queue',
      'load/edge-of-window',
      'load/stays-down',
      'load/hanging-friend',
    ],
    capstone: { title: 'A home page that stays up', scenario: 'load/home-page' },
  },
  {
    title: 'Caching and sharding',
    lessons: [
      'load/stampede',
      'load/late-fill',
      'load/write-policies',
      'hashing/uneven-ring',
      'hashing/celebrity',
      'hashing/latest-posts',
    ],
    capstone: { title: 'A news feed', scenario: 'load/timelines', replaces: 'load/url-shortener' },
  },
  {
    title: 'Replication and quorums',
    lessons: [
      'replication/read-your-writes',
      'replication/old-primary',
      'load/backups',
      'quorum/fast-or-consistent',
      'quorum/sloppy-quorum',
      'multileader/intro',
      'multileader/cart',
    ],
    capstone: { title: 'Cause a write conflict', scenario: 'quorum/conflict-at-heal', puzzle: 'two-carts' },
  },
  {
    title: 'Consensus and coordination',
    lessons: [
      'raft/leader-dies-2',
      'raft/split-vote',
      'raft/two-leaders',
      'paxos/intro',
      'leases/two-holders',
      'leases/fencing-token',
      'gossip/intro-2',
      'gossip/slow-or-dead',
    ],
    capstone: { title: 'A job that runs on one server', scenario: 'load/singleton-job' },
  },
  {
    title: 'Transactions',
    lessons: [
      'isolation/lost-update',
      'isolation/write-skew',
      'isolation/crash-recovery',
      'transactions/one-says-no',
      'transactions/unknown-payment',
    ],
    capstone: { title: 'A payment system', scenario: 'load/charges', replaces: 'load/payments' },
  },
  {
    title: 'Events and messaging',
    lessons: [
      'events/projector-stops',
      'events/offset-after',
      'events/exactly-once',
      'kafka/acks',
      'kafka/ordering',
      'kafka/rebalance',
      'transactions/no-conductor-2',
    ],
    capstone: { title: 'A job queue', scenario: 'load/job-queue' },
  },
  {
    title: 'Famous outages',
    lessons: [
      'replication/outage-github-2018',
      'raft/outage-cloudflare-2020',
      'load/outage-dynamodb-2015',
      'load/outage-slack-2022',
      'load/outage-gitlab-2017',
      'kafka/outage-jepsen-2013',
    ],
    capstone: { title: 'A flash sale', scenario: 'load/flash-sale' },
  },
]

export const CORE_LESSONS = CHAPTERS.flatMap(({ lessons }) => lessons)
