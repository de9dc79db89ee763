// Maintains a caller's state for each dependency: runs health checks and ejection sweeps, and applies options that
// change during a run.

import { boxPlan, type CallPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Ctx, Timer } from '../../system.ts'
import { createProducer, type Producer } from '../kafka/client.ts'
import type { Alive } from '../requests/messages.ts'
import { type Drop, noReceipts, type Receipts } from '../requests/receipts.ts'
import type { PoolCrowd } from '../sampling/pool.ts'
import type { Ready } from '../scaling/messages.ts'
import type { ListEnds } from './attempts.ts'
import { type Breaker, freshBreaker } from './breaker.ts'
import { freshHealth, type Health, recordHealthCheck, sweep, usableOf } from './health.ts'
import { type Driver, freshDriver } from './roles.ts'

/** A store's disk contents: the version of each key, which is the number of writes to it. */
export type Versions = Readonly<Record<string, number>>

export type LoadCtx = Ctx<Versions>

/** A caller's state for one dependency. */
export interface Call extends ListEnds {
  readonly box: string
  readonly timeout: Timer
  servers: Health[]
  /** The indexes of the servers that may receive requests. */
  usable: number[]
  turn: number
  /** The remaining retry budget, in thousandths of a retry. */
  tokens: number
  /**
   * The total retry budget earned so far, in thousandths of a retry. Unlike `tokens`, this total is never reduced or
   * capped.
   */
  earned: number
  breakers: Breaker[]
  /** The health check interval, or 0 if health checks are off. */
  checkUs: number
  round: number
  /** True once the timer that periodically checks for expired ejections has been started. */
  isSwept: boolean
  active: number
  /** Set once a sampled run has used a connection pool. */
  crowd?: PoolCrowd
  /**
   * The client library's state for tracking the leader. Null unless the callee's servers have roles, such as leader and
   * replica.
   */
  driver: Driver | null
  /** One for each of the plan's `streams`. */
  producers: Producer[] | null
  /** By flow, the round-robin position of a flow that uses only some of the servers. */
  flowTurns: Record<number, number> | null
  /** Null for a synchronous call. */
  detached: DetachedCalls | null
  // Running totals: all attempts (`asked`), retries (`again`), successes (`good`) and failures (`bad`).
  asked: number
  again: number
  good: number
  bad: number
  /** The optional calls that ended without a result, including those that failed fast. */
  missed: number
}

interface DetachedCalls {
  /** The calls in progress, including those that wait for a retry. */
  open: number
  /** By flow, the number of fire-and-forget calls that failed. */
  readonly dropped: Record<number, number>
  readonly drops: Receipts<Drop>
  /** The deliveries of captured changes that ended in this event. */
  readonly ended: { readonly job: number; readonly isOk: boolean }[]
}

/** The maximum and initial retry budget, in retries. */
export const MAX_TOKENS = 10
export const MILLITOKENS_PER_TOKEN = 1000

/** Envoy checks every 10 s whether ejections have expired, and nginx counts whole seconds. */
function sweepIntervalUs({ triesNextServer }: CallPlan): number {
  return triesNextServer ? 1_000_000 : 10_000_000
}

type Plans = Readonly<Record<string, CallPlan>>

/** The calls that each real server has open. */
export function activeCallsOf({ crowd, active }: Call): number {
  return crowd === undefined ? active : Math.floor(crowd.inUse)
}

export function plansOf(ctx: LoadCtx): Plans {
  return ctx.plan.calls as unknown as Plans
}

export function callsOf(ctx: LoadCtx): Call[] {
  return Object.entries(plansOf(ctx)).map(([box, plan]) => {
    const call = freshCall(box, plan)
    scheduleHealthTimers(call, plan, ctx)
    return call
  })
}

function freshCall(box: string, plan: CallPlan): Call {
  const servers = plan.to.map((id, i) =>
    freshHealth(i >= (plan.on ?? plan.to.length) || (plan.off ?? plan.removed)?.includes(id) === true),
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
    tokens: MAX_TOKENS * MILLITOKENS_PER_TOKEN,
    earned: 0,
    breakers: breakersOf(plan),
    checkUs: 0,
    round: 0,
    isSwept: false,
    active: 0,
    driver: plan.groups === undefined ? null : freshDriver(plan),
    producers: plan.streams?.map(createProducer) ?? null,
    flowTurns: null,
    detached: plan.asyncMode === undefined ? null : { open: 0, dropped: {}, drops: noReceipts(), ended: [] },
    asked: 0,
    again: 0,
    good: 0,
    bad: 0,
    missed: 0,
  }
}

function breakersOf({ to, breakEach }: CallPlan): Breaker[] {
  return (breakEach ? to : [null]).map(freshBreaker)
}

/** Applies options that changed during the run. */
export function adaptCalls(calls: readonly Call[], ctx: LoadCtx): void {
  adaptServers(calls, ctx)
  for (const call of calls) {
    const plan = plansOf(ctx)[call.box]!
    const breakers = breakersOf(plan)
    if (breakers.length !== call.breakers.length) call.breakers = breakers
    if (plan.groups !== undefined) call.driver ??= freshDriver(plan)
    scheduleHealthTimers(call, plan, ctx)
    refreshUsableServers(call, plan, ctx)
  }
}

/** Follows a live change in the number of servers. */
export function adaptServers(calls: readonly Call[], { plan }: Pick<LoadCtx, 'plan'>): void {
  for (const { box, servers } of calls) {
    const { to, removed } = boxPlan({ plan }).calls[box]!
    if (removed === undefined) continue
    for (const [i, id] of to.entries()) {
      servers[i] ??= freshHealth(false)
      if (servers[i].isOff !== removed.includes(id)) switchServer(servers[i], removed.includes(id))
    }
  }
}

/** Resets the server's health state, but preserves its counters. */
function switchServer(server: Health, isOff: boolean): void {
  const { active, asked, again, bad } = server
  Object.assign(server, freshHealth(isOff), { active, asked, again, bad })
}

/**
 * Starts the ejection sweep if needed, and starts, reschedules or stops health checks. When health checks are stopped,
 * all servers are marked as up.
 */
function scheduleHealthTimers(call: Call, plan: CallPlan, ctx: LoadCtx): void {
  const { checkUs, ejectAfter } = plan
  if (ejectAfter > 0 && !call.isSwept) {
    call.isSwept = true
    ctx.setTimer(`sweep ${call.box}`, sweepIntervalUs(plan))
  }
  if (call.checkUs === checkUs) return
  call.checkUs = checkUs
  if (checkUs > 0) return ctx.setTimer(`check ${call.box}`, checkUs)
  ctx.clearTimer(`check ${call.box}`)
  for (const server of call.servers) Object.assign(server, { isDown: false, isAsked: false, against: 0 })
}

export function refreshUsableServers(call: Call, plan: CallPlan, ctx: LoadCtx): void {
  const { panic, to } = plan
  const before = call.usable.length
  call.usable = preferLocal(usableOf(call.servers, panic, ctx.broken.trustsChecks === true), plan)
  if (call.usable.length === before) return
  ctx.note(ctx.plan.sample === undefined ? 'usable' : 'usableSample', call.usable.length, to.length)
}

export function preferLocal(usable: number[], { local, to }: CallPlan): number[] {
  const near = local === undefined ? [] : usable.filter((server) => local.includes(to[server]!))
  return near.length > 0 ? near : usable
}

export function sendHealthChecks(call: Call, ctx: LoadCtx): void {
  const plan = plansOf(ctx)[call.box]!
  call.round++
  plan.to.forEach((id, i) => {
    const server = call.servers[i]!
    if (server.isOff) return
    if (server.isAsked && recordHealthCheck(server, plan, false)) ctx.note('takenOut', id, plan.fall)
    server.isAsked = true
    ctx.send(id, { type: 'Check', round: call.round })
  })
  refreshUsableServers(call, plan, ctx)
  ctx.setTimer(`check ${call.box}`, plan.checkUs)
}

/** Handles a health check reply. Replies from earlier rounds are ignored. */
export function onAlive(calls: readonly Call[], from: NodeId, { round }: Alive, ctx: LoadCtx): void {
  for (const call of calls) {
    const plan = plansOf(ctx)[call.box]!
    const server = call.servers[plan.to.indexOf(from)]
    if (server === undefined || round !== call.round) continue
    if (recordHealthCheck(server, plan, true)) ctx.note('takenBack', from, plan.rise)
    refreshUsableServers(call, plan, ctx)
  }
}

/** Handles a notification that a server has started or stopped. */
export function onReady(calls: readonly Call[], from: NodeId, { isOn }: Ready, ctx: LoadCtx): void {
  for (const call of calls) {
    const plan = plansOf(ctx)[call.box]!
    const server = call.servers[plan.to.indexOf(from)]
    if (server === undefined || server.isOff !== isOn) continue
    switchServer(server, !isOn)
    refreshUsableServers(call, plan, ctx)
  }
}

export function sweepNow(call: Call, ctx: LoadCtx): void {
  const plan = plansOf(ctx)[call.box]!
  if (sweep(call.servers, ctx.now())) refreshUsableServers(call, plan, ctx)
  ctx.setTimer(`sweep ${call.box}`, sweepIntervalUs(plan))
}
