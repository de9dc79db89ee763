// Settings for the replicas, master, network, disks and clients. Also computes how many acks a write needs.

import { commonSetting, defineSettings, MS, type SettingsFrom } from '../../src/kit/index.ts'

/** How many replicas besides the primary must have a write on disk before it is acknowledged to the client. */
export function acksFor(
  { protocol, acks, acksNeeded, semiSyncTimeoutUs }: ReplicationSettings,
  members: number,
  replicas: number,
): number {
  if (protocol === 'chain' || acks === 'all') return members - 1
  const wanted = acks === 'none' ? 0 : acks === 'one' ? 1 : acksNeeded
  // With a semi-sync timeout, the number of required acks is limited by the current group size rather than by the total
  // number of replicas.
  return Math.min(wanted, (semiSyncTimeoutUs > 0 ? members : replicas) - 1)
}

export const settings = defineSettings([
  {
    key: 'protocol',
    title: 'Replication',
    type: 'choice',
    default: 'primaryBackup',
    choices: [
      {
        value: 'primaryBackup',
        title: 'Primary and replicas: the primary takes the writes and sends them to all',
      },
      { value: 'chain', title: 'Chain: writes enter at the head, answers leave at the tail' },
    ],
    help: 'How a write travels from replica to replica.',
  },
  {
    key: 'acks',
    title: 'Acknowledge a write after',
    type: 'choice',
    default: 'one',
    choices: [
      { value: 'none', title: 'the primary has it: asynchronous (a failover may lose it)' },
      { value: 'one', title: 'one other replica has it on disk: semi-synchronous' },
      { value: 'k', title: 'k other replicas have it on disk' },
      { value: 'all', title: 'all other replicas have it on disk: synchronous' },
    ],
    help: 'What the primary waits for before it tells the client OK. In a chain it is always all.',
  },
  {
    key: 'acksNeeded',
    cap: { process: 'replica', minus: 1 },
    title: 'k, the replicas that must have a write',
    type: 'count',
    default: 2,
    min: 1,
    max: 20,
    help: 'Only for “k other replicas”. If k is more than there are, all must have it.',
  },
  {
    key: 'semiSyncTimeoutUs',
    title: 'Fall back to asynchronous after',
    type: 'time',
    default: 0,
    min: 0,
    max: 60_000 * MS,
    help: 'How long the primary waits for other replicas before it answers without them, as MySQL does. 0: it never falls back.',
  },
  {
    key: 'reads',
    title: 'Reads',
    type: 'choice',
    default: 'primary',
    choices: [
      { value: 'primary', title: 'at the primary, in a chain at the tail' },
      { value: 'anywhere', title: 'at the nearest replica, from its own copy (may be stale)' },
    ],
    help: 'Which replica serves reads. Individual requests can override this.',
  },
  {
    key: 'session',
    title: 'Sessions',
    type: 'choice',
    default: 'none',
    choices: [
      { value: 'none', title: 'none: a read may miss the client’s own writes' },
      {
        value: 'token',
        title: 'token: a replica waits until it has caught up with the client',
      },
    ],
    help: 'Read your writes: does a client see its own writes at a replica that lags behind?',
  },
  {
    key: 'failover',
    title: 'Failover',
    type: 'choice',
    default: 'caughtUp',
    choices: [
      { value: 'caughtUp', title: 'promote the replica with the most entries' },
      { value: 'fastest', title: 'promote the first replica that answers (may lack writes)' },
      { value: 'byHand', title: 'manual: wait until you promote a replica' },
    ],
    help: 'Which replica becomes the next primary when the failover manager no longer hears from the old one.',
  },
  {
    key: 'whenCutOff',
    title: 'An isolated replica',
    type: 'choice',
    default: 'refuse',
    choices: [
      { value: 'refuse', title: 'rejects requests' },
      { value: 'answer', title: 'keeps serving reads and writes' },
    ],
    help: 'The CAP trade-off: what a replica does when it cannot reach the failover manager.',
  },
  {
    key: 'conflicts',
    title: 'Conflicting writes',
    type: 'choice',
    default: 'siblings',
    choices: [
      { value: 'siblings', title: 'keep both, and show both to the next reader' },
      { value: 'lastWriter', title: 'last write wins: the higher timestamp stays, the other write is lost' },
      { value: 'merge', title: 'merge lists, and keep both of anything else' },
    ],
    help: 'What happens to a key that was written on both sides of a partition.',
  },
  {
    key: 'shipDelayUs',
    title: 'Replication delay',
    type: 'time',
    default: 0,
    min: 0,
    max: 60_000 * MS,
    help: 'How long the primary waits before it sends a write to its replicas: the lag of asynchronous replication.',
  },
  {
    key: 'applyDelayUs',
    title: 'Apply delay',
    type: 'time',
    default: 0,
    min: 0,
    max: 60_000 * MS,
    help: 'How long a replica waits before applying a write it has received.',
  },
  {
    key: 'leaseUs',
    title: 'Lease',
    type: 'time',
    default: 150 * MS,
    min: 10 * MS,
    max: 60_000 * MS,
    help: 'How long a replica can serve clients after the failover manager last answered it. The manager waits a quarter longer before it promotes another.',
  },
  {
    key: 'heartbeatUs',
    title: 'Heartbeat interval',
    type: 'time',
    default: 50 * MS,
    min: 1 * MS,
    max: 10_000 * MS,
    help: 'How often replicas report to the failover manager, and resend entries that were not acknowledged.',
  },
  commonSetting('latencyMinUs'),
  commonSetting('latencyMaxUs'),
  commonSetting('lossProbability'),
  commonSetting('duplicateProbability'),
  commonSetting('diskSyncUs'),
  {
    key: 'queryUs',
    title: 'Read service time',
    type: 'time',
    default: 0,
    min: 0,
    max: 1_000 * MS,
    help: 'A replica handles one request at a time, and the others queue.',
  },
  {
    key: 'updateUs',
    title: 'Write service time',
    type: 'time',
    default: 0,
    min: 0,
    max: 1_000 * MS,
    help: 'At the primary, or at the head of the chain.',
  },
  {
    key: 'copyUs',
    title: 'Replicated write service time',
    type: 'time',
    default: 0,
    min: 0,
    max: 1_000 * MS,
    help: 'At the other replicas.',
  },
  commonSetting('clientTimeoutUs', {
    help: 'Without an answer for this long, a client retries at the next replica, with the same idempotency key.',
  }),
  commonSetting('clientRetries'),
  commonSetting('workloadEveryUs'),
  commonSetting('workloadReads'),
  commonSetting('workloadKeys'),
])

export type ReplicationSettings = SettingsFrom<typeof settings> & {
  /**
   * The minimum time between two batches of entries. Set only when the protocol runs as a database component in a
   * system design.
   */
  readonly batchIntervalUs?: number
  /** The least time from acknowledging an async write to sending it. Also set only in a design. */
  readonly sendAfterAckUs?: number
  /** A longer lease for the primary alone, which sets how long a failover takes. Also set only in a design. */
  readonly primaryLeaseUs?: number
  /** Lets the replicas renew the primary's lease while the master is unreachable. Also set only in a design. */
  readonly failsafe?: boolean
  /** Appoints a primary even without a standby, as Patroni's strict synchronous mode does. Also set only in a design. */
  readonly strictSync?: boolean
  /** Lets a primary serve until it hears of a newer epoch, so that there can be two. Also set only in a design. */
  readonly leaseless?: boolean
  /** Keeps a primary that restarts before it is replaced, even with a shorter log, as in Redis. Also set only in a design. */
  readonly keepsRestartedPrimary?: boolean
  /** Keeps a crashed replica's log readable. Needs `acks: 'all'`. Also set only in a design. */
  readonly sharedVolume?: boolean
}
