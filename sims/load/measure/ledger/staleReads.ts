// Describes a stale read from what the server and the ledger recorded. Only reruns say which fault it needed.

import { boxPlan, cachePlan } from '../../../../src/design/plan.ts'
import { entryOf, floorOf } from '../../model/caching/entries.ts'
import { leaderTermOf, type Server } from '../../model/databases/status.ts'
import { keyField } from '../../model/databases/store.ts'
import type { NodeView, WorldView } from '../../system.ts'
import type { ShardRecord } from './shards.ts'

interface Read {
  readonly key: number
  readonly version: number
  /** When the newer write was enqueued, if it came through a queue. */
  readonly enqueuedUs: number | undefined
}

/** `shard` is the replicated shard that has the newer version, or null for an unreplicated store. */
export function describeStaleRead(
  world: WorldView,
  node: NodeView,
  shard: ShardRecord | null,
  read: Read,
): string {
  if (node.process === 'cache') return describeCacheHit(world, node, shard, read)
  if (node.process === 'raftNode')
    return 'A deposed leader served the read, because its clock said that its lease was still valid.'
  if (node.process === 'quorumNode') return describeQuorumRead(node)
  return leaderTermOf(node as Server) > 0
    ? `${node.id}, the former primary, kept serving reads from its old copy.`
    : 'A replica served the read from its own copy, which did not have the write.'
}

function describeQuorumRead(node: NodeView): string {
  const { n, r, w } = boxPlan(node).shard!.settings
  return Number(r) + Number(w) <= Number(n)
    ? `No replica that answered had the write: with N=${n}, R=${r} and W=${w}, quorums need not overlap.`
    : 'The replicas that answered the read did not include one that had the write.'
}

function describeCacheHit(
  { nodes }: WorldView,
  cache: NodeView<'cache'>,
  shard: ShardRecord | null,
  { key, version, enqueuedUs = Number.POSITIVE_INFINITY }: Read,
): string {
  const { entries } = cache.memory!
  const { box } = boxPlan(cache)
  const writtenUs = shard?.writtenUs[keyField(key)] ?? Number.POSITIVE_INFINITY
  if ((entryOf(entries, key)?.asOfUs ?? 0) > writtenUs)
    return `${box} was filled from a replica that did not have the write yet, and kept serving the old value.`
  if (cachePlan(cache).policy === 'ttl')
    return `A write does not invalidate ${box}, so it served the old value until its TTL expired.`
  const bypass = shard?.bypasses[keyField(key)]
  const writer = nodes.find(({ id }) => id === bypass?.from)
  if (writer && bypass!.version > version && box in boxPlan(writer).calls)
    return `A write bypassed ${box} without invalidating its entry, so ${box} kept serving the old value.`
  if ((entries.purgedUs[key] ?? -1) >= enqueuedUs)
    return `${box} dropped the key for a write, but was refilled before the queued write was stored.`
  return version < floorOf(entries, key)
    ? `A late fill put the old value back into ${box} after the write had invalidated it.`
    : `The server of ${box} that answered had not heard of the write, so it served the old value.`
}
