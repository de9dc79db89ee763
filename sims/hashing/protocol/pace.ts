// A constant-size rate counter. It stores two counts: events in the current quarter second, and events in the previous
// one.

export interface Pace {
  readonly quarter: number
  readonly count: number
  readonly before: number
}

const QUARTER_US = 250_000

export const STILL: Pace = Object.freeze({ quarter: 0, count: 0, before: 0 })

export function counted(pace: Pace, nowUs: number): Pace {
  const quarter = quarterOf(nowUs)
  if (pace.quarter === quarter) return { ...pace, count: pace.count + 1 }
  return { quarter, count: 1, before: lastQuarter(pace, nowUs) }
}

/** The number of events in the previous quarter second. */
export function lastQuarter(pace: Pace, nowUs: number): number {
  const behind = quarterOf(nowUs) - pace.quarter
  if (behind === 0) return pace.before
  return behind === 1 ? pace.count : 0
}

/** The number of events in the current and the previous quarter second. */
export function lately(pace: Pace, nowUs: number): number {
  return lastQuarter(pace, nowUs) + (pace.quarter === quarterOf(nowUs) ? pace.count : 0)
}

/** The number of requests that a node served recently. 0 if it is down, because a crash clears its memory. */
export function servedLately(memory: { readonly servedPace: Pace } | null, nowUs: number): number {
  return memory === null ? 0 : lately(memory.servedPace, nowUs)
}

/** The rate over the current and the previous quarter second. Null at time 0. */
export function perSecond(pace: Pace, nowUs: number): number | null {
  const sinceUs = Math.max(0, (quarterOf(nowUs) - 1) * QUARTER_US)
  return nowUs === sinceUs ? null : (lately(pace, nowUs) * 1_000_000) / (nowUs - sinceUs)
}

function quarterOf(us: number): number {
  return Math.floor(us / QUARTER_US)
}
