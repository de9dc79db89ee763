// Finds the periods in which most requests of one class failed. Requests are dated by when they were sent, because
// successes come back sooner than timeouts.

import { firstWhere } from '../../engine/firstWhere.ts'
import type { Intervention } from '../../engine/intervention.ts'
import type { Outage, OutageScope, RunOutcome } from './outcome.ts'
import { errorFraction } from './requests.ts'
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

type Batches = RequestClass['batches']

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
/** A lead of this many standard deviations is never chance. */
const MIN_DEVIATIONS = 4
/** A smaller lead needs this share of failures, and either `SPARSE_OUTAGE_US` or few failures before and after it. */
const CLEAR_SHARE = 0.6
const NOISY_SHARE = 0.3
const NEARBY_US = 2_000_000
/** A class was spared only if its share of failures is this much lower. */
const MIN_CONTRAST = 0.25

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
  return classes.flatMap(({ scope, batches }) => {
    const source = classes.filter((other) => isSameSource(scope, other.scope)).map((other) => other.batches)
    const periods = findPeriods(batches, nowUs).filter((period) => !isChance(batches, source, period))
    return periods.map((period) => {
      const maxShare = Math.min(0.5, measureFailedShare([batches], period)! - MIN_CONTRAST)
      const spared = classes.filter((other) => (measureFailedShare([other.batches], period) ?? 1) < maxShare)
      return toOutage(
        period,
        narrowScope(
          scope,
          spared.map((other) => other.scope),
        ),
      )
    })
  })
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

/**
 * Where about half of all requests fail, any short time can have a majority of failures. `source` has the reads and the
 * writes of the class's flow.
 */
function isChance(batches: Batches, source: readonly Batches[], span: Span): boolean {
  const { fromUs, untilUs } = span
  const { failed, succeeded } = countRequests(batches, span)
  const lead = failed - succeeded
  if (lead > 0 && lead * lead >= MIN_DEVIATIONS * MIN_DEVIATIONS * (failed + succeeded)) return false
  if (succeeded === 0 && lengthUs(span) >= RECOVERY_US) return false
  if (lengthUs(span) >= SPARSE_OUTAGE_US && measureFailedShare(source, span)! >= CLEAR_SHARE) return false
  const sides = [
    { fromUs: fromUs - NEARBY_US, untilUs: fromUs - 1 },
    { fromUs: untilUs, untilUs: untilUs + NEARBY_US },
  ]
  return (
    failed < CLEAR_SHARE * (failed + succeeded) ||
    sides.some((side) => (measureFailedShare([batches], side) ?? 0) > NOISY_SHARE)
  )
}

function measureFailedShare(classes: readonly Batches[], span: Span): number | null {
  const counts = classes.map((batches) => countRequests(batches, span))
  const total = (kind: 'failed' | 'succeeded') => counts.reduce((sum, each) => sum + each[kind], 0)
  return errorFraction(total('succeeded'), total('failed'))
}

/** Counts the requests that were sent in the span. A batch that reaches beyond it counts in proportion. */
function countRequests(
  batches: readonly Batch[],
  { fromUs, untilUs }: Span,
): Pick<Batch, 'failed' | 'succeeded'> {
  const counts = { failed: 0, succeeded: 0 }
  const first = firstWhere(batches.length, (i) => batches[i]!.lastSentUs >= fromUs)
  for (let i = first; i < batches.length && batches[i]!.sentUs <= untilUs; i++) {
    const { sentUs, lastSentUs, failed, succeeded, answeredUs } = batches[i]!
    const share = (Math.min(lastSentUs, untilUs) - Math.max(sentUs, fromUs) + 1) / (lastSentUs - sentUs + 1)
    counts.failed += share * failed
    // A request that had to wait for the end of the span was not served in it.
    if ((answeredUs ?? untilUs) < untilUs) counts.succeeded += share * succeeded
  }
  return counts
}

function narrowScope({ operation, ...source }: OutageScope, spared: readonly OutageScope[]): OutageScope {
  const isOwn = (other: OutageScope) => isSameSource(source, other)
  return { ...(!spared.every(isOwn) && source), ...(operation && spared.some(isOwn) && { operation }) }
}

function isSameSource(a: OutageScope, b: OutageScope): boolean {
  return a.flow === b.flow && a.client === b.client
}
