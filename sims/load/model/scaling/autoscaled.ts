// A server that an autoscaler can start and stop. Starting takes time. The server notifies its callers when it is ready
// and before it stops, and then has a grace period to finish its requests.

import { boxPlan } from '../../../../src/design/plan.ts'
import type { NodeId } from '../../../../src/kit/index.ts'
import type { Process } from '../../system.ts'
import type { LoadCtx, Versions } from '../calls/callState.ts'
import type { Ask, LoadMessage } from '../requests/messages.ts'
import { replyTo } from '../requests/requestMetadata.ts'
import type { Fleet } from '../sampling/weight.ts'
import type { ServiceMemory } from '../servers/service.ts'
import { busyUsAt } from '../servers/work.ts'

/** The shutdown grace period, modeled on `terminationGracePeriodSeconds` in Kubernetes. */
const GRACE_US = 30_000_000

/** Adds starting and stopping to a process. A server without an autoscaler is always on. */
export function withAutoscaling<Memory extends ServiceMemory>(
  base: Process<Versions, Memory>,
): Process<Versions, Memory> {
  return {
    ...base,

    boot(disk, ctx) {
      const memory = base.boot(disk, ctx)
      if (memory.power !== undefined && ctx.now() > 0) announce(memory, ctx)
      return memory
    },

    onMessage(state, from, m, ctx) {
      if (state.memory.power === undefined || !interceptMessage(state.memory, from, m, ctx))
        base.onMessage(state, from, m, ctx)
    },

    onTimer(state, timer, ctx) {
      const { fleet } = state.memory
      if (timer !== 'power') base.onTimer(state, timer, ctx)
      else if (fleet === undefined) finishPowerTransition(state.memory, ctx)
      else finishStarting(fleet, ctx)
    },
  }
}

/**
 * Handles autoscaler messages, and rejects or drops all other messages while the server is off or starting. Returns
 * false if the base process should handle the message.
 */
function interceptMessage(memory: ServiceMemory, from: NodeId, m: LoadMessage, ctx: LoadCtx): boolean {
  if (m.type === 'Measure') reportLoad(memory, from, m.round, ctx)
  else if (m.type === 'Start') start(memory, ctx)
  else if (m.type === 'Resize') resize(memory.fleet!, m.servers, ctx)
  else if (m.type === 'Stop') stop(memory, ctx)
  else if (memory.power === 'on' || memory.power === 'stopping') return false
  else if (m.type === 'Ask') refuse(memory, from, m, ctx)
  return true
}

function reportLoad({ workers, power, fleet }: ServiceMemory, to: NodeId, round: number, ctx: LoadCtx): void {
  const atUs = ctx.now()
  const busyUs = busyUsAt(workers, atUs)
  const isOn = power === 'on'
  const measured = { type: 'Measured', round, isOn, busyUs, atUs, workers: boxPlan(ctx).workers } as const
  ctx.send(to, fleet === undefined ? measured : { ...measured, running: fleet.running })
}

/** The servers that were started last are the first to be stopped. */
function resize(fleet: Fleet, servers: number, ctx: LoadCtx): void {
  const isGrowing = servers > (fleet.starting.at(-1)?.servers ?? fleet.running)
  fleet.running = Math.min(fleet.running, servers)
  fleet.starting = fleet.starting.map((each) => ({ ...each, servers: Math.min(each.servers, servers) }))
  if (!isGrowing) return
  const { startUs } = boxPlan(ctx).scaled!
  if (fleet.starting.push({ atUs: ctx.now() + startUs, servers }) === 1) ctx.setTimer('power', startUs)
}

function finishStarting(fleet: Fleet, ctx: LoadCtx): void {
  fleet.running = fleet.starting.shift()!.servers
  const [next] = fleet.starting
  if (next !== undefined) ctx.setTimer('power', Math.max(0, next.atUs - ctx.now()))
}

function start(memory: ServiceMemory, ctx: LoadCtx): void {
  if (memory.power === 'starting') return
  if (memory.power === 'off') {
    memory.power = 'starting'
    const { startUs } = boxPlan(ctx).scaled!
    ctx.note('starts', startUs)
    return ctx.setTimer('power', startUs)
  }
  if (memory.power === 'stopping') ctx.clearTimer('power')
  memory.power = 'on'
  announce(memory, ctx)
}

function stop(memory: ServiceMemory, ctx: LoadCtx): void {
  if (memory.power === 'on') {
    memory.power = 'stopping'
    ctx.note('stops')
    ctx.setTimer('power', GRACE_US)
  } else if (memory.power === 'starting') {
    memory.power = 'off'
    ctx.clearTimer('power')
  }
  announce(memory, ctx)
}

function finishPowerTransition(memory: ServiceMemory, ctx: LoadCtx): void {
  if (memory.power === 'stopping') {
    memory.power = 'off'
    return
  }
  memory.power = 'on'
  ctx.note('started')
  announce(memory, ctx)
}

/**
 * Tells all callers whether the server is on. The message may be sent repeatedly, because a caller may have missed it.
 */
function announce({ power }: ServiceMemory, ctx: LoadCtx): void {
  for (const asker of boxPlan(ctx).scaled!.askers) ctx.send(asker, { type: 'Ready', isOn: power === 'on' })
}

function refuse(memory: ServiceMemory, to: NodeId, ask: Ask, ctx: LoadCtx): void {
  memory.came++
  memory.refused++
  ctx.note('refused', ask.n, 'off')
  ctx.send(to, replyTo(ask, 'off'))
}
