// Rate limits and circuit breakers in a sampled run. They see one request in many, so their counts are scaled down.

import type { CallPlan } from '../../../../src/design/plan.ts'
import type { LimitRule } from '../limits/limiter.ts'

/**
 * A small burst size is kept: at the same load, it then rejects the same share of requests. A large one keeps at least
 * this many, which absorb the random bursts that only the sample has.
 */
const MIN_BURST = 20
/** With fewer calls, chance would open the breaker. */
const MIN_BREAKER_WINDOW = 20

export function scaleBurst(burst: number, weight: number): number {
  return Math.max(Math.round(burst / weight), Math.min(burst, MIN_BURST))
}

export function scaleLimit(rule: LimitRule, weight: number): LimitRule {
  if (weight === 1) return rule
  const { limiter, limit, undelayed = 0 } = rule
  const burst = scaleBurst(rule.burst, weight)
  return { limiter, limit: limit / weight, burst, undelayed: Math.round((undelayed * burst) / rule.burst) }
}

/** Converts a leaky bucket's delay under the scaled rule, so that a full bucket delays as long as the real one. */
export function toRealDelayUs(delayUs: number, rule: LimitRule, scaled: LimitRule): number {
  return Math.round((delayUs * scaled.limit * rule.burst) / (scaled.burst * rule.limit))
}

export function scaleBreaker(plan: CallPlan, weight: number): CallPlan {
  if (weight <= 1) return plan
  const breakOf = Math.max(Math.round(plan.breakOf / weight), Math.min(plan.breakOf, MIN_BREAKER_WINDOW))
  return { ...plan, breakOf }
}
