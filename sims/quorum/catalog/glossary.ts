// The glossary terms that this system introduces.

import type { Topic } from '../../../src/kit/catalog/index.ts'

export const glossary: readonly Topic[] = [
  {
    title: 'Quorums and conflicts',
    order: 50,
    terms: [
      {
        names: 'quorum (R + W > N)',
        says: 'Of a key’s N replicas, W must acknowledge a write and R must answer a read. If R + W > N, the two sets overlap.',
        also: 'Dynamo, DynamoDB, key-value store, Cassandra, Riak, preference list, leaderless replication, R+W>N, read quorum, write quorum, quorum, NWR, leaderless, ScyllaDB',
        stories: 'quorum: fast-or-consistent, two-operations, new-then-old, sloppy-quorum',
      },
      {
        names: 'sloppy quorum',
        says: 'Fallback nodes count toward the quorum when home replicas are unreachable. Writes succeed, but reads can miss them.',
        also: 'stand-in, fallback node',
        stories: 'quorum: sloppy-quorum, conflict-at-heal',
      },
      {
        names: 'hinted handoff',
        says: 'Another node stores writes for an unavailable replica and delivers them when it recovers.',
        also: 'hint, missed writes',
        stories: 'quorum: sloppy-quorum',
      },
      {
        names: 'read repair',
        says: 'A read updates any stale replicas that it finds.',
        also: 'repair on read',
        stories: 'quorum: read-repair',
      },
      {
        names: 'anti-entropy',
        says: 'Replicas compare Merkle trees in the background and exchange the differences.',
        also: 'Merkle tree, hash tree, background repair',
        stories: 'quorum: anti-entropy',
      },
      {
        names: 'conflict',
        says: 'Concurrent writes to the same key. The store or the application must pick one or merge them.',
        also: 'concurrent writes, siblings, merge, shopping cart, write conflict, conflict resolution',
        stories: 'quorum: conflict-at-heal; multileader: cart, concurrent',
      },
      {
        names: 'last write wins',
        says: 'Resolves a conflict by keeping the write with the highest timestamp. The other is silently discarded.',
        also: 'LWW, last writer wins, timestamp',
        stories: 'multileader: intro; quorum: conflict-at-heal; multileader: cart',
      },
      {
        names: 'clock skew',
        says: 'Clocks on different machines disagree, so timestamps cannot prove which write came first.',
        also: 'NTP, clock drift, wall clock, monotonic clock, time sync, clock, clocks',
        stories: 'multileader: intro; quorum: effect-before-cause; leases: clock-is-set, look-at-the-clock',
      },
    ],
  },
]
