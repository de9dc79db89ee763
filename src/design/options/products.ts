// The options that distinguish real products. None is tied to a replication mode, so that PostgreSQL still behaves
// like itself after the user turns replication on.

import { MS, S } from '../../kit/util/time.ts'
import { DEFAULT_FAILOVER_US } from '../database.ts'
import { MAX_EJECTED } from '../plan.ts'
import { PRIMARY_MODES } from './data.ts'
import { CONCURRENCY_BOUNDS, FROM_ONE, forKinds, numberOption, switchOption } from './spec.ts'

const PUB_SUB = { needs: [{ pubSub: true }], isShownWithNeeds: true, kinds: ['log'] } as const

export const PRODUCT_OPTIONS = forKinds(
  ['store'],
  [
    switchOption(
      'managed',
      'Managed service',
      'One node stands for a replicated service that never loses its disk. Crashing it is a provider outage',
      {
        needs: [{ replication: ['none'] }],
        kinds: ['balancer', 'service', 'store', 'queue', 'log'],
        phrases: ['managed', 'self-managed'],
      },
    ),
    numberOption(
      'concurrencyLimit',
      'Concurrency limit',
      'count',
      'Serverless: each request gets its own instance, also while it waits for calls. Requests beyond the limit are throttled',
      {
        ...CONCURRENCY_BOUNDS,
        default: 0,
        zero: 'none',
        needs: [{ managed: true }],
        isSliced: true,
        kinds: ['service'],
        phrases: ['concurrency limit #|reserved concurrency #'],
      },
    ),
    switchOption(
      'pubSub',
      'Pub/sub delivery',
      'Pushes each message to every subscribing component, and keeps no history. A subscriber that is down misses it',
      { needs: [{ brokers: false }], kinds: ['log'] },
    ),
    numberOption(
      'deliveryAttempts',
      'Delivery attempts',
      'count',
      'Pushes of a message before it is dropped',
      {
        ...FROM_ONE,
        ...PUB_SUB,
        default: 1,
      },
    ),
    numberOption(
      'deliveryTimeoutUs',
      'Delivery timeout',
      'time',
      'Time until an unacknowledged message is pushed again, or dropped',
      { ...PUB_SUB, default: S, min: MS, max: 3_600 * S },
    ),
    switchOption(
      'keepsRetryingManaged',
      'Keeps retrying managed subscribers',
      'The limit on delivery attempts does not apply to a subscriber that is a managed service',
      { ...PUB_SUB, situation: 'managedCallee' },
    ),
    switchOption(
      'wholeObjects',
      'Stores whole objects',
      'An object can only be replaced, so there is no increment or append',
      { situation: 'actionFlow', phrases: ['whole objects'] },
    ),
    switchOption(
      'chargesCards',
      'Charges cards',
      'Every write of a payment is a charge. An insert is a charge with an idempotency key',
      { situation: 'actionFlow' },
    ),
    switchOption(
      'notifiesUsers',
      'Notifies users',
      'In a flow with an action, users learn the result when this service is called, and not from the response',
      { situation: 'actionFlow', kinds: ['service'] },
    ),
    switchOption(
      'waitsForStandby',
      'Sync waits for a standby',
      'With sync replication, a write waits indefinitely for any one replica, as in PostgreSQL',
      { needs: [{ replication: ['sync'] }], phrases: ['waits for a standby', 'continues without a standby'] },
    ),
    numberOption(
      'semiSyncTimeoutUs',
      'Semi-sync timeout',
      'time',
      'Longest wait for a replica before semi-sync falls back to async, as in MySQL',
      { default: 0, needs: [{ replication: ['semi-sync'] }], min: MS, max: 60 * S, zero: 'none' },
    ),
    numberOption(
      'failoverUs',
      'Failover time',
      'time',
      'Time from the loss of a primary or leader until another takes over',
      {
        name: 'failover-time',
        default: DEFAULT_FAILOVER_US,
        needs: [{ replication: ['raft'] }, { replication: PRIMARY_MODES, failover: ['automatic'] }],
        isShownWithNeeds: true,
        min: DEFAULT_FAILOVER_US,
        max: 120 * S,
      },
    ),
    switchOption(
      'servesWithoutLease',
      'Primary serves without a lease',
      'An async or semi-sync primary serves until it hears of its successor, as in Redis, so a partition can cause split brain',
      { needs: [{ replication: ['async', 'semi-sync'] }], phrases: ['serves without a lease'] },
    ),
    switchOption(
      'sharedStorage',
      'Shared storage',
      'The data is on a replicated storage service, so a server has no disk to lose. Sync replicas can read a crashed server’s log',
      { plan: { node: 'sharedStorage' } },
    ),
    numberOption(
      'persistIntervalUs',
      'Persist interval',
      'time',
      'Writes are acknowledged from memory and saved this often, as in Redis. A crash loses the rest. Without it, each write is synced first',
      {
        default: 0,
        needs: [{ replication: ['none'], managed: false }, { replication: PRIMARY_MODES }],
        min: 100 * MS,
        max: 3_600 * S,
        zero: 'none',
        phrases: ['persists every #', 'syncs every write'],
      },
    ),
    numberOption(
      'keyReadLimit',
      'Read limit per key',
      'rate',
      'Reads of one key beyond this rate are throttled',
      {
        default: 0,
        plan: { node: 'keyReadLimit' },
        min: 1,
        zero: 'unlimited',
        phrases: ['reads per key #', 'unlimited reads per key'],
      },
    ),
    numberOption(
      'keyWriteLimit',
      'Write limit per key',
      'rate',
      'Writes to one key beyond this rate are throttled',
      {
        default: 0,
        plan: { node: 'keyWriteLimit' },
        min: 1,
        zero: 'unlimited',
        phrases: ['writes per key #', 'unlimited writes per key'],
      },
    ),
    switchOption(
      'leaseRenewal',
      'Lease renewal',
      'Live consumers keep extending the visibility timeout, so a slow job is not redelivered',
      { situation: 'calls', kinds: ['queue'] },
    ),
    switchOption(
      'requeueOnDisconnect',
      'Requeue on disconnect',
      'A consumer’s crash closes its connection, and its unfinished jobs are redelivered at once',
      {
        plan: { node: 'requeueOnDisconnect', take: 'isConnected' },
        situation: 'calls',
        kinds: ['queue'],
        phrases: ['requeues on disconnect'],
      },
    ),
    switchOption(
      'startsAssigned',
      'Start with consumers assigned',
      'Consumers get their partitions as the run starts. Otherwise a new group first waits 3 s for members',
      {
        default: true,
        needs: [{ pubSub: false }],
        kinds: ['log'],
        phrases: ['starts assigned', 'initial rebalance delay'],
      },
    ),
    numberOption(
      'maxEjected',
      'Ejection limit',
      'share',
      'Share of the servers that can be ejected at once. One always can',
      {
        situation: 'calls',
        default: MAX_EJECTED,
        needs: [{ ejectAfter: true }],
        isShownWithNeeds: true,
        kinds: ['balancer'],
        phrases: ['eject at most #'],
      },
    ),
    switchOption(
      'nextServer',
      'Try the next server',
      'A connection error or timeout moves the request to another server, except a write that was sent. Error responses never eject a server',
      { situation: 'interchangeableTargets', kinds: ['balancer'], phrases: ['tries the next server'] },
    ),
  ],
)
