// Finds the servers that carry most of a component's load: a hot shard, or a primary beside idle replicas.

import type { ComponentLoad } from '../../../../src/kit/metrics/knee.ts'
import { leaderTitle, listShards } from '../../model/databases/status.ts'
import type { NodeView } from '../../system.ts'
import type { Usage } from './resources.ts'

/**
 * Both thresholds are fractions of the busiest server's utilization. A component's load is uneven if the mean
 * utilization of its other servers is below `UNEVEN_SHARE`. A server is hot if its utilization reaches `HOT_SHARE`.
 */
const UNEVEN_SHARE = 0.75
const HOT_SHARE = 0.9

/**
 * Checks whether load is uneven across a component's servers. All entries of `usage` must describe the same resource of
 * the same component.
 */
export function findImbalance(
  nodes: readonly NodeView[],
  usage: readonly Usage[],
): ComponentLoad['imbalance'] {
  const servers = usage
    .flatMap(({ server, utilization }) =>
      server === undefined || utilization === null ? [] : { server, utilization },
    )
    .sort((a, b) => b.utilization - a.utilization)
  if (servers.length < 2) return undefined
  const peak = servers[0]!.utilization
  if (meanOf(servers.slice(1)) >= UNEVEN_SHARE * peak) return undefined
  const hot = servers.filter(({ utilization }) => utilization >= HOT_SHARE * peak)
  const others = servers.slice(hot.length)
  const roles = new Map(listShards(nodes).map(({ leader, plan }) => [leader?.id, leaderTitle(plan)]))
  return {
    hot: hot.map((one) => ({ ...one, role: roles.get(one.server) ?? null })),
    others: { count: others.length, meanUtilization: meanOf(others), maxUtilization: others[0]!.utilization },
  }
}

function meanOf(servers: readonly { readonly utilization: number }[]): number {
  return servers.reduce((sum, { utilization }) => sum + utilization, 0) / servers.length
}
