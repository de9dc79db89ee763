// Restricts a balancer's choice to the targets of the request's flow.

import type { Job } from '../servers/jobs.ts'
import { type Call, type LoadCtx, preferLocal } from './callState.ts'
import { type BalancerState, route } from './choose.ts'
import { freshHealth, usableOf } from './health.ts'
import type { Hop } from './hops.ts'

const EXCLUDED = Object.freeze(freshHealth(true))

/** The call as the hop sees it. The panic threshold and locality apply to the hop's own servers. */
export function targetsOf(call: Call, hop: Hop, job: Job, ctx: LoadCtx): BalancerState {
  if (hop.servers === undefined) return call
  const servers = call.servers.map((health, i) => (hop.servers!.includes(i) ? health : EXCLUDED))
  const usable = preferLocal(usableOf(servers, hop.panic, ctx.broken.trustsChecks === true), hop)
  return { servers, usable, turn: call.flowTurns?.[job.leg] ?? 0 }
}

export function routeHop(call: Call, hop: Hop, job: Job, key: number, ctx: LoadCtx): number {
  const targets = targetsOf(call, hop, job, ctx)
  const server = route(targets, hop, key, ctx)
  if (targets !== call) {
    call.flowTurns ??= {}
    call.flowTurns[job.leg] = targets.turn
  }
  return server
}
