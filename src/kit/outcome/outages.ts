// Finds the periods in which most requests of one class failed. Requests are dated by when they were sent, because
// successes come back sooner than timeouts.

import type { Intervention } from '../../engine/intervention.ts'
import type { Outage, OutageScope, RunOutcome } from './outcome.ts'
import {
  findLongest,
  findLongestWait,
  findStalls,
  lengthUs,
  MIN_SILENCE_US,
  type Span,
  STALL_MARGIN_US,
} from './stalls.ts'
import type { Traffic } from './traffic.ts'

/** Requests of one class that were sent at about the same time. A late request counts as failed. */
export interface Batch {
  readonly sentUs: number
  lastSentUs: number
  succeeded: number
  failed: number
  pending: number
  /** From the start of the first failed request to the end of the last. */
  failures: Span | null
  /** When the first successful request ended. */
  answeredUs: number | null
}

/** The reads or the writes of one flow, of one group of users, or of all clients. */
export interface RequestClass {
  readonly scope: OutageScope
  /** In the order in which they were sent. */
  readonly batches: readonly Batch[]
}

interface Period extends Span {
  readonly isOngoing: boolean
}

/** A majority of fewer requests than this can be chance. */
const MIN_LEAD = 5
/** In light traffic, a lead of two failures is an outage if it lasts this long. */
const SPARSE_OUTAGE_US = 2_000_000
/** A shorter recovery is a part of the outage. */
const RECOVERY_US = 1_000_000
/** Failures that are further apart say nothing about the time between them. */
const MAX_GAP_US = 5_000_000

/** A client that waits sends nothing else, so a time without any answer is an outage even if few requests met it. */
export function listOutages(
  traffic: Traffic,
  { interventions, nowUs }: { readonly interventions: readonly Intervention[]; readonly nowUs: number },
  { clientOutage, recoveredAtMs }: Pick<RunOutcome, 'clientOutage' | 'recoveredAtMs'> = {},
): Outage[] {
  const outages = findOutages(traffic.classes, nowUs)
  const blackout = findBlackout(traffic, interventions)
  // Under load, a short gap between two answers can be chance.
  if (lengthUs(blackout) >= (traffic.isTallied ? STALL_MARGIN_US : MIN_SILENCE_US)) {
    const isInOngoing = outages.some(({ atMs, isOngoing }) => isOngoing && atMs * 1000 < blackout.untilUs)
    const isOngoing = isInOngoing || recoveredAtMs === null || blackout.untilUs === nowUs
    outages.unshift(toOutage({ ...blackout, isOngoing }))
  }
  if (clientOutage === undefined) return outages
  const { recoveredAtMs: servedAtMs, ...own } = clientOutage
  return [{ ...own, isOngoing: servedAtMs === null }, ...outages]
}

/** The longest time in which no client got an answer. */
export function findBlackout(traffic: Traffic, interventions: readonly Intervention[]): Span {
  const { outageFromUs: fromUs, longestOutageUs, silences } = traffic
  const wait = findLongestWait(traffic, findStalls(silences, interventions), interventions)
  return findLongest([{ fromUs, untilUs: fromUs + longestOutageUs }, wait])
}

/** Each outage names only as much of its class as tells it from the classes that were still served. */
export function findOutages(classes: readonly RequestClass[], nowUs: number): Outage[] {
  const all = classes.map((each) => ({ ...each, periods: findPeriods(each.batches, nowUs) }))
  return all.flatMap(({ scope, periods }) =>
    periods.map((period) => {
      const spared = all.filter((other) => wasServed(other.batches, other.periods, period))
      return toOutage(
        period,
        narrowScope(
          scope,
          spared.map((other) => other.scope),
        ),
      )
    }),
  )
}

/** Ignores the outages that had ended by `sinceUs`. */
export function findLongestOutage(outages: readonly Outage[], sinceUs = 0): Outage | undefined {
  const recent = outages.filter(({ atMs, durationMs }) => (atMs + durationMs) * 1000 > sinceUs)
  return recent.sort((a, b) => b.durationMs - a.durationMs)[0]
}

function toOutage(period: Period, scope: OutageScope = {}): Outage {
  const { fromUs, isOngoing } = period
  return { atMs: fromUs / 1000, durationMs: lengthUs(period) / 1000, isOngoing, ...scope }
}

/**
 * An outage starts with a failure, and extends to the batch at which failures lead successes by most: the maximum
 * subarray, as in a CUSUM test (Page 1954). A few successes, such as cache hits, therefore do not end it.
 */
function findPeriods(batches: readonly Batch[], nowUs: number): Period[] {
  const periods: Period[] = []
  for (let first = 0; first < batches.length; first++) {
    if (batches[first]!.failed <= batches[first]!.succeeded) continue
    const { last, lead, isOpen } = findPeak(batches, first)
    const span = measureSpan(batches, first, last)
    const isLongEnough = lengthUs(span) >= (lead >= MIN_LEAD ? MIN_SILENCE_US : SPARSE_OUTAGE_US)
    if (lead > 1 && isLongEnough) {
      const isRecent = nowUs - span.untilUs < MAX_GAP_US
      periods.push({ ...span, isOngoing: isOpen && isRecent && isStillFailing(batches.slice(last + 1)) })
    }
    first = last
  }
  return periods
}

/** `isOpen` is true if the batches ran out before the service had recovered. */
function findPeak(batches: readonly Batch[], first: number): { last: number; lead: number; isOpen: boolean } {
  let [last, lead, succeeded, failed] = [first, 0, 0, 0]
  for (let i = first; i < batches.length; i++) {
    const batch = batches[i]!
    const sinceUs = batch.sentUs - batches[last]!.lastSentUs
    const isServing = succeeded - failed >= MIN_LEAD || (succeeded > 0 && failed === 0)
    if (sinceUs >= MAX_GAP_US || (sinceUs >= RECOVERY_US && isServing)) return { last, lead, isOpen: false }
    succeeded += batch.succeeded
    failed += batch.failed
    if (failed > succeeded) [last, lead, succeeded, failed] = [i, lead + failed - succeeded, 0, 0]
    else if (succeeded - failed >= lead) return { last, lead, isOpen: false }
  }
  return { last, lead, isOpen: true }
}

/** The last failures can time out long after newer requests have been answered. */
function measureSpan(batches: readonly Batch[], first: number, last: number): Span {
  const failedUs = batches[last]!.failures!.untilUs
  let untilUs = failedUs
  for (let i = last + 1; i < batches.length && batches[i]!.sentUs < untilUs; i++)
    untilUs = Math.min(untilUs, batches[i]!.answeredUs ?? failedUs)
  return { fromUs: batches[first]!.failures!.fromUs, untilUs }
}

function isStillFailing(later: readonly Batch[]): boolean {
  return later.reduce((lead, { failed, pending, succeeded }) => lead + failed + pending - succeeded, 0) >= 0
}

function wasServed(batches: readonly Batch[], own: readonly Span[], period: Span): boolean {
  const { fromUs, untilUs } = period
  const overlapUs = (each: Span) =>
    Math.max(0, Math.min(each.untilUs, untilUs) - Math.max(each.fromUs, fromUs))
  return (
    2 * own.reduce((sum, each) => sum + overlapUs(each), 0) < lengthUs(period) &&
    batches.some(
      (each) => each.sentUs < untilUs && each.lastSentUs > fromUs && (each.answeredUs ?? untilUs) < untilUs,
    )
  )
}

function narrowScope({ operation, ...source }: OutageScope, spared: readonly OutageScope[]): OutageScope {
  const isSameSource = ({ flow, client }: OutageScope) => flow === source.flow && client === source.client
  return {
    ...(!spared.every(isSameSource) && source),
    ...(operation && spared.some(isSameSource) && { operation }),
  }
}
