// The options of a database as a typed structure, with their defaults filled in.

import { MAX_NODES } from '../kit/topology/topology.ts'
import type { Component, Options } from './design.ts'
import { DATABASE_OPTIONS } from './options/data.ts'
import { defaultsOf } from './options/spec.ts'

export type ReplicationMode = 'none' | 'async' | 'semi-sync' | 'sync' | 'raft' | 'quorum'

export type Replication =
  | { readonly protocol: 'none' }
  | {
      readonly protocol: 'primary-replica'
      readonly mode: 'async' | 'semi-sync' | 'sync'
      /** Number of replicas, not counting the primary. */
      readonly replicas: number
      readonly lagUs: number
      readonly readFrom: 'primary' | 'replicas'
      readonly failover: 'automatic' | 'manual'
      /** The region of the failover manager, or null if it is in no region. */
      readonly managerRegion: string | null
    }
  | { readonly protocol: 'raft'; readonly nodes: number }
  | {
      readonly protocol: 'quorum'
      readonly nodes: number
      readonly n: number
      readonly r: number
      readonly w: number
    }

export interface Database {
  readonly shards: number
  readonly replication: Replication
  /**
   * The region of each node in a replicated shard, primary first. For an unreplicated database, the region of each
   * shard. Empty if there are no regions. A region is listed at most as often as a run can have nodes.
   */
  readonly regions: readonly string[]
}

/** Short enough that a caller's default timeout hides a failover. */
export const DEFAULT_FAILOVER_US = 500_000

export function canFailOver(replication: Replication): boolean {
  return (
    replication.protocol === 'raft' || ('failover' in replication && replication.failover === 'automatic')
  )
}

/** The failover time of a database that fails over by itself, unless it is the default. */
export function failoverUsOf(options: Options): number | null {
  const failoverUs = Number(options.failoverUs ?? DEFAULT_FAILOVER_US)
  return failoverUs !== DEFAULT_FAILOVER_US && canFailOver(replicationOf(options)) ? failoverUs : null
}

export function modeOf(options: Options): ReplicationMode {
  return (options.replication ?? 'none') as ReplicationMode
}

export function replicationOf(options: Options): Replication {
  const mode = modeOf(options)
  if (mode === 'none') return { protocol: 'none' }
  const all = { ...defaultsOf(DATABASE_OPTIONS, options), ...options }
  const nodes = Number(all.nodes)
  if (mode === 'raft') return { protocol: 'raft', nodes }
  if (mode === 'quorum')
    return { protocol: 'quorum', nodes, n: Number(all.n), r: Number(all.r), w: Number(all.w) }
  return {
    protocol: 'primary-replica',
    // What PostgreSQL calls synchronous replication is the semi-sync protocol.
    mode: mode === 'sync' && all.waitsForStandby ? 'semi-sync' : mode,
    replicas: Number(all.replicas),
    lagUs: Number(all.lagUs),
    readFrom: all.readFrom === 'replicas' ? 'replicas' : 'primary',
    failover: all.failover === 'manual' ? 'manual' : 'automatic',
    managerRegion: all.managerRegion === undefined ? null : String(all.managerRegion),
  }
}

/** The number of nodes in one shard, or null without replication. */
export function groupSizeOf(options: Options): number | null {
  const replication = replicationOf(options)
  if (replication.protocol === 'none') return null
  return replication.protocol === 'primary-replica' ? replication.replicas + 1 : replication.nodes
}

export function databaseOf({ count, options, placement }: Component): Database {
  const replication = replicationOf(options)
  return {
    shards: Number(options.shards ?? (replication.protocol === 'none' ? count : 1)),
    replication,
    regions: placement.flatMap(({ region, count: servers }) =>
      new Array<string>(Math.min(servers, MAX_NODES)).fill(region),
    ),
  }
}
