// A circuit breaker as resilience4j has it, with a window of the latest calls. Closed, it judges once the window is full, and
// opens at its share of failures. Open, it refuses all. After a while it lets a few through, and judges when all of them
// have ended: open again, or closed.

import type { CallPlan } from '../../../../src/design/plan.ts'

export interface Breaker {
  state: 'closed' | 'open' | 'half'
  /** 1 for a failure; the oldest is written over. */
  outcomes: number[]
  at: number
  failures: number
  /** It stays open until then. */
  untilUs: number
  /** Half open: how many it has let through. */
  probes: number
  /** When it became half open. Calls sent earlier are not probes. */
  halfOpenUs: number
}

export function freshBreaker(): Breaker {
  return { state: 'closed', outcomes: [], at: 0, failures: 0, untilUs: 0, probes: 0, halfOpenUs: 0 }
}

/** May this call be made? A half-open breaker counts it. */
export function lets(breaker: Breaker, plan: CallPlan, nowUs: number, opensWide: boolean): boolean {
  if (breaker.state === 'closed') return true
  if (breaker.state === 'open') {
    if (nowUs < breaker.untilUs) return false
    begin(breaker, 'half')
    breaker.halfOpenUs = nowUs
  }
  if (breaker.probes >= plan.probes && !opensWide) return false
  breaker.probes++
  return true
}

/** A canceled probe has no outcome, so its permit must go to another call or the breaker would never decide. */
export function releaseProbe(breaker: Breaker, sentUs: number): void {
  if (breaker.state === 'half' && sentUs >= breaker.halfOpenUs) breaker.probes--
}

/** A call that it let through has ended. Gives the new state if it changes. */
export function judge(
  breaker: Breaker,
  { breakAt, breakOf, openUs, probes }: CallPlan,
  isFailure: boolean,
  nowUs: number,
): Breaker['state'] | null {
  if (breaker.state === 'open') return null
  record(breaker, breaker.state === 'half' ? probes : breakOf, isFailure ? 1 : 0)
  const wanted = breaker.state === 'half' ? probes : breakOf
  if (breaker.outcomes.length < wanted) return null
  const isBad = breaker.failures >= breakAt * breaker.outcomes.length
  if (breaker.state === 'closed' && !isBad) return null
  begin(breaker, isBad ? 'open' : 'closed')
  if (isBad) breaker.untilUs = nowUs + openUs
  return breaker.state
}

function record(breaker: Breaker, most: number, outcome: number): void {
  const { outcomes } = breaker
  if (outcomes.length < most) outcomes.push(outcome)
  else {
    breaker.at %= most
    breaker.failures -= outcomes[breaker.at]!
    outcomes[breaker.at++] = outcome
  }
  breaker.failures += outcome
}

function begin(breaker: Breaker, state: Breaker['state']): void {
  Object.assign(breaker, freshBreaker(), { state })
}
