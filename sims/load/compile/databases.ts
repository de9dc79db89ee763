// Builds the nodes of a component, and the plan for each shard of a replicated database.

import { DEFAULT_FAILOVER_US, failoverUsOf } from '../../../src/design/database.ts'
import {
  type Component,
  type Design,
  databaseOf,
  isElected,
  type Replication,
} from '../../../src/design/index.ts'
import { idsOf } from '../../../src/design/naming.ts'
import type { GroupPlan, ShardPlan } from '../../../src/design/plan.ts'
import { hasBrokers } from '../../../src/design/stream.ts'
import { majoritySize, type Settings } from '../../../src/kit/index.ts'
import { distanceUs } from './defaults.ts'

/** Election timeouts are drawn from up to this multiple of the failover time, so that votes rarely split. */
export const ELECTION_SPREAD = 1.15

export interface DesignNode {
  readonly id: string
  readonly region: string | null
  readonly shard: number
  readonly isManager: boolean
}

export function isReplicated(component: Component): boolean {
  return databaseOf(component).replication.protocol !== 'none'
}

/** The number of units that provide the component's capacity: its shards or its active servers. */
export function countUnits(component: Component): number {
  return isReplicated(component) ? databaseOf(component).shards : isElected(component) ? 1 : component.count
}

export function countNodes(component: Component): number {
  if (hasBrokers(component)) return component.count + 1
  if (!isReplicated(component)) return component.count
  const { shards, replication } = databaseOf(component)
  return shards * (component.count + (replication.protocol === 'primary-replica' ? 1 : 0))
}

/**
 * The nodes of a replicated database are named db-1, db-2 and db-manager, or with shards db-s1-1, db-s1-2 and
 * db-s1-manager.
 */
export function listNodes(component: Component): DesignNode[] {
  const { shards, replication, regions } = databaseOf(component)
  if (hasBrokers(component)) return listBrokers(component, regions)
  if (replication.protocol === 'none')
    return idsOf(component).map((id, i) => ({ id, region: regions[i] ?? null, shard: 0, isManager: false }))
  return Array.from({ length: shards }).flatMap((_, shard) => {
    const prefix = shards === 1 ? component.name : `${component.name}-s${shard + 1}`
    const servers = Array.from({ length: component.count }, (_, i) => ({
      id: `${prefix}-${i + 1}`,
      region: regions[i] ?? null,
      shard,
      isManager: false,
    }))
    if (replication.protocol !== 'primary-replica') return servers
    return [
      ...servers,
      { id: `${prefix}-manager`, region: replication.managerRegion, shard, isManager: true },
    ]
  })
}

/**
 * Consecutive brokers share partitions, so they alternate between regions, as with Kafka's rack awareness. The
 * controller stands for a quorum across all regions, and is in none.
 */
function listBrokers({ name, count }: Component, regions: readonly string[]): DesignNode[] {
  const sites = regions
    .map((region, i) => ({ region, rank: i - regions.indexOf(region) }))
    .sort((a, b) => a.rank - b.rank)
  return Array.from({ length: count + 1 }, (_, i) => ({
    id: `${name}-${i < count ? i + 1 : 'controller'}`,
    region: sites[i]?.region ?? null,
    shard: 0,
    isManager: i === count,
  }))
}

export function buildShard(component: Component, index: number, design: Design): ShardPlan {
  const { options } = component
  const { replication } = databaseOf(component)
  const nodes = listNodes(component).filter(({ shard }) => shard === index)
  const regions = nodes.flatMap(({ region }) => region ?? [])
  const roundTripUs = 2 * Math.max(0, ...regions.flatMap((a) => regions.map((b) => distanceUs(design, a, b))))
  const hasFailsafe = design.version !== undefined && replication.protocol === 'primary-replica'
  return {
    protocol:
      replication.protocol === 'raft' || replication.protocol === 'quorum'
        ? replication.protocol
        : 'replication',
    members: nodes.filter(({ isManager }) => !isManager).map(({ id }) => id),
    manager: nodes.find(({ isManager }) => isManager)?.id ?? null,
    roundTripUs,
    settings: {
      ...settingsOf(replication),
      ...fallbackOf(component),
      ...timeoutsOf(component, roundTripUs),
      ...(hasFailsafe && { failsafe: true }),
      ...(hasStrictSync(component) && { strictSync: true }),
      ...(options.sharedStorage === true && settingsOf(replication).acks === 'all' && { sharedVolume: true }),
      // Sync stands for Multi-AZ, where the provider fences the old primary.
      ...(options.servesWithoutLease === true && options.replication !== 'sync' && { leaseless: true }),
      ...(keepsRestartedPrimary(component) && { keepsRestartedPrimary: true }),
    },
    ...(options.replication === 'sync' && options.waitsForStandby === true && { hasSyncStandby: true }),
  }
}

/** Released designs without a product have no failover time, and must replay unchanged. */
export function hasStrictSync({ options }: Component): boolean {
  return options.waitsForStandby === true && 'failoverUs' in options
}

/** Without a lease, nothing checks the log of a primary that comes back, and its replicas copy whatever it had saved. */
function keepsRestartedPrimary({ options }: Component): boolean {
  return options.replication === 'async' && Boolean(options.servesWithoutLease && options.persistIntervalUs)
}

function fallbackOf({ options: { replication, semiSyncTimeoutUs } }: Component): Settings {
  return replication === 'semi-sync' && semiSyncTimeoutUs ? { semiSyncTimeoutUs } : {}
}

/** The manager gives up on a server after 1.25 leases of silence. */
const toLeaseUs = (silenceUs: number): number => Math.round(silenceUs / 1.25)

function timeoutsOf(component: Component, roundTripUs: number): Settings {
  const failoverUs = failoverUsOf(component.options)
  if (failoverUs === null) return {}
  const electionMinUs = failoverUs + 2 * roundTripUs
  if (component.options.replication === 'raft')
    return { electionMinUs, electionMaxUs: Math.round(electionMinUs * ELECTION_SPREAD) }
  // A replica is dropped only once the primary has given up waiting for it.
  const patienceUs = Math.min(failoverUs, Number(fallbackOf(component).semiSyncTimeoutUs ?? 0))
  return {
    primaryLeaseUs: toLeaseUs(failoverUs),
    ...(patienceUs > DEFAULT_FAILOVER_US && { leaseUs: toLeaseUs(patienceUs) + 2 * roundTripUs }),
  }
}

function settingsOf(replication: Replication): Settings {
  if (replication.protocol === 'quorum') return { n: replication.n, r: replication.r, w: replication.w }
  if (replication.protocol !== 'primary-replica') return {}
  return {
    acks: replication.mode === 'sync' ? 'all' : replication.mode === 'semi-sync' ? 'one' : 'none',
    shipDelayUs: replication.lagUs,
    reads: replication.readFrom === 'replicas' ? 'anywhere' : 'primary',
    failover: replication.failover === 'manual' ? 'byHand' : 'caughtUp',
  }
}

/**
 * The time that a write from `origin` spends on cross-region round trips and waiting for replicas, assuming that the
 * first node is the leader.
 */
export function writeDelayUs(component: Component, origin: string | null, design: Design): number {
  const { replication, regions } = databaseOf(component)
  if (hasBrokers(component)) {
    // Every region leads some partitions.
    const farthestUs = (from: string) => 2 * Math.max(0, ...regions.map((to) => distanceUs(design, from, to)))
    return (
      (origin === null ? 0 : farthestUs(origin)) +
      (component.options.acks === '1' ? 0 : Math.max(0, ...regions.map(farthestUs)))
    )
  }
  if (replication.protocol === 'none' || regions.length === 0) return 0
  const entry = replication.protocol === 'quorum' && regions.includes(origin!) ? origin! : regions[0]!
  const roundTripsUs = regions.map((region) => 2 * distanceUs(design, entry, region)).sort((a, b) => a - b)
  const gatherUs = (nodes: number) => roundTripsUs[nodes - 1] ?? 0
  const reachUs = origin === null ? 0 : 2 * distanceUs(design, origin, entry)
  if (replication.protocol === 'quorum') return reachUs + gatherUs(replication.r) + gatherUs(replication.w)
  if (replication.protocol === 'raft') return reachUs + gatherUs(majoritySize(regions.length))
  if (replication.mode === 'async') return reachUs
  return reachUs + replication.lagUs + gatherUs(replication.mode === 'sync' ? regions.length : 2)
}

export function routingOf(component: Component): GroupPlan['routing'] {
  if (component.options.replication === 'quorum') return 'any'
  return component.options.readFrom === 'replicas' ? 'replicaReads' : 'leader'
}
