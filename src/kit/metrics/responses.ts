// Response time metrics that avoid survivorship bias. A pending request is included using the time it has waited so
// far, and a failed request is ranked as slower than every answered request.

import type { Operation } from '../../engine/observer.ts'
import { errorFraction, groupByStatus, type IsAnswer } from '../outcome/requests.ts'
import { count, duration, type Metric, share } from './metric.ts'

/** The durations of a set of operations, grouped by outcome. Each list is in µs, in ascending order. */
export interface ResponseTimes {
  readonly tookUs: readonly number[]
  readonly waitingUs: readonly number[]
  readonly failedUs: readonly number[]
}

export function responseTimesOf(
  operations: readonly Operation[],
  nowUs: number,
  isAnswer?: IsAnswer,
): ResponseTimes {
  const groups = groupByStatus(operations, isAnswer)
  const sortedWaitsUs = (group: readonly Operation[]) =>
    group.map(({ invokedUs, completedUs }) => (completedUs ?? nowUs) - invokedUs).sort((a, b) => a - b)
  return {
    tookUs: sortedWaitsUs(groups.answered),
    waitingUs: sortedWaitsUs(groups.pending),
    failedUs: sortedWaitsUs(groups.failed),
  }
}

export function answeredMetric(title: string, { tookUs, waitingUs, failedUs }: ResponseTimes): Metric {
  return count(title, tookUs.length, tookUs.length + waitingUs.length + failedUs.length)
}

export function errorRate({ tookUs, failedUs }: ResponseTimes): Metric {
  return { ...share('error rate', errorFraction(tookUs.length, failedUs.length)), kind: 'errors' }
}

/** The longest duration of any operation, whether answered, failed or still pending. */
export function maxLatency(title: string, { tookUs, waitingUs, failedUs }: ResponseTimes): Metric {
  const overUs = Math.max(tookUs.at(-1) ?? -1, failedUs.at(-1) ?? -1)
  const openUs = waitingUs.at(-1) ?? -1
  if (openUs > overUs) return pendingDuration(title, openUs)
  return duration(title, overUs < 0 ? null : overUs)
}

export function longestWait({ waitingUs }: ResponseTimes): Metric {
  const us = waitingUs.at(-1)
  return us === undefined
    ? { ...duration('waiting now', null), none: 'nobody' }
    : pendingDuration('waiting now', us)
}

/**
 * Returns the nearest-rank latency percentile, with `at` from 0 to 1. A pending operation is included only if it has
 * already waited longer than the resulting percentile.
 */
export function latencyPercentile(title: string, at: number, times: ResponseTimes): Metric {
  return { ...measurePercentile(title, at, times), ...(at === 0.99 && { kind: 'p99' }) }
}

function measurePercentile(
  title: string,
  at: number,
  { tookUs, waitingUs, failedUs }: ResponseTimes,
): Metric {
  const over = tookUs.length + failedUs.length
  if (over + waitingUs.length === 0) return duration(title, null)
  let late = waitingUs.length
  for (const [i, us] of tookUs.entries()) {
    while (late > 0 && waitingUs.at(-late)! <= us) late--
    if (i + 1 >= at * (over + late)) return duration(title, us)
  }
  const shortestUs = tookUs.at(-1) ?? failedUs[0] ?? -1
  const open = waitingUs.filter((us) => us > shortestUs)
  const openUs = open[Math.ceil(at * (over + open.length)) - tookUs.length - 1]
  return openUs === undefined ? { ...duration(title, null), none: 'failed' } : pendingDuration(title, openUs)
}

function pendingDuration(title: string, us: number): Metric {
  return { ...duration(title, us), isSoFar: true }
}
