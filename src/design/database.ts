// The options of a database as a typed structure, with their defaults filled in.

import { MAX_NODES } from '../kit/topology/topology.ts'
import type { Component, Options } from './design.ts'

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

export const PRIMARY_MODES: readonly ReplicationMode[] = ['async', 'semi-sync', 'sync']
const DEFAULT_REPLICAS = 2
const DEFAULT_NODES = 3
const DEFAULT_LAG_US = 50_000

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
  const nodes = Number(options.nodes ?? options.n ?? DEFAULT_NODES)
  if (mode === 'raft') return { protocol: 'raft', nodes }
  if (mode === 'quorum') {
    const n = Number(options.n ?? Math.min(DEFAULT_NODES, nodes))
    const majority = Math.floor(n / 2) + 1
    return {
      protocol: 'quorum',
      nodes,
      n,
      r: Number(options.r ?? majority),
      w: Number(options.w ?? majority),
    }
  }
  return {
    protocol: 'primary-replica',
    // What PostgreSQL calls synchronous replication is the semi-sync protocol.
    mode: mode === 'sync' && options.waitsForStandby ? 'semi-sync' : mode,
    replicas: Number(options.replicas ?? DEFAULT_REPLICAS),
    lagUs: Number(options.lagUs ?? (mode === 'async' ? DEFAULT_LAG_US : 0)),
    readFrom: options.readFrom === 'replicas' ? 'replicas' : 'primary',
    failover: options.failover === 'manual' ? 'manual' : 'automatic',
    managerRegion: options.managerRegion === undefined ? null : String(options.managerRegion),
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
