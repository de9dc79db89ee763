// What was done to a cluster goes on meaning the same when its nodes are renamed, moved, added or removed.

import { commandProblem, nodeProblem, type Place } from '../../../document/document.ts'
import { cutRegion, deaf, isolate, mute, type Shape } from '../../../kit/chaos/partitions.ts'
import { readCluster } from '../../../kit/cluster/text.ts'
import type { Command, Intervention } from '../../../kit/engineTypes.ts'
import { NAMES } from '../../../kit/topology/topology.ts'

export interface ClusterChange {
  readonly before: Place
  readonly after: Place
  /** New names of nodes and regions, by their old ones. */
  readonly renamed: ReadonlyMap<string, string>
}

/** A fault that has lost its meaning goes, and its heal with it. */
export function allFollowed(list: readonly Intervention[], change: ClusterChange): readonly Intervention[] {
  const gone = new Set<string | undefined>()
  const kept = list.flatMap((one) => {
    const command = followed(one.do, change)
    if (command !== null && commandProblem(change.after, command) === null) return [{ ...one, do: command }]
    gone.add(one.id)
    return []
  })
  return kept.filter(({ do: command }) => command.kind !== 'heal' || !gone.has(command.fault))
}

/** The command for the changed cluster; null if nothing is left that it was about. It may still name a node that is gone. */
function followed(command: Command, change: ClusterChange): Command | null {
  const rename = (name: string) => change.renamed.get(name) ?? name
  const isThere = (id: string) => nodeProblem(change.after.scenario, id) === null
  const isGone = (id: string) => nodeProblem(change.before.scenario, id) === null && !isThere(rename(id))
  const reword = (text: string) => withoutGone(text, isGone).replace(NAMES, rename)
  if (command.kind === 'cut') {
    const again = cutAgain(command, change, rename)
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

/** A cut around a region or one node is drawn anew, so that it also stands against nodes that have come since. */
function cutAgain(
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

/** "n1, n2, n3 cut off" without n2. */
function withoutGone(text: string, isGone: (name: string) => boolean): string {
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
    // The line also knows the regions that are empty for now.
    const read = sim.kit && readCluster(line, sim.kit, grammar)
    const regions = read?.ok ? read.value.regions : topology.map(({ region }) => region)
    return regions.includes(name) ? [cutRegion(name, topology)] : []
  }
  const servers = topology.filter(({ process }) => sim.servers.includes(process)).map(({ id }) => id)
  return [everyone, servers].flatMap((others) => [isolate, deaf, mute].map((make) => make(name, others)))
}
