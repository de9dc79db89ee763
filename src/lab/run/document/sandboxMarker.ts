// Whether a run is a sandbox. A lesson becomes one through an intervention, so links, files and undo all agree on it.

import type { RunDocument } from '../../../document/document.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'

/** The id of the intervention at which a lesson's script ends. Those that start its clients have it as a prefix. */
export const SANDBOX_ID = 'sandbox'

export function leavesScript({ added }: RunDocument): boolean {
  return added.some(({ id }) => id === SANDBOX_ID)
}

export function isSandbox(document: RunDocument, { isOwn }: Scenario): boolean {
  return isOwn === true || leavesScript(document)
}
