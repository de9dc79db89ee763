// What a box knows of another one that it asks, and how it keeps that up to date: health checks, those who were taken out, and
// options that change while it runs.

import type { CallPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Alive } from '../../parts/messages.ts'
import type { Ctx, Timer } from '../../system.ts'
import type { Ready } from '../scaler/messages.ts'
import { type Breaker, freshBreaker } from './breaker.ts'
import { checked, freshHealth, type Health, sweep, usableOf } from './health.ts'
import { type Driver, freshDriver } from './roles.ts'
import type { Ends } from './tries.ts'

/** What stores have on disk: by key, how often it was written. */
export type Versions = Readonly<Record<string, number>>

export type LoadCtx = Ctx<Versions>

/** What a box knows of another one that it asks. */
export interface Call extends Ends {
  readonly box: string
  readonly timeout: Timer
  servers: Health[]
  /** Indices of those who may be asked. */
  usable: number[]
  turn: number
  /** Thousandths of retries that have been earned. */
  tokens: number
  /** The same, without what was spent or did not fit. */
  earned: number
  breakers: Breaker[]
  /** Time between two health checks; 0 while there are none. */
  checkUs: number
  round: number
  /** Whoever was taken out for errors is looked after. */
  isSwept: boolean
  active: number
  /** Null unless the callee's servers have roles. */
  driver: Driver | null
  // Running totals: tries, those of them that were not the first, and how they ended.
  asked: number
  again: number
  good: number
  bad: number
}

/** Retries that are saved up at most, and at the start. */
export const MAX_TOKENS = 10
export const A_TOKEN = 1000
/** Envoy looks for those whose time is over this often. */
const SWEEP_US = 10_000_000

export type Plans = Readonly<Record<string, CallPlan>>

export function plansOf(ctx: LoadCtx): Plans {
  return ctx.plan.calls as unknown as Plans
}

export function callsOf(ctx: LoadCtx): Call[] {
  return Object.entries(plansOf(ctx)).map(([box, plan]) => {
    const call = freshCall(box, plan)
    watch(call, plan, ctx)
    return call
  })
}

function freshCall(box: string, plan: CallPlan): Call {
  const servers = plan.to.map((id, i) =>
    freshHealth(i >= (plan.on ?? plan.to.length) || plan.off?.includes(id) === true),
  )
  return {
    box,
    timeout: `timeout ${box}`,
    first: -1,
    last: -1,
    servers,
    usable: preferLocal(
      servers.flatMap(({ isOff }, i) => (isOff ? [] : [i])),
      plan,
    ),
    turn: 0,
    tokens: MAX_TOKENS * A_TOKEN,
    earned: 0,
    breakers: breakersOf(plan),
    checkUs: 0,
    round: 0,
    isSwept: false,
    active: 0,
    driver: plan.groups === undefined ? null : freshDriver(plan),
    asked: 0,
    again: 0,
    good: 0,
    bad: 0,
  }
}

function breakersOf({ to, breakEach }: CallPlan): Breaker[] {
  return (breakEach ? to : [null]).map(freshBreaker)
}

/** Options have changed while the box runs. */
export function adaptCalls(calls: readonly Call[], ctx: LoadCtx): void {
  for (const call of calls) {
    const plan = plansOf(ctx)[call.box]!
    const breakers = breakersOf(plan)
    if (breakers.length !== call.breakers.length) call.breakers = breakers
    if (plan.groups !== undefined) call.driver ??= freshDriver(plan)
    watch(call, plan, ctx)
    refresh(call, plan, ctx)
  }
}

/** Checks begin, come at another pace, or end: then nobody is taken out for them any more. */
function watch(call: Call, { checkUs, ejectAfter }: CallPlan, ctx: LoadCtx): void {
  if (ejectAfter > 0 && !call.isSwept) {
    call.isSwept = true
    ctx.setTimer(`sweep ${call.box}`, SWEEP_US)
  }
  if (call.checkUs === checkUs) return
  call.checkUs = checkUs
  if (checkUs > 0) return ctx.setTimer(`check ${call.box}`, checkUs)
  ctx.clearTimer(`check ${call.box}`)
  for (const server of call.servers) Object.assign(server, { isDown: false, isAsked: false, against: 0 })
}

export function refresh(call: Call, plan: CallPlan, ctx: LoadCtx): void {
  const { panic, to } = plan
  const before = call.usable.length
  call.usable = preferLocal(usableOf(call.servers, panic, ctx.broken.trustsChecks === true), plan)
  if (call.usable.length !== before) ctx.note('usable', call.usable.length, to.length)
}

function preferLocal(usable: number[], { local, to }: CallPlan): number[] {
  const near = local === undefined ? [] : usable.filter((server) => local.includes(to[server]!))
  return near.length > 0 ? near : usable
}

export function check(call: Call, ctx: LoadCtx): void {
  const plan = plansOf(ctx)[call.box]!
  call.round++
  plan.to.forEach((id, i) => {
    const server = call.servers[i]!
    if (server.isOff) return
    if (server.isAsked && checked(server, plan, false)) ctx.note('takenOut', id, plan.fall)
    server.isAsked = true
    ctx.send(id, { type: 'Check', round: call.round })
  })
  refresh(call, plan, ctx)
  ctx.setTimer(`check ${call.box}`, plan.checkUs)
}

/** A server answered a check; one of an earlier round came too late to count. */
export function onAlive(calls: readonly Call[], from: NodeId, { round }: Alive, ctx: LoadCtx): void {
  for (const call of calls) {
    const plan = plansOf(ctx)[call.box]!
    const server = call.servers[plan.to.indexOf(from)]
    if (server === undefined || round !== call.round) continue
    if (checked(server, plan, true)) ctx.note('takenBack', from, plan.rise)
    refresh(call, plan, ctx)
  }
}

/** A server has been started or stopped. One that starts is as good as new. */
export function onReady(calls: readonly Call[], from: NodeId, { isOn }: Ready, ctx: LoadCtx): void {
  for (const call of calls) {
    const plan = plansOf(ctx)[call.box]!
    const server = call.servers[plan.to.indexOf(from)]
    if (server === undefined || server.isOff !== isOn) continue
    const { active, asked, again, bad } = server
    Object.assign(server, freshHealth(!isOn), { active, asked, again, bad })
    refresh(call, plan, ctx)
  }
}

export function sweepNow(call: Call, ctx: LoadCtx): void {
  const plan = plansOf(ctx)[call.box]!
  if (sweep(call.servers, ctx.now())) refresh(call, plan, ctx)
  ctx.setTimer(`sweep ${call.box}`, SWEEP_US)
}
