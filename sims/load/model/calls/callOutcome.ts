// Updates the retry budget, the circuit breaker and outlier ejection when a call ends.

import type { CallPlan } from '../../../../src/design/plan.ts'
import { scaleBreaker } from '../sampling/limits.ts'
import { crowdWeightOf } from '../sampling/weight.ts'
import { type Breaker, recordBreakerOutcome } from './breaker.ts'
import {
  type Call,
  type LoadCtx,
  MAX_TOKENS,
  MILLITOKENS_PER_TOKEN,
  refreshUsableServers,
} from './callState.ts'
import { recordOutlierResult } from './health.ts'

export function breakerOf({ breakers }: Call, server: number): Breaker {
  return breakers[server] ?? breakers[0]!
}

export function recordCallOutcome(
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
    const earned = Math.round(plan.budget * MILLITOKENS_PER_TOKEN)
    call.good++
    call.earned += earned
    call.tokens = Math.min(MAX_TOKENS * MILLITOKENS_PER_TOKEN, call.tokens + earned)
  }
  if (plan.breakAt > 0) {
    const scaled = scaleBreaker(plan, crowdWeightOf(ctx, null))
    const state = recordBreakerOutcome(breakerOf(call, server), scaled, isFailure, nowUs)
    if (state !== null) ctx.note('breaker', call.box, state)
  }
}

export function recordServerOutcome(
  call: Call,
  plan: CallPlan,
  server: number,
  isFailure: boolean,
  ctx: LoadCtx,
): void {
  const nowUs = ctx.now()
  if (recordOutlierResult(call.servers, server, plan, isFailure, nowUs)) {
    ctx.note('ejected', plan.to[server]!, plan.ejectAfter, call.servers[server]!.outUntilUs - nowUs)
    refreshUsableServers(call, plan, ctx)
  }
}
