// Load balancing policies. For the power of two choices, the two servers are drawn with replacement and the first one
// wins a tie, as in Envoy.

import type { CallPlan, Choice } from '../../../../src/design/plan.ts'
import type { Ctx } from '../../system.ts'
import { placeKey } from '../sampling/keys.ts'
import { mix } from '../structures/hash.ts'
import type { Health } from './health.ts'

export interface BalancerState {
  readonly servers: readonly Health[]
  readonly usable: readonly number[]
  turn: number
}

/** Whether the callee is sharded: each key lives on exactly one server, and no other server can serve it. */
export function isSharded(plan: CallPlan): boolean {
  return plan.choose === 'key' && plan.ownsKeys === true
}

/**
 * Picks the server for a request, or returns -1 if none is available. When a server fails, keys on the healthy servers
 * are not remapped.
 */
export function route(
  call: BalancerState,
  plan: CallPlan,
  key: number,
  ctx: Pick<Ctx<object>, 'random'>,
): number {
  const { servers, usable } = call
  const weights = plan.weights ?? unevenTiersOf(plan, usable)
  if (weights !== undefined) return chooseByWeight(usable, weights, ctx.random('choice'))
  const isPlain = usable.length === servers.length && plan.tiers === undefined
  if (plan.choose !== 'key' || isPlain) return choose(call, plan.choose, key, ctx)
  const running = servers.flatMap(({ isOff }, i) => (isOff ? [] : [i]))
  const tiers = plan.tiers && running.map((server) => plan.tiers![server]!)
  const owner = running[placeKey(key, running.length, tiers)] ?? -1
  if (usable.includes(owner)) return owner
  return isSharded(plan) ? -1 : fallbackFor(key, usable)
}

/** A node that stands for more servers than another must get more of the requests. */
function unevenTiersOf({ choose, tiers }: CallPlan, usable: readonly number[]): CallPlan['tiers'] {
  if (tiers === undefined || choose === 'key') return undefined
  return usable.every((server) => tiers[server] === tiers[usable[0]!]) ? undefined : tiers
}

function chooseByWeight(usable: readonly number[], weights: readonly number[], draw: number): number {
  let left = draw * usable.reduce((sum, server) => sum + weights[server]!, 0)
  for (const server of usable) {
    left -= weights[server]!
    if (left < 0) return server
  }
  return usable[0] ?? -1
}

/**
 * Picks the fallback server for a key by rendezvous hashing, so that the choice does not change when other servers
 * fail.
 */
function fallbackFor(key: number, usable: readonly number[]): number {
  const weight = (server: number): number => mix(mix(key) + server)
  return usable.reduce((best, server) => (weight(server) > weight(best) ? server : best), usable[0] ?? -1)
}

/**
 * Returns the index of the chosen server, or -1 if none is usable. `place` is the routing key, which is hashed under
 * the `key` policy.
 */
export function choose(
  call: BalancerState,
  choice: Choice,
  place: number,
  ctx: Pick<Ctx<object>, 'random'>,
): number {
  const { servers, usable } = call
  const count = usable.length
  if (count < 2) return usable[0] ?? -1
  switch (choice) {
    case 'turns':
      call.turn = (call.turn + 1) % count
      return usable[call.turn]!
    case 'random':
      return usable[Math.floor(ctx.random('choice') * count)]!
    case 'two': {
      const one = usable[Math.floor(ctx.random('choice') * count)]!
      const other = usable[Math.floor(ctx.random('choice') * count)]!
      return servers[other]!.active < servers[one]!.active ? other : one
    }
    case 'least':
      return leastConnections(call)
    case 'key':
      return usable[mix(place) % count]!
  }
}

/** Least connections, with round robin among ties. */
function leastConnections(call: BalancerState): number {
  const { servers, usable } = call
  const count = usable.length
  let best = (call.turn + 1) % count
  for (let i = 1; i < count; i++) {
    const at = (call.turn + 1 + i) % count
    if (servers[usable[at]!]!.active < servers[usable[best]!]!.active) best = at
  }
  call.turn = best
  return usable[best]!
}
