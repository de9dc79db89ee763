// Metrics about the effects of requests: which servers did the work, and the order in which writes were applied.

import { sum } from 'd3-array'
import type { Measurement } from '../../../src/design/index.ts'
import { boxPlan } from '../../../src/design/plan.ts'
import { joinWithAnd } from '../../../src/kit/index.ts'
import { type Fact, type LedgerEntry, unpack } from '../measure/ledger/entries.ts'
import type { Limit } from './challenge.ts'
import { type Span, withFaults } from './facts.ts'
import { isSameName } from './roles.ts'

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
  const text = `A late write from ${outdated[0]?.fact.from} overwrote a newer result.`
  return {
    value: outdated.length,
    atUs: outdated[0]?.atUs ?? span.from.atUs,
    ...withFaults(span, [text], component),
  }
}

export function measureActiveServers(span: Span, { component = '' }: Limit): Measurement {
  const { from, to } = span
  const active = to.servers.filter(
    ({ box, busyUs }, i) => isSameName(box, component) && busyUs > from.servers[i]!.busyUs,
  )
  const text =
    active.length === 0
      ? `No server of ${component} did any work.`
      : `The work ran on ${joinWithAnd(active.map(({ id }) => id))}.`
  const value = Math.round(sum(active, ({ standsFor }) => standsFor))
  return { value, atUs: to.atUs, ...withFaults(span, [text], component) }
}
