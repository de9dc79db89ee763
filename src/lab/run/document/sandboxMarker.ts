// Detects whether a run is a sandbox. A lesson is turned into a sandbox by a marker intervention, so links, files and
// undo all preserve that state.

import type { RunDocument } from '../../../document/document.ts'
import type { Command } from '../../../engine/intervention.ts'
import type { Settings } from '../../../engine/process.ts'
import type { Scenario } from '../../../kit/story/scenario.ts'
import type { Sim } from '../../../kit/system/sim.ts'

/**
 * Id of the marker intervention that turns a lesson into a sandbox. It is also the id prefix of the interventions that
 * start the clients.
 */
export const SANDBOX_ID = 'sandbox'

/** The marker needs a command. This one assigns a setting its current value. */
export function createNoOp(sim: Sim, settings: Settings): Command {
  const { key } = sim.settings[0]!
  return { kind: 'set', key, value: settings[key]! }
}

export function leavesScript({ added, puzzle }: RunDocument): boolean {
  return puzzle !== undefined || added.some(({ id }) => id === SANDBOX_ID)
}

export function isSandbox(document: RunDocument, { isOwn }: Scenario): boolean {
  return isOwn === true || leavesScript(document)
}

/** Whether the scenario opens as two systems side by side. */
export function isPair({ id }: { readonly id: string }): boolean {
  return id.endsWith('/versus')
}
