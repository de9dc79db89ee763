// Checks causal consistency using the bad patterns of Bouajjani, Enea, Guerraoui and Hamza ("On verifying causal
// consistency", POPL 2017). If every value is written only once, a history is inconsistent if and only if it contains
// one of these patterns. Causal order is the transitive closure of session order and reads-from.
// - causal: a read sees every write that causally precedes it, unless it sees a later write.
// - causal-convergence: in addition, all sessions agree on one order of concurrent writes.
// - causal-memory: in addition, all reads of each session are consistent with a single order of writes.

import { type Link, link, shortestCycle } from './cycle.ts'
import { isOpen } from './history.ts'
import { Reach } from './reach.ts'
import type { Event } from './readsFrom.ts'
import { listOrderLinks, readsFromLinks, sessionLinks, sessionsOf } from './sessions.ts'

const CAUSALITIES = ['causal', 'causal-convergence', 'causal-memory'] as const
export type Causality = (typeof CAUSALITIES)[number]

/** Returns a cycle of links that violates the given model, or null if there is none. */
export function findCausalViolation(events: readonly Event[], causality: Causality): readonly Link[] | null {
  const causes = [...sessionLinks(sessionsOf(events)), ...readsFromLinks(events)]
  const circle = shortestCycle(events.length, causes)
  if (circle !== null) return circle
  const past = new Reach(events.length, causes)
  if (causality === 'causal') return firstBrokenRead(events, causes, past)
  if (causality === 'causal-memory') return firstBrokenSession(events, causes, past)
  const demands = events.flatMap((read) => constraintsFromRead(read, events, past))
  return shortestCycle(events.length, [...causes, ...demands, ...listOrderLinks(events)])
}

/** Checks each read independently. Returns the cycle for the first violation, or null. */
function firstBrokenRead(
  events: readonly Event[],
  causes: readonly Link[],
  past: Reach,
): readonly Link[] | null {
  for (const read of events) {
    const links = [...constraintsFromRead(read, events, past), ...listOrderLinks([read])]
    const isBroken = links.some(({ from, to }) => past.has(to, from)) || isListOutOfCausalOrder(read, past)
    if (isBroken) return shortestCycle(events.length, [...causes, ...links])
  }
  return null
}

/** True if a list read returned its items in an order that contradicts causal order. */
function isListOutOfCausalOrder({ isList, saw }: Event, past: Reach): boolean {
  return isList && saw.some((write, place) => saw.slice(0, place).some((before) => past.has(write, before)))
}

/** The ordering constraints that arise when a read misses writes that causally precede it. */
function constraintsFromRead(read: Event, events: readonly Event[], past: Reach): Link[] {
  if (read.isWrite) return []
  const missed = events.filter(
    (write) =>
      write.isWrite &&
      write.key === read.key &&
      past.has(write.index, read.index) &&
      !read.saw.includes(write.index),
  )
  return missed.map(({ index }) =>
    read.isList || read.saw.length === 0
      ? link(read.index, index, 'missed')
      : link(index, read.saw.at(-1)!, 'isOlder', read.index),
  )
}

/**
 * Checks each session separately. All of a session's reads must be consistent with a single order of the events in the
 * causal past of the session's last completed operation. Returns the first cycle found, or null.
 */
function firstBrokenSession(
  events: readonly Event[],
  causes: readonly Link[],
  past: Reach,
): readonly Link[] | null {
  for (const session of sessionsOf(events)) {
    const last = session.findLast(({ operation }) => !isOpen(operation))
    const broken = last === undefined ? null : brokenUpTo(last, session, events, causes, past)
    if (broken !== null) return broken
  }
  return null
}

function brokenUpTo(
  last: Event,
  session: readonly Event[],
  events: readonly Event[],
  causes: readonly Link[],
  past: Reach,
): readonly Link[] | null {
  const isIn = (index: number) => index === last.index || past.has(index, last.index)
  const view = events.filter(({ index }) => isIn(index))
  const reads = session.filter(({ index, isWrite }) => !isWrite && isIn(index))
  const fixed = [...listOrderLinks(reads), ...reads.flatMap((read) => missingItemLinks(read, view))]
  let links = [...causes.filter(({ from, to }) => isIn(from) && isIn(to)), ...fixed]
  for (;;) {
    const circle = shortestCycle(events.length, links)
    if (circle !== null) return circle
    const reach = new Reach(events.length, links)
    const more = reads
      .flatMap((read) => constraintsFromRead(read, view, reach))
      .filter(({ from, to }) => !reach.has(from, to))
    if (more.length === 0) return null
    links = [...links, ...more]
  }
}

/**
 * Adds ordering constraints for a list read: the read must precede every write to the same key whose item is missing
 * from the returned list.
 */
function missingItemLinks({ index, isList, key, saw }: Event, view: readonly Event[]): Link[] {
  if (!isList) return []
  const missing = view.filter((write) => write.isWrite && write.key === key && !saw.includes(write.index))
  return missing.map((write) => link(index, write.index, 'missed'))
}
