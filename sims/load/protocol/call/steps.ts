// Determines which calls a request makes in each step.

import type { CallPlan } from '../../../../src/design/plan.ts'
import { hashOf, mix, unit } from '../../parts/hash.ts'
import type { Job } from '../../parts/jobs.ts'
import type { Call, Plans } from './callState.ts'

/**
 * Advances the job to the next step that has a call to make, and returns false if there is none. All calls in the step
 * are counted before any is sent. Otherwise a call that finishes immediately could end the step early.
 */
export function beginNextStep(job: Job, calls: readonly Call[], plans: Plans): boolean {
  job.step++
  let hasMore = false
  for (const { box } of calls) {
    const plan = plans[box]!
    if (plan.step === job.step && needsCall(job, box, plan)) job.open++
    if (plan.step >= job.step) hasMore = true
  }
  return job.open > 0 || (hasMore && beginNextStep(job, calls, plans))
}

/**
 * True if the job calls this component. The choice is deterministic, so every retry of a request makes the same calls.
 */
export function needsCall(job: Job, box: string, plan: CallPlan): boolean {
  if (job.from === null && job.about?.tags?.swap !== undefined) return plan.lease !== undefined
  if (plan.lease === 'only' || isSkipped(job, plan)) return false
  return plan.share === 1 || unit(mix(job.size ^ hashOf(`needs ${box}`))) < plan.share
}

function isSkipped({ about, cacheBits }: Job, { only, unlessHit = 0, onlyIfDown = 0 }: CallPlan): boolean {
  if (only !== undefined && (only === 'writes') !== (about?.writes === true)) return true
  return (cacheBits & unlessHit) !== 0 || (onlyIfDown !== 0 && (cacheBits & onlyIfDown) === 0)
}
