// What the search needs to know about the nodes of a run.

import type { Place } from '../../../document/document.ts'
import { typicalMaxUs } from '../../../engine/distribution.ts'
import type { NodeId } from '../../../engine/process.ts'
import type { World } from '../../../engine/world.ts'
import type { ScenarioNode } from '../../../kit/story/scenario.ts'

export interface Roster {
  readonly servers: readonly NodeId[]
  readonly clients: readonly NodeId[]
  readonly everyone: readonly NodeId[]
}

export function listNodes({ sim, scenario: { topology } }: Place): Roster {
  const idsOf = (isServer: boolean) =>
    topology.filter(({ process }) => sim.servers.includes(process) === isServer).map(({ id }) => id)
  return { servers: idsOf(true), clients: idsOf(false), everyone: topology.map(({ id }) => id) }
}

/** No other node can take over from it. In a design, only the servers of the same component can. */
export function isSoleInstance({ sim, scenario: { topology } }: Place, node: NodeId): boolean {
  const groupOf = ({ id, process }: ScenarioNode) => `${process} ${sim.kit ? '' : id.replace(/\d+$/, '')}`
  const group = groupOf(topology.find(({ id }) => id === node)!)
  return topology.filter((other) => groupOf(other) === group).length === 1
}

/** One message and one fsync: the scale of the races in this run. */
export function estimateHopUs({ network, sync, farthestUs }: World): number {
  return Math.max(100, Math.ceil(typicalMaxUs(network.latency) + typicalMaxUs(sync) + farthestUs))
}
