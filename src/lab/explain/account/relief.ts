// Finds out whether a slowdown or random loss stopped harming clients before it was repaired.

import { type Action, isDegradation, isEndedBy, isOfKind, isRandomFault, isRepair } from './actions.ts'
import { type Episode, listSuccesses, MIN_CALM_US } from './episodes.ts'
import { type FindingLog, requestHarmOf } from './findings.ts'
import { findDelayBy } from './heldUp.ts'
import { type Oracle, TOLERANCE_US } from './oracle.ts'
import { SECOND_US } from './replay.ts'

/** A new rate of loss replaces the old fault, but messages go on being lost. */
export function findLastingUs(actions: readonly Action[], fault: Action): number {
  const isLossy = ({ interventions }: Action) =>
    interventions.some(({ do: each }) => each.kind === 'loss' && each.probability > 0)
  const successor = actions.find((each) => each.atUs > fault.atUs && isEndedBy(fault, each) && isLossy(each))
  return successor === undefined ? fault.untilUs : findLastingUs(actions, successor)
}

/** True if a steady slowdown stopped harming anyone well before its end, as when the slow replica is removed. */
export function isWorkedAround(log: FindingLog, { cause, harms }: Episode, lastUs: number): boolean {
  const fromUs = harms.at(-1)!.seenUs
  const untilUs = Math.min(lastUs, cause.untilUs)
  if (isRandomFault(cause) || untilUs - fromUs < MIN_CALM_US) return false
  if (log.successes.between(untilUs - MIN_CALM_US, untilUs).some(({ wait }) => findDelayBy(cause, wait)))
    return false
  // A request that is sent after the repair can suffer from the repair itself, as when the replica rejoins.
  return [...log.topics.values()]
    .flatMap((series) => series.between(untilUs - MIN_CALM_US, Math.min(lastUs, untilUs + SECOND_US)))
    .every((each) => requestHarmOf(each) === null || (each.wait?.request.invokedUs ?? 0) > untilUs)
}

/** True if a client had long been unharmed, and is answered at the same instant without the repair of a slowdown. */
export function isAnsweredUnrepaired(
  oracle: Oracle,
  repair: Action,
  { cause, client, harms }: Episode,
  answerUs: number,
): boolean {
  const isSteady = !isRandomFault(cause) || isOfKind(cause, 'latency')
  if (!isSteady || repair.atUs - harms.at(-1)!.seenUs < MIN_CALM_US) return false
  const rerun = oracle.logWithout(repair, answerUs + oracle.aheadUs)
  return listSuccesses(rerun, client, answerUs, answerUs).length > 0
}

/** The repair of another fault at which a slowdown or random loss stopped harming a client for good. */
export function findRelief(
  actions: readonly Action[],
  { cause, client, harms }: Episode,
  lastUs: number,
): Action | undefined {
  if (client === undefined || !isDegradation(cause)) return undefined
  const { wait, seenUs } = harms.at(-1)!
  const isAtLastHarm = ({ atUs }: Action) =>
    (wait?.request.invokedUs ?? seenUs) <= atUs && atUs <= seenUs + TOLERANCE_US
  const relief = actions.filter(isRepair).find(isAtLastHarm)
  // Until the repair, the other fault may have hidden this one's harm.
  const hasLasted = Math.min(lastUs, cause.untilUs) - Math.max(seenUs, relief?.atUs ?? 0) > TOLERANCE_US
  return hasLasted ? relief : undefined
}
