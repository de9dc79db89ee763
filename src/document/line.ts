// Applies a document's custom topology to a scenario: either a stored design, or text (`line`) and its grammar version.

import type { Design } from '../design/design.ts'
import { designOf, designsOf } from '../design/support.ts'
import type { Intervention, Join } from '../engine/intervention.ts'
import type { StoredCode } from '../kit/code/program.ts'
import type { Scenario } from '../kit/story/scenario.ts'
import type { Sim } from '../kit/system/sim.ts'
import { type Grammar, LATEST_GRAMMAR } from '../kit/topology/grammar.ts'
import type { Refusal } from '../kit/topology/topology.ts'
import type { Result } from '../kit/util/result.ts'
import { isSameJson } from '../kit/util/sameJson.ts'
import { simWithCode } from './code.ts'

export interface Place {
  readonly sim: Sim
  readonly scenario: Scenario
}

/** The fields of a run document that replace the scenario's nodes. */
export interface TopologyPart {
  /** A custom topology as a line of text. Omitted if the run uses the scenario's nodes or a `design`. */
  readonly line?: string
  /** The grammar version of the topology text. Omitted if the version is 1 or makes no difference to the run. */
  readonly grammar?: 2
  /** A stored design. A document that has one has neither `line` nor `grammar`. */
  readonly design?: Design
  /** The design that the run starts with, if `design` has been edited since without a restart. */
  readonly startDesign?: Design
  /** The program that an exercise's nodes run. Omitted for its starter code. */
  readonly code?: StoredCode
}

export function topologyOf({ line, grammar, design, startDesign, code }: TopologyPart): TopologyPart {
  return {
    ...(line !== undefined && { line }),
    ...(grammar && { grammar }),
    ...(design && { design }),
    ...(startDesign && { startDesign }),
    ...(code && { code }),
  }
}

export function isSameTopology(a: TopologyPart, b: TopologyPart): boolean {
  return isSameJson(topologyOf(a), topologyOf(b))
}

/** The fields to store for the scenario's own topology. */
export function stockPart(place: Place): TopologyPart {
  const { revision } = place.scenario
  return revision ? { design: revision.current as Design } : linePart(place, undefined, LATEST_GRAMMAR)
}

/** The fields to store so that a document of the `stock` scenario runs the topology of `scenario`. */
export function topologyPart(stock: Place, scenario: Scenario): TopologyPart {
  const design = designOf(scenario)
  if (design === undefined) return linePart(stock, scenario.line, scenario.grammar ?? 1)
  return isSameJson(design, stock.scenario.design) ? stockPart(stock) : { design }
}

const releasedForms = new WeakMap<Scenario, Scenario>()

/**
 * Returns the scenario as it is defined under the given grammar version. The result is cached, so its identity is
 * stable.
 */
function inGrammar({ sim, scenario }: Place, grammar: Grammar): Scenario {
  const { lineInGrammar1: line, ...rest } = scenario
  if (grammar === 2 || line === undefined) return scenario
  if (!releasedForms.has(scenario)) releasedForms.set(scenario, withLine({ sim, scenario: rest }, line, 1))
  return releasedForms.get(scenario)!
}

function withLine({ sim, scenario }: Place, line: string, grammar: Grammar): Scenario {
  const nodes = sim.nodesOf?.(line, grammar)
  if (nodes?.ok !== true) throw new Error(`assertion failed: ${line} was checked`)
  const { design: _replaced, ...rest } = scenario
  return {
    ...rest,
    line,
    grammar,
    topology: nodes.value,
    settings: { ...scenario.settings, ...nodes.settings },
  }
}

/**
 * The `line` and `grammar` fields to store for a valid topology line. Values that the scenario already implies are
 * omitted.
 */
export function linePart({ sim, scenario }: Place, line: string | undefined, grammar: Grammar): TopologyPart {
  const stock = inGrammar({ sim, scenario }, grammar)
  const isSameNodes = () => {
    const nodes = sim.nodesOf!(line!, grammar)
    return nodes.ok && isSameJson(nodes.value, stock.topology)
  }
  const isStock =
    line === undefined || (line === stock.line && ((stock.grammar ?? 1) === grammar || isSameNodes()))
  const isVersioned = grammar === 2 && (!isStock || scenario.lineInGrammar1 !== undefined)
  return { ...(!isStock && { line }), ...(isVersioned && { grammar }) }
}

const outdated = new WeakMap<Scenario, boolean>()

/** True if the document's text is in grammar 1, and the latest grammar would run it differently or not at all. */
export function isOutdatedText({ sim, scenario }: Place, { line, grammar }: TopologyPart): boolean {
  if (line === undefined || grammar === LATEST_GRAMMAR) return false
  if (!outdated.has(scenario)) {
    const nodes = sim.nodesOf!(line, LATEST_GRAMMAR)
    outdated.set(scenario, !nodes.ok || !isSameJson(nodes.value, scenario.topology))
  }
  return outdated.get(scenario)!
}

let latest: { readonly of: Scenario; readonly place: Place } | null = null

/** Applies the document's custom topology to the scenario. The topology must already be validated. */
export function placeOf(
  place: Place,
  part: TopologyPart & { readonly added?: readonly Intervention[] },
): Place {
  const { line, grammar: named, design, startDesign, code, added = [] } = part
  const joins = added.flatMap(({ do: command }) => (command.kind === 'reconfigure' ? command.joins : []))
  if (startDesign !== undefined || joins.length > 0)
    return placeOfLiveRun(
      placeOf(place, startDesign ? { design: startDesign } : topologyOf(part)),
      design,
      joins,
    )
  if (code !== undefined) return { ...place, sim: simWithCode(place.sim, code) }
  if (design !== undefined) return placeOfDesign(place, design)
  const grammar = named ?? 1
  const { sim } = place
  const scenario = inGrammar(place, grammar)
  if (line === undefined && scenario !== place.scenario) return { sim, scenario }
  if (line === undefined)
    return scenario.revision ? placeOfDesign(place, scenario.revision.former as Design) : place
  if (line === scenario.line && grammar === (scenario.grammar ?? 1)) return { sim, scenario }
  // Reuse the last result if the line is unchanged, because callers compare scenarios by identity.
  const known = latest?.of === scenario ? latest.place : null
  if (known?.scenario.line === line && known.scenario.grammar === grammar) return known
  latest = { of: scenario, place: { sim, scenario: withLine({ sim, scenario }, line, grammar) } }
  return latest.place
}

/** Shows the latest design, but has the nodes of the run: those of its start, and those that join. */
function placeOfLiveRun({ sim, scenario }: Place, design: Design | undefined, joins: readonly Join[]): Place {
  const topology = [...scenario.topology]
  for (const { like, ...join } of joins) {
    const model = scenario.topology.find(({ id }) => id === like)
    if (model && topology.every(({ id }) => id !== join.id))
      topology.push({ ...model, ...join, joinsLater: true })
  }
  const shown = design && { design, line: designsOf(sim)!.print(design) }
  return { sim, scenario: { ...scenario, ...shown, topology } }
}

function placeOfDesign({ sim, scenario }: Place, design: Design): Place {
  if (isSameJson(scenario.design, design)) return { sim, scenario }
  if (latest?.of === scenario && isSameJson(latest.place.scenario.design, design)) return latest.place
  const designs = designsOf(sim)!
  const nodes = designs.nodesOf(design)
  if (!nodes.ok) throw new Error(`assertion failed: the design was checked: ${nodes.error}`)
  const own = { design, line: designs.print(design), grammar: LATEST_GRAMMAR, topology: nodes.value }
  latest = { of: scenario, place: { sim, scenario: { ...scenario, ...own } } }
  return latest.place
}

/** Checks that `value` is a valid design that can run in this scenario. */
export function checkRunnableDesign({ sim, scenario }: Place, value: unknown): Result<Design> {
  const designs = designsOf(sim)
  if (designs === undefined || scenario.isOwn !== true)
    return { ok: false, error: `${scenario.id} does not accept a design; try load/own` }
  const design = designs.check(value)
  if (!design.ok) return design
  const nodes = designs.nodesOf(design.value)
  return nodes.ok ? design : { ok: false, error: nodes.error }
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
