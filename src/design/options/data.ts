// The options of caches, databases and queues.

import { MS } from '../../kit/util/time.ts'
import { PRIMARY_MODES } from '../database.ts'
import { LARGE_COUNT_BOUNDS } from './servers.ts'
import { choiceOption, FROM_ONE, forKinds, numberOption, switchOption } from './spec.ts'

export const CACHE_OPTIONS = forKinds(
  ['cache', 'cdn'],
  [
    numberOption(
      'ttlUs',
      'TTL',
      'time',
      'ttl #|#|expires after #|expiry #|expiration #|max age #|time to live #',
      'Time to live of an entry',
      {
        min: MS,
        basicFor: ['cache', 'cdn'],
      },
    ),
    numberOption(
      'entries',
      'Size',
      'count',
      '# entries|# keys|# items|size #|capacity #|max # entries',
      'Entries per server, with LRU eviction',
      {
        ...LARGE_COUNT_BOUNDS,
        zero: ['unlimited', 'unlimited entries'],
        basicFor: ['cache', 'cdn'],
      },
    ),
    numberOption(
      'hitRate',
      'Hit rate',
      'share',
      '# hit rate|#|# hits|# hit ratio|# cache hits|# cache hit rate|# cache hit ratio|# cached|# offload',
      'Upper limit on the share of reads that hit. It stands in for a long tail of keys that are never cached',
      { derived: ['# miss rate|# miss|# misses|# miss ratio', (misses) => Number((1 - misses).toFixed(6))] },
    ),
    choiceOption(
      'writePolicy',
      'Write policy',
      [
        [
          'aside',
          'Cache-aside',
          'cache-aside|look-aside|lookaside|write-around|read-through|invalidate on write',
          'A write invalidates the entry',
        ],
        [
          'through',
          'Write-through',
          'write-through|writethrough',
          'A write updates the database and the entry',
        ],
        [
          'back',
          'Write-back',
          'write-back|write-behind|writeback',
          'A write is acknowledged first and stored later',
        ],
        ['ttl', 'TTL only', '', 'A write leaves the entry until it expires'],
      ],
      { basicFor: ['cache', 'cdn'] },
    ),
    numberOption(
      'flushUs',
      'Flush interval',
      'time',
      'flush every #|saves every #|flush interval #',
      'How often a write-back cache stores its writes',
      { min: MS },
    ),
    switchOption(
      'coalescing',
      'Request coalescing',
      [
        'request coalescing|one fill for all|coalescing|coalesce|single flight|singleflight|request collapsing',
      ],
      'Concurrent misses share one fetch',
    ),
    switchOption(
      'earlyRefresh',
      'Early refresh',
      ['early refresh|refresh ahead'],
      'Refreshes an entry at random shortly before it expires',
    ),
    switchOption(
      'versionCheck',
      'Version check',
      ['version check', 'no version check'],
      'Rejects a fill that is older than a write it has seen. A plain Redis or Memcached does not',
    ),
    switchOption(
      'broadcastInvalidation',
      'Broadcast invalidation',
      ['broadcast invalidation|tells other caches'],
      'Notifies the other caches of every write',
    ),
  ],
)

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
        ['none', 'None', 'no replication|unreplicated|no replicas|standalone', 'One copy of each key'],
        [
          'async',
          'Async',
          'async|asynchronous|async replication|asynchronous replication',
          'Fastest. Failover can lose writes',
        ],
        [
          'semi-sync',
          'Semi-sync',
          'semi-sync|semisync|semi-synchronous|semi-sync replication|semi-synchronous replication',
          'Waits for one replica',
        ],
        [
          'sync',
          'Sync',
          'sync|synchronous|sync replication|synchronous replication',
          'Waits for every live replica. PostgreSQL waits for one, and blocks if none is up',
        ],
        [
          'raft',
          'Raft',
          'raft|consensus|raft replication|raft group',
          'A majority commits each write and elects the leader',
        ],
        [
          'quorum',
          'Quorum',
          'quorum|leaderless|quorum replication|quorum reads writes|quorum writes|quorum reads',
          'Leaderless: writes go to W replicas, reads to R',
        ],
      ],
      { basicFor: ['store'] },
    ),
    numberOption(
      'replicas',
      'Replicas',
      'count',
      '# replicas|# standbys|# followers|# secondaries|# slaves',
      'Replicas besides the primary',
      {
        ...PRIMARY,
        min: 1,
        max: 8,
        bare: ['replicated|replication', 2],
        basicFor: ['store'],
      },
    ),
    numberOption('nodes', 'Nodes', 'count', '# nodes|# members', 'Nodes of one group', {
      ...GROUP,
      modes: ['raft', 'quorum'],
      basicFor: ['store'],
    }),
    numberOption('n', 'Replication factor (N)', 'count', 'N=#', 'Replicas of each key', QUORUM),
    numberOption(
      'r',
      'Read quorum (R)',
      'count',
      'R=#|read quorum #',
      'Replicas that must answer a read. By default a majority of N',
      QUORUM,
    ),
    numberOption(
      'w',
      'Write quorum (W)',
      'count',
      'W=#|write quorum #',
      'Replicas that must store a write. By default a majority of N',
      QUORUM,
    ),
    numberOption(
      'shards',
      'Shards',
      'count',
      '# shards|# partitions|sharded #|sharded # ways',
      'Each shard holds a share of the keys',
      {
        min: 1,
        max: 199,
        bare: ['sharded|sharding|partitioned', 4],
        isSliced: true,
        basicFor: ['store'],
      },
    ),
    numberOption(
      'lagUs',
      'Replication lag',
      'time',
      'replication lag #|lag #|replica lag #|replication delay #',
      'Delay before the primary ships a write. Semi-sync and sync have none by default',
      {
        ...PRIMARY,
        max: 60_000 * MS,
        basicFor: ['store'],
      },
    ),
    choiceOption(
      'readFrom',
      'Reads',
      [
        [
          'primary',
          'From the primary',
          'reads from primary|primary reads|reads from leader|reads go to primary',
          'Always current',
        ],
        [
          'replicas',
          'From replicas',
          'reads from replicas|replica reads|follower reads|reads from followers|reads go to replicas|reads on replicas',
          'Spreads the load. Reads can be stale',
        ],
      ],
      PRIMARY,
    ),
    choiceOption(
      'failover',
      'Failover',
      [
        [
          'automatic',
          'Automatic',
          'automatic failover|auto failover|failover',
          'A manager promotes a replica',
        ],
        ['manual', 'Manual', 'manual failover|no failover', 'Writes fail until you promote a replica'],
      ],
      { ...PRIMARY, basicFor: ['store'] },
    ),
    numberOption(
      'managerRegion',
      'Failover manager',
      'region',
      'failover manager in #',
      'The region of the failover manager',
      PRIMARY,
    ),
    switchOption(
      'idempotencyKeys',
      'Idempotency keys',
      ['idempotency keys|idempotent|idempotency|idempotent writes|deduplication|dedupe'],
      'A retried write takes effect once',
      {
        kinds: ['store', 'service'],
      },
    ),
  ],
)

export const ELECTION_OPTIONS = forKinds(
  ['service'],
  [
    switchOption(
      'leaderElection',
      'Leader election',
      ['leader election|leader elected|singleton|active standby|active passive'],
      'One server holds a lease in a database and takes all requests. The others stand by',
    ),
    numberOption(
      'leaseUs',
      'Lease',
      'time',
      'lease #|# lease|lease ttl #',
      'Time until a standby takes over',
      {
        min: 100 * MS,
      },
    ),
    switchOption(
      'fencing',
      'Fencing tokens',
      ['fencing tokens|fencing|fenced'],
      'Databases reject the writes of an earlier lease holder',
    ),
  ],
)

export const QUEUE_OPTIONS = forKinds(
  ['queue', 'log'],
  [
    numberOption(
      'visibilityUs',
      'Visibility timeout',
      'time',
      'visibility timeout #|#|visibility #|redeliver after #',
      'Time until a queue redelivers an unfinished job',
      {
        min: MS,
        basicFor: ['queue'],
      },
    ),
    numberOption(
      'deadLetterAfter',
      'Dead-letter after',
      'count',
      'dead-letter after # attempts|aside after #|dead-letter after #|dlq after #|dlq after # attempts|dlq after # tries|dlq after # failures|max receives #',
      'Deliveries before a queue dead-letters a job',
      {
        ...FROM_ONE,
        zero: ['unlimited', 'no dead-letter queue|no dlq'],
        bare: ['dlq|dead-letter queue|dead-letter', 5],
        derived: ['dlq after # retries|dead-letter after # retries', (retries) => retries + 1],
        basicFor: ['queue'],
      },
    ),
    numberOption(
      'partitions',
      'Partitions',
      'count',
      '# partitions|# shards',
      'Each partition is processed in order by one consumer. Makes a queue a log',
      {
        min: 1,
        max: 1_000,
        isSliced: true,
        kinds: ['log'],
        basicFor: ['log'],
      },
    ),
    numberOption(
      'sessionUs',
      'Session timeout',
      'time',
      'session timeout #|session of #',
      'Silence after which a log’s consumer loses its partitions',
      { min: MS },
    ),
    switchOption(
      'cooperative',
      'Cooperative rebalancing',
      ['cooperative rebalancing|cooperative', 'eager rebalancing'],
      'A rebalance pauses only the partitions that move',
    ),
  ],
)
