// Finds the servers that carry most of a component's load: a hot shard, or a primary beside idle replicas.

import { sum } from 'd3-array'
import type { ComponentLoad } from '../../../../src/kit/metrics/knee.ts'
import { leaderTitle, listShards } from '../../model/databases/status.ts'
import { isServer } from '../../model/roles.ts'
import { serversBehind } from '../../model/sampling/weight.ts'
import type { NodeView } from '../../system.ts'
import type { Usage } from './resources.ts'

/**
 * Both thresholds are fractions of the busiest server's utilization. A component's load is uneven if the mean
 * utilization of its other servers is below `UNEVEN_SHARE`. A server is hot if its utilization reaches `HOT_SHARE`.
 */
const UNEVEN_SHARE = 0.75
const HOT_SHARE = 0.9

interface NodeLoad {
  readonly utilization: number
  /** The real servers that the node stands for. */
  readonly count: number
}

/**
 * Checks whether load is uneven across a component's servers. All entries of `usage` must describe the same resource of
 * the same component.
 */
export function findImbalance(
  nodes: readonly NodeView[],
  usage: readonly Usage[],
): ComponentLoad['imbalance'] {
  const counts = new Map(
    nodes.map((node) => [node.id, serversBehind(node, isServer(node) ? node.memory : null)]),
  )
  const servers = usage
    .flatMap(({ server, utilization }) =>
      server === undefined || utilization === null ? [] : { server, utilization, count: counts.get(server)! },
    )
    .sort((a, b) => b.utilization - a.utilization)
  if (servers.length < 2) return undefined
  const peak = servers[0]!.utilization
  if (meanOf(servers.slice(1)) >= UNEVEN_SHARE * peak) return undefined
  const hot = servers.filter(({ utilization }) => utilization >= HOT_SHARE * peak)
  const others = servers.slice(hot.length)
  const roles = new Map(listShards(nodes).map(({ leader, plan }) => [leader?.id, leaderTitle(plan)]))
  return {
    hot: hot.map((one) => ({ ...one, count: Math.round(one.count), role: roles.get(one.server) ?? null })),
    others: {
      count: Math.round(sum(others, ({ count }) => count)),
      meanUtilization: meanOf(others),
      maxUtilization: others[0]!.utilization,
    },
  }
}

function meanOf(servers: readonly NodeLoad[]): number {
  return sum(servers, ({ utilization, count }) => utilization * count) / sum(servers, ({ count }) => count)
}
