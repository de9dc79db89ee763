// Measures how often sampled requests arrive somewhere.

import { MS } from '../../../../src/kit/index.ts'
import {
  addAmount,
  addEvent,
  addSpan,
  confidenceOf,
  followChange,
  freshRate,
  type Rate,
  type Tally,
} from './rate.ts'

export interface Arrivals {
  readonly rate: Rate
  atUs: number
  /** Identifies the latest requests, whose further calls are no evidence that the rate has changed. */
  readonly latest: number[]
  /** The latest arrival, and fading sums of 1, the gaps between arrivals, and their squares. */
  readonly gaps: { lastUs: number; count: number; sumUs: number; squaresUs2: number }
}

/** A shorter burst is more likely one sampled request and its consequences than a change in all of the traffic. */
const MIN_CHANGE_US = 250 * MS
const REMEMBERED_REQUESTS = 8
const GAP_FADING = 1 - 1 / 128
const MIN_GAPS = 16
/** Random arrivals measure more than this nearly always. */
const MAX_REGULAR_VARIABILITY = 0.6

const isLasting = ({ spanUs }: Tally): boolean => spanUs >= MIN_CHANGE_US

export function noArrivals(sinceUs: number): Arrivals {
  return {
    rate: freshRate(),
    atUs: sinceUs,
    latest: [],
    gaps: { lastUs: sinceUs, count: 0, sumUs: 0, squaresUs2: 0 },
  }
}

export function awaitArrivals(arrivals: Arrivals, nowUs: number): void {
  addSpan(arrivals.rate, nowUs - arrivals.atUs)
  arrivals.atUs = nowUs
  followChange(arrivals.rate, isLasting, variabilityOf(arrivals))
}

/** `attempt` makes retries count as events of their own, so that a retry storm is noticed. */
export function countArrival({ rate, latest, gaps, atUs }: Arrivals, request: number, attempt: number): void {
  const id = request + 1 / (attempt + 1)
  if (!latest.includes(id)) {
    addEvent(rate)
    if (latest.push(id) > REMEMBERED_REQUESTS) latest.shift()
  }
  addAmount(rate)
  const gapUs = atUs - gaps.lastUs
  gaps.lastUs = atUs
  gaps.count = gaps.count * GAP_FADING + 1
  gaps.sumUs = gaps.sumUs * GAP_FADING + gapUs
  gaps.squaresUs2 = gaps.squaresUs2 * GAP_FADING + gapUs * gapUs
}

/** The gaps' squared coefficient of variation: 1 for random arrivals, and near 0 behind a round-robin balancer. */
export function variabilityOf({ gaps: { count, sumUs, squaresUs2 } }: Arrivals): number {
  const variability = (count * squaresUs2) / (sumUs * sumUs) - 1
  return count >= MIN_GAPS && variability < MAX_REGULAR_VARIABILITY ? Math.max(0, variability) : 1
}

export function arrivalsPerUs({ rate }: Arrivals): number {
  return (confidenceOf(rate) * rate.amount) / Math.max(MIN_CHANGE_US, rate.spanUs)
}
