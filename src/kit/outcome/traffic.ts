// Request counts, latencies and outages, computed from a complete client history.

import type { Operation } from '../../engine/observer.ts'
import { percentile } from '../metrics/metric.ts'
import { type Incident, type Incidents, incidentsAt } from './findings.ts'
import type { Batch, RequestClass } from './outages.ts'
import { groupByStatus, type IsAnswer, isDeclinedLocally, isUnknownWrite } from './requests.ts'
import { MIN_SILENCE_US, NO_SPAN, type Outages, type Silence, type Span, STALL_MARGIN_US } from './stalls.ts'

export interface Traffic extends Outages {
  readonly succeeded: number
  readonly declined: number
  readonly pending: number
  readonly errors: Incidents
  /** The errors that may have taken effect. */
  readonly unknown?: number
  /** Pending requests that have already waited longer than the client timeout. */
  readonly overdue: Incidents
  /** Requests that were answered, but only after the client timeout. */
  readonly slow: Incidents
  /** The times at which every client whose request had failed or been late was served again. */
  readonly recoveriesUs: readonly number[]
  readonly classes: readonly RequestClass[]
  readonly p50Us: number | null
  readonly p99Us: number | null
}

/** Every request is counted, but waits are measured only in `timed`. */
export function measureTraffic(
  history: readonly Operation[],
  nowUs: number,
  timeoutUs: number,
  isAnswer?: IsAnswer,
  timed = history,
): Traffic {
  const endUs = ({ completedUs, abandonedUs }: Operation) => completedUs ?? abandonedUs ?? nowUs
  const waitUs = (operation: Operation) => endUs(operation) - operation.invokedUs
  const isLate = (operation: Operation) => waitUs(operation) > timeoutUs
  const isOk = ({ outcome }: Operation) => outcome === 'ok'
  const all = groupByStatus(history, isAnswer)
  const { pending, answered, failed: errors } = all
  const waits = timed === history ? all : groupByStatus(timed, isAnswer)
  const succeeded = answered.filter(isOk).length
  const latenciesUs = waits.answered.filter(isOk).map(waitUs)
  const [overdue, slow] = [waits.pending.filter(isLate), waits.answered.filter(isLate)]
  const harmed = [...waits.failed, ...overdue, ...slow]
  const spanOf = (each: Operation) => ({ fromUs: each.invokedUs, untilUs: endUs(each) })
  const served = answered.filter((each) => !isDeclinedLocally(each))
  const answersUs = [...new Float64Array(served.map(endUs)).sort()]
  const harmedSet = new Set(harmed)
  const outage =
    harmed.length === 0 ? NO_SPAN : findLongestBlackout(harmed.map(spanOf), timed.map(spanOf), answersUs)
  return {
    succeeded,
    declined: answered.length - succeeded,
    pending: pending.length,
    errors: incidentsAt(errors.map(completionOf)),
    unknown: errors.filter(isUnknownWrite).length,
    overdue: incidentsAt(
      overdue.map((each) => ({ ...invocationOf(each), dueUs: each.invokedUs + timeoutUs })),
    ),
    slow: incidentsAt(slow.map((each) => ({ ...completionOf(each), dueUs: each.invokedUs + timeoutUs }))),
    recoveriesUs: findRecoveries(harmed, served, timeoutUs),
    longestOutageUs: outage.untilUs - outage.fromUs,
    outageFromUs: outage.fromUs,
    silences: findSilences(timed, [...answersUs, nowUs], endUs, timeoutUs, harmedSet),
    classes: harmed.length === 0 ? [] : listClasses(timed, harmedSet, endUs),
    p50Us: percentile(latenciesUs, 0.5),
    p99Us: percentile(latenciesUs, 0.99),
  }
}

export function completionOf({ id, completedRow, completedUs }: Operation): Incident {
  return { row: completedRow!, atUs: completedUs!, operation: id }
}

function invocationOf({ id, invokedRow, invokedUs }: Operation): Incident {
  return { row: invokedRow, atUs: invokedUs, operation: id }
}

function listClasses(
  history: readonly Operation[],
  harmed: ReadonlySet<Operation>,
  endUs: (operation: Operation) => number,
): RequestClass[] {
  const toBatch = (each: Operation): Batch => {
    const { invokedUs, completedUs, abandonedUs } = each
    const isFailed = harmed.has(each)
    const isServed = !isFailed && completedUs !== null && !isDeclinedLocally(each)
    return {
      sentUs: invokedUs,
      lastSentUs: invokedUs,
      succeeded: Number(isServed),
      failed: Number(isFailed),
      pending: Number(!isFailed && (completedUs ?? abandonedUs) === undefined),
      failures: isFailed ? { fromUs: invokedUs, untilUs: endUs(each) } : null,
      answeredUs: isServed ? completedUs : null,
    }
  }
  return (['read', 'write'] as const).map((operation) => ({
    scope: { operation },
    batches: history.filter(({ f }) => (f === 'read') === (operation === 'read')).map(toBatch),
  }))
}

function findRecoveries(
  harmed: readonly Operation[],
  served: readonly Operation[],
  timeoutUs: number,
): number[] {
  if (harmed.length === 0) return []
  const changes = [
    ...harmed.map(({ client, invokedUs, completedUs }) => ({
      client,
      atUs: Math.min(invokedUs + timeoutUs, completedUs ?? Number.POSITIVE_INFINITY),
      isHarm: true,
    })),
    ...served.map(({ client, completedUs }) => ({ client, atUs: completedUs!, isHarm: false })),
  ].sort((a, b) => a.atUs - b.atUs)
  const affected = new Set<string>()
  const timesUs: number[] = []
  for (const { client, atUs, isHarm } of changes)
    if (isHarm) affected.add(client)
    else if (affected.delete(client) && affected.size === 0) timesUs.push(atUs)
  return timesUs
}

/**
 * Returns the longest time without any answer. It lies between two consecutive successful replies. It runs from
 * the start of the first failed or late request to the end of the last such request, or of any request that was
 * waiting by then. Idle time before and after does not count. `all` must be ordered by start time.
 */
function findLongestBlackout(waits: Span[], all: readonly Span[], answersUs: readonly number[]): Span {
  waits.sort((a, b) => a.fromUs - b.fromUs)
  let longest = NO_SPAN
  let [previousUs, waitedUntilUs, next, busyUntilUs, started] = [0, 0, 0, 0, 0]
  for (const answerUs of [...answersUs, Number.MAX_SAFE_INTEGER]) {
    const fromUs = waitedUntilUs > previousUs ? previousUs : waits[next]?.fromUs
    if (fromUs === undefined) break
    for (; next < waits.length && waits[next]!.fromUs < answerUs; next++)
      waitedUntilUs = Math.max(waitedUntilUs, waits[next]!.untilUs)
    for (; started < all.length && all[started]!.fromUs < waitedUntilUs; started++)
      busyUntilUs = Math.max(busyUntilUs, all[started]!.untilUs)
    const untilUs = Math.min(Math.max(waitedUntilUs, busyUntilUs), answerUs)
    if (untilUs - fromUs > longest.untilUs - longest.fromUs) longest = { fromUs, untilUs }
    previousUs = answerUs
  }
  return longest
}

/**
 * Returns the intervals in which a request was pending but no client received a reply. Each interval ends at one of
 * `timesUs`, which must be in ascending order.
 */
function findSilences(
  history: readonly Operation[],
  timesUs: readonly number[],
  endUs: (operation: Operation) => number,
  timeoutUs: number,
  harmed: ReadonlySet<Operation>,
): Silence[] {
  const silences: Silence[] = []
  let oldest = 0
  const isOtherHarm = (untilUs: number) => {
    for (let i = oldest; i < history.length && history[i]!.invokedUs <= untilUs - STALL_MARGIN_US; i++)
      if (endUs(history[i]!) >= untilUs && !harmed.has(history[i]!)) return false
    return true
  }
  for (const [i, untilUs] of timesUs.entries()) {
    const answeredUs = timesUs[i - 1] ?? 0
    let failingUs = untilUs
    for (; oldest < history.length && endUs(history[oldest]!) < untilUs; oldest++) {
      const ended = history[oldest]!
      if (harmed.has(ended) && endUs(ended) > answeredUs) failingUs = Math.min(failingUs, ended.invokedUs)
    }
    if (oldest === history.length) break
    const request = invocationOf(history[oldest]!)
    const { atUs } = request
    const fromUs = Math.max(atUs, answeredUs)
    const outageFromUs = Math.max(Math.min(atUs, failingUs), answeredUs)
    if (untilUs - fromUs >= MIN_SILENCE_US && untilUs - atUs <= timeoutUs)
      silences.push({
        fromUs,
        outageFromUs,
        untilUs,
        request,
        isOtherHarm: isOtherHarm(untilUs),
      })
  }
  return silences
}
