// The options that distinguish real products. None is tied to a replication mode, so that PostgreSQL still behaves
// like itself after the user turns replication on.

import { memoize } from '../../kit/util/memoize.ts'
import { MS, S } from '../../kit/util/time.ts'
import { DEFAULT_FAILOVER_US } from '../database.ts'
import type { Kind } from '../kinds.ts'
import { MAX_EJECTED } from '../plan.ts'
import { forKinds, numberOption, switchOption } from './spec.ts'

export const PRODUCT_OPTIONS = forKinds(
  ['store'],
  [
    switchOption(
      'managed',
      'Managed service',
      ['managed', 'self-managed'],
      'One node stands for a replicated service that never loses its disk. Crashing it is a provider outage',
      { since: 3, kinds: ['service', 'store', 'queue', 'log'] },
    ),
    switchOption(
      'wholeObjects',
      'Stores whole objects',
      ['whole objects'],
      'An object can only be replaced, so there is no increment or append',
      { since: 3 },
    ),
    switchOption(
      'chargesCards',
      'Charges cards',
      ['charges cards'],
      'Every write of a payment is a charge. An insert is a charge with an idempotency key',
      { since: 3 },
    ),
    switchOption(
      'notifiesUsers',
      'Notifies users',
      ['notifies users'],
      'In a flow with an action, users learn the result when this service is called, and not from the response',
      { since: 3, kinds: ['service'] },
    ),
    switchOption(
      'waitsForStandby',
      'Sync waits for a standby',
      ['waits for a standby', 'continues without a standby'],
      'With sync replication, a write waits indefinitely for any one replica, as in PostgreSQL',
      { since: 3 },
    ),
    numberOption(
      'semiSyncTimeoutUs',
      'Semi-sync timeout',
      'time',
      'semi-sync timeout #',
      'Longest wait for a replica before semi-sync falls back to async, as in MySQL',
      { since: 3, min: MS, max: 60 * S, zero: ['none', 'no semi-sync timeout'] },
    ),
    numberOption(
      'failoverUs',
      'Failover time',
      'time',
      'failover time #',
      'Time from the loss of a primary or leader until another takes over',
      { since: 4, min: DEFAULT_FAILOVER_US, max: 120 * S },
    ),
    switchOption(
      'servesWithoutLease',
      'Primary serves without a lease',
      ['serves without a lease'],
      'An async or semi-sync primary serves until it hears of its successor, as in Redis, so a partition can cause split brain',
      { since: 4 },
    ),
    switchOption(
      'sharedStorage',
      'Shared storage',
      ['shared storage'],
      'The data is on a replicated storage service, so a server has no disk to lose. Sync replicas can read a crashed server’s log',
      { since: 4 },
    ),
    numberOption(
      'persistIntervalUs',
      'Persist interval',
      'time',
      'persists every #',
      'Writes are acknowledged from memory and saved this often, as in Redis. A crash loses the rest. Without it, each write is synced first',
      { since: 5, min: 100 * MS, max: 3_600 * S, zero: ['none', 'syncs every write'] },
    ),
    numberOption(
      'keyReadLimit',
      'Read limit per key',
      'rate',
      'reads per key #',
      'Reads of one key beyond this rate are throttled',
      { since: 4, min: 1, zero: ['unlimited', 'unlimited reads per key'] },
    ),
    numberOption(
      'keyWriteLimit',
      'Write limit per key',
      'rate',
      'writes per key #',
      'Writes to one key beyond this rate are throttled',
      { since: 4, min: 1, zero: ['unlimited', 'unlimited writes per key'] },
    ),
    switchOption(
      'leaseRenewal',
      'Lease renewal',
      ['lease renewal'],
      'Live consumers keep extending the visibility timeout, so a slow job is not redelivered',
      { since: 3, kinds: ['queue'] },
    ),
    switchOption(
      'requeueOnDisconnect',
      'Requeue on disconnect',
      ['requeues on disconnect'],
      'A consumer’s crash closes its connection, and its unfinished jobs are redelivered at once',
      { since: 5, kinds: ['queue'] },
    ),
    switchOption(
      'startsAssigned',
      'Start with consumers assigned',
      ['starts assigned', 'initial rebalance delay'],
      'Consumers get their partitions as the run starts. Otherwise a new group first waits 3 s for members',
      { since: 3, kinds: ['log'] },
    ),
    numberOption(
      'maxEjected',
      'Ejection limit',
      'share',
      'eject at most #',
      'Share of the servers that can be ejected at once. One always can',
      { since: 3, kinds: ['balancer'] },
    ),
    switchOption(
      'nextServer',
      'Try the next server',
      ['tries the next server'],
      'A connection error or timeout moves the request to another server, except a write that was sent. Error responses never eject a server',
      { since: 4, kinds: ['balancer'] },
    ),
  ],
)

const DEFAULTS = {
  managed: false,
  waitsForStandby: false,
  semiSyncTimeoutUs: 0,
  failoverUs: DEFAULT_FAILOVER_US,
  servesWithoutLease: false,
  sharedStorage: false,
  persistIntervalUs: 0,
  keyReadLimit: 0,
  keyWriteLimit: 0,
  nextServer: false,
  leaseRenewal: false,
  requeueOnDisconnect: false,
  startsAssigned: true,
  maxEjected: MAX_EJECTED,
}

export const productDefaults = memoize((kind: Kind): Readonly<Partial<typeof DEFAULTS>> => {
  const applies = (key: string) =>
    PRODUCT_OPTIONS.some((spec) => spec.key === key && spec.kinds.includes(kind))
  return Object.fromEntries(Object.entries(DEFAULTS).filter(([key]) => applies(key)))
})
