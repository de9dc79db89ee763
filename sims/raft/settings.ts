// Settings for a Raft cluster, its network, its disks and its clients.

import { commonSetting, defaultsOf, defineSettings, MS, type SettingsFrom } from '../../src/kit/index.ts'

/** One event changes at most this many entries at the end of a log. The observer relies on this bound. */
export const MAX_ENTRIES_PER_MESSAGE = 64

export const settings = defineSettings([
  {
    key: 'electionMinUs',
    title: 'Minimum election timeout',
    type: 'time',
    default: 150 * MS,
    min: 1 * MS,
    max: 60_000 * MS,
    help: 'A follower starts an election after a random timeout between the minimum and maximum. It must be longer than a round trip.',
  },
  {
    key: 'electionMaxUs',
    title: 'Maximum election timeout',
    type: 'time',
    default: 300 * MS,
    min: 1 * MS,
    max: 60_000 * MS,
    help: 'A wider range makes split votes rarer. If both limits are equal, split votes can repeat indefinitely.',
  },
  {
    key: 'heartbeatUs',
    title: 'Heartbeat interval',
    type: 'time',
    default: 50 * MS,
    min: 1 * MS,
    max: 10_000 * MS,
    help: 'How often a leader sends heartbeats to its followers. Keep it well below the election timeout.',
  },
  {
    key: 'preVote',
    title: 'PreVote',
    type: 'switch',
    default: false,
    help: 'A server checks that it could win before raising its term. Use it with CheckQuorum, or a leader without a majority can block all writes.',
  },
  {
    key: 'checkQuorum',
    title: 'CheckQuorum',
    type: 'switch',
    default: false,
    help: 'A leader that loses contact with the majority steps down. Servers with an active leader ignore candidates.',
  },
  {
    key: 'reads',
    title: 'Reads',
    type: 'choice',
    default: 'readIndex',
    choices: [
      { value: 'readIndex', title: 'ReadIndex: the leader first confirms with a majority that it leads' },
      { value: 'lease', title: 'Lease: the leader trusts its clock (unsafe if clocks drift)' },
      { value: 'local', title: 'Local: any server answers from its own copy (stale reads)' },
      {
        value: 'follower',
        title: 'Follower reads: any member serves reads after getting a read index from the leader',
      },
    ],
    help: 'How servers answer a read without writing it to the log.',
  },
  {
    key: 'maxEntriesPerMessage',
    title: 'Maximum entries per message',
    type: 'count',
    default: 16,
    min: 1,
    max: MAX_ENTRIES_PER_MESSAGE,
    help: 'The leader sends missing entries in batches of this size.',
  },
  {
    key: 'batchReads',
    title: 'Batch reads',
    type: 'switch',
    default: false,
    help: 'Reads that arrive during a heartbeat round share the next one. That saves messages, and each waits a little longer.',
  },
  {
    key: 'pipelineDepth',
    title: 'Pipeline depth',
    type: 'count',
    default: 0,
    min: 0,
    max: 64,
    help: 'Maximum in-flight messages per follower. At 0, every message resends all unacknowledged entries.',
  },
  {
    key: 'parallelDisk',
    title: 'Parallel leader disk writes',
    type: 'switch',
    default: false,
    help: 'The leader sends entries before they are on its own disk. Its copy counts only when it is durable.',
  },
  {
    key: 'snapshotAfter',
    title: 'Snapshot threshold (entries)',
    type: 'count',
    default: 0,
    min: 0,
    max: 100_000,
    help: 'Each server takes a snapshot and compacts its log after this many entries. 0 disables automatic snapshots.',
  },
  {
    key: 'trailingEntries',
    title: 'Entries retained after a snapshot',
    type: 'count',
    default: 0,
    min: 0,
    max: 100_000,
    help: 'A follower at most this far behind the snapshot receives log entries instead.',
  },
  {
    key: 'keysPerChunk',
    title: 'Keys per snapshot chunk',
    type: 'count',
    default: 16,
    min: 1,
    max: 1000,
    help: 'A snapshot is sent in chunks of this size, one after the other.',
  },
  {
    key: 'sessionTtlUs',
    title: 'Session TTL',
    type: 'time',
    default: 0,
    min: 0,
    max: 600_000 * MS,
    help: 'A client session expires after this long without a write. At 0, sessions never expire.',
  },
  commonSetting('latencyMinUs'),
  commonSetting('latencyMaxUs'),
  commonSetting('lossProbability'),
  commonSetting('duplicateProbability'),
  commonSetting('diskSyncUs'),
  commonSetting('clientTimeoutUs'),
  commonSetting('clientRetries'),
  commonSetting('workloadEveryUs'),
  commonSetting('workloadReads'),
  commonSetting('workloadKeys'),
])

export type RaftSettings = SettingsFrom<typeof settings>

export const defaults = defaultsOf(settings)
