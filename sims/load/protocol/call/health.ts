// Who may be asked. Servers are taken out by failed checks (as HAProxy does it) or by errors in a row (as Envoy does it), and if
// too few are left all are asked again.

import type { CallPlan } from '../../../../src/design/plan.ts'

export interface Health {
  /** Open calls, by which the least busy one is found. */
  active: number
  // Running totals: requests to it, those of them that were tried before, and those that failed.
  asked: number
  again: number
  bad: number
  /** Checks in a row that went the other way than it stands. */
  against: number
  isDown: boolean
  /** An autoscaler has stopped it, or not started it yet. */
  isOff: boolean
  /** The latest check is not answered yet. */
  isAsked: boolean
  errors: number
  /** Multiplier of the ejection time: up by one per ejection, down by one per sweep that finds the server in service. */
  ejections: number
  /** Taken out for errors until then; 0 when it is not. */
  outUntilUs: number
}

export function freshHealth(isOff: boolean): Health {
  return {
    active: 0,
    asked: 0,
    again: 0,
    bad: 0,
    against: 0,
    isDown: false,
    isOff,
    isAsked: false,
    errors: 0,
    ejections: 0,
    outUntilUs: 0,
  }
}

function isWell({ isDown, outUntilUs }: Health): boolean {
  return !isDown && outUntilUs === 0
}

/** Indices of those who may be asked. */
export function usableOf(servers: readonly Health[], panic: number, trustsChecks: boolean): number[] {
  const all = servers.map((_, i) => i).filter((i) => !servers[i]!.isOff)
  const well = all.filter((i) => isWell(servers[i]!))
  return well.length < panic * all.length && !trustsChecks ? all : well
}

/** A check was answered, or not in time. True if the server is taken out or comes back. */
export function checked(health: Health, { fall, rise }: CallPlan, isAnswered: boolean): boolean {
  health.isAsked = false
  if (isAnswered !== health.isDown) {
    health.against = 0
    return false
  }
  if (++health.against < (health.isDown ? rise : fall)) return false
  health.isDown = !health.isDown
  health.against = 0
  return true
}

/** Never more than this share of all servers, but at least one. */
const MAX_EJECTED = 0.1
/** Envoy's default `max_ejection_time`. A longer base ejection time overrides it. */
const MAX_EJECTION_US = 300_000_000

/** A call has ended. True if the server is taken out for it. */
export function ended(
  servers: readonly Health[],
  at: number,
  { ejectAfter, ejectUs }: CallPlan,
  isFailure: boolean,
  nowUs: number,
): boolean {
  const health = servers[at]!
  health.errors = isFailure ? health.errors + 1 : 0
  if (ejectAfter === 0 || health.errors < ejectAfter || health.outUntilUs > 0) return false
  const out = servers.filter(({ outUntilUs }) => outUntilUs > 0).length
  if (out >= Math.max(1, Math.floor(MAX_EJECTED * servers.length))) return false
  const maxUs = Math.max(MAX_EJECTION_US, ejectUs)
  if (ejectUs * health.ejections < maxUs) health.ejections++
  health.outUntilUs = nowUs + Math.min(maxUs, ejectUs * health.ejections)
  health.errors = 0
  return true
}

/** Decays the multipliers and ends the ejections that have expired. True if a server returns. */
export function sweep(servers: readonly Health[], nowUs: number): boolean {
  for (const health of servers) if (health.outUntilUs === 0 && health.ejections > 0) health.ejections--
  const back = servers.filter(({ outUntilUs }) => outUntilUs > 0 && outUntilUs <= nowUs)
  for (const health of back) health.outUntilUs = 0
  return back.length > 0
}
