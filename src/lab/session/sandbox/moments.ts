// Chooses the moments of two runs that a comparison pictures and measures.

import { faultsAfter } from '../../../engine/faultsInForce.ts'
import { type ActiveFault, sortInterventions } from '../../../engine/intervention.ts'
import { measureOutcome } from '../../../kit/outcome/measure.ts'
import type { Harm, RunOutcome } from '../../../kit/outcome/outcome.ts'
import type { ComparisonRules } from '../../../kit/sandbox/sandbox.ts'
import type { Recording } from '../../run/recording/recording.ts'
import type { Timeline } from '../../run/timeline/timeline.ts'

/** The runs must differ for this long to be pictured at that time. */
const MIN_PICTURED_US = 500_000
const REQUEST_HARMS = ['errors', 'slow', 'overdue', 'stalls']

/**
 * Picks the moment that shows the difference. Wrong data is soon overwritten, so that is the first harm to data in
 * which the runs differ, preferably one that the setting is about. The system's milestone comes before other harm.
 * Otherwise it is a moment at which only one side is in its outage, or else the last moment with a fault in force.
 */
export function findPictureUs(
  recordings: readonly Recording[],
  fromUs: number,
  keyIds: readonly string[],
  rules: ComparisonRules,
): number {
  const outcomes = recordings.map(({ place, timeline }) => measureOutcome(place.sim, timeline.end).outcome)
  const harms = outcomes.flatMap((each) => each.harms)
  const isShared = (harm: Harm) =>
    harms.some((each) => each !== harm && each.kind === harm.kind && each.count === harm.count)
  const startUs = ({ atMs }: Harm) => Math.round(atMs * 1000)
  const wrong = harms.filter(
    (harm) => !REQUEST_HARMS.includes(harm.kind) && !isShared(harm) && startUs(harm) >= fromUs,
  )
  const keyHarms = wrong.filter(({ kind }) => keyIds.includes(kind))
  const findFirstUs = (some: readonly Harm[]) => (some.length > 0 ? Math.min(...some.map(startUs)) : null)
  const faultyUs = findLastFaultyUs(recordings[0]!.timeline)
  const outageUs = findUnequalOutageUs(outcomes, fromUs)
  // Unless the setting is about outages, it matters less which side's outage outlasts the repair.
  const isAftermath =
    (outageUs ?? 0) > faultyUs &&
    !keyIds.includes('longestOutageMs') &&
    outcomes.every((each) => isInOutage(each, faultyUs))
  return (
    findFirstUs(keyHarms) ??
    findUnequalMilestoneUs(recordings, rules) ??
    findFirstUs(wrong) ??
    (isAftermath ? null : outageUs) ??
    faultyUs
  )
}

function isInOutage({ longestOutageAtMs: atMs, longestOutageMs }: RunOutcome, atUs: number): boolean {
  return atMs !== undefined && atMs * 1000 <= atUs && atUs <= (atMs + (longestOutageMs ?? 0)) * 1000
}

/** The middle of the part of the longer outage that follows the shorter one, or else precedes it. Null if both parts are brief. */
function findUnequalOutageUs(outcomes: readonly RunOutcome[], fromUs: number): number | null {
  const [shorter, longer] = outcomes
    .map(({ longestOutageAtMs: atMs = 0, longestOutageMs: lengthMs }) => {
      const [startUs, endUs] = [atMs, atMs + (lengthMs ?? 0)].map((ms) => Math.max(fromUs, ms * 1000))
      return { startUs: startUs!, endUs: endUs! }
    })
    .sort((a, b) => a.endUs - a.startUs - (b.endUs - b.startUs))
  return (
    findMiddleUs(Math.max(longer!.startUs, shorter!.endUs), longer!.endUs) ??
    findMiddleUs(longer!.startUs, Math.min(longer!.endUs, shorter!.startUs))
  )
}

function findUnequalMilestoneUs(
  recordings: readonly Recording[],
  { milestoneUs }: ComparisonRules,
): number | null {
  const timesUs = recordings.map(({ timeline }) => milestoneUs?.(timeline.end) ?? timeline.endUs)
  return findMiddleUs(Math.min(...timesUs), Math.max(...timesUs))
}

function findMiddleUs(startUs: number, endUs: number): number | null {
  return endUs - startUs < MIN_PICTURED_US ? null : Math.round((startUs + endUs) / 2)
}

export function findLastFaultyUs({ spec, endUs }: Timeline): number {
  let [faults, lastFaultyUs]: [readonly ActiveFault[], number] = [[], endUs]
  for (const intervention of sortInterventions(spec.interventions)) {
    if (faults.length > 0) lastFaultyUs = Math.max(faults[0]!.sinceUs, intervention.atUs - 1)
    faults = faultsAfter(faults, intervention)
  }
  return faults.length > 0 ? endUs : lastFaultyUs
}
