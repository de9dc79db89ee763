// Interview terms that Netsplit defines but does not simulate: storage.

import type { Topic } from '../../kit/catalog/catalog.ts'

export const storage: Topic = {
  title: 'More on storage',
  order: 1000,
  terms: [
    {
      names: 'LSM tree',
      says: 'A log-structured merge tree buffers writes in memory, flushes them to sorted immutable files, and compacts those later. Writes are cheap; reads may check several files.',
      also: 'LSM, log-structured merge tree, SSTable, memtable, RocksDB, LevelDB, compaction',
    },
    {
      names: 'B-tree',
      says: 'A balanced tree of sorted pages, usually updated in place. It serves lookups and range scans in a few page reads, and backs most relational indexes.',
      also: 'btree, B+ tree, database index, index, indexing, covering index, composite index',
    },
    {
      names: 'write amplification',
      says: 'The ratio of bytes written to storage to bytes written by the application. Compaction, page rewrites and logging all raise it.',
      also: '',
    },
    {
      names: 'SQL vs NoSQL',
      says: 'Relational databases offer joins, constraints and flexible queries. Key-value, document and wide-column stores typically give up some of these for simpler sharding or flexible schemas.',
      also: 'SQL, NoSQL, relational database, document database, wide-column store',
    },
    {
      names: 'primary key, foreign key',
      says: 'A primary key uniquely identifies a row. A foreign key requires a value to exist in the referenced table, which is hard to enforce across shards.',
      also: 'referential integrity',
    },
    {
      names: 'normalization',
      says: 'Storing each fact once and joining tables at read time. Denormalization duplicates data to speed up reads, which makes updates harder.',
      also: 'normal form, denormalization',
    },
    {
      names: 'columnar storage',
      says: 'Storing each column contiguously, so that analytical queries read only the columns that they need and the data compresses well.',
      also: 'column store, Parquet, ClickHouse',
    },
    {
      names: 'OLTP vs OLAP',
      says: 'OLTP serves many small, low-latency transactions. OLAP scans and aggregates large amounts of data, usually in a separate warehouse.',
      also: 'OLTP, OLAP, data warehouse, data lake, ETL',
    },
    {
      names: 'inverted index',
      says: 'A map from each word to the documents that contain it. Full-text search intersects these lists and ranks the results.',
      also: 'full-text search, Elasticsearch, Lucene, search engine',
    },
    {
      names: 'graph database',
      says: 'A store of vertices and edges, optimized for queries that follow relationships over several hops.',
      also: 'Neo4j',
    },
    {
      names: 'vector database',
      says: 'A store that finds the embeddings closest to a query vector, usually with an approximate index that trades recall for speed.',
      also: 'vector search, HNSW, nearest neighbor search',
    },
    {
      names: 'time-series database',
      says: 'A store for timestamped measurements. It partitions and compresses data by time, and downsamples or expires old data.',
      also: 'TSDB, downsampling',
    },
    {
      names: 'erasure coding',
      says: 'Encoding data as k data and m parity fragments, any k of which restore it. It needs less space than replication, but repairs cost more.',
      also: 'Reed-Solomon',
    },
    {
      names: 'distributed file system',
      says: 'Files are split into large blocks that are replicated across servers, while a metadata service tracks their locations.',
      also: 'GFS, HDFS, Dropbox, Google Drive',
    },
    {
      names: 'checksum',
      says: 'A short value computed from data and checked on every read or transfer, to detect corruption.',
      also: 'CRC, bit rot, data corruption',
    },
  ],
}
