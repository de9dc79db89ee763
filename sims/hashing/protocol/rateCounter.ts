// A constant-size rate counter. It stores two counts: events in the current quarter second, and events in the previous
// one.

export interface RateCounter {
  readonly quarter: number
  readonly count: number
  readonly before: number
}

const QUARTER_US = 250_000

export const EMPTY_RATE_COUNTER: RateCounter = Object.freeze({ quarter: 0, count: 0, before: 0 })

export function incrementRate(pace: RateCounter, nowUs: number): RateCounter {
  const quarter = quarterOf(nowUs)
  if (pace.quarter === quarter) return { ...pace, count: pace.count + 1 }
  return { quarter, count: 1, before: previousQuarterCount(pace, nowUs) }
}

export function previousQuarterCount(pace: RateCounter, nowUs: number): number {
  const behind = quarterOf(nowUs) - pace.quarter
  if (behind === 0) return pace.before
  return behind === 1 ? pace.count : 0
}

/** The number of events in the current and the previous quarter second. */
export function recentCountOf(pace: RateCounter, nowUs: number): number {
  return previousQuarterCount(pace, nowUs) + (pace.quarter === quarterOf(nowUs) ? pace.count : 0)
}

/**
 * The number of requests that a node served recently. Returns 0 if the node is down, because a crash clears its memory.
 */
export function recentlyServedCount(
  memory: { readonly servedPace: RateCounter } | null,
  nowUs: number,
): number {
  return memory === null ? 0 : recentCountOf(memory.servedPace, nowUs)
}

/** The rate over the current and the previous quarter second. Null at time 0. */
export function perSecond(pace: RateCounter, nowUs: number): number | null {
  const sinceUs = Math.max(0, (quarterOf(nowUs) - 1) * QUARTER_US)
  return nowUs === sinceUs ? null : (recentCountOf(pace, nowUs) * 1_000_000) / (nowUs - sinceUs)
}

function quarterOf(us: number): number {
  return Math.floor(us / QUARTER_US)
}
