// The product families that store data. Comments give the vendor's figures, and docs/products.md links to their sources.

import { MS, S } from '../../kit/util/time.ts'
import { MANAGED, type ProductFamily } from './family.ts'

const SHARED_STORAGE: ProductFamily = {
  title: 'Shared-storage database',
  kind: 'store',
  options: { replication: 'sync', replicas: 1, sharedStorage: true },
  note: 'Sync replication stands in for the shared volume, so readers do not lag, and losing both the manager and a reader stops the writer. A reader that missed writes can replace a crashed writer, but not a partitioned or paused one.',
  products: [
    { id: 'aurora', title: 'Aurora', options: { failoverUs: 30 * S } }, // "Often less than 60 seconds".
    { id: 'alloydb', title: 'AlloyDB' },
    { id: 'neon', title: 'Neon', note: 'Scaling to zero is not simulated.' },
    { id: 'documentdb', title: 'DocumentDB' },
    { id: 'neptune', title: 'Neptune' },
    { id: 'hbase', title: 'HBase', note: 'A shard stands for a region, and the volume for HDFS.' },
  ],
}

const MANAGED_DATABASE: ProductFamily = {
  title: 'Managed database',
  kind: 'store',
  options: { ...MANAGED, serviceUs: 10 * MS },
  note: 'One node stands for the replicated service, with ample capacity and strongly consistent reads. Crashing it is a provider outage.',
  products: [
    {
      id: 'dynamodb',
      title: 'DynamoDB',
      names: 'dynamodb dynamo ddb',
      options: {
        serviceUs: 5 * MS, // "Single-digit milliseconds".
        keyReadLimit: 3_000, // Capacity units per partition key.
        keyWriteLimit: 1_000,
      },
      note: 'Reads use ConsistentRead, items are at most 1 KB, and every hot key has a partition of its own.',
    },
    { id: 'spanner', title: 'Spanner', note: 'Commit wait and hot splits are not simulated.' },
    {
      id: 'bigtable',
      title: 'Bigtable',
      note: 'It is one cluster. Replication between clusters is eventually consistent, and is not simulated.',
    },
    { id: 'firestore', title: 'Firestore', note: 'Contention on one document is not simulated.' },
    {
      id: 'cosmosdb',
      title: 'Cosmos DB',
      names: 'cosmosdb cosmos',
      note: 'Request units and the weaker consistency levels are not simulated.',
    },
    { id: 'planetscale', title: 'PlanetScale' },
    { id: 'timestream', title: 'Timestream' },
    { id: 'pinecone', title: 'Pinecone', note: 'The real index is eventually consistent.' },
    { id: 'algolia', title: 'Algolia', note: 'The real index is updated asynchronously.' },
    { id: 'efs', title: 'EFS' },
  ],
}

const SINGLE_PRIMARY: ProductFamily = {
  title: 'Single-primary database',
  kind: 'store',
  options: {},
  note: 'It is one server until you add replicas or shards. Capacity depends on your queries, so set the service time.',
  products: [
    {
      id: 'postgres',
      title: 'PostgreSQL',
      names: 'postgres postgresql pg supabase timescale timescaledb postgis pgvector citus',
      options: {
        waitsForStandby: true,
        failoverUs: 30 * S, // Patroni's `ttl`.
      },
      note: 'Replicas fail over as with Patroni in failsafe mode.',
    },
    {
      id: 'mysql',
      title: 'MySQL',
      names: 'mysql vitess',
      options: {
        semiSyncTimeoutUs: 10 * S, // `rpl_semi_sync_source_timeout`.
        failoverUs: 60 * S, // "Typically 60–120 seconds" on RDS Multi-AZ.
        servesWithoutLease: true,
      },
      note: 'A failover takes as long as on Amazon RDS, but only sync replication (Multi-AZ) fences the old primary.',
    },
    { id: 'mariadb', title: 'MariaDB' },
    { id: 'oracle', title: 'Oracle' },
    { id: 'sqlserver', title: 'SQL Server', names: 'sqlserver mssql' },
    // A bare "db2" is more often the second of several databases.
    { id: 'ibm-db2', title: 'IBM Db2' },
    { id: 'rds', title: 'RDS', options: { failoverUs: 60 * S }, note: 'Multi-AZ is sync replication.' },
    { id: 'cloudsql', title: 'Cloud SQL', note: 'High availability is sync replication.' },
    { id: 'neo4j', title: 'Neo4j' },
    { id: 'clickhouse', title: 'ClickHouse' },
    { id: 'influxdb', title: 'InfluxDB', names: 'influxdb influx' },
    { id: 'prometheus', title: 'Prometheus' },
    { id: 'victoriametrics', title: 'VictoriaMetrics' },
    { id: 'meilisearch', title: 'Meilisearch' },
    { id: 'milvus', title: 'Milvus' },
    { id: 'weaviate', title: 'Weaviate' },
    { id: 'qdrant', title: 'Qdrant' },
    { id: 'chroma', title: 'Chroma', names: 'chroma chromadb' },
    { id: 'nfs', title: 'NFS' },
  ],
}

const EMBEDDED: ProductFamily = {
  title: 'Embedded database',
  kind: 'store',
  options: {},
  note: 'It runs as one server that all its callers share, whereas the real library runs inside the calling process.',
  products: [
    { id: 'sqlite', title: 'SQLite' },
    { id: 'duckdb', title: 'DuckDB' },
    { id: 'lucene', title: 'Lucene' },
    { id: 'faiss', title: 'Faiss' },
  ],
}

const REPLICA_SET: ProductFamily = {
  title: 'Replica set',
  kind: 'store',
  options: { replication: 'sync', replicas: 1 },
  note: 'One node leads all the keys of a shard, so add shards for capacity.',
  maxGroupSize: 3,
  products: [
    { id: 'couchbase', title: 'Couchbase', options: { replication: 'async' } },
    { id: 'aerospike', title: 'Aerospike' },
    { id: 'singlestore', title: 'SingleStore', note: 'It runs with high availability.' },
  ],
}

const CONSENSUS: ProductFamily = {
  title: 'Consensus store',
  kind: 'store',
  options: { replication: 'raft' },
  note: 'Its servers are one Raft group, so more of them add fault tolerance but no capacity.',
  products: [
    { id: 'etcd', title: 'etcd', note: 'Watches are not simulated.' },
    {
      id: 'zookeeper',
      title: 'ZooKeeper',
      note: 'Raft stands in for Zab. Reads are linearizable, whereas a real follower serves them and can be stale.',
    },
    { id: 'consul', title: 'Consul', note: 'Only the key-value store is simulated.' },
    {
      id: 'mongodb',
      title: 'MongoDB',
      names: 'mongodb mongo',
      options: { failoverUs: 10 * S }, // `electionTimeoutMillis`.
      note: 'Raft stands in for a replica set with w: majority. Its reads are linearizable, which is stronger than MongoDB’s default.',
    },
  ],
}

const DISTRIBUTED_SQL: ProductFamily = {
  title: 'Distributed SQL',
  kind: 'store',
  options: { replication: 'raft' },
  note: 'Each shard is one Raft group with one leader, whereas the real database splits its ranges and spreads their leaders by itself. Add shards for capacity.',
  maxGroupSize: 5,
  products: [
    { id: 'cockroachdb', title: 'CockroachDB', names: 'cockroachdb cockroach' },
    { id: 'tidb', title: 'TiDB', names: 'tidb tikv' },
    { id: 'yugabytedb', title: 'YugabyteDB', names: 'yugabytedb yugabyte' },
    {
      id: 'foundationdb',
      title: 'FoundationDB',
      note: 'Raft stands in for its replicated transaction logs.',
    },
  ],
}

const LEADERLESS: ProductFamily = {
  title: 'Leaderless store',
  kind: 'store',
  options: { replication: 'quorum' },
  note: 'Quorum replication stands in for consistency level QUORUM. Lightweight transactions and counters are not simulated.',
  products: [
    { id: 'cassandra', title: 'Cassandra' },
    { id: 'scylladb', title: 'ScyllaDB', names: 'scylladb scylla' },
    { id: 'riak', title: 'Riak' },
    { id: 'couchdb', title: 'CouchDB', note: 'It runs as a cluster.' },
  ],
}

const SEARCH_INDEX: ProductFamily = {
  title: 'Search index',
  kind: 'store',
  options: {
    replication: 'sync',
    replicas: 1, // Elasticsearch's `number_of_replicas`.
    serviceUs: 4 * MS, // Assumed: a search costs ten lookups by key.
  },
  note: 'Each shard has a sync replica, as in Elasticsearch. A query reads one key from one shard and sees a write at once: scatter-gather and the refresh interval are not simulated.',
  maxGroupSize: 3,
  products: [
    { id: 'elasticsearch', title: 'Elasticsearch', names: 'elasticsearch elastic' },
    { id: 'opensearch', title: 'OpenSearch' },
    { id: 'solr', title: 'Solr' },
    { id: 'vespa', title: 'Vespa' },
  ],
}

const WAREHOUSE: ProductFamily = {
  title: 'Analytics warehouse',
  kind: 'store',
  options: { ...MANAGED, serviceUs: 10 * MS },
  note: 'One node stands for the replicated cluster. Real scans take far longer than its 10 ms, and few run at once, so set the service time and the workers.',
  products: [
    { id: 'bigquery', title: 'BigQuery' },
    { id: 'redshift', title: 'Redshift' },
    { id: 'snowflake', title: 'Snowflake' },
    { id: 'synapse', title: 'Synapse' },
    { id: 'druid', title: 'Druid' },
    { id: 'pinot', title: 'Pinot' },
  ],
}

const OBJECT_STORE: ProductFamily = {
  title: 'Object store',
  kind: 'store',
  role: 'object-store',
  options: {
    ...MANAGED,
    serviceUs: 150 * MS, // S3 takes a consistent 100 to 200 ms for a small object.
    distribution: 'constant',
    wholeObjects: true,
  },
  note: 'One node stands for the replicated service, with the latency of S3. Object sizes and bandwidth are not simulated.',
  products: [
    {
      id: 's3',
      title: 'S3',
      names: 's3 simplestorageservice',
      note: 'Neither are request limits per prefix.',
    },
    {
      id: 'object-store',
      title: 'Object store',
      names: 'objectstore objectstorage blobstore blobstorage gcs r2 oss minio ceph hdfs',
    },
  ],
}

const REDIS_NOTE =
  'As a database, it runs with Sentinel and takes a snapshot every minute, as Redis does from 10,000 changes a minute. For appendfsync everysec, set the persist interval to 1 s. For always, remove it and raise the service time.'
const IN_PROCESS =
  'It runs as a server that its callers share, whereas the real library runs inside each of them.'

const CACHE: ProductFamily = {
  title: 'In-memory cache',
  kind: 'cache',
  options: { versionCheck: false },
  note: 'As a cache, it has no replicas and restarts empty.',
  minClusterShards: 3,
  products: [
    {
      id: 'redis',
      title: 'Redis',
      names: 'redis valkey',
      // These apply only where Redis is used as a database.
      options: {
        replication: 'async',
        workers: 1, // One thread executes the commands.
        serviceUs: 14, // 72,000 SET/s in `redis-benchmark`, without pipelining.
        failoverUs: 30 * S, // Sentinel's `down-after-milliseconds`.
        servesWithoutLease: true, // `min-replicas-to-write` is 0.
        persistIntervalUs: 60 * S, // `appendonly no`, and the shortest of the default save points.
      },
      note: REDIS_NOTE,
    },
    { id: 'memcached', title: 'Memcached', names: 'memcached memcache' },
    { id: 'elasticache', title: 'ElastiCache' },
    { id: 'memorystore', title: 'Memorystore' },
    { id: 'upstash', title: 'Upstash' },
    { id: 'dragonfly', title: 'Dragonfly' },
    { id: 'hazelcast', title: 'Hazelcast' },
    { id: 'dax', title: 'DAX', note: 'The real DAX writes through, so choose that write policy.' },
    { id: 'varnish', title: 'Varnish' },
    { id: 'ehcache', title: 'Ehcache', note: IN_PROCESS },
    { id: 'caffeine', title: 'Caffeine', note: IN_PROCESS },
  ],
}

export const DATA_FAMILIES = [
  SHARED_STORAGE,
  MANAGED_DATABASE,
  SINGLE_PRIMARY,
  EMBEDDED,
  REPLICA_SET,
  CONSENSUS,
  DISTRIBUTED_SQL,
  LEADERLESS,
  SEARCH_INDEX,
  WAREHOUSE,
  OBJECT_STORE,
  CACHE,
]
