// Adds client traffic to a search, because a run without requests proves nothing. When the workload is off, the search
// adds single requests, but single requests cannot form a transaction or fill a shopping cart. Some attempts therefore
// turn the workload on.

import { measureOutcome } from '../../../kit/outcome/measure.ts'
import { startSettings } from '../../../kit/system/worldSpec.ts'
import { changedSettings } from '../batch/sweepJob.ts'
import { runToHorizon } from './replay.ts'
import type { Setup } from './schedule.ts'
import type { SearchSpace } from './space.ts'

/**
 * Starting at this attempt number, every other attempt runs with background traffic. Earlier attempts send only
 * individual requests, which produce shorter counterexamples.
 */
const FIRST_TRAFFIC_ATTEMPT = 64
/**
 * The minimum number of search attempts, chosen so that even the smallest budget includes some attempts with the
 * workload on.
 */
export const MIN_TRAFFIC_ATTEMPTS = FIRST_TRAFFIC_ATTEMPT + 32
const PROBE = { untilUs: 30_000_000, maxEvents: 20_000 }

export function spaceOfAttempt(space: SearchSpace, attempt: number): SearchSpace {
  return attempt >= FIRST_TRAFFIC_ATTEMPT && attempt % 2 === 0 ? withTraffic(space) : space
}

function withTraffic(space: SearchSpace): SearchSpace {
  const { fixed, pinned, trafficEveryUs: workloadEveryUs } = space
  if (workloadEveryUs === null) return space
  if (fixed === null) return { ...space, pinned: { ...pinned, workloadEveryUs } }
  return { ...space, fixed: withThinkTime(fixed, workloadEveryUs) }
}

function withThinkTime({ place, document }: Setup, workloadEveryUs: number): Setup {
  const settings = { ...startSettings(place.sim, place.scenario, document.settings), workloadEveryUs }
  return { place, document: { ...document, settings: changedSettings(place, settings) } }
}

/** Whether any client sends requests. False for a cluster without clients, or a design whose rates are all zero. */
export function hasRequests(space: SearchSpace): boolean {
  const { fixed } = withTraffic(space)
  if (fixed === null || space.sim.code) return true
  const world = runToHorizon({ ...fixed, moves: [] }, PROBE, { runs: 0, events: 0 })
  const { succeeded, failed, pending } = measureOutcome(space.sim, world).outcome
  return succeeded + failed + pending > 0
}
