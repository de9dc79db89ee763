// A circuit breaker modeled on resilience4j, with a sliding window of the latest calls. A closed breaker opens once the
// window is full and the failure rate reaches the threshold. An open breaker rejects all calls. After a wait, it
// becomes half-open and allows a few probe calls. When all probes have finished, it either reopens or closes.

import type { CallPlan } from '../../../../src/design/plan.ts'

export interface Breaker {
  state: 'closed' | 'open' | 'half'
  /** A ring buffer of recent outcomes: 1 for a failure, 0 for a success. */
  outcomes: number[]
  at: number
  failures: number
  untilUs: number
  /** The number of probes allowed since the breaker became half-open. */
  probes: number
  /** The time at which the breaker became half-open. Calls sent earlier are not probes. */
  halfOpenUs: number
}

export function freshBreaker(): Breaker {
  return { state: 'closed', outcomes: [], at: 0, failures: 0, untilUs: 0, probes: 0, halfOpenUs: 0 }
}

/** True if the call is allowed. A half-open breaker counts the call as a probe. */
export function tryAcquirePermit(
  breaker: Breaker,
  plan: CallPlan,
  nowUs: number,
  opensWide: boolean,
): boolean {
  if (breaker.state === 'closed') return true
  if (breaker.state === 'open') {
    if (nowUs < breaker.untilUs) return false
    transitionTo(breaker, 'half')
    breaker.halfOpenUs = nowUs
  }
  if (breaker.probes >= plan.probes && !opensWide) return false
  breaker.probes++
  return true
}

/**
 * Releases the permit of a canceled probe. A canceled probe has no outcome, so the breaker would stay half-open forever
 * unless another call could be sent as a probe instead.
 */
export function releaseProbe(breaker: Breaker, sentUs: number): void {
  if (breaker.state === 'half' && sentUs >= breaker.halfOpenUs) breaker.probes--
}

/** Records the outcome of a call. Returns the breaker's new state, or null if the state is unchanged. */
export function recordBreakerOutcome(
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
  transitionTo(breaker, isBad ? 'open' : 'closed')
  if (isBad) breaker.untilUs = nowUs + openUs
  return breaker.state
}

function record(breaker: Breaker, max: number, outcome: number): void {
  const { outcomes } = breaker
  if (outcomes.length < max) outcomes.push(outcome)
  else {
    breaker.at %= max
    breaker.failures -= outcomes[breaker.at]!
    outcomes[breaker.at++] = outcome
  }
  breaker.failures += outcome
}

function transitionTo(breaker: Breaker, state: Breaker['state']): void {
  Object.assign(breaker, freshBreaker(), { state })
}
