// How many requests are let in, by the exact rules of those who are in use: Envoy's token bucket, the generic cell rate algorithm,
// nginx's leaky bucket, and windows that are fixed, sliding or kept as a log. Each is a function of what it remembers and of
// the time, so that it can be tried decision by decision.

import type { LimiterKind } from '../../../src/design/plan.ts'
import { MS, S } from '../../../src/kit/index.ts'

export interface LimitRule {
  readonly limiter: LimiterKind
  /** Requests a second. */
  readonly limit: number
  /** So many at once. */
  readonly burst: number
  /** A leaky bucket makes those wait that are over the rate, but for so many. None when left out. */
  readonly undelayed?: number
}

/** What a limiter remembers: numbers whose meaning depends on its kind. */
export interface Limiter {
  /** Tokens, theoretical arrival time, excess, or the count of the window. */
  value: number
  /** When that was so; -1 before the first request. */
  atUs: number
  /** Count of the window before. */
  before: number
  /** Times of those let in, for the log alone. */
  log: number[]
}

/** Refused, or let in after so many µs. */
export type Decision = number | 'refused'

export function freshLimiter(): Limiter {
  return { value: 0, atUs: -1, before: 0, log: [] }
}

export function admit(limiter: Limiter, rule: LimitRule, nowUs: number): Decision {
  return KINDS[rule.limiter](limiter, rule, nowUs)
}

type Kind = (limiter: Limiter, rule: LimitRule, nowUs: number) => Decision

const KINDS: Readonly<Record<LimiterKind, Kind>> = { bucket, gcra, leaky, fixed, sliding, log }

/** It starts full. One token comes each interval, whole, and never more than fit. */
function bucket(limiter: Limiter, { limit, burst }: LimitRule, nowUs: number): Decision {
  const everyUs = S / limit
  if (limiter.atUs < 0) Object.assign(limiter, { value: burst, atUs: nowUs })
  const fills = Math.floor((nowUs - limiter.atUs) / everyUs)
  limiter.value = Math.min(burst, limiter.value + fills)
  limiter.atUs += fills * everyUs
  if (limiter.value < 1) return 'refused'
  limiter.value--
  return 0
}

/** One number, the theoretical arrival time. A refusal changes nothing. */
function gcra(limiter: Limiter, { limit, burst }: LimitRule, nowUs: number): Decision {
  const everyUs = S / limit
  const nextUs = Math.max(limiter.value, nowUs) + everyUs
  if (nowUs < nextUs - everyUs * burst) return 'refused'
  limiter.value = nextUs
  return 0
}

/** nginx counts in thousandths of a request and whole milliseconds. What is over the rate waits; what is over the burst is refused. */
function leaky(limiter: Limiter, { limit, burst, undelayed = 0 }: LimitRule, nowUs: number): Decision {
  const ms = Math.floor(nowUs / MS)
  const isFirst = limiter.atUs < 0
  const excess = isFirst ? 0 : Math.max(0, limiter.value - Math.floor(limit * (ms - limiter.atUs)) + 1000)
  if (excess > burst * 1000) return 'refused'
  limiter.value = excess
  limiter.atUs = ms
  return Math.floor(Math.max(0, excess - undelayed * 1000) / limit) * MS
}

/** A window admits whole requests, so a fractional rate stretches it beyond one second: 0.1/s is 1 request per 10 s. */
function windowOf(limit: number): { readonly quota: number; readonly windowUs: number } {
  const quota = Math.ceil(limit)
  return { quota, windowUs: Math.floor((quota * S) / limit + 0.5) }
}

/** The count resets at each window boundary. */
function fixed(limiter: Limiter, { limit }: LimitRule, nowUs: number): Decision {
  const { quota, windowUs } = windowOf(limit)
  const window = Math.floor(nowUs / windowUs)
  if (window !== limiter.atUs) Object.assign(limiter, { value: 0, atUs: window })
  if (limiter.value >= quota) return 'refused'
  limiter.value++
  return 0
}

/** The count of the last window weighs as much as it still reaches into the sliding one. */
function sliding(limiter: Limiter, { limit }: LimitRule, nowUs: number): Decision {
  const { quota, windowUs } = windowOf(limit)
  const window = Math.floor(nowUs / windowUs)
  if (window !== limiter.atUs) {
    limiter.before = window === limiter.atUs + 1 ? limiter.value : 0
    Object.assign(limiter, { value: 0, atUs: window })
  }
  const reaches = 1 - (nowUs - window * windowUs) / windowUs
  if (limiter.before * reaches + limiter.value + 1 > quota) return 'refused'
  limiter.value++
  return 0
}

/** Every one let in during the latest window is remembered. */
function log(limiter: Limiter, { limit }: LimitRule, nowUs: number): Decision {
  const { quota, windowUs } = windowOf(limit)
  while (limiter.log.length > 0 && limiter.log[0]! <= nowUs - windowUs) limiter.log.shift()
  if (limiter.log.length >= quota) return 'refused'
  limiter.log.push(nowUs)
  return 0
}
