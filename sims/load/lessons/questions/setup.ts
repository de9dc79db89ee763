// What the load system's questions share: their design text, their draws, and reading the end of a run.

import { type Intervention, type RandomSource, tell } from '../../../../src/kit/index.ts'
import { BUILT_IN_HEADER } from '../../compile/builtIn.ts'
import { isServer } from '../../model/roles.ts'
import type { ServiceMemory } from '../../model/servers/service.ts'
import type { Story } from '../../system.ts'

/** Rates on the stage are averages over the last second, so traffic runs that long before the question. */
export const ASK_S = 1

/** Without random arrivals or service times, a few hundred requests show the steady state. */
export const EVEN_ARRIVALS = 'keys=none, arrivals=evenly-spaced'
export const CONSTANT_WORK = 'distribution=constant'

/** The sandbox draws each server with its queue, threads and limiter. `load/own` draws only one card per component. */
export function sandboxWith(statements: string): { scenario: string; topology: string } {
  return { scenario: 'load/sandbox', topology: `${BUILT_IN_HEADER}\n${statements}` }
}

/** Draws again until the variables are acceptable, which is cheaper than discarding their run. */
export function drawUntil<V>(
  isAcceptable: (variables: V) => boolean,
  draw: (random: RandomSource) => V,
): (random: RandomSource) => V {
  return (random) => {
    let variables = draw(random)
    while (!isAcceptable(variables)) variables = draw(random)
    return variables
  }
}

/** Whether a demand is so far from its limit that rough arithmetic finds the right side. */
export function isClearOf(demand: number, limit: number): boolean {
  return demand <= 0.8 * limit || demand >= 1.5 * limit
}

export function sendRequest(id: string, atMs: number, users: string): Intervention {
  return tell(id, atMs, users, { name: 'ask' })
}

export function sendRequests(id: string, atMs: number, count: number): Intervention[] {
  return Array.from({ length: count }, (_, i) => sendRequest(`${id}-${i + 1}`, atMs, 'users'))
}

export function formatMs(ms: number): string {
  return ms < 1000 ? `${ms} ms` : `${ms / 1000} s`
}

/** The final state of a server that is up. */
export function finalMemoryOf(story: Story, id: string): ServiceMemory {
  return story.nodes.filter(isServer).find((node) => node.id === id)!.memory!
}
