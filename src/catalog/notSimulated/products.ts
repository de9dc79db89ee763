// Products that interviews name. Netsplit does not run their code, so each points to the concepts that it uses.

import type { Topic } from '../../kit/catalog/catalog.ts'

export const products: Topic = {
  title: 'More on products',
  order: 1050,
  terms: [
    {
      names: 'distributed SQL',
      says: 'Databases such as CockroachDB, TiDB and YugabyteDB shard their tables, replicate each shard with Raft, and commit transactions atomically across shards.',
      also: 'CockroachDB, TiDB, YugabyteDB, NewSQL',
      uses: 'raft, range-sharding, distributed-transaction, mvcc',
    },
    {
      names: 'Spanner',
      says: 'Google’s distributed SQL database. Paxos replicates each range of keys, two-phase commit spans ranges, and TrueTime orders the transactions.',
      also: 'Cloud Spanner',
      uses: 'paxos, two-phase-commit, truetime',
    },
    {
      names: 'MongoDB',
      says: 'A document database. A replica set elects one primary, which its secondaries follow, and a shard key spreads a collection across replica sets.',
      also: 'Mongo, replica set, write concern',
      uses: 'failover, leader-election, shard-key',
    },
    {
      names: 'Redis Cluster',
      says: 'Shards keys over 16,384 hash slots. Each primary replicates asynchronously, so a failover can lose acknowledged writes. Nodes detect failures by gossip.',
      also: 'hash slot, Valkey',
      uses: 'sharding, asynchronous-replication, gossip',
    },
    {
      names: 'Aurora',
      says: 'Amazon’s MySQL and PostgreSQL service. The writer sends its log to six storage copies in three zones and waits for four. Read replicas share that storage.',
      also: 'Amazon Aurora',
      uses: 'quorum, read-replica, failover',
    },
    {
      names: 'sharding middleware',
      says: 'A layer that routes SQL queries to the shards of an ordinary database, as Vitess does for MySQL and Citus for PostgreSQL.',
      also: 'Vitess, Citus',
      uses: 'shard-key, scatter-gather-query, rebalancing',
    },
  ],
}
