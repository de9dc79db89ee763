// Finds the faults that a mechanism mentions. If a harm needed several faults, it belongs under the one that its
// mechanism is about: "n1 has crashed" must not appear under the pause of n2.

import { type Action, isSlight } from './actions.ts'
import { isAftereffectCited, isCited } from './faultTerms.ts'
import { type Finding, isSafetyHarm } from './findings.ts'
import { TOLERANCE_US } from './oracle.ts'
import { AFTEREFFECT_US, isStatedReason } from './requestCause.ts'
import type { Story } from './requestStory.ts'

/** Returns the faults that a story mentions and that can have acted on the finding, in time order. */
export function listCitedFaults(
  actions: readonly Action[],
  finding: Finding,
  { faults, reasons }: Pick<Story, 'faults' | 'reasons'>,
): readonly Action[] {
  // Damage to data outlasts its fault, but a request is harmed only by faults in force while it waits, or by a recovery.
  const fromUs = isSafetyHarm(finding)
    ? 0
    : (finding.wait?.request.invokedUs ?? finding.seenUs - TOLERANCE_US)
  const lingering = actions.findLast(
    ({ atUs, interventions }) =>
      atUs <= finding.seenUs &&
      interventions.some((each) => reasons.some((text) => isAftereffectCited(each.do, text))),
  )
  return actions.filter(
    (action) =>
      action.atUs <= finding.seenUs &&
      (action.untilUs >= fromUs - (isStatedReason(action, finding) ? AFTEREFFECT_US : 0) ||
        action === lingering) &&
      !isSlight(action) &&
      !action.isRedundant &&
      action.interventions.some(
        (each) => faults.includes(each.id) || reasons.some((text) => isCited(each.do, text)),
      ),
  )
}

/** Returns `blamed`, unless the harm's own mechanism mentions only other faults. */
export function preferCited(actions: readonly Action[], blamed: Action | null, harm: Finding): Action | null {
  const cited = listCitedFaults(actions, harm, { faults: [], reasons: [harm.mechanism ?? ''] })
  return cited.find((each) => each === blamed) ?? cited.at(-1) ?? blamed
}
