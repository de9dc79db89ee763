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
}

/** A shorter burst is more likely one sampled request and its consequences than a change in all of the traffic. */
const MIN_CHANGE_US = 250 * MS
const REMEMBERED_REQUESTS = 8

const isLasting = ({ spanUs }: Tally): boolean => spanUs >= MIN_CHANGE_US

export function noArrivals(sinceUs: number): Arrivals {
  return { rate: freshRate(), atUs: sinceUs, latest: [] }
}

export function awaitArrivals(arrivals: Arrivals, nowUs: number): void {
  addSpan(arrivals.rate, nowUs - arrivals.atUs)
  arrivals.atUs = nowUs
  followChange(arrivals.rate, isLasting)
}

/** `attempt` makes retries count as events of their own, so that a retry storm is noticed. */
export function countArrival({ rate, latest }: Arrivals, request: number, attempt: number): void {
  const id = request + 1 / (attempt + 1)
  if (!latest.includes(id)) {
    addEvent(rate)
    if (latest.push(id) > REMEMBERED_REQUESTS) latest.shift()
  }
  addAmount(rate)
}

export function arrivalsPerUs({ rate }: Arrivals): number {
  return (confidenceOf(rate) * rate.amount) / Math.max(MIN_CHANGE_US, rate.spanUs)
}
