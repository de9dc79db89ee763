// Determines which calls a request makes in each step.

import { isDecided } from '../actions/caller.ts'
import type { Job } from '../servers/jobs.ts'
import { hashOf, mix, unit } from '../structures/hash.ts'
import { cacheBitsOf, type Hop, isWriteHop } from './hops.ts'

/**
 * Advances the job to the next step that has a call to make, and returns the index of its first hop, or -1 if there is
 * no such step. All calls in the step are counted before any is sent. Otherwise a call that finishes immediately could end the step early.
 */
export function beginNextStep(job: Job, hops: readonly Hop[]): number {
  let first = -1
  for (let hasMore = true; hasMore && first < 0;) {
    const step = ++job.step
    hasMore = false
    for (let i = 0; i < hops.length; i++) {
      const hop = hops[i]!
      if (hop.step >= step) hasMore = true
      if (hop.step === step && needsCall(job, hop) && job.open++ === 0) first = i
    }
  }
  return first
}

/** True if the job makes this hop. The choice is deterministic, so every retry of a request makes the same calls. */
export function needsCall(job: Job, hop: Hop): boolean {
  if (isLeaseJob(job)) return hop.lease !== undefined
  return (hop.isUnconditional && !job.hasAction) || meetsConditions(job, hop)
}

function meetsConditions(job: Job, hop: Hop): boolean {
  if (hop.lease === 'only' || hop.asyncMode === 'changes' || isSkipped(job, hop) || isDecided(job, hop))
    return false
  return isInShare(job.size, hop)
}

export function isLeaseJob({ from, about }: Job): boolean {
  return from === null && about?.tags?.swap !== undefined
}

export function isInShare(size: number, { share, box }: Hop): boolean {
  return share === 1 || unit(mix(size ^ hashOf(`needs ${box}`))) < share
}

function isSkipped(job: Job, hop: Hop): boolean {
  const { only, unlessHit = 0, onlyIfDown = 0 } = hop
  if (only !== undefined && (only === 'writes') !== isWriteHop(job, hop)) return true
  if ((cacheBitsOf(job, hop) & unlessHit) !== 0 && !isWriteHop(job, hop)) return true
  return onlyIfDown !== 0 && (cacheBitsOf(job, hop) & onlyIfDown) === 0
}
