// Merges boxes that stand for the same component, because the user says so or because a broker is drawn twice.

import { type Graph, isQueue, linksFrom, linksTo, mergeInto, type Part, survivorOf } from './graph.ts'
import { CORRECTED, type Corrections } from './imported.ts'
import { isReplica, mergeReplica } from './replicas.ts'

export function mergeRepeats(graph: Graph, choices: Corrections['merges'] = []): void {
  const drawn = graph.parts
  for (const part of drawn) {
    const into = choices.findLast(({ id }) => id === part.id)?.into
    const target = drawn.find(({ id }) => id === into)
    if (into === null) part.isSeparate = true
    if (target === undefined || survivorOf(target) === part) continue
    if (part.role === 'store' && isReplica(part)) mergeReplica(part, survivorOf(target), graph)
    else mergeInto(graph, part, survivorOf(target), CORRECTED)
  }
  for (const part of graph.parts.filter((each) => isQueue(each) && !each.isSeparate && !each.exported)) {
    const first = graph.parts.find(
      ({ label, role, isSeparate }) => label === part.label && role === part.role && !isSeparate,
    )!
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
