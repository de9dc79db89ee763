// Topology queries used by the search.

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

/** True if no other node can take over from `node`. In a design, only a server of the same component can take over. */
export function isSoleInstance({ sim, scenario: { topology } }: Place, node: NodeId): boolean {
  const groupOf = ({ id, process }: ScenarioNode) => `${process} ${sim.kit ? '' : id.replace(/\d+$/, '')}`
  const group = groupOf(topology.find(({ id }) => id === node)!)
  return topology.filter((other) => groupOf(other) === group).length === 1
}

/** Estimates the time for one message plus one fsync, which is the time scale of race conditions in this run. */
export function estimateHopUs({ network, sync, farthestUs }: World): number {
  return Math.max(100, Math.ceil(typicalMaxUs(network.latency) + typicalMaxUs(sync) + farthestUs))
}
