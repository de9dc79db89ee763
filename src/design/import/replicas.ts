// Merges the boxes that draw one component: replicas, shards, numbered servers, or a queue and its dead-letter queue.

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
} from './graph.ts'
import { CORRECTED } from './imported.ts'
import { findProductTerm, stemOf } from './vocabulary.ts'
import { mention, titleOf } from './wording.ts'

const REPLICA = /replica(?!t| ?set)|standby|slave|secondary|follower|\breader/i
const PRIMARY = /primary|master|leader|writer|\d (?:read )?replicas/i
const REPLICATION = /replicat/i
const DEAD_LETTERS = /\bdlq\b|dead.?letter/i
const MAX_REPLICAS = 8
const DEAD_LETTER_ATTEMPTS = 3

export const isReplica = ({ label }: Part) => REPLICA.test(label) && !PRIMARY.test(label)

export function mergeReplicas(graph: Graph): void {
  for (const part of graph.parts.filter(({ exported, isSeparate }) => !exported && !isSeparate)) {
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
  const feed = linksTo(graph, part).find(
    ({ from, label }) => fits(from) && !isReplica(from) && (isReplica(part) || REPLICATION.test(label)),
  )
  if (feed !== undefined || !isReplica(part)) return feed?.from
  const candidates = graph.parts.filter((other) => fits(other) && !isReplica(other))
  const linked = candidates.filter((other) => linksFrom(graph, part).some(({ to }) => to === other))
  return [linked, candidates.filter(({ label }) => PRIMARY.test(label)), candidates].find(
    ({ length }) => length === 1,
  )?.[0]
}

export function mergeReplica(replica: Part, primary: Part, graph: Graph): void {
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
  if (queues.length === 0 || part.reason === CORRECTED) return
  for (const queue of queues) queue.options = { deadLetterAfter: DEAD_LETTER_ATTEMPTS }
  Object.assign(part, {
    role: 'note',
    reason: `Dead-lettering is an option of ${mention(...new Set(queues))}`,
  })
}

/** Numbered boxes with the same callers are alternatives. Only a balancer or a queue picks among separate components. */
export function mergeCopies(graph: Graph): void {
  const sets = new Map<string, Part[]>()
  for (const part of graph.parts.filter(isCopy)) {
    const callers = callersOf(graph, part)
    if (part.role !== 'store' && callers.every(({ role }) => role === 'balancer' || role === 'queue'))
      continue
    const ids = [...new Set(callers.map(({ id }) => id))]
    const key = [
      part.role,
      stemOf(titleOf(part.label)),
      ...(part.role === 'store' ? ids.slice(0, 1) : ids.sort()),
    ].join('\n')
    sets.set(key, [...(sets.get(key) ?? []), part])
  }
  for (const [first, ...others] of sets.values()) {
    if (first === undefined || others.length === 0) continue
    for (const other of others)
      mergeInto(
        graph,
        other,
        first,
        `Numbered copies run as its ${first.role === 'store' ? 'shards' : 'servers'}`,
      )
    if (first.role === 'store') first.options = { ...first.options, shards: others.length + 1 }
    else first.count = others.length + 1
  }
}

function isCopy({ role, label, isSeparate, exported }: Part): boolean {
  const title = titleOf(label)
  if (exported || isSeparate || !/(?:\d|\b[A-CN])\s*(?:$|[(:])/.test(title)) return false
  if (role === 'store') return /shard|partition/i.test(title)
  if (role === 'log' || role === 'cache') return /broker|node|shard|server/i.test(title)
  return role === 'service' && /server|instance|node|pod|replica|worker|\w service/i.test(title)
}
