// Updates the retry budget, the circuit breaker and outlier ejection when a call ends.

import type { CallPlan } from '../../../../src/design/plan.ts'
import { type Breaker, judge } from './breaker.ts'
import { ended } from './health.ts'
import { A_TOKEN, type Call, type LoadCtx, MAX_TOKENS, refresh } from './known.ts'

export function breakerOf({ breakers }: Call, server: number): Breaker {
  return breakers[server] ?? breakers[0]!
}

export function learn(
  call: Call,
  plan: CallPlan,
  server: number,
  isFailure: boolean,
  nowUs: number,
  ctx: LoadCtx,
): void {
  if (isFailure) {
    call.bad++
    call.servers[server]!.bad++
  } else {
    const earned = Math.round(plan.budget * A_TOKEN)
    call.good++
    call.earned += earned
    call.tokens = Math.min(MAX_TOKENS * A_TOKEN, call.tokens + earned)
  }
  if (plan.breakAt > 0) {
    const state = judge(breakerOf(call, server), plan, isFailure, nowUs)
    if (state !== null) ctx.note('breaker', call.box, state)
  }
  if (plan.ejectAfter > 0 && ended(call.servers, server, plan, isFailure, nowUs)) {
    ctx.note('ejected', plan.to[server]!, plan.ejectAfter, call.servers[server]!.outUntilUs - nowUs)
    refresh(call, plan, ctx)
  }
}
