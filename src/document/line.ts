// Applies a document's custom topology text (its `line`) and grammar version to a scenario.

import type { Scenario } from '../kit/story/scenario.ts'
import type { Sim } from '../kit/system/sim.ts'
import { type Grammar, LATEST_GRAMMAR } from '../kit/topology/grammar.ts'
import type { Refusal } from '../kit/topology/topology.ts'
import { isSameJson } from '../kit/util/sameJson.ts'

export interface Place {
  readonly sim: Sim
  readonly scenario: Scenario
}

export interface LinePart {
  readonly line?: string
  readonly grammar?: 2
}

const releasedForms = new WeakMap<Scenario, Scenario>()

/**
 * Returns the scenario as it is defined under the given grammar version. The result is cached, so its identity is
 * stable.
 */
function inGrammar(scenario: Scenario, grammar: Grammar): Scenario {
  const { inGrammar1, ...rest } = scenario
  if (grammar === 2 || inGrammar1 === undefined) return scenario
  if (!releasedForms.has(scenario)) releasedForms.set(scenario, { ...rest, ...inGrammar1, grammar: 1 })
  return releasedForms.get(scenario)!
}

/**
 * The `line` and `grammar` fields to store for a valid topology line. Values that the scenario already implies are
 * omitted.
 */
export function linePart({ sim, scenario }: Place, line: string | undefined, grammar: Grammar): LinePart {
  const stock = inGrammar(scenario, grammar)
  const isSameNodes = () => {
    const nodes = sim.nodesOf!(line!, grammar)
    return nodes.ok && isSameJson(nodes.value, stock.topology)
  }
  const isStock =
    line === undefined || (line === stock.line && ((stock.grammar ?? 1) === grammar || isSameNodes()))
  const isVersioned = grammar === 2 && (!isStock || scenario.inGrammar1 !== undefined)
  return { ...(!isStock && { line }), ...(isVersioned && { grammar }) }
}

/**
 * The grammar version to use for edits. Existing custom topology text keeps its version, and new text uses the latest.
 */
export function grammarForEdits({ line, grammar }: LinePart): Grammar {
  return line === undefined ? LATEST_GRAMMAR : (grammar ?? 1)
}

let latest: { readonly of: Scenario; readonly place: Place } | null = null

/**
 * Applies the document's custom topology line and grammar version to the scenario. The line must already be validated.
 */
export function placeOf(place: Place, { line, grammar: named }: LinePart): Place {
  const grammar = named ?? 1
  const { sim } = place
  const scenario = inGrammar(place.scenario, grammar)
  if (line === undefined) return scenario === place.scenario ? place : { sim, scenario }
  if (line === scenario.line && grammar === (scenario.grammar ?? 1)) return { sim, scenario }
  // Reuse the last result if the line is unchanged, because callers compare scenarios by identity.
  const known = latest?.of === scenario ? latest.place : null
  if (known?.scenario.line === line && known.scenario.grammar === grammar) return known
  const nodes = sim.nodesOf?.(line, grammar)
  if (nodes?.ok !== true) throw new Error(`assertion failed: ${line} was checked`)
  const settings = { ...scenario.settings, ...nodes.settings }
  latest = {
    of: scenario,
    place: { sim, scenario: { ...scenario, line, grammar, topology: nodes.value, settings } },
  }
  return latest.place
}

/** Returns the parse error for a topology line, or null if the line is valid. */
export function findRefusal({ nodesOf }: Sim, line: string, grammar: Grammar): Refusal | null {
  const nodes = nodesOf?.(line, grammar)
  if (nodes === undefined || nodes.ok) return null
  const isNewer = grammar < LATEST_GRAMMAR && nodesOf!(line, LATEST_GRAMMAR).ok
  return isNewer ? { ...nodes, error: `${nodes.error}. This text needs grammar ${LATEST_GRAMMAR}` } : nodes
}

/** Returns an error message if the topology line cannot be used with this scenario, and null otherwise. */
export function lineProblem({ sim, scenario }: Place, line: string, grammar: Grammar): string | null {
  if (scenario.isOwn !== true || sim.nodesOf === undefined)
    return `${scenario.id} has a fixed cluster, which cannot be replaced`
  return findRefusal(sim, line, grammar)?.error ?? null
}
