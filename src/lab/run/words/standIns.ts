// Words a fault by the real servers that it hits, if its node stands for several in a sampled run.

import { designsOf, type PlannedNode } from '../../../design/support.ts'
import type { Place } from '../../../document/document.ts'
import { sortInterventions } from '../../../engine/intervention.ts'
import { mergePlan } from '../../../engine/plan.ts'
import type { Command, Intervention } from '../../../kit/engineTypes.ts'

/** Returns the command for display only: its `node` may be a phrase, such as "80 of 800 servers (api1)". */
export function nameServers(sim: Place['sim'], nodes: readonly PlannedNode[], command: Command): Command {
  if (!('node' in command) || command.kind === 'tell') return command
  const servers = designsOf(sim)?.describeStandIn(nodes, command.node)
  return servers ? { ...command, node: `${servers} (${command.node})` } : command
}

/** Like `nameServers`, with the servers that the design had at the time of the intervention. */
export function toShownCommand(
  { sim, scenario }: Place,
  { id, do: command }: Intervention,
  all: readonly Intervention[],
): Command {
  if (sim.designs === undefined || !('node' in command)) return command
  const sorted = sortInterventions(all)
  const earlier = sorted.slice(
    0,
    sorted.findIndex((each) => each.id === id),
  )
  return nameServers(sim, applyLiveChanges(scenario.topology, earlier), command)
}

function applyLiveChanges(
  topology: Place['scenario']['topology'],
  earlier: readonly Intervention[],
): PlannedNode[] {
  const nodes = new Map<string, PlannedNode>(
    topology.filter(({ joinsLater }) => !joinsLater).map((node) => [node.id, node]),
  )
  for (const { do: command } of earlier) {
    if (command.kind !== 'reconfigure') continue
    for (const { id, like } of command.joins) if (!nodes.has(id)) nodes.set(id, { ...nodes.get(like)!, id })
    for (const { nodes: ids, plan } of command.plans)
      for (const id of ids)
        nodes.set(id, { ...nodes.get(id)!, plan: mergePlan(nodes.get(id)!.plan ?? {}, plan) })
  }
  return [...nodes.values()]
}
