// Paxos settings, and their candidate values for chaos testing.

import { commonSetting, defineSettings, MS, type SettingsFrom, type Swarm } from '../../src/kit/index.ts'

export const settings = defineSettings([
  {
    key: 'stableLeader',
    title: 'Stable leader (Multi-Paxos)',
    help: 'One proposer runs phase 1 once for all registers, like a Raft election. The others forward writes to it.',
    type: 'switch',
    default: false,
  },
  {
    key: 'leaderTimeoutUs',
    title: 'Leader timeout',
    help: 'With a stable leader: a proposer takes over if a forwarded write gets no reply for this long.',
    type: 'time',
    default: 200 * MS,
    min: MS,
    max: 60_000 * MS,
  },
  {
    key: 'backoffUs',
    title: 'Backoff after a rejection',
    help: 'A rejected proposer waits a random time up to this limit, which doubles up to three times. 0: it retries at once.',
    type: 'time',
    default: 40 * MS,
    min: 0,
    max: 10_000 * MS,
  },
  {
    key: 'resendUs',
    title: 'Retransmission timeout',
    help: 'After this long, a proposer repeats its request to the acceptors that have not replied.',
    type: 'time',
    default: 100 * MS,
    min: MS,
    max: 60_000 * MS,
  },
  commonSetting('latencyMinUs'),
  commonSetting('latencyMaxUs'),
  commonSetting('lossProbability'),
  commonSetting('duplicateProbability'),
  commonSetting('diskSyncUs'),
  commonSetting('clientTimeoutUs', {
    default: 500 * MS,
    help: 'Without a reply for this long, a client retries at the next proposer.',
  }),
  commonSetting('clientRetries', { default: 3 }),
  commonSetting('workloadEveryUs'),
  commonSetting('workloadReads', { default: 0.3 }),
  {
    key: 'workloadCompetes',
    title: 'Clients compete for registers',
    help: 'Automatic writes of different clients go to the same registers. Otherwise each write gets a new one.',
    type: 'switch',
    default: true,
  },
])

export type PaxosSettings = SettingsFrom<typeof settings>

export const swarm = {
  stableLeader: [false, false, true],
  leaderTimeoutUs: [30 * MS, 200 * MS],
  backoffUs: [5 * MS, 40 * MS],
  resendUs: [30 * MS, 100 * MS],
  latencyMinUs: [500, 5 * MS],
  latencyMaxUs: [5 * MS, 15 * MS, 40 * MS],
  diskSyncUs: [100, MS, 10 * MS],
  clientTimeoutUs: [200 * MS, 500 * MS],
} satisfies Swarm<PaxosSettings>
