// Builds links to unmodified scenarios. This is a separate module so that the page can show such links without loading
// the full link parser and serializer.

import { type DiceVersion, LATEST_DICE } from '../../engine/dice.ts'
import { LATEST_GRAMMAR } from '../../kit/topology/grammar.ts'

/** The link to a scenario. A null `seed` uses the scenario's default. */
export function stockLink(scenario: string, seed: string | null = null, dice: DiceVersion = LATEST_DICE) {
  const seeded = seed === null ? '' : `seed=${encodeURIComponent(seed)}&`
  const link = `#/${scenario}?${seeded}dice=${dice}`
  // Only the load system's scenarios can differ between versions (`Scenario.lineInGrammar1` and `Scenario.revision`).
  // Without `v`, a link with a seed is a stored run of the former design.
  return scenario.startsWith('load/') ? `${link}&grammar=${LATEST_GRAMMAR}${seeded && '&v=10'}` : link
}

/** The link that starts one of a scenario's puzzles. */
export function puzzleLink(scenario: string, puzzle: string): string {
  return `${stockLink(scenario)}&practice=${puzzle}`
}

/** The link to a scenario with one protocol rule disabled from the start. */
export function switchLink(scenario: string, rule: string): string {
  return `#/${scenario}?dice=${LATEST_DICE}&off=${rule}`
}

/** The link to a system's custom scenario, with the topology given as a line of text. */
export function ownLink(sim: string, line: string): string {
  return `#/${sim}/own?line=${encodeURIComponent(line)}&grammar=${LATEST_GRAMMAR}&dice=${LATEST_DICE}&v=6`
}

/** The scenario in which a design runs if it is not part of a challenge. */
export const DESIGN_SCENARIO = 'load/own'

/** The design that opens until the user has one of their own. */
export const SHOP_SCENARIO = 'load/shop'

export const PRACTICE_LINK = '#/practice'

export const CHALLENGES_LINK = '#/practice/design'

export const PUZZLES_LINK = '#/puzzles'

/** The id of every puzzle that a user sets. */
export const OWN_PUZZLE = 'own'

/**
 * True for the id of a sandbox or a pair. A revised sandbox gets a numeric suffix (`raft/sandbox-2`), because existing
 * links must still open the same run.
 */
export function isSandboxId(scenarioId: string): boolean {
  return /\/(sandbox|versus)(-\d+)?$/.test(scenarioId)
}
