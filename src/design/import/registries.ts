// Connects callers to the services that they find through a registry. A registry hands out addresses, and no request
// passes through it.

import { note } from '../../kit/topology/grammar.ts'
import { calleesOf, callersOf, createLink, type Graph, isProxy, isUsers, type Part } from './graph.ts'
import { mention } from './wording.ts'

const REGISTRY = /discovery|service.?registry|eureka|consul|nacos/i

export function bypassRegistries(graph: Graph): void {
  for (const part of graph.parts)
    if (part.meaning === 'tooling' && REGISTRY.test(`${part.label} ${part.icon ?? ''}`)) bypass(part, graph)
}

function bypass(registry: Part, graph: Graph): void {
  const [callers, callees] = [callersOf(graph, registry), calleesOf(graph, registry)]
  const neighbors = [...new Set([...callers, ...callees])].filter(({ meaning }) => meaning !== 'tooling')
  const isCalled = (part: Part) => callersOf(graph, part).some(({ meaning }) => meaning !== 'tooling')
  const proxies = neighbors.filter(isProxy)
  // Services point at a registry both to register and to look others up, whereas a proxy only looks up.
  const [clients, listed] =
    proxies.length > 0
      ? [proxies, neighbors]
      : [callers.filter((part) => isUsers(part) || isCalled(part)), callees]
  const services = neighbors.filter(
    (part) =>
      listed.includes(part) &&
      part.role === 'service' &&
      (part.meaning === 'service' || part.meaning === undefined) &&
      !isCalled(part),
  )
  if (services.length === 0) return
  for (const client of new Set(clients)) {
    graph.links.push(...services.map((service) => createLink(client, service)))
    graph.notices.push(
      note(
        `${mention(client)} calls ${mention(...services)} directly, after a lookup in ${mention(registry)}.`,
      ),
    )
  }
}
