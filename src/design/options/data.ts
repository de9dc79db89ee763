// The options of caches, databases and queues.

import { MS, S } from '../../kit/util/time.ts'
import type { ReplicationMode } from '../database.ts'
import type { Options } from '../design.ts'
import { listKinds } from '../kinds.ts'
import { MAX_PARTITIONS, MAX_SHARDS } from '../limits.ts'
import { LARGE_COUNT_BOUNDS } from './servers.ts'
import { choiceOption, FROM_ONE, forKinds, numberOption, switchOption } from './spec.ts'

const CACHE_KINDS = listKinds('cache')

export const CACHE_OPTIONS = forKinds(CACHE_KINDS, [
  numberOption('ttlUs', 'TTL', 'time', 'Time to live of an entry', {
    default: 60 * S,
    plan: { node: 'ttlUs' },
    isLive: true,
    min: MS,
    basicFor: CACHE_KINDS,
    spellings: ['ttl #|#|expires after #|expiry #|expiration #|max age #|time to live #'],
  }),
  numberOption('entries', 'Size', 'count', 'Entries per server, with LRU eviction', {
    ...LARGE_COUNT_BOUNDS,
    default: 0,
    plan: { node: 'size' },
    zero: 'unlimited',
    basicFor: CACHE_KINDS,
    spellings: ['# entries|# keys|# items|size #|capacity #|max # entries', 'unlimited entries'],
  }),
  switchOption(
    'versionCheck',
    'Version check',
    'Rejects a fill that is older than a write it has seen. A plain Redis or Memcached does not',
    { default: true, plan: { node: 'versionCheck' }, spellings: ['version check', 'no version check'] },
  ),
  numberOption(
    'hitRate',
    'Hit rate',
    'share',
    'Upper limit on the share of reads that hit. It stands in for a long tail of keys that are never cached',
    {
      plan: { node: 'hitRate' },
      spellings: [
        '# hit rate|#|# hits|# hit ratio|# cache hits|# cache hit rate|# cache hit ratio|# cached|# offload',
      ],
      derived: ['# miss rate|# miss|# misses|# miss ratio', (misses) => Number((1 - misses).toFixed(6))],
    },
  ),
  choiceOption(
    'writePolicy',
    'Write policy',
    [
      [
        'aside',
        'Cache-aside',
        'A write invalidates the entry',
        'cache-aside|look-aside|lookaside|write-around|read-through|invalidate on write',
      ],
      [
        'through',
        'Write-through',
        'A write updates the database and the entry',
        'write-through|writethrough',
      ],
      [
        'back',
        'Write-back',
        'A write is acknowledged first and stored later',
        'write-back|write-behind|writeback',
      ],
      ['ttl', 'TTL only', 'A write leaves the entry until it expires'],
    ],
    { isNamedByTitle: true, plan: { node: 'policy' }, basicFor: CACHE_KINDS },
  ),
  numberOption('flushUs', 'Flush interval', 'time', 'How often a write-back cache stores its writes', {
    name: 'flush-interval',
    default: S,
    plan: { node: 'saveUs' },
    needs: [{ writePolicy: ['back'] }],
    min: MS,
    spellings: ['flush every #|saves every #|flush interval #'],
  }),
  switchOption('coalescing', 'Request coalescing', 'Concurrent misses share one fetch', {
    plan: { node: 'oneFill' },
    isLive: true,
    spellings: [
      'request coalescing|one fill for all|coalescing|coalesce|single flight|singleflight|request collapsing',
    ],
  }),
  switchOption('earlyRefresh', 'Early refresh', 'Refreshes an entry at random shortly before it expires', {
    plan: { node: 'beta' },
    toPlanValue: Number,
    isLive: true,
    spellings: ['early refresh|refresh ahead'],
  }),
  switchOption(
    'broadcastInvalidation',
    'Broadcast invalidation',
    'Notifies the other caches of every write',
    {
      plan: { node: 'tellsOthers' },
      needs: [{ writePolicy: ['aside', 'through', 'back'] }],
      spellings: ['broadcast invalidation|tells other caches'],
    },
  ),
])

export const PRIMARY_MODES: readonly ReplicationMode[] = ['async', 'semi-sync', 'sync']
const DEFAULT_NODES = 3

const replicationFactorOf = ({ n, nodes = DEFAULT_NODES }: Options) =>
  Number(n ?? Math.min(DEFAULT_NODES, Number(nodes)))
const majorityOf = (options: Options) => Math.floor(replicationFactorOf(options) / 2) + 1

const GROUP = { min: 1, max: 9 }
const PRIMARY = { modes: PRIMARY_MODES }
const QUORUM = { ...GROUP, modes: ['quorum'], basicFor: ['store'] } as const

export const DATABASE_OPTIONS = forKinds(
  ['store'],
  [
    choiceOption(
      'replication',
      'Replication',
      [
        ['none', 'None', 'One copy of each key', 'no replication|unreplicated|no replicas|standalone'],
        [
          'async',
          'Async',
          'Fastest. Failover can lose writes',
          'async|asynchronous|async replication|asynchronous replication',
        ],
        [
          'semi-sync',
          'Semi-sync',
          'Waits for one replica',
          'semi-sync|semisync|semi-synchronous|semi-sync replication|semi-synchronous replication',
        ],
        [
          'sync',
          'Sync',
          'Waits for every live replica. PostgreSQL waits for one, and blocks if none is up',
          'sync|synchronous|sync replication|synchronous replication',
        ],
        [
          'raft',
          'Raft',
          'A majority commits each write and elects the leader',
          'raft|consensus|raft replication|raft group',
        ],
        [
          'quorum',
          'Quorum',
          'Leaderless: writes go to W replicas, reads to R',
          'quorum|leaderless|quorum replication|quorum reads writes|quorum writes|quorum reads',
        ],
      ],
      { basicFor: ['store'] },
    ),
    numberOption('replicas', 'Replicas', 'count', 'Replicas besides the primary', {
      ...PRIMARY,
      default: 2,
      min: 1,
      max: 8,
      basicFor: ['store'],
      spellings: ['# replicas|# standbys|# followers|# secondaries|# slaves'],
      bare: ['replicated|replication', 2],
    }),
    numberOption('nodes', 'Nodes', 'count', 'Nodes of one group', {
      ...GROUP,
      default: ({ n }) => n ?? DEFAULT_NODES,
      modes: ['raft', 'quorum'],
      basicFor: ['store'],
      spellings: ['# nodes|# members'],
    }),
    numberOption('n', 'Replication factor (N)', 'count', 'Replicas of each key', {
      ...QUORUM,
      default: replicationFactorOf,
      spellings: ['N=#'],
    }),
    numberOption(
      'r',
      'Read quorum (R)',
      'count',
      'Replicas that must answer a read. By default a majority of N',
      { ...QUORUM, default: majorityOf, spellings: ['R=#|read quorum #'] },
    ),
    numberOption(
      'w',
      'Write quorum (W)',
      'count',
      'Replicas that must store a write. By default a majority of N',
      { ...QUORUM, default: majorityOf, spellings: ['W=#|write quorum #'] },
    ),
    numberOption('shards', 'Shards', 'count', 'Each shard holds a share of the keys', {
      min: 1,
      max: MAX_SHARDS,
      isSliced: true,
      basicFor: ['store'],
      spellings: ['# shards|# partitions|sharded #|sharded # ways'],
      bare: ['sharded|sharding|partitioned', 4],
    }),
    numberOption(
      'lagUs',
      'Replication lag',
      'time',
      'Delay before the primary ships a write. Semi-sync and sync have none by default',
      {
        ...PRIMARY,
        default: ({ replication }) => (replication === 'async' ? 50 * MS : 0),
        max: 60_000 * MS,
        basicFor: ['store'],
        spellings: ['replication lag #|lag #|replica lag #|replication delay #'],
      },
    ),
    choiceOption(
      'readFrom',
      'Reads',
      [
        [
          'primary',
          'From the primary',
          'Always current',
          'reads from primary|primary reads|reads from leader|reads go to primary',
        ],
        [
          'replicas',
          'From replicas',
          'Spreads the load. Reads can be stale',
          'reads from replicas|replica reads|follower reads|reads from followers|reads go to replicas|reads on replicas',
        ],
      ],
      { ...PRIMARY, needs: [{ replication: PRIMARY_MODES }], isShownWithNeeds: true },
    ),
    choiceOption(
      'failover',
      'Failover',
      [
        [
          'automatic',
          'Automatic',
          'A manager promotes a replica',
          'automatic failover|auto failover|failover',
        ],
        ['manual', 'Manual', 'Writes fail until you promote a replica', 'manual failover|no failover'],
      ],
      { ...PRIMARY, basicFor: ['store'] },
    ),
    numberOption('managerRegion', 'Failover manager', 'region', 'The region of the failover manager', {
      ...PRIMARY,
      spellings: ['failover manager in #'],
    }),
    switchOption('idempotencyKeys', 'Idempotency keys', 'A retried write takes effect once', {
      kinds: ['store', 'service'],
      spellings: ['idempotency keys|idempotent|idempotency|idempotent writes|deduplication|dedupe'],
    }),
  ],
)

export const ELECTION_OPTIONS = forKinds(
  ['service'],
  [
    switchOption(
      'leaderElection',
      'Leader election',
      'One server holds a lease in a database and takes all requests. The others stand by',
      { spellings: ['leader election|leader elected|singleton|active standby|active passive'] },
    ),
    numberOption('leaseUs', 'Lease', 'time', 'Time until a standby takes over', {
      default: 5 * S,
      needs: [{ leaderElection: true }],
      isShownWithNeeds: true,
      min: 100 * MS,
      spellings: ['lease #|# lease|lease ttl #'],
    }),
    switchOption('fencing', 'Fencing tokens', 'Databases reject the writes of an earlier lease holder', {
      needs: [{ leaderElection: true }],
      isShownWithNeeds: true,
      spellings: ['fencing tokens|fencing|fenced'],
    }),
  ],
)

export const QUEUE_OPTIONS = forKinds(listKinds('queue'), [
  numberOption(
    'visibilityUs',
    'Visibility timeout',
    'time',
    'Time until a queue redelivers an unfinished job',
    {
      name: 'visibility-timeout',
      situation: 'jobQueue',
      default: 30 * S,
      plan: { node: 'visibleUs' },
      isLive: true,
      min: MS,
      basicFor: ['queue'],
      spellings: ['visibility timeout #|#|visibility #|redeliver after #'],
    },
  ),
  numberOption(
    'deadLetterAfter',
    'Dead-letter after',
    'count',
    'Deliveries before a queue dead-letters a job',
    {
      ...FROM_ONE,
      situation: 'jobQueue',
      default: 0,
      plan: { node: 'mostReceives' },
      isLive: true,
      zero: 'unlimited',
      basicFor: ['queue'],
      spellings: [
        'dead-letter after # attempts|aside after #|dead-letter after #|dlq after #|dlq after # attempts|dlq after # tries|dlq after # failures|max receives #',
        'no dead-letter queue|no dlq',
      ],
      bare: ['dlq|dead-letter queue|dead-letter', 5],
      derived: ['dlq after # retries|dead-letter after # retries', (retries) => retries + 1],
    },
  ),
  numberOption(
    'partitions',
    'Partitions',
    'count',
    'Each partition is processed in order by one consumer. Makes a queue a log',
    {
      plan: { node: 'partitions' },
      needs: [{ pubSub: false }],
      min: 1,
      max: MAX_PARTITIONS,
      isSliced: true,
      kinds: ['log'],
      basicFor: ['log'],
      spellings: ['# partitions|# shards'],
    },
  ),
  numberOption(
    'sessionUs',
    'Session timeout',
    'time',
    'Silence after which a log’s consumer loses its partitions',
    {
      name: 'session-timeout',
      situation: 'eventLog',
      default: 45 * S,
      plan: { node: 'sessionUs' },
      min: MS,
      spellings: ['session timeout #|session of #'],
    },
  ),
  switchOption('cooperative', 'Cooperative rebalancing', 'A rebalance pauses only the partitions that move', {
    plan: { node: 'isCooperative' },
    situation: 'eventLog',
    spellings: ['cooperative rebalancing|cooperative', 'eager rebalancing'],
  }),
])
