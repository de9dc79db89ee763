// Says which real servers a node of a sampled run stands for, because a fault on the node hits all of them.

import { sum } from 'd3-array'
import { boxPlan } from '../../../src/design/plan.ts'
import type { PlannedNode } from '../../../src/design/support.ts'
import { formatThousands } from '../../../src/kit/index.ts'

/** Returns a phrase such as "80 of 800 servers", or null if the node is a single real server. */
export function describeStandIn(nodes: readonly PlannedNode[], id: string): string | null {
  const node = nodes.find((each) => each.id === id)
  if (node?.plan === undefined || node.process === 'backup') return null
  const { box, standsFor = 1, scaled, shard } = planOf(node)
  if (standsFor === 1) return null
  // How many servers an autoscaled component runs changes, but each node's share of them does not.
  if (scaled !== undefined) return describeShare(1 / scaled.first.length)
  const peers = nodes.filter((each) => each.process === node.process && each.plan?.box === box)
  const total = sum(peers, (each) => (planOf(each).isRemoved ? 0 : (planOf(each).standsFor ?? 1)))
  if (node.process === 'failoverManager') return `the managers of ${describeCount(standsFor, total)} shards`
  if (shard !== undefined)
    return `a server in ${describeCount(standsFor, total / shard.members.length)} shards`
  return `${describeCount(standsFor, total)} ${node.process === 'store' ? 'shards' : 'servers'}`
}

function planOf({ plan = {} }: PlannedNode) {
  return boxPlan({ plan })
}

function describeShare(share: number): string {
  return share === 1 ? 'all servers' : `${Math.round(100 * share)}% of the servers`
}

function describeCount(count: number, total: number): string {
  const [part, whole] = [count, total].map((each) => formatThousands(Math.round(each)))
  return `${Number.isInteger(count) ? '' : 'about '}${part} of ${whole}`
}
