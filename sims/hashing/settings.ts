// The store's settings: placement, replication, rebalancing cost, network and clients. The directory applies changed
// placement settings at its next tick and announces a new view.

import { commonSetting, defineSettings, MS, type SettingsFrom } from '../../src/kit/index.ts'
import { SCHEMES } from './protocol/placement/schemes.ts'

const POLICIES = [
  { value: 'one', title: 'one replica' },
  { value: 'majority', title: 'a majority of replicas' },
  { value: 'all', title: 'all replicas' },
] as const

const placing = defineSettings([
  {
    key: 'scheme',
    title: 'Sharding scheme',
    type: 'choice',
    default: 'ring',
    choices: SCHEMES.map(({ id, title }) => ({ value: id, title })),
    help: 'Decides which node has which key. A change moves keys while the store runs.',
  },
  {
    key: 'tokens',
    title: 'Virtual nodes',
    type: 'count',
    default: 64,
    min: 1,
    max: 500,
    help: 'Ring positions for each node. A node with weight 2 has twice as many.',
  },
  {
    key: 'parts',
    title: 'Partitions',
    type: 'count',
    default: 48,
    min: 1,
    max: 512,
    help: 'The number of partitions, for the fixed partition, bounded load, range and directory schemes.',
  },
  {
    key: 'epsilon',
    title: 'Load limit above the fair share',
    type: 'share',
    default: 0.25,
    min: 0,
    max: 1,
    help: 'With bounded loads, partitions over this limit overflow to the next node.',
  },
  {
    key: 'copies',
    title: 'Replicas of each key',
    type: 'count',
    default: 1,
    min: 1,
    max: 5,
    help: 'The replication factor, capped at the number of nodes.',
  },
  {
    key: 'isSpread',
    title: 'Separate failure domains',
    type: 'switch',
    default: true,
    help: 'No two replicas of a key share a host, rack or zone, as long as there are enough.',
  },
  {
    key: 'apart',
    title: 'Failure domain',
    type: 'choice',
    default: 'host',
    choices: [
      { value: 'host', title: 'a host' },
      { value: 'rack', title: 'a rack of hosts' },
      { value: 'zone', title: 'a zone of racks' },
    ],
    help: 'Machines that fail together. Replicas are placed in different ones.',
  },
  {
    key: 'writes',
    title: 'Write consistency',
    type: 'choice',
    default: 'majority',
    choices: POLICIES,
    help: 'How many replicas must have a write on disk before it is acknowledged.',
  },
  {
    key: 'reads',
    title: 'Read consistency',
    type: 'choice',
    default: 'majority',
    choices: POLICIES,
    help: 'How many replicas are compared. The newest value is the answer.',
  },
  {
    key: 'partitionBy',
    title: 'Shard key',
    type: 'choice',
    default: 'post',
    choices: [
      { value: 'post', title: 'Post ID' },
      { value: 'user', title: 'User ID' },
      { value: 'region', title: 'Region' },
      { value: 'day', title: 'Day' },
    ],
    help: 'The part of a post that decides its shard. Posts with the same shard key are on the same node.',
  },
])

const moving = defineSettings([
  {
    key: 'posts',
    title: 'Posts at the start',
    type: 'count',
    default: 120,
    min: 10,
    max: 600,
    help: 'How many posts the store has when a run starts. A later change has no effect.',
  },
  {
    key: 'meanwhile',
    title: 'Reading a key that is moving',
    type: 'choice',
    default: 'forward',
    choices: [
      { value: 'forward', title: 'ask the old owner' },
      { value: 'wait', title: 'wait until it has arrived' },
      { value: 'miss', title: 'return “not found” (unsafe)' },
    ],
    help: 'What the new owner does while it does not have the key yet.',
  },
  {
    key: 'removeAfterUs',
    title: 'Remove unreachable nodes after',
    type: 'time',
    default: 0,
    min: 0,
    max: 60_000 * MS,
    help: 'The directory removes a node that has not answered for this long, even if it is only slow. 0: never.',
  },
  {
    key: 'recordBytes',
    title: 'Size of a post in bytes',
    type: 'count',
    default: 10_000,
    min: 1,
    max: 10_000_000,
    help: 'The amount of data transferred for each key that moves.',
  },
  {
    key: 'bytesPerSecond',
    title: 'Bandwidth for moving keys',
    type: 'count',
    default: 4_000_000,
    min: 1_000,
    max: 1_000_000_000,
    help: 'In bytes per second. A node handles no other requests while it sends or receives keys.',
  },
  {
    key: 'chunkKeys',
    title: 'Transfer batch size',
    type: 'count',
    default: 8,
    min: 1,
    max: 100,
    help: 'How many keys a node moves before it handles other requests again.',
  },
])

const machines = defineSettings([
  {
    key: 'serviceUs',
    title: 'Time per request',
    type: 'time',
    default: 1 * MS,
    min: 0,
    max: 1_000 * MS,
    help: 'A node handles one request at a time, and the others queue.',
  },
  {
    key: 'databaseUs',
    title: 'Database time per request',
    type: 'time',
    default: 8 * MS,
    min: 0,
    max: 1_000 * MS,
    help: 'What a cache miss costs the database behind the caches.',
  },
  commonSetting('latencyMinUs', { default: 2 * MS }),
  commonSetting('latencyMaxUs', { default: 5 * MS }),
  commonSetting('lossProbability'),
  commonSetting('diskSyncUs'),
])

const clients = defineSettings([
  commonSetting('clientTimeoutUs', {
    default: 200 * MS,
    help: 'After this timeout, the client retries on another replica.',
  }),
  commonSetting('clientRetries', { default: 6 }),
  {
    key: 'readFrom',
    title: 'Reads go to',
    type: 'choice',
    default: 'first',
    choices: [
      { value: 'first', title: 'the primary replica' },
      { value: 'any', title: 'any replica of the key' },
    ],
    help: 'Spreading reads over replicas helps only if one read does not ask all of them.',
  },
  commonSetting('workloadEveryUs'),
  commonSetting('workloadReads', {
    default: 0.7,
    help: 'The share of reads among the automatic operations on a single key.',
  }),
  {
    key: 'workloadQueries',
    title: 'Share of queries',
    type: 'share',
    default: 0,
    min: 0,
    max: 1,
    help: 'The share of queries over many keys among all operations.',
  },
  {
    key: 'queryBy',
    title: 'Queries',
    type: 'choice',
    default: 'recent',
    choices: [
      { value: 'recent', title: 'the latest posts' },
      { value: 'user', title: 'the posts of a user' },
    ],
    help: 'The shard key decides how many nodes a query must ask.',
  },
  {
    key: 'crowd',
    title: 'Traffic pattern',
    type: 'choice',
    default: 'even',
    choices: [
      { value: 'even', title: 'all posts equally' },
      { value: 'celebrity', title: 'one hot post' },
      { value: 'recent', title: 'the latest posts' },
    ],
    help: 'Which keys the clients use most.',
  },
  {
    key: 'crowdShare',
    title: 'Share of hot traffic',
    type: 'share',
    default: 0.6,
    min: 0,
    max: 1,
    help: 'The share of operations that go to the hot keys.',
  },
  {
    key: 'salts',
    title: 'Salted copies of the hot key',
    type: 'count',
    default: 1,
    min: 1,
    max: 8,
    help: 'Writes update every salted copy of the hot key. Reads pick one at random.',
  },
  {
    key: 'clientCacheUs',
    title: 'Client cache',
    type: 'time',
    default: 0,
    min: 0,
    max: 60_000 * MS,
    help: 'How long a client answers repeated reads from its own cache, even if the value is outdated. 0: no cache.',
  },
])

export const settings = defineSettings([...placing, ...moving, ...machines, ...clients])

export type StoreSettings = SettingsFrom<typeof settings>

/** Settings that turn on the automatic client workload. Used by sweeps. */
export const traffic: Partial<StoreSettings> = { workloadEveryUs: 60 * MS, clientTimeoutUs: 100 * MS }

/** Candidate values for each setting in randomized runs, chosen to cover edge cases. */
export const swarm = {
  scheme: ['ring', 'ring', 'ring', ...SCHEMES.map(({ id }) => id)],
  tokens: [1, 8, 64, 64],
  copies: [1, 1, 2, 3, 3],
  isSpread: [true, true, false],
  apart: ['host', 'rack', 'zone'],
  posts: [12, 40],
  meanwhile: ['forward', 'forward', 'wait'],
  removeAfterUs: [0, 500 * MS, 1_000 * MS],
  bytesPerSecond: [400_000, 4_000_000, 100_000_000],
  serviceUs: [0, 1 * MS, 3 * MS],
  diskSyncUs: [200, 1 * MS, 20 * MS],
  workloadEveryUs: [20 * MS, 60 * MS],
  workloadReads: [0.3, 0.7],
  crowd: ['even', 'celebrity'],
  readFrom: ['first', 'any'],
} as const
