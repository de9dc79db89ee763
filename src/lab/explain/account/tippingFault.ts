// Under load, a system can absorb a fault until a further one takes its spare capacity. The requests then still
// fail at the first component, but it is the later fault that made them fail.

import { type Action, isRepair, isSlight } from './actions.ts'
import { type Evidence, MAX_APART_US } from './faultSets.ts'
import { type Finding, type FindingLog, requestHarmOf } from './findings.ts'

/** Each tested fault costs one rerun, which all harms share. */
const MAX_TESTED = 2
const MIN_FAILURE_RATIO = 3

/** Returns the fault after `first` that has multiplied such failures so far. */
export function findTippingFault(
  { log, oracle, system }: Evidence,
  actions: readonly Action[],
  first: Action | undefined,
  finding: Finding,
  playheadUs: number,
): Action | undefined {
  if (!system.isSampled || !first || requestHarmOf(finding) !== 'errors') return undefined
  const isNeeded = (fault: Action): boolean => {
    const untilUs = Math.min(playheadUs, first.untilUs, fault.atUs + MAX_APART_US)
    const rerun = oracle.reruns.runEdited({ removed: [fault] }, untilUs)
    // Only failures with this mechanism count. Those that the later fault caused directly prove nothing about them.
    const [actual, without] = [log, rerun].map((each) =>
      each.countBetween(finding.topic, fault.atUs, untilUs),
    )
    // A fault that lowers the total has only changed how the requests fail.
    const countFailures = (each: FindingLog) =>
      each.countAll((harm) => requestHarmOf(harm) === 'errors', fault.atUs, untilUs)
    return actual! >= MIN_FAILURE_RATIO * Math.max(1, without!) && countFailures(log) > countFailures(rerun)
  }
  return actions
    .filter((each) => first.atUs < each.atUs && each.atUs <= Math.min(finding.seenUs, first.untilUs))
    .filter((each) => !each.isRequest && !isRepair(each) && !isSlight(each))
    .slice(-MAX_TESTED)
    .findLast(isNeeded)
}
