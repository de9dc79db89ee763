// Merges the boxes that draw one component: replicas, shards, numbered servers, or a queue and its dead-letter queue.

import { group, sum } from 'd3-array'
import {
  callersOf,
  type Graph,
  isQueue,
  type Link,
  linksFrom,
  linksTo,
  mergeInto,
  type Part,
  setMode,
  UNLABELED,
} from './graph.ts'
import { readCount } from './labelOptions.ts'
import { kindOfRole } from './roleProducts.ts'
import { findProductTerm, stemOf } from './vocabulary.ts'
import { mention, titleOf } from './wording.ts'

const REPLICA = /replica(?!t| ?set)|standby|slave|secondary|follower|\breader/i
const PRIMARY = /primary|master|leader|writer|\d (?:read )?replicas/i
const REPLICATION = /replicat/i
const DEAD_LETTERS = /\bdlq\b|dead.?letter/i
const MAX_REPLICAS = 8
const DEAD_LETTER_ATTEMPTS = 3

const isReplica = ({ label }: Part) => REPLICA.test(label) && !PRIMARY.test(label)

export function mergeReplicas(graph: Graph): void {
  for (const part of graph.parts.filter(({ exported }) => !exported)) {
    const primary = findPrimary(part, graph)
    if (primary !== undefined) mergeReplica(part, primary, graph)
    else if (isQueue(part) && DEAD_LETTERS.test(part.label)) mergeDeadLetters(part, graph)
  }
}

function productOf({ label }: Part): string | undefined {
  return findProductTerm(label)?.text.toLowerCase().slice(0, 5)
}

function findPrimary(part: Part, graph: Graph): Part | undefined {
  if (part.role !== 'store' && part.role !== 'cache') return undefined
  const product = productOf(part)
  const fits = (other: Part) =>
    other !== part &&
    other.role === part.role &&
    (product === undefined || product === (productOf(other) ?? product))
  const feed = graph.links.find(
    ({ from, to, label }) =>
      to === part && fits(from) && !isReplica(from) && (isReplica(part) || REPLICATION.test(label)),
  )
  if (feed !== undefined || !isReplica(part)) return feed?.from
  const candidates = graph.parts.filter((other) => fits(other) && !isReplica(other))
  const linked = candidates.filter((other) => linksFrom(graph, part).some(({ to }) => to === other))
  return [linked, candidates.filter(({ label }) => PRIMARY.test(label)), candidates].find(
    ({ length }) => length === 1,
  )?.[0]
}

function mergeReplica(replica: Part, primary: Part, graph: Graph): void {
  // One box can stand for the replicas of several shards. Their arrows must not end up pointing at `primary`.
  const isBetween = ({ from, to }: Link) =>
    (to === replica && from.role === replica.role) || (from === replica && to === primary)
  const text = [replica, ...graph.links.filter(isBetween)].map(({ label }) => label).join(' ')
  for (const link of graph.links.filter(isBetween))
    setMode(link, 'ignored', `Replication is part of ${mention(primary)}`)
  const isRead =
    /read/i.test(replica.label) ||
    (!/standby/i.test(replica.label) && linksTo(graph, replica).some(({ from }) => from.role !== 'store'))
  mergeInto(
    graph,
    replica,
    primary,
    primary.role === 'cache' ? 'Cache replication is not simulated' : 'It runs as a replica',
  )
  if (primary.role === 'cache') return
  const count = Number(
    /(?:\bx|×) ?([1-9])\b/.exec(replica.label)?.[1] ?? (/replicas/i.test(replica.label) ? 2 : 1),
  )
  const mode = /semi.?sync/i.test(text)
    ? 'semi-sync'
    : /\bsync(?:hronous| repl)/i.test(text)
      ? 'sync'
      : undefined
  primary.options = {
    ...primary.options,
    ...(mode !== undefined && { replication: mode }),
    replicas: Math.min(
      MAX_REPLICAS,
      Number(primary.options.replicas ?? 0) + Number(replica.options.replicas ?? 0) + count,
    ),
    ...(isRead && { readFrom: 'replicas' }),
  }
}

function mergeDeadLetters(part: Part, graph: Graph): void {
  const senders = callersOf(graph, part)
  const queues = senders
    .flatMap((sender) => (isQueue(sender) ? sender : callersOf(graph, sender)))
    .filter((each) => isQueue(each) && each !== part)
  if (queues.length === 0) return
  for (const queue of queues) queue.options = { deadLetterAfter: DEAD_LETTER_ATTEMPTS }
  Object.assign(part, {
    role: 'note',
    reason: `Dead-lettering is an option of ${mention(...new Set(queues))}`,
  })
}

/** Boxes with one label and the same arrows draw the members of one component. Each merge can reveal more behind it. */
export function mergeTwins(graph: Graph): void {
  const candidates = graph.parts.filter(({ label, exported }) => label !== UNLABELED && !exported)
  const { length } = graph.parts
  for (const namesakes of group(candidates, ({ label }) => label).values())
    for (const [key, twins] of group(namesakes, (part) => describePlace(part, graph)))
      if (key !== null) mergeMembers(twins, 'Boxes with the same label and arrows', graph)
  if (graph.parts.length < length) mergeTwins(graph)
}

/** Callees count by label, because they may be twins too. Null if nothing calls the box. */
function describePlace(part: Part, graph: Graph): string | null {
  const incoming = linksTo(graph, part)
    .filter(({ from }) => from.label !== part.label)
    .map(({ from, label }) => `${from.id} ${label}`)
  const outgoing = linksFrom(graph, part)
    .map(({ to }) => to.label)
    .filter((label) => label !== part.label)
  const ends = [incoming, outgoing].map((list) => [...new Set(list)].sort())
  return incoming.length === 0 ? null : JSON.stringify([part.role, ends])
}

/** Numbered boxes with the same callers are alternatives. Only a balancer or a queue picks among separate components. */
export function mergeCopies(graph: Graph): void {
  const isPooled = (part: Part) =>
    part.role !== 'store' &&
    callersOf(graph, part).every(({ role }) => role === 'balancer' || role === 'queue')
  const keyOf = (part: Part) => {
    const ids = [...new Set(callersOf(graph, part).map(({ id }) => id))]
    return [
      part.role,
      stemOf(titleOf(part.label)),
      ...(part.role === 'store' ? ids.slice(0, 1) : ids.sort()),
    ].join('\n')
  }
  const copies = graph.parts.filter((part) => isCopy(part) && !isPooled(part))
  for (const members of group(copies, keyOf).values()) mergeMembers(members, 'Numbered copies', graph)
}

function mergeMembers(members: readonly Part[], subject: string, graph: Graph): void {
  const [first, ...others] = members
  if (first === undefined || others.length === 0) return
  const isSharded = first.role === 'store'
  const countOf = ({ count, options, label, role }: Part) =>
    Number((isSharded ? options.shards : (count ?? readCount(label, kindOfRole(role)))) ?? 1)
  const total = sum(members, countOf)
  for (const other of others)
    mergeInto(graph, other, first, `${subject} run as its ${isSharded ? 'shards' : 'servers'}`)
  if (isSharded) first.options = { ...first.options, shards: total }
  else first.count = total
}

function isCopy({ role, label, exported }: Part): boolean {
  const title = titleOf(label)
  if (exported || !/(?:\d|\b[A-CN])\s*(?:$|[(:])/.test(title)) return false
  if (role === 'store') return /shard|partition/i.test(title)
  if (role === 'cache') return /node|shard|server/i.test(title)
  return role === 'service' && /server|instance|node|pod|replica|worker|\w service/i.test(title)
}
