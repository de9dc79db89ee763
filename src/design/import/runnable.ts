// Supplies what a diagram leaves implicit but a run needs: sources of traffic, consumers, and no circular waits.

import { note } from '../../kit/topology/grammar.ts'
import { type Product, SUBSCRIPTION } from '../products/family.ts'
import { isCallback } from './arrows.ts'
import {
  createLink,
  createPart,
  findOpposite,
  findReached,
  type Graph,
  isActive,
  isData,
  isProxy,
  isQueue,
  isStore,
  isTelemetry,
  isUsers,
  type Link,
  linksFrom,
  linksTo,
  type Part,
  setMode,
} from './graph.ts'
import type { ShapeRole } from './imported.ts'
import { BACKGROUND_USERS } from './rates.ts'
import { chooseProduct, kindOfRole } from './roleProducts.ts'
import { mention } from './wording.ts'

function addPart(graph: Graph, label: string, role: ShapeRole): Part {
  const part = createPart({ id: `added ${graph.parts.length}`, label, shape: 'box' }, role)
  graph.parts =
    role === 'users' && label !== BACKGROUND_USERS ? [part, ...graph.parts] : [...graph.parts, part]
  return part
}

/** Of the calls in a cycle, the one that leads back toward the users is dropped, unless the user chose it. */
export function breakCycles(graph: Graph): void {
  const roots = graph.parts.filter((part) => linksTo(graph, part).length === 0)
  const depths = findReached(graph, roots.some(isUsers) ? roots.filter(isUsers) : roots)
  const depthOf = (part: Part) => depths.get(part) ?? graph.parts.length
  const calls = graph.links.filter(
    (link) => isActive(link) && !isQueue(link.from) && !isStore(link.from) && !isCallback(link),
  )
  calls.sort((a, b) => depthOf(a.from) - depthOf(b.from))
  const accepted: Graph = { ...graph, links: [] }
  for (const link of calls) {
    if (!findReached(accepted, [link.to]).has(link.from)) accepted.links.push(link)
    else if (!link.isExact) setMode(link, 'ignored', 'It closes a cycle, so it is read as a response')
  }
}

export function addSources(graph: Graph): void {
  const users = graph.parts.find((part) => isUsers(part) && linksFrom(graph, part).length > 0)
  if (users !== undefined) connectEdge(graph, users)
  const entries = listEntries(graph)
  const fronts = entries.filter((part) => isProxy(part) || part.meaning === 'frontend')
  const services = entries.filter((part) => part.meaning === 'service')
  const main = users ? [] : ([fronts, services].find(({ length }) => length > 0) ?? entries)
  addSource(graph, 'Users', main)
  addSource(
    graph,
    BACKGROUND_USERS,
    graph.parts.filter((part) => entries.includes(part) && !main.includes(part)),
  )
}

/** Diagrams often leave out the arrow from the users to a CDN or a gateway. */
function connectEdge(graph: Graph, users: Part): void {
  for (const entry of listEntries(graph).filter(isProxy)) {
    graph.links.push(createLink(users, entry))
    graph.notices.push(
      note(`Nothing calls ${mention(entry)}, so a connection from ${mention(users)} was added.`),
    )
  }
}

function listEntries(graph: Graph): Part[] {
  const components = graph.parts.filter((part) => part.role !== 'note' && !isUsers(part))
  const callers = components.filter((part) => linksFrom(graph, part).length > 0 && !isTelemetry(part))
  const rankOf = (part: Part) =>
    linksTo(graph, part).length === 0 ? 0 : isData(part) || isQueue(part) ? 2 : 1
  const reached = new Set(findReached(graph).keys())
  const entries: Part[] = []
  for (const part of callers.sort((a, b) => rankOf(a) - rankOf(b))) {
    if (reached.has(part)) continue
    entries.push(part)
    for (const each of findReached(graph, [part]).keys()) reached.add(each)
  }
  return components.some((part) => reached.has(part)) ? entries : components.slice(0, 1)
}

function addSource(graph: Graph, label: string, entries: readonly Part[]): void {
  if (entries.length === 0) return
  const users = addPart(graph, label, 'users')
  graph.links.push(...entries.map((entry) => createLink(users, entry)))
  graph.notices.push(note(`${mention(users)} was added to send requests to ${mention(...entries)}.`))
}

export function addConsumers(graph: Graph): void {
  for (const { from, to } of graph.links.filter(
    (link) => link.isMutual && isActive(link) && !findOpposite(graph, link),
  )) {
    graph.links.push(createLink(to, from))
    graph.notices.push(note(`${mention(from)} both publishes to and consumes from ${mention(to)}.`))
  }
  for (const queue of graph.parts.filter(isQueue)) {
    const links = linksFrom(graph, queue).filter(({ to }) => kindOfRole(to.role) !== 'service')
    if (productOf(queue)?.options.pubSub) for (const link of links) addSubscription(graph, link)
    else if (links.length > 0)
      relay(graph, links, addPart(graph, 'Consumer', 'service'), 'A consumer was added to move the messages')
  }
}

function productOf({ exported, label, icon = '', role }: Part): Product | undefined {
  return exported ? exported.product : chooseProduct(`${label}, ${icon}`, role as ShapeRole)
}

/** Each subscriber has a subscription of its own, so that the outage of one does not affect the others. */
function addSubscription(graph: Graph, link: Link): void {
  const subscription = Object.assign(addPart(graph, 'Subscription', 'service'), { options: SUBSCRIPTION })
  relay(graph, [link], subscription, 'A managed subscription was added to deliver the messages')
}

/** Routes links that leave the same queue through a service. */
function relay(graph: Graph, links: readonly Link[], service: Part, reason: string): void {
  graph.links.push(createLink(links[0]!.from, service))
  for (const link of links) Object.assign(link, { from: service, mode: 'sync', reason })
}
