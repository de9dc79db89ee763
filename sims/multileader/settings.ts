// Multi-leader settings, and their candidate values for chaos testing.

import { commonSetting, defineSettings, MS, type SettingsFrom, type Swarm } from '../../src/kit/index.ts'

export type Resolution = 'wallClock' | 'lamport' | 'siblings' | 'crdt'

export const settings = defineSettings([
  {
    key: 'resolution',
    title: 'Conflict resolution',
    type: 'choice',
    default: 'wallClock',
    choices: [
      { value: 'wallClock', title: 'Last write wins (wall clock)' },
      { value: 'lamport', title: 'Last write wins (Lamport clock)' },
      { value: 'siblings', title: 'Version vectors with siblings' },
      { value: 'crdt', title: 'CRDTs' },
    ],
    help: 'How a region merges writes to the same key. After a change, each region replays its log with the new strategy.',
  },
  {
    key: 'withdrawals',
    title: 'Withdrawals are approved by',
    type: 'choice',
    default: 'local',
    choices: [
      { value: 'local', title: 'The local region' },
      { value: 'home', title: 'The home region' },
    ],
    help: 'The first region is the home region of the account. It sees every withdrawal, but the others must be able to reach it.',
  },
  {
    key: 'antiEntropyUs',
    title: 'Anti-entropy interval',
    type: 'time',
    default: 200 * MS,
    min: 10 * MS,
    max: 60_000 * MS,
    help: 'How often a region sends its version vector to the others, which reply with the writes that it is missing.',
  },
  {
    key: 'workload',
    title: 'Background traffic',
    type: 'choice',
    default: 'register',
    choices: [
      { value: 'register', title: 'Writes to x' },
      { value: 'cart', title: 'Shopping cart changes' },
      { value: 'balance', title: 'Deposits and withdrawals' },
    ],
    help: 'The data that the automatic operations of clients read and change.',
  },
  commonSetting('workloadEveryUs'),
  commonSetting('workloadReads'),
  commonSetting('latencyMinUs'),
  commonSetting('latencyMaxUs'),
  commonSetting('diskSyncUs'),
  commonSetting('clientTimeoutUs', {
    help: 'After this long, a client retries in its own region with the same idempotency key.',
  }),
  commonSetting('clientRetries', { default: 3 }),
])

export type MultiLeaderSettings = SettingsFrom<typeof settings>

export const swarm = {
  resolution: ['wallClock', 'lamport', 'siblings', 'crdt', 'crdt'],
  withdrawals: ['local', 'home'],
  workload: ['register', 'cart', 'balance'],
  antiEntropyUs: [50 * MS, 200 * MS, 1_000 * MS],
  workloadEveryUs: [30 * MS, 100 * MS, 400 * MS],
  latencyMaxUs: [5 * MS, 15 * MS, 80 * MS],
  diskSyncUs: [1, 1 * MS, 20 * MS],
} satisfies Swarm<MultiLeaderSettings>
