// Opens and closes the single attempts of a call, including hedged ones, and decides when a call fails fast.

import { watchProducers } from '../kafka/producer.ts'
import type { FailureReason } from '../requests/messages.ts'
import { trackHolding } from '../sampling/holding.ts'
import { joinPool, startPoolCrowd } from '../sampling/pool.ts'
import { crowdWeightOf } from '../sampling/weight.ts'
import type { Job } from '../servers/jobs.ts'
import { type CallAttempt, closeAttempt, findAttempt, isFull, openAttempt } from './attempts.ts'
import { releaseProbe, tryAcquirePermit } from './breaker.ts'
import { breakerOf } from './callOutcome.ts'
import { type Call, type LoadCtx, MILLITOKENS_PER_TOKEN } from './callState.ts'
import { choose } from './choose.ts'
import { watchCalls } from './driver.ts'
import { type Hop, hopsOf } from './hops.ts'
import { recordResend } from './resends.ts'
import { targetsOf } from './targets.ts'
import { type CallerMemory, hopOf, transmit } from './transmit.ts'

/** Sends an attempt and returns its call number, which the reply carries back. */
export function send(
  memory: CallerMemory,
  index: number,
  at: number,
  number: number,
  server: number,
  ctx: LoadCtx,
  repeat: 'again' | 'hedges' = 'again',
): number {
  const job = memory.jobs.list[at]!
  const plan = hopsOf(job, ctx)[index]!
  const call = memory.calls[plan.call]!
  const nowUs = ctx.now()
  if (call.first < 0) ctx.setTimer(call.timeout, plan.timeoutUs)
  const dueUs = nowUs + plan.timeoutUs
  const attempt = openAttempt(memory.tries, call, {
    call: plan.call,
    hop: index,
    job: at,
    number,
    server,
    sentUs: nowUs,
    dueUs,
  })
  call.active++
  if (call.crowd !== undefined) trackHolding(call.crowd.connections, call.active, nowUs)
  call.asked++
  if (number > 1) {
    call.again++
    ctx.note(repeat, job.n, plan.to[server]!, number)
  }
  transmit(memory, attempt, ctx)
  if (call.driver !== null) watchCalls(call, plan, ctx)
  if (call.producers !== null) watchProducers(call, plan, ctx)
  return attempt.c
}

/**
 * Sends a hedged request to another server if the call is still open. The first reply wins. Hedged requests count
 * against the retry budget.
 */
export function hedge(memory: CallerMemory, c: number, ctx: LoadCtx): void {
  const one = findAttempt(memory.tries, c)
  if (one === null) return
  const call = memory.calls[one.call]!
  const plan = hopOf(memory, one, ctx)
  const targets = targetsOf(call, plan, memory.jobs.list[one.job]!, ctx)
  const others = { ...targets, usable: targets.usable.filter((server) => server !== one.server) }
  const server = choose(others, plan.choose, memory.jobs.list[one.job]!.size, ctx)
  const isFree = plan.isUnbudgeted || ctx.broken.retriesFreely === true
  if (
    (!isFree && call.tokens < MILLITOKENS_PER_TOKEN) ||
    failFastReason(memory, memory.jobs.list[one.job]!, plan, server, ctx) !== ''
  )
    return
  if (!isFree) call.tokens -= MILLITOKENS_PER_TOKEN
  recordResend(memory.tries.resends, memory.jobs.list[one.job]!, call.box, 'hedge', ctx)
  one.twin = send(memory, one.hop, one.job, one.number + 1, server, ctx, 'hedges')
  findAttempt(memory.tries, one.twin)!.twin = c
}

/**
 * Handles the end of one attempt in a hedged pair. If this attempt succeeded, the other one is canceled. Returns true
 * if this attempt failed and the job must still wait for the other one.
 */
export function waitsForTwin(
  memory: CallerMemory,
  call: Call,
  { twin }: CallAttempt,
  isFailure: boolean,
  ctx: LoadCtx,
): boolean {
  const other = findAttempt(memory.tries, twin)
  if (other === null) return false
  other.twin = -1
  if (isFailure) return true
  discardAttempt(memory, call, other, ctx)
  releaseProbe(breakerOf(call, other.server), other.sentUs)
  return false
}

export function discardAttempt(memory: CallerMemory, call: Call, one: CallAttempt, ctx: LoadCtx): void {
  closeAttempt(memory.tries, call, one)
  call.active--
  if (call.crowd !== undefined) trackHolding(call.crowd.connections, call.active, ctx.now())
  call.servers[one.server]!.active--
  resetTimeoutTimer(memory, call, ctx.now(), ctx)
}

export function failFastReason(
  memory: CallerMemory,
  job: Job,
  plan: Hop,
  server: number,
  ctx: LoadCtx,
): FailureReason {
  const call = memory.calls[plan.call]!
  if (server < 0) return 'nobody'
  if (plan.pool > 0 && isPoolFull(memory, job, plan, ctx)) return 'pool'
  if (isFull(memory.tries)) return 'pool'
  if (plan.breakAt === 0) return ''
  const breaker = breakerOf(call, server)
  const before = breaker.state
  const isLet = tryAcquirePermit(breaker, plan, ctx.now(), ctx.broken.opensWide === true)
  if (breaker.state !== before) ctx.note('breaker', call.box, breaker.state)
  return isLet ? '' : 'open'
}

function isPoolFull(memory: CallerMemory, job: Job, plan: Hop, ctx: LoadCtx): boolean {
  const call = memory.calls[plan.call]!
  const weight = crowdWeightOf(ctx, memory)
  if (weight !== 1)
    call.crowd ??= startPoolCrowd(call.asked === 0 ? memory.tries.bootUs : ctx.now(), ctx.now())
  if (call.crowd !== undefined) return !joinPool(call.crowd, job, plan.pool, weight, ctx)
  return call.active >= plan.pool && ctx.broken.onePool !== true
}

/** Sets the timeout timer to the earliest deadline among the open attempts. */
export function resetTimeoutTimer({ tries }: CallerMemory, call: Call, nowUs: number, ctx: LoadCtx): void {
  const first = call.first < 0 ? null : tries.list[call.first]!
  if (first === null) ctx.clearTimer(call.timeout)
  else ctx.setTimer(call.timeout, Math.max(0, first.dueUs - nowUs))
}
