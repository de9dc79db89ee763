// Measures how much of a request's latency was spent on slow disks, links and nodes. Every event has one trigger, so the
// chain of triggers that ends at the reply is the critical path, even where it runs through another request.

import type { ActiveFault, Command } from '../../../engine/intervention.ts'
import { ROW_SYNCED } from '../../../engine/trace.ts'
import type { World } from '../../../engine/world.ts'
import { faultsDuring } from '../../../kit/account/faultHistory.ts'
import { hasFault, hasLinkFault, isSlow } from '../../../kit/explain/delivery.ts'
import { joinWithAnd } from '../../../kit/explain/obstacles.ts'
import { milliseconds, pluralize } from '../../../kit/system/words.ts'
import type { Attempts } from './attempts.ts'
import type { CurrentEvent, Flight } from './noteCollector.ts'

/** A smaller share of the latency is not worth a mention. */
const MIN_SHARE = 0.1
/** No client waits this long, so older steps are forgotten. */
const MAX_AGE_US = 60_000_000

/** A period that a fault prolonged. */
interface Span {
  readonly kind: 'fsync' | 'link' | 'queue'
  /** The slow node. Empty for a link. */
  readonly node: string
  readonly fromUs: number
  readonly untilUs: number
}

interface Step extends Span {
  readonly row: number
  readonly previous: Step | null
}

interface Entry {
  readonly row: number
  readonly atUs: number
  readonly faults: readonly ActiveFault[]
  /** The latest slow step on the chain that ends at this event. */
  readonly step: Step | null
}

export function isSlowdown({ kind }: Command): boolean {
  return kind === 'slow' || kind === 'slowDisk' || kind === 'latency'
}

export class CriticalPaths {
  /** Events that no slowdown can have touched have no entry. */
  private readonly byRow = new Map<number, Entry>()
  /** The event that put each message on its link. The message's cause is an earlier one if it waited for an fsync. */
  private readonly byMessage = new Map<number, Entry>()

  /** Call after every event. */
  record(world: World, { rowKind, nodeId, causeRow, flight, sentIds }: CurrentEvent): void {
    const { row, nowUs: atUs, faults } = world
    const trigger = flight ? this.byMessage.get(flight.id) : this.byRow.get(causeRow)
    const isSlowed = faults.some(({ command }) => isSlowdown(command))
    if (trigger === undefined && !isSlowed) return
    const spans = flight
      ? listTransit(world, flight, trigger)
      : rowKind === ROW_SYNCED
        ? listSync(nodeId, trigger)
        : []
    let step = trigger?.step && atUs - trigger.step.untilUs < MAX_AGE_US ? trigger.step : null
    for (const span of spans) step = { ...span, row, previous: step }
    if (step === null && !isSlowed) return
    const entry = { row, atUs, faults, step }
    this.byRow.set(row, entry)
    for (const id of sentIds) this.byMessage.set(id, entry)
  }

  /**
   * Says what a request that is answered by the current event spent its time on. Null if at most one fsync or trip was
   * slow. Until it reached a server, the request did not wait for what that server was doing.
   */
  describe({ row, nowUs }: World, invokedUs: number, attempts: Attempts, server: string): string | null {
    const arrivalRow = attempts.findArrivalRow(server, row)
    const arrival = this.byRow.get(arrivalRow)
    const trim = (span: Span): Span => {
      const reachedUs = this.byRow.get(attempts.findRelayRow(span.node) ?? -1)?.atUs ?? 0
      return span.fromUs < reachedUs && reachedUs < span.untilUs ? { ...span, fromUs: reachedUs } : span
    }
    // Nor did it wait for a server that redirected it, before its attempt arrived there.
    const trimToAttempt = (span: Step): readonly Span[] => {
      const attemptRow = span.kind === 'fsync' ? attempts.findOpenArrivalRow(span.node, span.row) : undefined
      const fromUs = Math.max(span.fromUs, this.byRow.get(attemptRow ?? -1)?.atUs ?? 0)
      return fromUs < span.untilUs ? [{ ...span, fromUs }] : []
    }
    const spans = [
      ...listSince(this.byRow.get(row), arrival?.atUs ?? invokedUs).filter((step) => step.row > arrivalRow),
      ...listSince(arrival, invokedUs).flatMap(trimToAttempt),
    ].map(trim)
    const keyOf = ({ kind, node }: Span) => `${kind} ${node}`
    const parts = [...new Set(spans.map(keyOf))]
      .map((key) => spans.filter((each) => keyOf(each) === key))
      .filter((part) => sumUs(part) >= MIN_SHARE * (nowUs - invokedUs))
      .sort((a, b) => sumUs(b) - sumUs(a))
    const isNews = parts.flat().some(({ kind }, i) => i > 0 || kind === 'queue')
    return isNews ? `Its critical path included ${joinWithAnd(parts.map(describePart))}.` : null
  }

  dropAfter(lastRow: number): void {
    for (const entries of [this.byRow, this.byMessage])
      for (const [key, { row }] of entries) if (row > lastRow) entries.delete(key)
  }
}

function listSync(node: string, start: Entry | undefined): readonly Span[] {
  const syncUs = start?.faults
    .flatMap(({ command }) => (command.kind === 'slowDisk' && command.node === node ? command.syncUs : []))
    .at(-1)
  return start && syncUs ? [{ kind: 'fsync', node, fromUs: start.atUs, untilUs: start.atUs + syncUs }] : []
}

function listTransit(
  world: World,
  { from, to, arrivesUs }: Flight,
  sent: Entry | undefined,
): readonly Span[] {
  const arrivedUs = Math.min(arrivesUs, world.nowUs)
  const trip: Span | false = !!sent &&
    hasLinkFault(sent, 'latency', from, to) && {
      kind: 'link',
      node: '',
      fromUs: sent.atUs,
      untilUs: arrivedUs,
    }
  const wait: Span | false = arrivedUs < world.nowUs &&
    isQueued(world, to, arrivedUs) && { kind: 'queue', node: to, fromUs: arrivedUs, untilUs: world.nowUs }
  return [trip, wait].filter((span) => span !== false)
}

/** A pause or a held link also keeps a message waiting. */
function isQueued(world: World, node: string, arrivedUs: number): boolean {
  const view = faultsDuring(world, arrivedUs, world.nowUs)
  const isHeld = view.faults.some(({ command }) => command.kind === 'hold')
  return isSlow(view, node) && !hasFault(view, 'pause', node) && !isHeld
}

function listSince(entry: Entry | undefined, fromUs: number): readonly Step[] {
  const steps: Step[] = []
  for (let step = entry?.step; step && step.untilUs > fromUs; step = step.previous)
    // A message that was already in flight is not one of this request's trips.
    if (step.kind !== 'link' || step.fromUs >= fromUs)
      steps.push({ ...step, fromUs: Math.max(step.fromUs, fromUs) })
  return steps
}

function sumUs(spans: readonly Span[]): number {
  return spans.reduce((sum, { fromUs, untilUs }) => sum + untilUs - fromUs, 0)
}

function describePart(spans: readonly Span[]): string {
  const { kind, node } = spans[0]!
  const time = `${milliseconds(sumUs(spans))} ms`
  const isOne = spans.length === 1
  if (kind === 'link')
    return `${time} on ${pluralize(spans.length, 'trip')} over ${isOne ? 'a slow link' : 'slow links'}`
  if (kind === 'queue') return `${time} queued or being processed at the slow ${node}`
  return `${time} waiting for ${isOne ? 'an fsync' : `${spans.length} successive fsyncs`} on ${node}’s slow disk`
}
