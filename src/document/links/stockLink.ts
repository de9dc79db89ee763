// The link to a scenario as it stands. Apart from what writes and reads all other links, so that the page can offer a
// hundred of these before it has loaded that.

import { type DiceVersion, LATEST_DICE } from '../../engine/dice.ts'
import { LATEST_GRAMMAR } from '../../kit/topology/grammar.ts'

/** With random seed (default: the scenario's), if one is named. */
export function stockLink(scenario: string, seed: string | null = null, dice: DiceVersion = LATEST_DICE) {
  const seeded = seed === null ? '' : `seed=${encodeURIComponent(seed)}&`
  // Only scenarios under load can differ between grammars (`Scenario.inGrammar1`).
  return `#/${scenario}?${seeded}dice=${dice}${scenario.startsWith('load/') ? `&grammar=${LATEST_GRAMMAR}` : ''}`
}

/** The same with a rule switch thrown from the start. */
export function switchLink(scenario: string, rule: string): string {
  return `#/${scenario}?dice=${LATEST_DICE}&off=${rule}`
}

/** The link to a system of one’s own, as a line of text. */
export function ownLink(sim: string, line: string): string {
  return lineLink(`${sim}/own`, line)
}

/** The link to an editable scenario with another line of text. */
export function lineLink(scenario: string, line: string): string {
  return `#/${scenario}?line=${encodeURIComponent(line)}&grammar=${LATEST_GRAMMAR}&dice=${LATEST_DICE}&v=6`
}

export const CHALLENGES_LINK = '#/gallery/design'

/** A revised sandbox has a number, because the released one must keep its run: `raft/sandbox-2`. */
export function isSandboxId(scenarioId: string): boolean {
  return /\/sandbox(-\d+)?$/.test(scenarioId)
}
