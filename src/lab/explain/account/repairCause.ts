// A repair, such as a heal or a restart, often only reveals what a fault did. This module finds that fault.

import type { WorldSpec } from '../../../engine/worldSpec.ts'
import { clientTimeoutUs } from '../../../kit/outcome/measure.ts'
import { type Action, isEndedBy, isWipe } from './actions.ts'
import { type Finding, type FindingLog, isSafetyHarm, requestHarmOf } from './findings.ts'
import type { Oracle } from './oracle.ts'
import { type Edit, MAX_RERUN_US } from './reruns.ts'

const MAX_TESTED = 6

interface Run {
  readonly log: FindingLog
  readonly oracle: Oracle
  readonly spec: Pick<WorldSpec, 'settings'>
}

/** Returns the earlier fault that caused a finding seen after `repair`, or null if the repair itself is the cause. */
export function findFaultBehind(
  run: Run,
  suspects: readonly Action[],
  repair: Action,
  finding: Finding,
): Action | null {
  const { topic, seenUs } = finding
  const untilUs = seenUs + run.oracle.aheadUs
  const isAvoided = (edit: Edit) =>
    run.oracle.reruns.runEdited(edit, untilUs).countBetween(topic, repair.atUs, untilUs) === 0
  const earlier = suspects.slice(0, suspects.indexOf(repair))
  const findLatest = (faults: readonly Action[], isCause: (fault: Action) => boolean) =>
    faults
      .filter(({ atUs }) => seenUs - atUs <= MAX_RERUN_US)
      .slice(-MAX_TESTED)
      .findLast(isCause)
  const isDeferred = ({ id }: Action) => run.log.occurrences.get(id)!.obstacle === 'paused'
  // A command to a paused node runs only when the node resumes.
  const command = findLatest(earlier.filter(isDeferred), (each) => isAvoided({ removed: [each] }))
  if (command !== undefined) return command
  const ended = earlier.filter((each) => isEndedBy(each, repair))
  const findEnded = () =>
    (ended.length > 1 ? findLatest(ended, (fault) => isAvoided({ removed: [fault] })) : null) ??
    ended.at(-1) ??
    null
  // A wipe is to blame if a plain crash in its place does no such harm.
  if (isSafetyHarm(finding))
    return findLatest(earlier.filter(isWipe), (keepsDisks) => isAvoided({ keepsDisks })) ?? findEnded()
  return wasHeldUp(run, repair, finding) || isHarmedAnyway(run, repair, finding) ? findEnded() : null
}

/** True if the finding is about a request that the fault had already delayed when it ended. */
function wasHeldUp({ log, spec }: Run, repair: Action, finding: Finding): boolean {
  const { wait, row, seenUs } = finding
  // A long wait that is not late is spent behind the backlog that the fault left.
  if (requestHarmOf(finding) === 'stalls') return true
  if (requestHarmOf(finding) !== 'slow') return (wait?.startRow ?? row) < log.occurrences.get(repair.id)!.row
  // Under load, a delay is recorded only when the reply arrives.
  return wait === undefined && seenUs - repair.atUs <= clientTimeoutUs(spec.settings)
}

/** True if the client's requests are harmed in some way without the repair too, because the fault then lasts. */
function isHarmedAnyway({ oracle }: Run, repair: Action, { wait, node, seenUs }: Finding): boolean {
  if (wait === undefined) return false
  const untilUs = seenUs + oracle.aheadUs
  const isIts = (first: Finding) => requestHarmOf(first) !== null && first.node === node
  return oracle.logWithout(repair, untilUs).countAll(isIts, wait.request.invokedUs, untilUs) > 0
}
