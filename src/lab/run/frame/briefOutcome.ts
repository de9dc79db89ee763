// Caches the outcome during playback. Measuring the outcome reads the whole history, so the cache is refreshed less
// often as the run grows. This keeps the cost per frame constant.

import type { World } from '../../../engine/world.ts'
import { type MeasuredOutcome, measureOutcome } from '../../../kit/outcome/measure.ts'
import type { Sim } from '../../../kit/system/sim.ts'

/**
 * Maximum age of a cached outcome, as a fraction of the elapsed run time: 5 ms at 10 s, and 300 ms at the 10-minute
 * limit.
 */
const MAX_AGE = 1 / 2000

const latest = new WeakMap<World, { readonly atUs: number; readonly outcome: MeasuredOutcome }>()

export function measureRecentOutcome(sim: Sim, world: World): MeasuredOutcome {
  const { nowUs } = world
  const known = latest.get(world)
  if (known !== undefined && known.atUs <= nowUs && nowUs - known.atUs < nowUs * MAX_AGE) return known.outcome
  const outcome = measureOutcome(sim, world)
  latest.set(world, { atUs: nowUs, outcome })
  return outcome
}
