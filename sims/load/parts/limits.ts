// Whom a box lets in: with one limiter for all, or one for each user. A box can also count for several others, so that one limit
// holds for all of them together.

import type { BoxPlan, LimiterKind } from '../../../src/design/plan.ts'
import type { NodeId } from '../../../src/kit/index.ts'
import { admit, type Decision, freshLimiter, type Limiter, type LimitRule } from './limiter.ts'
import type { About } from './messages.ts'

export interface Limits {
  /** By whom they are for. */
  limiters: Record<string, Limiter & { readonly kind: LimiterKind }>
  /** How many were let in. */
  passed: number
  /** The latest of them: whose limit it was, by what rule, and when, by the clock of this box. */
  latest: (LimitRule & { readonly whose: string; readonly atUs: number }) | null
  /** Whose limit each request admitted at that instant fell under. A consumer admits several records in one event. */
  batch: string[]
}

/** What a gateway has counted by somebody else. */
export interface Counted extends LimitRule {
  readonly whose: string
}

export function noLimits(): Limits {
  return { limiters: {}, passed: 0, latest: null, batch: [] }
}

/** Refused, or let in after so many µs. `byClock`: whatever its rule is, it begins to count again each second. */
export function letIn(
  limits: Limits,
  whose: string,
  rule: LimitRule,
  byClock: boolean,
  nowUs: number,
): Decision {
  const kind = byClock ? 'fixed' : rule.limiter
  // One algorithm cannot read the state of another, so a switch during a run starts afresh.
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

/** Somebody else counts what comes to this box and its like. */
export function isCountedElsewhere({ calls }: BoxPlan): boolean {
  for (const box in calls) if (calls[box]!.counts) return true
  return false
}

/** Whose limit a request falls under: that of `who` counts, or that of one user there. Without a name, whoever sends it is the user. */
export function whoseLimit(who: string, { byUser }: BoxPlan, about: About | null, from: NodeId): string {
  return byUser ? `${about?.user ?? from} at ${who}` : who
}

/** What a gateway says to the box that counts for it. */
export function toCount(plan: BoxPlan, about: About | null, from: NodeId): Counted {
  const { box, limit, burst, limiter } = plan
  return { whose: whoseLimit(box, plan, about, from), limit, burst, limiter }
}

/** What is to be counted for a request; null if it is no request for that. */
export function countedIn({ whose, limit, burst, limiter }: About): Counted | null {
  return whose === undefined || limit === undefined || burst === undefined || limiter === undefined
    ? null
    : { whose, limit, burst, limiter }
}
