// The glossary terms that this system introduces.

import type { Topic } from '../../../src/kit/catalog/index.ts'

export const glossary: readonly Topic[] = [
  {
    title: 'Sharding and load',
    order: 60,
    terms: [
      {
        names: 'sharding',
        says: 'Splitting data across nodes to spread storage and load.',
        also: 'shard, horizontal partitioning, data partition, scale writes, partitioning, scale a database',
        stories:
          'hashing: intro, node-joins, latest-posts, partition-key, slow-shard, two-posts, directory-down',
      },
      {
        names: 'consistent hashing',
        says: 'Keys and nodes are hashed onto a ring, so adding or removing a node moves only its share of the keys.',
        also: 'hash ring, hash mod N, modulo hashing, ketama, Maglev, jump hash, rendezvous',
        stories: 'hashing: intro-2, node-joins, uneven-ring, cache-dies',
      },
      {
        names: 'virtual nodes',
        says: 'Each node takes many positions on the hash ring, which spreads keys more evenly.',
        also: 'vnodes, tokens, uneven load, balance, token range',
        stories: 'hashing: uneven-ring, celebrity',
      },
      {
        names: 'rebalancing',
        says: 'Moving keys between nodes while the store keeps serving requests.',
        also: 'resharding, scale out, add a node, autoscaling, data migration',
        stories: 'hashing: node-joins, join-at-peak, on-its-way',
      },
      {
        names: 'shard key',
        says: 'The part of a record that decides which shard stores it.',
        also: 'partition key, sharding key, data model',
        stories: 'hashing: partition-key, two-posts, latest-posts',
      },
      {
        names: 'range sharding',
        says: 'Adjacent keys share a shard. Range queries are cheap, but sequential keys can create a hot shard.',
        also: 'range partitioning, split a shard, Bigtable, HBase, time series, partition by timestamp',
        stories: 'hashing: latest-posts',
      },
      {
        names: 'hot key, hot shard',
        says: 'One key or one shard gets most of the traffic. More nodes alone do not help.',
        also: 'hotspot, hot spot, hot partition, celebrity problem, viral post, skew, news feed, hot row, celebrity',
        stories: 'hashing: celebrity, celebrity-helped',
      },
      {
        names: 'key salting',
        says: 'Adding a prefix or suffix to a hot key to spread its load across several nodes.',
        also: 'key splitting, salt',
        stories: 'hashing: celebrity-helped, celebrity',
      },
      {
        names: 'load limit',
        says: 'A cap on each node’s share of the load. The excess spills over to the next node.',
        also: 'bounded loads',
        stories: 'hashing: celebrity-helped',
      },
      {
        names: 'cache miss',
        says: 'The value is not in the cache, so the read goes to the database.',
        also: 'cache, hit ratio, Redis, Memcached, cache node failure',
        stories: 'hashing: cache-dies, celebrity-helped',
      },
      {
        names: 'scatter-gather query',
        says: 'A query that is sent to every shard and combines their responses.',
        also: 'fan-out, cross-shard query, secondary index',
        stories: 'hashing: latest-posts, partition-key, slow-shard',
      },
      {
        names: 'tail latency',
        says: 'The latency of the slowest requests, such as p99. A request that fans out waits for the slowest node.',
        also: 'p99, straggler, slow node, slow disk',
        stories: 'hashing: slow-shard, join-at-peak; replication: slow-replica',
      },
      {
        names: 'failure domain',
        says: 'Machines that fail together: the same host, rack or zone. Replicas belong in different ones.',
        also: 'availability zone, AZ, rack awareness, region outage, multi-AZ, disaster, correlated failure',
        stories: 'hashing: same-host',
      },
      {
        names: 'lookup service',
        says: 'A directory that maps keys to nodes. If every request depends on it, it can be a single point of failure.',
        also: 'metadata server, routing table, single point of failure, SPOF',
        stories: 'hashing: directory-down, two-views',
      },
      {
        names: 'cluster map',
        says: 'The versioned membership list used for routing. A stale map sends requests to the wrong node.',
        also: 'membership, topology, stale routing, epoch',
        stories: 'hashing: two-views, node-joins, on-its-way',
      },
    ],
  },
]
