// A server's rate limits: one limiter for all requests, or one per user. A server can also hold the counter for a limit
// that several other servers share.

import type { BoxPlan, LimiterKind } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { RequestMetadata } from '../requests/messages.ts'
import { keyWeightOf } from '../sampling/keys.ts'
import { scaleLimit } from '../sampling/limits.ts'
import { admit, type Decision, freshLimiter, type Limiter, type LimitRule } from './limiter.ts'

export interface Limits {
  /** The limiters, by limit key. */
  limiters: Record<string, Limiter & { readonly kind: LimiterKind }>
  /** The number of requests that the rate limiter has admitted. */
  passed: number
  /** The latest admission: its limit key, its rule, and its time on this server's clock. */
  latest: (LimitRule & { readonly whose: string; readonly atUs: number }) | null
  /**
   * The rate limit keys of all requests that were admitted at the same instant as `latest`. There can be several,
   * because a consumer can admit several records in one event.
   */
  batch: string[]
}

/** A gateway's request to a shared counter: the rule and the limit key (`whose`). */
export interface SharedLimitRequest extends LimitRule {
  readonly whose: string
}

export function noLimits(): Limits {
  return { limiters: {}, passed: 0, latest: null, batch: [] }
}

/**
 * Applies the rate limit for the key `whose`, and returns the delay in µs or 'refused'. With `byClock`, a fixed window
 * is used regardless of the rule.
 */
export function applyRateLimit(
  limits: Limits,
  whose: string,
  rule: LimitRule,
  byClock: boolean,
  nowUs: number,
): Decision {
  const kind = byClock ? 'fixed' : rule.limiter
  // Reset the limiter if the algorithm changed during the run, because one algorithm cannot use another's state.
  if (limits.limiters[whose]?.kind !== kind) limits.limiters[whose] = { ...freshLimiter(), kind }
  const decision = admit(limits.limiters[whose], byClock ? { ...rule, limiter: kind } : rule, nowUs)
  if (decision === 'refused') return decision
  const { limit, burst, limiter } = rule
  limits.passed++
  if (limits.latest?.atUs === nowUs) limits.batch.push(whose)
  else limits.batch = [whose]
  limits.latest = { limit, burst, limiter, whose, atUs: nowUs }
  return decision
}

/** A key's burst, as a share of its limit per second. It absorbs random bursts of traffic below the limit. */
const KEY_BURST_SHARE = 0.1

export function isKeyThrottled(
  { limiters }: Limits,
  plan: BoxPlan,
  { key, writes }: RequestMetadata,
  nowUs: number,
): boolean {
  const limit = writes ? plan.keyWriteLimit : plan.keyReadLimit
  if (!limit || key === undefined) return false
  const name = `${writes ? 'writes' : 'reads'} of key ${key}`
  limiters[name] ??= { ...freshLimiter(), kind: 'gcra' }
  const burst = Math.ceil(limit * KEY_BURST_SHARE)
  const rule = scaleLimit({ limiter: 'gcra', limit, burst }, keyWeightOf(key, plan))
  return admit(limiters[name], rule, nowUs) === 'refused'
}

/** True if this component's rate limit is counted in a shared store. */
export function isCountedElsewhere({ calls }: BoxPlan): boolean {
  for (const box in calls) if (calls[box]!.counts) return true
  return false
}

/**
 * Returns the rate limit key for a request: `who`, or "<user> at <who>" if limits are per user. If the request does not
 * specify a user, the sender counts as the user.
 */
export function limitKeyOf(
  who: string,
  { byUser }: BoxPlan,
  about: RequestMetadata | null,
  from: NodeId,
): string {
  return byUser ? `${about?.user ?? from} at ${who}` : who
}

export function buildSharedLimitRequest(
  plan: BoxPlan,
  about: RequestMetadata | null,
  from: NodeId,
): SharedLimitRequest {
  const { limit, burst, limiter } = scaleLimit(plan, limitWeightOf(plan, about))
  return { whose: limitKeyOf(plan.box, plan, about, from), limit, burst, limiter }
}

/** The number of real requests that count against a limit of the whole component, for each simulated one. */
export function limitWeightOf({ byUser, sample = 1 }: BoxPlan, about: RequestMetadata | null): number {
  return byUser ? (about?.tags?.userWeight ?? sample) : sample
}

/**
 * Extracts the limit key and rule from a request to a shared rate limit counter. Returns null for any other request.
 */
export function sharedLimitRequestOf({
  whose,
  limit,
  burst,
  limiter,
}: RequestMetadata): SharedLimitRequest | null {
  return whose === undefined || limit === undefined || burst === undefined || limiter === undefined
    ? null
    : { whose, limit, burst, limiter }
}
