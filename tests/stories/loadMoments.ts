// How runs of load are asked whether a sentence is true of them. Failures are counted by what was noted, and times are taken from
// the requests of the history: the stories read both off the totals that boxes keep.

import type { ServiceMemory } from '../../sims/load/model/servers/service.ts'
import type { UsersMemory } from '../../sims/load/model/users/users.ts'
import type { BoxPlan, CallPlan, UsersPlan } from '../../src/design/plan.ts'
import type { Fact, Moment } from './facts.ts'

const S = 1_000_000

/** What the sentence says at this place of its numbers. */
export function said({ told }: Moment, place: number): number {
  return Number(told.params![place])
}

export function who({ told }: Moment, place?: number): string {
  return String(place === undefined ? told.node : told.params![place])
}

export function box(m: Moment, id: string, row = m.row): ServiceMemory {
  return m.story.node(id, row).memory
}

export function waiting(m: Moment, id: string): number {
  const { items, head } = box(m, id).queue
  return items.length - head
}

export function planOf(m: Moment, id: string): BoxPlan {
  return m.node(id).plan as unknown as BoxPlan
}

export function callOf(m: Moment, asker: string, asked: string): CallPlan {
  return planOf(m, asker).calls[asked]!
}

/** So many come a second, and so many could be answered. */
export function comeAndCan(m: Moment, box: string, come: number, can: number): boolean {
  const { rate } = m.node('users').plan as unknown as UsersPlan
  const { workers, workUs, slower } = planOf(m, box)
  return rate === come && Math.round((workers * S) / workUs / slower) === can
}

function totals({ story }: Moment, second: number): UsersMemory {
  return story.node('users', story.at(second * S)).memory
}

/** Requests of users that failed in that time. */
function failures({ story }: Moment, fromS: number, toS: number): number {
  return story.count('gaveUp', ({ atUs }) => atUs > fromS * S && atUs <= toS * S)
}

/** The share of users who got no answer in time, of those who asked. */
export function failed(m: Moment, fromS: number, toS: number): number {
  return failures(m, fromS, toS) / (totals(m, toS).wanted - totals(m, fromS).wanted)
}

export function nearlyAllAnswered(toS: number): Fact {
  return (m) => failed(m, 0, toS) < 0.12
}

/** Is that about what requests took that were answered then? Only some of them are in the history. */
export function took(m: Moment, fromS: number, toS: number, us: number): boolean {
  const times = m.operations.flatMap(({ completedUs, invokedUs, outcome }) =>
    outcome === 'ok' && completedUs! > fromS * S && completedUs! <= toS * S ? [completedUs! - invokedUs] : [],
  )
  const mean = times.reduce((sum, time) => sum + time, 0) / times.length
  return times.length > 5 && mean < 2.5 * us && us < 2.5 * mean
}

/** Equal, but for rounding and for what was under way at the edges. */
export function isNear(x: number, y: number, by = 2): boolean {
  return Math.abs(x - y) <= by
}

/** The caption's first number is the queue length of its node. */
export const queuesAsSaid: Fact = (m) => waiting(m, who(m)) === said(m, 0)

/** The caption's first number is the success rate in percent. */
export function succeedsAsSaid(fromS: number, toS: number): Fact {
  return (m) => isNear(100 * (1 - failed(m, fromS, toS)), said(m, 0))
}
