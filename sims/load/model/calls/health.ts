// Tracks which servers are usable. A server is removed after failed health checks (as in HAProxy) or consecutive errors
// (as in Envoy). If too few remain, all are used again (panic mode).

import { type CallPlan, MAX_EJECTED } from '../../../../src/design/plan.ts'

export interface Health {
  /** The number of open calls, used by the least-connections policy. */
  active: number
  // Running totals for this server: all requests (`asked`), retries (`again`) and failures (`bad`).
  asked: number
  again: number
  bad: number
  /** The number of consecutive health checks whose result contradicts `isDown`. */
  against: number
  isDown: boolean
  /** True if an autoscaler has stopped the server, or has not started it yet. */
  isOff: boolean
  /** True while the latest health check has no reply. */
  isAsked: boolean
  errors: number
  /**
   * The multiplier for the ejection duration. The multiplier is incremented on each ejection, and decremented on each
   * sweep during which the server is not ejected.
   */
  ejections: number
  /** The time at which the server's ejection ends, or 0 if it is not ejected. */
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

function isHealthy({ isDown, outUntilUs }: Health): boolean {
  return !isDown && outUntilUs === 0
}

/** The indexes of the servers that may receive requests. */
export function usableOf(servers: readonly Health[], panic: number, trustsChecks: boolean): number[] {
  const all = servers.map((_, i) => i).filter((i) => !servers[i]!.isOff)
  const well = all.filter((i) => isHealthy(servers[i]!))
  return well.length < panic * all.length && !trustsChecks ? all : well
}

/** Records the result of a health check. Returns true if the server changes between up and down. */
export function recordHealthCheck(health: Health, { fall, rise }: CallPlan, isAnswered: boolean): boolean {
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

/**
 * Envoy's default `max_ejection_time`. If the base ejection duration is longer than this limit, the base duration is
 * used.
 */
const MAX_EJECTION_US = 300_000_000

/** Records the result of a call for outlier detection. Returns true if this result ejects the server. */
export function recordOutlierResult(
  servers: readonly Health[],
  at: number,
  { ejectAfter, ejectUs, maxEjected = MAX_EJECTED, triesNextServer }: CallPlan,
  isFailure: boolean,
  nowUs: number,
): boolean {
  const health = servers[at]!
  health.errors = isFailure ? health.errors + 1 : 0
  if (ejectAfter === 0 || health.errors < ejectAfter || health.outUntilUs > 0) return false
  if (triesNextServer && servers.length === 1) return false
  const out = servers.filter(({ outUntilUs }) => outUntilUs > 0).length
  // One server may always be ejected, except that a raised limit below 100% spares a sole server, as nginx does.
  const minLimit = maxEjected > MAX_EJECTED && servers.length === 1 ? 0 : 1
  if (out >= Math.max(minLimit, Math.floor(maxEjected * servers.length))) return false
  const maxUs = Math.max(MAX_EJECTION_US, ejectUs)
  // nginx's `fail_timeout` does not grow.
  if (triesNextServer) health.ejections = 1
  else if (ejectUs * health.ejections < maxUs) health.ejections++
  health.outUntilUs = nowUs + Math.min(maxUs, ejectUs * health.ejections)
  health.errors = 0
  return true
}

/**
 * Decays the ejection multipliers and ends the ejections that have expired. Returns true if any server was put back in
 * service.
 */
export function sweep(servers: readonly Health[], nowUs: number): boolean {
  for (const health of servers) if (health.outUntilUs === 0 && health.ejections > 0) health.ejections--
  const back = servers.filter(({ outUntilUs }) => outUntilUs > 0 && outUntilUs <= nowUs)
  for (const health of back) health.outUntilUs = 0
  return back.length > 0
}
