// Checks that no member keeps an incorrect membership entry for longer than the protocol allows. The time is measured
// from the last change to that entry or the last intervention. The check is skipped while any fault other than a crash
// is active.

import { nodesRunning, withMaxLatency } from '../../../src/kit/index.ts'
import type { Report, World } from '../system.ts'
import type { Truth } from './observer.ts'

const CHECK_EVERY_US = 100_000
/**
 * Random probing has no hard bound, but the probability that a member never probes a given target in this many passes
 * is e^-20.
 */
const RANDOM_PASSES = 20
/** In shuffled round robin, a target can come first in one pass and last in the next (§4.3). */
const ROUND_ROBIN_PASSES = 2

export function checkLiveness(truth: Truth, world: World, report: Report): void {
  if (world.nowUs < truth.nextCheckUs && world.disturbedUs !== world.nowUs) return
  truth.nextCheckUs = world.nowUs + CHECK_EVERY_US
  const members = nodesRunning(world.nodes, 'member')
  raiseLimits(truth, world, members.length)
  if (world.faults.some(({ command }) => command.kind !== 'crash')) return
  const isLossless = world.settings.lossProbability === 0
  for (const { id: observer, memory } of members) {
    if (memory === null) continue
    const { changedUs, orderedUs } = truth.members[observer]!
    for (const { id, up } of members) {
      const { status } = memory.members[id]!
      if (status === (up ? 'alive' : 'dead')) continue
      const waitedUs = world.nowUs - Math.max(world.disturbedUs, orderedUs, changedUs[id] ?? 0)
      if (!up && waitedUs > truth.detectionLimitUs)
        report.violate('completeness', observer, id, status, waitedUs)
      if (up && isLossless && waitedUs > truth.recoveryLimitUs)
        report.violate('recovery', observer, id, status, waitedUs)
    }
  }
}

/**
 * The time limits for detection and recovery never shrink, because timers that were set under earlier settings may
 * still be running.
 */
function raiseLimits(truth: Truth, world: World, size: number): void {
  const { probing, periodUs, suspicionUs, syncEveryUs, latencyMinUs, latencyMaxUs } =
    withMaxLatency(world).settings
  const passes = probing === 'random' ? RANDOM_PASSES : ROUND_ROBIN_PASSES
  const roundTripUs = 2 * Math.max(latencyMinUs, latencyMaxUs)
  truth.detectionLimitUs = Math.max(truth.detectionLimitUs, passes * size * periodUs + suspicionUs)
  truth.recoveryLimitUs = Math.max(truth.recoveryLimitUs, size * syncEveryUs + roundTripUs)
}
