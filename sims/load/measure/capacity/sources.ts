// Splits a design's traffic into its sources: the flows or, in a design without flows, the groups of users.

import { group, sum } from 'd3-array'
import { boxPlan, usersPlan } from '../../../../src/design/plan.ts'
import type { ScenarioNode } from '../../../../src/kit/index.ts'
import { hopsIn } from '../../model/calls/hops.ts'
import { NO_FLOW } from '../../model/requests/requestMetadata.ts'
import { listFlows } from '../../model/users/flows.ts'
import type { NodeView } from '../../system.ts'
import { downstreamOf } from './callGraph.ts'

export interface Source {
  readonly name: string
  readonly users: string
  readonly flow: number
  readonly perS: number
}

interface Tally {
  readonly succeeded: number
  readonly failed: number
}

/** Closed-loop users have no rate, and are left out. */
export function listSources(nodes: readonly ScenarioNode[]): readonly Source[] {
  const plans = nodes.flatMap(({ process, plan = {} }) => (process === 'users' ? usersPlan({ plan }) : []))
  return [...group(plans, ({ box }) => box)]
    .flatMap(([users, all]) => {
      const perS = sum(all, ({ rate }) => rate)
      const { flows = { [NO_FLOW]: { name: users, share: 1 } } } = all[0]!
      return Object.entries(flows).map(([flow, { name, share }]) => ({
        name,
        users,
        flow: Number(flow),
        perS: perS * share,
      }))
    })
    .filter(({ perS }) => perS > 0)
}

/** Silences all other traffic. */
export function withOnly(
  nodes: readonly ScenarioNode[],
  sources: readonly Source[],
): readonly ScenarioNode[] {
  return nodes.map((node) => {
    if (node.process !== 'users') return node
    const { box, rate, flows } = usersPlan({ plan: node.plan! })
    const kept = sources.filter(({ users }) => users === box).map(({ flow }) => flow)
    const scaled = Object.entries(flows ?? {}).map(([flow, plan]) => [
      flow,
      { ...plan, factor: Number(kept.includes(Number(flow))) },
    ])
    const traffic = flows ? { flows: Object.fromEntries(scaled) } : { rate: kept.length > 0 ? rate : 0 }
    return { ...node, plan: { ...node.plan, ...traffic, people: 0 } }
  })
}

/** Counts the source's finished requests since the start of the run. */
export function tallyOf(nodes: readonly NodeView[], { users, flow }: Source): Tally {
  const memories = nodes.flatMap((node) =>
    node.process === 'users' && boxPlan(node).box === users ? node.memory! : [],
  )
  return {
    succeeded: sum(memories, ({ flows, inTime }) => (flows[flow] ? sum(flows[flow].latencies) : inTime)),
    failed: sum(memories, ({ flows, failed }) => flows[flow]?.failed ?? failed),
  }
}

/** The components that the source's requests and their jobs can reach. */
export function pathOf(nodes: readonly NodeView[], { users, flow }: Source): ReadonlySet<string> {
  if (flow === NO_FLOW) return downstreamOf(nodes, [users], () => true)
  const flowCount = listFlows(nodes).length
  // Each visit of a flow to a node has its own list of hops.
  const hops = nodes.flatMap((node) =>
    (boxPlan(node).hops ?? []).flatMap((_, leg) => (leg % flowCount === flow ? hopsIn(node, leg) : [])),
  )
  const ids = new Set(hops.flatMap(({ to, servers }) => servers?.map((i) => to[i]!) ?? to))
  return new Set(nodes.filter(({ id }) => ids.has(id)).map((node) => boxPlan(node).box))
}
