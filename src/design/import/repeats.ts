// Merges the boxes that draw one message broker: the same box twice, or the numbered brokers of a cluster.

import { group } from 'd3-array'
import { note } from '../../kit/topology/grammar.ts'
import type { DiagramGroup } from './diagram.ts'
import { type Graph, isQueue, linksFrom, linksTo, mergeInto, type Part, setMode } from './graph.ts'
import { findProductTerm, stemOf } from './vocabulary.ts'
import { mention, nameOf } from './wording.ts'

const NUMBERED_BROKER = /(?:broker|node|server|shard)[\s#_-]*(?:\d+|\b[A-CN])\s*(?:$|:)/i

/** Clients reach every broker of a cluster, so it does not matter at which one an arrow was drawn. */
export function mergeBrokers(graph: Graph, groups: readonly DiagramGroup[]): void {
  const clusters = groups
    .filter(({ label }) => findProductTerm(label)?.meaning === 'log')
    .sort((a, b) => a.members.length - b.members.length)
  const clusterOf = ({ id }: Part) => clusters.find(({ members }) => members.includes(id))
  const brokers = graph.parts.filter(
    (part) => isQueue(part) && !part.exported && NUMBERED_BROKER.test(nameOf(part.label)),
  )
  const keyOf = (part: Part) => clusterOf(part) ?? stemOf(nameOf(part.label))
  for (const members of group(brokers, keyOf).values()) {
    // A number that repeats belongs to another cluster, such as the one in a second region.
    const rankOf = (part: Part) => members.filter(({ label }) => label === part.label).indexOf(part)
    for (const own of group(members, rankOf).values()) mergeCluster(own, clusterOf(own[0]!), graph)
  }
}

function mergeCluster(brokers: readonly Part[], frame: DiagramGroup | undefined, graph: Graph): void {
  const [first, ...others] = brokers
  if (first === undefined || others.length === 0) return
  for (const link of graph.links)
    if (brokers.includes(link.from) && brokers.includes(link.to))
      setMode(link, 'ignored', 'Replication is part of the cluster')
  for (const other of others) mergeInto(graph, other, first, 'Numbered brokers run as one cluster')
  first.count = brokers.length
  if (frame === undefined || findProductTerm(first.label)) return
  graph.notices.push(note(`${mention(first)} is named after its cluster, ${mention(frame)}.`))
  Object.assign(first, { label: frame.label, role: 'log', reason: 'The product in the group’s name' })
}

export function mergeRepeats(graph: Graph): void {
  for (const part of graph.parts.filter((each) => isQueue(each) && !each.exported)) {
    const first = graph.parts.find(({ label, role }) => label === part.label && role === part.role)!
    if (first === part || ![first, part].some((each) => isDeadEnd(each, graph))) continue
    mergeInto(graph, part, first, 'The same broker, drawn again')
  }
}

function isDeadEnd(queue: Part, graph: Graph): boolean {
  const isOther = ({ label }: Part) => label !== queue.label
  return (
    !linksTo(graph, queue).some(({ from }) => isOther(from)) ||
    !linksFrom(graph, queue).some(({ to }) => isOther(to))
  )
}
