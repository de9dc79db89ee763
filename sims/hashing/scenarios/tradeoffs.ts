// Columns and rows that several trade-off tables share.

import { count } from '../../../src/kit/index.ts'
import { matchesQuery } from '../protocol/keys.ts'
import { keysOf, ownersOf, placementOf } from '../protocol/layout.ts'
import { isRing } from '../protocol/placement/ring.ts'
import type { Story } from '../system.ts'
import { viewOf } from './cluster.ts'

export const RING = {
  name: 'Consistent hashing',
  chooseWhen: 'Nodes come and go, and moving keys is expensive.',
  systems: 'Cassandra, Amazon’s Dynamo',
}
export const MOD_N = {
  name: 'Hash mod N',
  chooseWhen: 'The number of nodes or partitions rarely changes.',
  systems: 'Kafka’s default partitioner, for keyed records',
}
export const HASH_SHARDING = {
  name: 'Hash sharding',
  chooseWhen: 'You mostly access single keys, and new keys are sequential.',
  systems: 'Cassandra, MongoDB hashed sharding',
}
export const RANGE_SHARDING = {
  name: 'Range sharding',
  chooseWhen: 'You often scan adjacent keys, and can split hot ranges.',
  systems: 'MongoDB ranged sharding',
}
export const SINGLE_TOKEN = {
  name: 'One position per node',
  chooseWhen: 'The cluster rarely changes, and you assign positions by hand.',
  systems: 'Cassandra with one position (token) per node',
}
export const VIRTUAL_NODES = {
  name: '100 virtual nodes each',
  chooseWhen: 'Load should stay balanced as nodes join and fail.',
  systems: 'Cassandra with vnodes',
}

/**
 * The number of entries that a client must store to route requests: ring positions, partitions, or just the members.
 */
export const routingEntries = (story: Story) => {
  const { now } = viewOf(story)
  const placement = placementOf(now)
  return count(
    'Routing table entries',
    (isRing(placement) ? placement.tokens.at : (now.deal?.owners ?? now.members)).length,
  )
}

export const keysMoved = (story: Story) => {
  const change = story.last('changesHands')?.fields
  return count('Keys moved', change?.moved ?? 0, change?.total)
}

export const shardsPerQuery = (story: Story) =>
  count('Shards per query', story.last('asksAll')?.fields.shards ?? null)

export const failedRequests = (story: Story) =>
  count('Failed requests', story.count('gaveUp'), story.history.length)

export const latestOnOneShard = (story: Story) => {
  const { now } = viewOf(story)
  const latest = keysOf(now).filter((key) => matchesQuery(key, 'recent', '', now.posts))
  const counts = now.members.map(({ id }) => latest.filter((key) => ownersOf(now, key)[0] === id).length)
  return count('Latest posts on a single shard', Math.max(...counts), latest.length)
}
