// Metrics about the effects of requests: which servers did the work, the order in which writes were applied, and the
// values that reads returned.

import type { Measurement } from '../../../src/design/index.ts'
import { boxPlan } from '../../../src/design/plan.ts'
import { joinWithAnd } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { type Fact, type LedgerEntry, unpack } from '../ledger/entries.ts'
import { requestKey } from '../parts/receipts.ts'
import type { Limit } from './challenge.ts'
import { type Span, withCause } from './explain.ts'
import { isSameName } from './roles.ts'
import type { Request } from './run.ts'

type Stored = LedgerEntry & { readonly fact: Extract<Fact, { kind: 'stored' }> }

/** All stored writes, in the order in which the databases applied them. */
function listWrites({ run }: Span): Stored[] {
  const { partitions, shared } = run.truth.ledger.entries
  return [
    ...partitions.flatMap(({ archive, recent }) => [...(archive ? unpack(archive) : []), ...recent]),
    ...shared,
  ]
    .filter((entry): entry is Stored => entry.fact.kind === 'stored')
    .sort((a, b) => a.row - b.row)
}

function countWrites(span: Span, writes: readonly Stored[], text: string, component: string): Measurement {
  return {
    value: writes.length,
    atUs: writes[0]?.atUs ?? span.from.atUs,
    ...withCause(span, text, component),
  }
}

/** Counts orphaned writes: those that this component stored but no other database did. */
export function measureOrphans(span: Span, { component = '' }: Limit): Measurement {
  const isOwn = ({ node }: Stored) => isSameName(boxPlan(span.run.nodes[node]!).box, component)
  const writes = listWrites(span)
  const backed = new Set(writes.filter((write) => !isOwn(write)).map(({ fact }) => requestKey(fact)))
  const orphans = writes.filter((write) => isOwn(write) && !backed.has(requestKey(write.fact)))
  const text = `${component} applied writes that no other database has. Call it only after the other write has succeeded.`
  return countWrites(span, orphans, text, component)
}

/**
 * Counts writes that overwrote the result of a later request. A pair of writes from the same server of `component` is
 * not counted, because a retry can cause that.
 */
export function measureOutdated(span: Span, { component = '' }: Limit): Measurement {
  const own = span.run.nodes.filter((node) => isSameName(boxPlan(node).box, component)).map(({ id }) => id)
  const newest = new Map<string, Stored['fact']>()
  const outdated = listWrites(span).filter(({ node, fact }) => {
    const place = `${node} ${fact.key}`
    const later = newest.get(place)
    if (later !== undefined && later.n > fact.n && fact.n > 0)
      return later.from !== fact.from || !own.includes(fact.from)
    newest.set(place, fact)
    return false
  })
  const text = `A late write from ${outdated[0]?.fact.from} overwrote a newer result. Only the database can reject it.`
  return countWrites(span, outdated, text, component)
}

export function measureActiveServers(span: Span, { component = '' }: Limit): Measurement {
  const { from, to } = span
  const active = to.servers
    .filter(({ box, busyUs }, i) => isSameName(box, component) && busyUs > from.servers[i]!.busyUs)
    .map(({ id }) => id)
  const text =
    active.length === 0
      ? `No server of ${component} did any work.`
      : `The work ran on ${joinWithAnd(active)}.`
  return { value: active.length, atUs: to.atUs, ...withCause(span, text, component) }
}

/**
 * Measures how long reads kept returning an old value after a newer write was acknowledged. A write counts as newer if
 * it began after some read had returned the old value. This avoids comparing version numbers from different databases.
 */
export function measureStalenessAge(span: Span): Measurement {
  const succeeded = span.run.requests.filter(({ endUs, why }) => endUs !== null && why === '')
  const writes = succeeded.filter(({ isWrite }) => isWrite)
  const firstSeenUs = new Map<string, number>()
  const ageOf = ({ key, version, startUs, endUs }: Request) => {
    const value = `${key} ${version}`
    if (!firstSeenUs.has(value)) firstSeenUs.set(value, endUs!)
    const newer = writes.find((write) => write.key === key && write.startUs > firstSeenUs.get(value)!)
    return Math.max(0, startUs - (newer?.endUs ?? startUs))
  }
  const [worst] = succeeded
    .filter(({ isWrite }) => !isWrite)
    .map((read) => ({ atUs: read.endUs!, ageUs: ageOf(read) }))
    .filter(({ atUs }) => atUs >= span.from.atUs)
    .sort((a, b) => b.ageUs - a.ageUs)
  const cause =
    span.run.truth.ledger.staleReads.explanation ?? 'Writes were acknowledged before reads could see them.'
  return {
    value: worst ? worst.ageUs / S : null,
    atUs: worst?.atUs ?? span.to.atUs,
    ...withCause(span, cause),
  }
}
