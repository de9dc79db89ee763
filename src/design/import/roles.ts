// Gives each shape a role: first the meaning with the most evidence, then the model that behaves as its arrows require.

import { findNamedProduct } from '../products/names.ts'
import { applyDirections, orientByTier } from './arrows.ts'
import type { DiagramGroup } from './diagram.ts'
import { listCallers, readAppearance, readPosition, weigh } from './evidence.ts'
import { EXPORTED } from './exported.ts'
import {
  calleesOf,
  callersOf,
  findOpposite,
  type Graph,
  isActive,
  isData,
  isProxy,
  isQueue,
  isStore,
  isUsers,
  linksFrom,
  linksTo,
  type Part,
  PUSH,
  UNLABELED,
} from './graph.ts'
import type { ShapeRole } from './imported.ts'
import { bypassRegistries } from './registries.ts'
import { findProductTerm, findTerm, type Meaning, stemOf } from './vocabulary.ts'
import { mention, nameOf, titleOf } from './wording.ts'

type Revision = readonly [role: ShapeRole, reason: string] | null

const JOB_WORDS = /queue|mq\b|broker|\b(?:jobs?|tasks?)\b|publish|subscribe|consume|pub.?sub/i
const STATE_WORDS = /adapter|pub.?sub|session|rate.?limit|\block|counter|token|idempoten|presence/i

export function guessRoles(graph: Graph, groups: readonly DiagramGroup[]): void {
  const innermostFirst = [...groups].sort((a, b) => a.members.length - b.members.length)
  const clues = graph.parts.map((part) =>
    readAppearance(
      part,
      innermostFirst.filter(({ members }) => members.includes(part.id)),
    ),
  )
  const decide = (part: Part, i: number) => {
    const meaning = part.exported?.role
    const verdict = meaning ? { meaning, reason: EXPORTED, isCertain: true } : weigh(clues[i]!)
    Object.assign(part, verdict, { role: roleOf(verdict.meaning) })
  }
  graph.parts.forEach(decide)
  applyDirections(graph)
  orientByTier(graph)
  bypassRegistries(graph)
  for (const [i, part] of graph.parts.entries()) clues[i]!.push(...readPosition(part, graph, groups))
  graph.parts.forEach(decide)
  for (const part of graph.parts) reviewTelemetry(part, graph)
  revise(graph, [
    reviseBystander,
    reviseProvider,
    reviseUsers,
    reviseSource,
    reviseEntry,
    reviseCache,
    reviseSharedState,
  ])
}

/** Revises the roles that depend on who calls whom, once the arrows are interpreted. */
export function settleRoles(graph: Graph): void {
  revise(graph, [reviseFanOut, reviseUnconnected])
}

function revise(graph: Graph, rules: readonly ((part: Part, graph: Graph) => Revision)[]): void {
  for (const rule of rules)
    for (const part of graph.parts.filter(({ reason }) => reason !== EXPORTED)) {
      const [role = part.role, reason] = rule(part, graph) ?? []
      if (role !== part.role) Object.assign(part, { role, reason, isCertain: false })
    }
}

function roleOf(meaning: Meaning = 'service'): ShapeRole {
  if (meaning === 'frontend' || meaning === 'worker' || meaning === 'telemetry' || meaning === 'tooling')
    return 'service'
  return meaning === 'dns' ? 'balancer' : meaning
}

/** A "Metrics service" with its own database, or behind the gateway, is the product rather than its monitoring. */
function reviewTelemetry(part: Part, graph: Graph): void {
  if (part.meaning !== 'telemetry') return
  const title = titleOf(part.label)
  const isServing =
    linksFrom(graph, part).some(({ to, isDotted }) => !isDotted && (isData(to) || isQueue(to))) ||
    linksTo(graph, part).some(({ from }) => isUsers(from))
  if (isServing && /service|api|engine|sink|processor|worker/i.test(title) && !findProductTerm(title))
    Object.assign(part, { meaning: 'service', isCertain: false })
  else part.reason += ', so it receives telemetry'
}

function reviseBystander(part: Part, graph: Graph): Revision {
  const [incoming, outgoing] = [linksTo(graph, part), linksFrom(graph, part)]
  const neighbors = new Set([...incoming.map(({ from }) => from), ...outgoing.map(({ to }) => to)])
  if (outgoing.length === 0 && /^(?:HTTP )?[2-5][0-2]\d \p{L}/u.test(part.label))
    return ['note', 'It is a response']
  if (part.meaning === 'tooling') return ['note', `${part.reason}: it serves no user requests`]
  if (part.role === 'provider' && outgoing.length > 0 && outgoing.every(({ to }) => to.meaning === 'tooling'))
    return ['note', 'It only triggers tooling']
  if (/zookeeper|schema registry/i.test(part.label) && !isQueue(part) && [...neighbors].every(isQueue))
    return ['note', 'Broker coordination is not simulated']
  if (part.meaning === 'dns' && [...neighbors].every(isUsers))
    return ['note', 'DNS lookups are not simulated']
  const isPicture =
    part.shape === 'other' && part.meaning === undefined && part.label === UNLABELED && neighbors.size < 2
  return isPicture ? ['note', 'An unknown shape without a label'] : null
}

/** Nobody draws a third party's database. A brand that only qualifies a name need not even have one to itself. */
function reviseProvider(part: Part, graph: Graph): Revision {
  if (part.role !== 'provider' || linksTo(graph, part).length === 0) return null
  const isQualifier = findTerm(nameOf(part.label))?.isHead === false
  const database = calleesOf(graph, part).find(
    (to) => to.role === 'store' && (isQualifier || callersOf(graph, to).every((from) => from === part)),
  )
  return database ? ['service', `It keeps its data in ${mention(database)}`] : null
}

function reviseUnconnected(part: Part, { links }: Graph): Revision {
  const own = links.filter(({ from, to }) => from === part || to === part)
  if (own.some((link) => isActive(link) || link.isExact) || (part.meaning && !links.some(isActive)))
    return null
  return ['note', own.length === 0 ? 'No arrow touches it' : 'None of its arrows carries requests']
}

function reviseUsers(part: Part, graph: Graph): Revision {
  if (!isUsers(part) || part.shape === 'person') return null
  const callers = listCallers(part, graph)
  const callees = calleesOf(graph, part).filter((to) => !isUsers(to))
  const person = callers.find(isUsers)
  if (person !== undefined && (callees.length > 0 || linksFrom(graph, part).length === 0))
    return ['service', `It passes on the requests of ${mention(person)}`]
  const isBackend =
    callees.length > 0 && callees.every((to) => isData(to) || isQueue(to) || to.role === 'provider')
  const isRoute =
    callers.some((caller) => caller.role === 'gateway' && linksFrom(graph, caller).length > 1) &&
    callees.length === 0
  return callers.length > 0 &&
    (isBackend || isRoute || (!part.isCertain && !findTerm(nameOf(part.label))?.isHead))
    ? ['service', `${mention(callers[0]!)} calls it`]
    : null
}

function reviseSource(part: Part, graph: Graph): Revision {
  const callees = calleesOf(graph, part)
  if (part.role !== 'service' || (part.meaning !== undefined && part.meaning !== 'frontend')) return null
  const incoming = linksTo(graph, part)
  const isFed = incoming.every(
    ({ from, label }) =>
      !isUsers(from) &&
      (PUSH.test(label) ||
        (from.role === 'service' && from.meaning !== 'frontend' && from.meaning !== 'telemetry')),
  )
  if (part.meaning === 'frontend' && callees.length === 0 && incoming.length > 0 && isFed)
    return ['users', 'A user interface that only receives data']
  const callers = listCallers(part, graph).filter(
    (from) => part.meaning === undefined || (from.role !== 'service' && from.role !== 'store'),
  )
  const isBesideUsers = callees.some(isUsers)
  if (
    callers.length > 0 ||
    callees.length === 0 ||
    isBesideUsers ||
    callees.some((to) => to.role === 'store' || to.role === 'cache' || isQueue(to))
  )
    return null
  const isEntry =
    callees.some((to) => isProxy(to) || to.meaning === 'frontend') ||
    !graph.parts.some((other) => isUsers(other) && other.meaning === 'users')
  const isClient =
    part.meaning === 'frontend' || (isEntry && linksTo(graph, part).every(({ from }) => isProxy(from)))
  return isClient ? ['users', 'Requests start here: it makes calls, and no user or proxy calls it'] : null
}

/** An API tier with no data of its own, in front of several services, routes requests rather than calling them all. */
function reviseEntry(part: Part, graph: Graph): Revision {
  const handlers = calleesOf(graph, part).map(({ label }) =>
    /^\/|(?:controller|router?|endpoint)s?$/i.test(nameOf(label)),
  )
  if (part.role === 'service' && handlers.length > 1 && handlers.every(Boolean))
    return ['gateway', 'It only calls request handlers']
  if (part.role !== 'service' || !/\b(?:api|web servers?|routes)\b/i.test(titleOf(part.label))) return null
  const callees = linksFrom(graph, part)
    .filter(({ to, isDotted }) => !isDotted && to.meaning !== 'telemetry')
    .map(({ to }) => to)
  const isEntry = listCallers(part, graph).every(
    (from) => isUsers(from) || from.role === 'balancer' || from.meaning === 'frontend',
  )
  return isEntry && callees.length > 2 && callees.every(({ role }) => role === 'service')
    ? ['gateway', 'It only passes requests on to several services']
    : null
}

function reviseCache(part: Part, graph: Graph): Revision {
  const callers = linksTo(graph, part).map(({ from }) => from.role)
  if (part.role === 'cache' && callers.length > 0 && callers.every((role) => role === 'limiter'))
    return ['store', 'It holds the rate limiter’s counters']
  if (part.role === 'store' && linksFrom(graph, part).some(({ label }) => /\bmiss\b/i.test(label)))
    return ['cache', 'It passes on its misses']
  if (part.role !== 'cache' || /cach/i.test(titleOf(part.label).split('(')[0]!)) return null
  const [incoming, outgoing] = [linksTo(graph, part), linksFrom(graph, part)]
  const isFed = incoming.some(
    ({ from }) => from.meaning !== 'worker' || linksTo(graph, from).some((link) => link.from !== part),
  )
  const hasWorker =
    outgoing.some(({ to, label }) => to.meaning === 'worker' || JOB_WORDS.test(`${label} ${part.label}`)) ||
    incoming.some(
      ({ from, label }) =>
        (from.meaning === 'worker' && linksTo(graph, from).length === 0) ||
        /consume|dequeue|subscribe/i.test(label),
    )
  if (!isFed || !hasWorker) return null
  return findNamedProduct(part.label, 'log')
    ? ['log', 'It has subscribers']
    : ['queue', 'A worker takes jobs from it']
}

/** A cache hit skips another call. Unless the diagram says "cache", that is assumed only in front of a database. */
function reviseSharedState(part: Part, graph: Graph): Revision {
  if (part.role !== 'cache' || linksFrom(graph, part).some((link) => !findOpposite(graph, link))) return null
  const incoming = linksTo(graph, part)
  const text = [part, ...incoming].map(({ label }) => label).join(' ')
  if (!/redis/i.test(part.label) || /cach/i.test(text)) return null
  if (incoming.some(({ from }) => linksFrom(graph, from).some(({ label }) => /\bmiss\b/i.test(label))))
    return null
  if (STATE_WORDS.test(text)) return ['store', 'It holds state of its own, rather than copies']
  // A twin of this box may just have become a database.
  const isOrigin = (other: Part) => isStore(other) && other.label !== part.label
  if (!graph.parts.some(isOrigin)) return ['store', 'The diagram has no database for it to cache']
  const skipping = incoming.find(({ from }) => {
    const others = calleesOf(graph, from)
    return !others.some(isOrigin) && others.some(({ role }) => role === 'service' || role === 'provider')
  })
  return skipping ? ['store', `${mention(skipping.from)} has no database for it to cache`] : null
}

/** A queue gives each job to one consumer, whereas different services on a broker each expect every message. */
function reviseFanOut(part: Part, graph: Graph): Revision {
  if (part.role !== 'queue' || /sqs/i.test(`${part.label} ${part.icon}`)) return null
  const services = linksFrom(graph, part).filter(
    ({ to }) => to.role === 'service' && to.meaning !== 'telemetry',
  )
  const names = new Set(services.map(({ to }) => (/worker/i.test(to.label) ? '' : stemOf(titleOf(to.label)))))
  return names.size > 1 ? ['log', 'Several different services receive its messages'] : null
}
