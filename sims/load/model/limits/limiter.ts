// Rate limiting algorithms that follow real implementations exactly: Envoy's token bucket, the generic cell rate
// algorithm (GCRA), nginx's leaky bucket, fixed window, sliding window and sliding log. Each depends only on its state
// and the time, so it can be tested one decision at a time.

import type { LimiterKind } from '../../../../src/design/plan.ts'
import { MS } from '../../../../src/kit/index.ts'
import { S } from '../../../../src/kit/util/time.ts'

export interface LimitRule {
  readonly limiter: LimiterKind
  /** Requests per second. */
  readonly limit: number
  /** The maximum burst size, in requests. */
  readonly burst: number
  /** For a leaky bucket, the number of excess requests that pass without delay. Defaults to 0. */
  readonly undelayed?: number
}

/** A limiter's state. The meaning of each field depends on the algorithm. */
export interface Limiter {
  /**
   * Depending on the algorithm: the token count, the theoretical arrival time, the number of excess requests, or the
   * current window's count.
   */
  value: number
  /** The time or window index at which `value` was last updated, or -1 before the first request. */
  atUs: number
  /** The previous window's count. */
  before: number
  /** The times of admitted requests. Used only by the sliding log. */
  log: number[]
}

/** The delay in µs after which a request is admitted, or 'refused'. */
export type Decision = number | 'refused'

export function freshLimiter(): Limiter {
  return { value: 0, atUs: -1, before: 0, log: [] }
}

export function admit(limiter: Limiter, rule: LimitRule, nowUs: number): Decision {
  return KINDS[rule.limiter](limiter, rule, nowUs)
}

type Kind = (limiter: Limiter, rule: LimitRule, nowUs: number) => Decision

const KINDS: Readonly<Record<LimiterKind, Kind>> = { bucket, gcra, leaky, fixed, sliding, log }

/** The bucket starts full and gains one whole token per interval, up to the burst size. */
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

/** GCRA stores only the theoretical arrival time, which does not change when a request is rejected. */
function gcra(limiter: Limiter, { limit, burst }: LimitRule, nowUs: number): Decision {
  const everyUs = S / limit
  const nextUs = Math.max(limiter.value, nowUs) + everyUs
  if (nowUs < nextUs - everyUs * burst) return 'refused'
  limiter.value = nextUs
  return 0
}

/**
 * A leaky bucket limiter, as in nginx, which counts in thousandths of a request and in whole milliseconds. Requests
 * over the rate are delayed, and requests over the burst size are rejected.
 */
function leaky(limiter: Limiter, { limit, burst, undelayed = 0 }: LimitRule, nowUs: number): Decision {
  const ms = Math.floor(nowUs / MS)
  const isFirst = limiter.atUs < 0
  const excess = isFirst ? 0 : Math.max(0, limiter.value - Math.floor(limit * (ms - limiter.atUs)) + 1000)
  if (excess > burst * 1000) return 'refused'
  limiter.value = excess
  limiter.atUs = ms
  return Math.floor(Math.max(0, excess - undelayed * 1000) / limit) * MS
}

/**
 * A window admits a whole number of requests, so a fractional rate makes the window longer than one second. For
 * example, 0.1/s is 1 request per 10 s.
 */
export function windowOf(limit: number): { readonly quota: number; readonly windowUs: number } {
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

/**
 * Sliding window counter: the previous fixed window's count is weighted by the fraction of that window that overlaps
 * the sliding window. Under constant overload, it admits up to one request fewer per window than the limit.
 */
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

/** Sliding window log: stores the time of every request admitted during the last window. */
function log(limiter: Limiter, { limit }: LimitRule, nowUs: number): Decision {
  const { quota, windowUs } = windowOf(limit)
  while (limiter.log.length > 0 && limiter.log[0]! <= nowUs - windowUs) limiter.log.shift()
  if (limiter.log.length >= quota) return 'refused'
  limiter.log.push(nowUs)
  return 0
}
