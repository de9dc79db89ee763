// An action that is too old to remove from a rerun stays the cause of what it began, for as long as that goes on.

import { type Action, isEndedBy, isRepair } from './actions.ts'
import { SUSPECT_WINDOW_US } from './auditSchedule.ts'
import type { Evidence } from './faultSets.ts'
import { countFailures, type Finding, requestHarmOf, type Series, TICK_US } from './findings.ts'
import { TOLERANCE_US } from './oracle.ts'

interface Run extends Evidence {
  readonly suspects: readonly Action[]
  readonly effects: ReadonlyMap<string, ReadonlyMap<string, Series>>
  causeOf(topic: string, index: number): Action | null
}

/** Returns the cause of the topic's previous finding, if that was recent and its cause precedes `startUs`. */
export function findContinuedCause(
  run: Run,
  { topic, seenUs, tone }: Finding,
  index: number,
  startUs: number,
): Action | null {
  const cause = run.causeOf(topic, index - 1)
  if (cause === null || cause.atUs >= startUs) return null
  // An event that also occurred before the fault is ordinary again once the fault has ended.
  const isOrdinary = tone === 'event' && run.log.countBetween(topic, 0, cause.atUs - 1) > 0
  if (isOrdinary && cause.atUs < cause.untilUs && cause.untilUs + TOLERANCE_US < seenUs) return null
  const gapUs = seenUs - run.log.topics.get(topic)!.items[index - 1]!.seenUs
  // Under load, another outage can hide a lasting fault's failures for as long as it goes on.
  if (run.system.isSampled && cause.untilUs >= seenUs && requestHarmOf({ topic }) === 'errors') return cause
  // A stale cache entry outlasts its fault, and a rare key is read only every few seconds.
  const isLasting = cause.untilUs >= seenUs || (run.system.isSampled && topic.startsWith('staleReads '))
  return gapUs <= (isLasting ? SUSPECT_WINDOW_US : TOLERANCE_US) ? cause : null
}

/** Under load, an outage can go on through a new mechanism. Returns the old cause of most recent failures. */
export function findOngoingFailureCause(run: Run, finding: Finding, startUs: number): Action | null {
  if (!run.system.isSampled || requestHarmOf(finding) === null) return null
  // Other topics may not have been judged for the current tick yet.
  const untilUs = finding.seenUs - TICK_US
  const fromUs = untilUs - TICK_US
  const total = countFailures(run.log, fromUs, untilUs)
  const countOwn = ({ id }: Action) =>
    [...(run.effects.get(id) ?? [])].reduce(
      (sum, [topic, series]) =>
        sum + (requestHarmOf({ topic }) === 'errors' ? series.countBetween(fromUs, untilUs) : 0),
      0,
    )
  // The failures that a repair releases belong to its fault's outage.
  const countOutage = (fault: Action) =>
    run.suspects.reduce(
      (sum, each) =>
        sum + (each === fault || (isRepair(each) && isEndedBy(fault, each)) ? countOwn(each) : 0),
      0,
    )
  return run.suspects.find((each) => each.atUs < startUs && 2 * countOutage(each) > total) ?? null
}

/** Jobs grow old at the rate of their arrival, whatever holds them up, so rates can miss the cause of their backlog. */
export function findCauseOfBacklog(run: Run, finding: Finding): Action | null {
  return findBacklogOwner(run, finding, ({ mechanism }) => mechanism === finding.mechanism)
}

/** For jobs that waited too long, the action that is blamed for their backlog at that time. */
export function findBacklogOwner(
  run: Run,
  { backlog = '', seenUs }: Finding,
  isMeant: (reading: Finding) => boolean = () => true,
): Action | null {
  const series = run.log.topics.get(backlog)
  // Other topics may not have been judged for the current tick yet.
  const index = (series?.lengthAt(seenUs - TICK_US - 1) ?? 0) - 1
  const latest = series?.items[index]
  return latest && isMeant(latest) && seenUs - latest.seenUs < TOLERANCE_US
    ? run.causeOf(backlog, index)
    : null
}
