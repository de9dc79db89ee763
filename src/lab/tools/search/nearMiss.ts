// A disabled rule often makes a difference in a run without breaking its guarantee yet. Such a run is worth continuing
// in other ways from that moment, rather than starting over.

import { createWorld, type World } from '../../../engine/world.ts'
import { type Meter, runToHorizon } from './replay.ts'
import { type Candidate, toSpec, withRulesRestored } from './schedule.ts'

/**
 * When another guarantee broke, or else when the run first differed from the one with the rules restored. Null if the
 * rules made no difference. `played` is the candidate's finished run.
 */
export function findNearMissUs(candidate: Candidate, played: World, meter: Meter): number | null {
  const [violation] = played.violations
  if (violation !== undefined) return violation.atUs
  const restored = withRulesRestored(candidate)
  const horizon = { untilUs: played.nowUs, maxEvents: played.rows }
  if (runToHorizon(restored, horizon, meter).fingerprint() === played.fingerprint()) return null
  const [a, b] = [createWorld(toSpec(candidate)), createWorld(toSpec(restored))]
  while (a.print.a === b.print.a && a.print.b === b.print.b && a.step(played.nowUs)) b.step(played.nowUs)
  meter.runs += 2
  meter.events += a.rows + b.rows
  return a.nowUs
}
