// The four session guarantees of Terry et al., as far as clients can observe them. A guarantee holds if each key's
// writes can be ordered so that every read returns the latest of the writes that the read must see.
// - Read your writes: a read must see the earlier writes of its session.
// - Monotonic reads: a read must see the writes that its session saw earlier.
// - Monotonic writes: once a session sees a write, it must see the earlier writes of the writer's session.
// - Writes follow reads: once a session sees a write, it must see the writes that the writer's session had seen,
// transitively.
// Unless the write order is given, each session's own writes are assumed to be in program order. A client that reads
// one key at a time cannot distinguish a write applied too early from a read that went back in time. A history that
// fits both explanations is reported as violating the guarantee behind each, such as monotonic writes and monotonic
// reads.

import { type Link, link, shortestCycle } from './cycle.ts'
import type { CheckMessageCode } from './messages.ts'
import { Reach } from './reach.ts'
import { comesBefore, type Event } from './readsFrom.ts'

export const GUARANTEES = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const
export type Guarantee = (typeof GUARANTEES)[number]

interface VisibilityRequirement {
  readonly write: Event
  readonly read: Event
}

/** A dependency between writes: any session that sees `later` must also see `earlier`. */
interface Dependence {
  readonly earlier: Event
  readonly later: Event
  readonly why: CheckMessageCode
  /** The read in which the writer of `later` saw `earlier`, if any. */
  readonly by: readonly number[]
}

/** Returns a cycle of links that violates the guarantee, or null if there is none. */
export function findSessionViolation(
  events: readonly Event[],
  guarantee: Guarantee,
  given: readonly Link[],
): readonly Link[] | null {
  const sessions = sessionsOf(events)
  const dependences = dependencesOf(guarantee, events, sessions)
  const demands = [...visibilityRequirements(guarantee, events, sessions, dependences)]
  const order = given.length > 0 ? [...given] : ownOrder(sessions)
  for (const { earlier, later, why, by } of dependences)
    if (earlier.key === later.key) order.push(link(earlier.index, later.index, why, ...by))
  const sights = [...sessionLinks(sessions), ...readsFromLinks(events)]
  for (const { write, read } of demands) {
    sights.push(link(write.index, read.index, 'hadToBeSeen'))
    if (read.saw.includes(write.index)) continue
    if (read.isList || read.saw.length === 0) sights.push(link(read.index, write.index, 'missed'))
    else order.push(link(write.index, read.saw.at(-1)!, 'isOlder', read.index))
  }
  order.push(...listOrderLinks(events))
  return shortestCycle(events.length, sights) ?? shortestCycle(events.length, order)
}

/** Groups events by session, in invocation order. */
export function sessionsOf(events: readonly Event[]): readonly (readonly Event[])[] {
  const sessions = new Map<string, Event[]>()
  for (const event of events) {
    const { process } = event.operation
    const session = sessions.get(process)
    if (session === undefined) sessions.set(process, [event])
    else session.push(event)
  }
  return [...sessions.values()]
}

/**
 * Links each event to the next one in its session. A pending operation (outcome unknown) precedes no other operation.
 */
export function sessionLinks(sessions: readonly (readonly Event[])[]): Link[] {
  return sessions.flatMap((session) =>
    session.flatMap((event, place) => {
      const before = session.slice(0, place).findLast((other) => comesBefore(other, event))
      return before === undefined ? [] : [link(before.index, event.index, 'cameBeforeIn')]
    }),
  )
}

export function readsFromLinks(events: readonly Event[]): Link[] {
  return events.flatMap(({ index, saw }) => saw.map((write) => link(write, index, 'wasSeen')))
}

/** Links the consecutive items of each list that was read. */
export function listOrderLinks(events: readonly Event[]): Link[] {
  return events.flatMap(({ index, isList, saw }) =>
    isList ? saw.slice(1).map((write, place) => link(saw[place]!, write, 'isListedBefore', index)) : [],
  )
}

function ownOrder(sessions: readonly (readonly Event[])[]): Link[] {
  return sessions.flatMap((session) => {
    const writes = session.filter(({ isWrite }) => isWrite)
    return writes.flatMap((event, place) => {
      const isEarlier = (other: Event) => other.key === event.key && comesBefore(other, event)
      const before = writes.slice(0, place).findLast(isEarlier)
      return before === undefined ? [] : [link(before.index, event.index, 'cameBeforeIn')]
    })
  })
}

function dependencesOf(
  guarantee: Guarantee,
  events: readonly Event[],
  sessions: readonly (readonly Event[])[],
): Dependence[] {
  if (guarantee === 'monotonic-writes') return sessions.flatMap(writtenBefore)
  if (guarantee === 'writes-follow-reads') return seenBefore(events, sessions)
  return []
}

function writtenBefore(session: readonly Event[]): Dependence[] {
  const writes = session.filter(({ isWrite }) => isWrite)
  return writes.flatMap((later) =>
    writes
      .filter((earlier) => comesBefore(earlier, later))
      .map((earlier) => ({ earlier, later, why: 'cameBeforeIn' as const, by: [] })),
  )
}

/** The writes-follow-reads dependencies, both direct and transitive. */
function seenBefore(events: readonly Event[], sessions: readonly (readonly Event[])[]): Dependence[] {
  const direct = sessions.flatMap((session) => seenInSession(session, events))
  const links = direct.map(({ earlier, later }) => link(earlier.index, later.index, 'wasSeenBefore'))
  const known = new Set(links.map(({ from, to }) => from * events.length + to))
  const reach = new Reach(events.length, links)
  const writes = events.filter(({ isWrite }) => isWrite)
  const indirect = writes.flatMap((later) =>
    writes
      .filter(({ index }) => reach.has(index, later.index) && !known.has(index * events.length + later.index))
      .map((earlier) => ({ earlier, later, why: 'wasKnownBefore' as const, by: [] })),
  )
  return [...direct, ...indirect]
}

function seenInSession(session: readonly Event[], events: readonly Event[]): Dependence[] {
  return session.flatMap((later) => {
    if (!later.isWrite) return []
    const reads = session.filter((read) => comesBefore(read, later))
    return reads.flatMap(({ index, saw }) =>
      saw
        .filter((write) => write !== later.index)
        .map((write) => ({ earlier: events[write]!, later, why: 'wasSeenBefore' as const, by: [index] })),
    )
  })
}

function* visibilityRequirements(
  guarantee: Guarantee,
  events: readonly Event[],
  sessions: readonly (readonly Event[])[],
  dependences: readonly Dependence[],
): Generator<VisibilityRequirement> {
  if (guarantee === 'read-your-writes') for (const session of sessions) yield* ownWrites(session)
  else if (guarantee === 'monotonic-reads')
    for (const session of sessions) yield* monotonicReadRequirements(session, events)
  else {
    const byLater = new Map<number, Dependence[]>()
    for (const each of dependences)
      byLater.set(each.later.index, [...(byLater.get(each.later.index) ?? []), each])
    for (const session of sessions) yield* dependencyRequirements(session, byLater)
  }
}

function* ownWrites(session: readonly Event[]): Generator<VisibilityRequirement> {
  for (const read of session)
    for (const write of session)
      if (write.isWrite && write.key === read.key && !read.isWrite && comesBefore(write, read))
        yield { write, read }
}

/**
 * Requires each read to see the writes that were seen by the session's previous read of the same key. Earlier reads are
 * covered transitively.
 */
function* monotonicReadRequirements(
  session: readonly Event[],
  events: readonly Event[],
): Generator<VisibilityRequirement> {
  for (const [place, read] of session.entries()) {
    if (read.isWrite) continue
    const isEarlier = (other: Event) => !other.isWrite && other.key === read.key && comesBefore(other, read)
    const before = session.slice(0, place).findLast(isEarlier)
    for (const write of before?.saw ?? []) yield { write: events[write]!, read }
  }
}

/** Once a read sees a write, requires that read and the session's later reads to see the write's dependencies too. */
function* dependencyRequirements(
  session: readonly Event[],
  dependences: ReadonlyMap<number, readonly Dependence[]>,
): Generator<VisibilityRequirement> {
  const seen = new Set<number>()
  for (const first of session)
    for (const write of first.saw) {
      if (seen.has(write)) continue
      seen.add(write)
      for (const dependence of dependences.get(write) ?? [])
        yield* requirementsFromRead(first, session, dependence)
    }
}

function* requirementsFromRead(
  first: Event,
  session: readonly Event[],
  { earlier, later }: Dependence,
): Generator<VisibilityRequirement> {
  for (const read of session) {
    if (read.isWrite || read.key !== earlier.key) continue
    const comesLater = comesBefore(first, read)
    if (comesLater || read === first) yield { write: earlier, read }
    if (comesLater && earlier.key === later.key) yield { write: later, read }
  }
}
