// Updates interventions so that they keep their meaning when a cluster's nodes are renamed, moved, added or removed.

import { commandProblem, nodeProblem, type Place } from '../../../document/document.ts'
import {
  cutInboundLinks,
  cutOutboundLinks,
  cutRegion,
  isolate,
  type Shape,
} from '../../../kit/chaos/partitions.ts'
import { readCluster } from '../../../kit/cluster/text.ts'
import type { Command, Intervention } from '../../../kit/engineTypes.ts'
import { NAMES } from '../../../kit/topology/topology.ts'

export interface ClusterChange {
  readonly before: Place
  readonly after: Place
  /** Maps old node and region names to new ones. */
  readonly renamed: ReadonlyMap<string, string>
}

/**
 * Updates all interventions for the changed cluster. A fault that no longer applies is dropped, together with the
 * intervention that heals it.
 */
export function remapInterventions(
  list: readonly Intervention[],
  change: ClusterChange,
): readonly Intervention[] {
  const gone = new Set<string | undefined>()
  const kept = list.flatMap((one) => {
    const command = remapCommand(one.do, change)
    if (command !== null && commandProblem(change.after, command) === null) return [{ ...one, do: command }]
    gone.add(one.id)
    return []
  })
  return kept.filter(({ do: command }) => command.kind !== 'heal' || !gone.has(command.fault))
}

/**
 * Updates a command for the changed cluster. Returns null if none of the command's targets remain. The result may still
 * name a removed node, so the caller must validate it.
 */
function remapCommand(command: Command, change: ClusterChange): Command | null {
  const rename = (name: string) => change.renamed.get(name) ?? name
  const isThere = (id: string) => nodeProblem(change.after.scenario, id) === null
  const isGone = (id: string) => nodeProblem(change.before.scenario, id) === null && !isThere(rename(id))
  const reword = (text: string) => withoutRemovedNames(text, isGone).replace(NAMES, rename)
  if (command.kind === 'cut') {
    const again = recomputeCut(command, change, rename)
    if (again === 'gone') return null
    if (again !== null) return { ...command, name: reword(command.name), links: again.links }
  }
  const named = 'name' in command ? { ...command, name: reword(command.name) } : command
  if ('links' in named && named.links !== 'all') {
    const links = named.links
      .map(([from, to]) => [rename(from), rename(to)] as const)
      .filter((link) => link.every(isThere))
    return links.length === 0 ? null : { ...named, links }
  }
  if ('nodes' in named) {
    const nodes = named.nodes.map(rename).filter(isThere)
    return nodes.length === 0 ? null : { ...named, nodes }
  }
  if (named.kind === 'message') {
    const { from, to, nth } = named.message
    return { ...named, message: { from: rename(from), to: rename(to), nth } }
  }
  if (named.kind === 'tell') {
    const order = { ...named.order }
    for (const key of ['to', 'node']) if (typeof order[key] === 'string') order[key] = rename(order[key])
    return { ...named, node: rename(named.node), order }
  }
  return 'node' in named ? { ...named, node: rename(named.node) } : named
}

/**
 * Recomputes a partition that isolates one region or node, so that the partition also covers newly added nodes. Returns
 * 'gone' if that region or node was removed, and null for any other kind of partition.
 */
function recomputeCut(
  cut: Shape,
  { before, after }: ClusterChange,
  rename: (name: string) => string,
): Shape | 'gone' | null {
  const linksOf = ({ links }: Shape) => links.map(String).sort().join(' ')
  const [name, ...others] = (cut.name.match(NAMES) ?? []).filter(
    (word) => cutsAround(word, before).length > 0,
  )
  if (name === undefined || others.length > 0) return null
  const which = cutsAround(name, before).findIndex((one) => linksOf(one) === linksOf(cut))
  return which < 0 ? null : (cutsAround(rename(name), after)[which] ?? 'gone')
}

/** Removes the names of deleted nodes from lists in a title, such as n2 from "n1, n2, n3 cut off". */
function withoutRemovedNames(text: string, isGone: (name: string) => boolean): string {
  return text.replace(/[^\s,]+(?:, [^\s,]+)+/g, (list) =>
    list
      .split(', ')
      .filter((name) => !isGone(name))
      .join(', '),
  )
}

function cutsAround(
  name: string,
  { sim, scenario: { topology, line = '', grammar } }: Place,
): readonly Shape[] {
  const everyone = topology.map(({ id }) => id)
  if (!everyone.includes(name)) {
    // Parse the cluster text, because it also lists regions that currently have no nodes.
    const read = sim.kit && readCluster(line, sim.kit, grammar)
    const regions = read?.ok ? read.value.regions : topology.map(({ region }) => region)
    return regions.includes(name) ? [cutRegion(name, topology)] : []
  }
  const servers = topology.filter(({ process }) => sim.servers.includes(process)).map(({ id }) => id)
  return [everyone, servers].flatMap((others) =>
    [isolate, cutInboundLinks, cutOutboundLinks].map((make) => make(name, others)),
  )
}
