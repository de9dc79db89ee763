// The run document: exactly the data needed to reproduce a run. Links, saved files and undo are all based on run
// documents. Reading a document never throws: invalid parts are reported and dropped, and the rest is retained.

import * as v from 'valibot'
import { type DiceVersion, LATEST_DICE } from '../engine/dice.ts'
import { type Command, type Intervention, sortInterventions } from '../engine/intervention.ts'
import type { NodeId, Settings } from '../engine/process.ts'
import type { WorldSpec } from '../engine/worldSpec.ts'
import { findChaosScenario } from '../kit/chaos/scenarios.ts'
import { START_WORKLOAD } from '../kit/client/workload.ts'
import type { Scenario } from '../kit/story/scenario.ts'
import type { Sim } from '../kit/system/sim.ts'
import { checkRule, checkSetting, startSettings, worldSpec } from '../kit/system/worldSpec.ts'
import { LATEST_GRAMMAR } from '../kit/topology/grammar.ts'
import { formatThousands, quoted, type Result, summarizeProblems } from '../kit/util/result.ts'
import { nearest } from '../kit/util/suggestions.ts'
import { linePart, lineProblem, type Place, placeOf } from './line.ts'
import { type Handout, type OwnStory, readHandout, readStory } from './ownStory.ts'
import { documentSchema, parseIntervention, schemaErrorText } from './schema.ts'

/**
 * An edit to one of the scenario's interventions: null removes the intervention, and an object moves it to another
 * time.
 */
export type PlannedEdit = null | { readonly atUs: number; readonly after?: number }

/** The playhead position. If `row` is null, the playhead is after all events up to `us`. */
export interface SavedMoment {
  readonly us: number
  readonly row: number | null
}

export interface RunDocument {
  /**
   * The lowest format version that can represent this document: 3 with a custom `line`, 4 with a story or a handout,
   * and 5 with a `grammar`.
   */
  readonly v: 2 | 3 | 4 | 5
  readonly sim: string
  readonly scenario: string
  /** A custom topology as a line of text. Omitted if the run uses the scenario's nodes. */
  readonly line?: string
  /** The grammar version of the topology text. Omitted if the version is 1 or makes no difference to the run. */
  readonly grammar?: 2
  readonly seed: string
  readonly dice: DiceVersion
  /** Only the settings that differ from the scenario's. */
  readonly settings: Settings
  /** The ids of all protocol rules that are disabled from the start. */
  readonly broken: readonly string[]
  /** Edits of the scenario's own interventions, by intervention id. */
  readonly planned: Readonly<Record<string, PlannedEdit>>
  readonly added: readonly Intervention[]
  /** Ids of interventions that stay in the document but are not applied. */
  readonly disabled: readonly string[]
  readonly at: SavedMoment | null
  /**
   * The run's fingerprint at the playhead. It is used to detect when a different engine version produces a different
   * run.
   */
  readonly fingerprint: string | null
  /** Intermediate fingerprints up to the playhead, used to locate where another engine version diverges. */
  readonly marks: readonly string[]
  /** A custom story that replaces the scenario's. */
  readonly story?: OwnStory
  readonly handout?: Handout
}

/**
 * The result of reading a document. `document` is always runnable. `problem` is an error message if part of the input
 * was rejected.
 */
export interface DocumentReadResult {
  readonly document: RunDocument
  readonly problem: string | null
  /** Set if the input was entirely unusable, in which case `document` is the default scenario. */
  readonly isUnread?: true
}

export { type Place, placeOf }

/** The scenario's default seed for the given random stream version. */
export function stockSeed({ seed, seedOfDice1 = seed }: Scenario, dice: DiceVersion): string {
  return dice === 1 ? seedOfDice1 : seed
}

/** A run document for the unmodified scenario. */
export function stockDocument({ sim, scenario }: Place, dice: DiceVersion = LATEST_DICE): RunDocument {
  const own = linePart({ sim, scenario }, undefined, LATEST_GRAMMAR)
  return {
    v: versionOf(own),
    ...own,
    sim: sim.id,
    scenario: scenario.id,
    seed: stockSeed(scenario, dice),
    dice,
    settings: {},
    broken: scenario.rules,
    planned: {},
    added: [],
    disabled: [],
    at: null,
    fingerprint: null,
    marks: [],
  }
}

export function withoutPlayhead(document: RunDocument): RunDocument {
  return { ...withStory(document, null, null), at: null, fingerprint: null, marks: [] }
}

/** Returns the document with its story and handout replaced. Null removes them. */
export function withStory(
  document: RunDocument,
  story: OwnStory | null,
  handout: Handout | null,
): RunDocument {
  const { story: _story, handout: _handout, ...run } = document
  const told = { ...run, ...(story !== null && { story }), ...(handout !== null && { handout }) }
  return { ...told, v: versionOf(told) }
}

export function versionOf({ line, grammar, story, handout }: Partial<RunDocument>): RunDocument['v'] {
  if (grammar !== undefined) return 5
  return (story ?? handout) !== undefined ? 4 : line === undefined ? 2 : 3
}

/**
 * The first scenario of the first system. It is used when no scenario is requested or the requested scenario is
 * unknown.
 */
export function defaultPlace(sims: readonly Sim[]): Place {
  const sim = sims.find((candidate) => candidate.scenarios.length > 0)
  const scenario = sim?.scenarios[0]
  if (sim === undefined || scenario === undefined)
    throw new Error('assertion failed: there is at least one scenario')
  return { sim, scenario }
}

/** Finds a scenario by id ("raft/leader-dies") or a system's first scenario ("raft"), ignoring case. */
export function findPlace(sims: readonly Sim[], name: string): Place | null {
  const id = name.toLowerCase()
  for (const sim of sims) {
    const first = sim.scenarios[0]
    if (id === sim.id && first !== undefined) return { sim, scenario: first }
    const scenario = sim.scenarios.find((candidate) => candidate.id === id) ?? findChaosScenario(sim, id)
    if (scenario !== null) return { sim, scenario }
  }
  return null
}

const MAX_SCENARIO_SUGGESTIONS = 5

export function unknownScenario(sims: readonly Sim[], id: string): string {
  const known = sims.flatMap((sim) => [sim.id, ...sim.scenarios.map((scenario) => scenario.id)])
  return `unknown scenario: ${quoted(id)}; try ${nearest(id, known, MAX_SCENARIO_SUGGESTIONS).join(', ')}`
}

/** The system and scenario of a validated document, with its custom topology applied. */
export function scenarioOf(sims: readonly Sim[], document: RunDocument): Place {
  return placeOf(stockPlaceOf(sims, document), document)
}

/** The system and scenario of a validated document, ignoring any custom topology. */
export function stockPlaceOf(sims: readonly Sim[], document: RunDocument): Place {
  const place = findPlace(sims, document.scenario)
  if (place === null) throw new Error(`assertion failed: ${document.scenario} is a known scenario`)
  return place
}

/** Builds the result for input that cannot be read as a run: the default scenario, plus the error message. */
export function unreadableResult(sims: readonly Sim[], problem: string): DocumentReadResult {
  return { document: stockDocument(defaultPlace(sims)), problem, isUnread: true }
}

export function readDocument(value: unknown, sims: readonly Sim[]): DocumentReadResult {
  const parsed = v.safeParse(documentSchema, value)
  if (!parsed.success) return unreadableResult(sims, schemaErrorText(parsed.issues, 'the run'))
  const { output } = parsed
  const stock = findPlace(sims, output.scenario)
  if (stock === null) return unreadableResult(sims, unknownScenario(sims, output.scenario))
  const problems: string[] = []
  const { line, grammar, story, handout, ...rest } = output
  const problem = line === undefined ? null : lineProblem(stock, line, grammar)
  if (problem !== null) problems.push(problem)
  const own = linePart(stock, problem === null ? line : undefined, grammar)
  const place = placeOf(stock, own)
  const added = goodInterventions(place, output.added, problems)
  const run: RunDocument = {
    ...rest,
    ...own,
    v: 2,
    sim: place.sim.id,
    scenario: place.scenario.id,
    settings: goodSettings(place.sim, output.settings, problems),
    broken: goodRules(place.sim, output.broken, problems),
    planned: goodEdits(place.scenario, output.planned, problems),
    added,
    disabled: goodDisabled([...place.scenario.interventions, ...added], output.disabled, problems),
  }
  const document = withStory(
    run,
    goodPart(story, readStory, problems),
    goodPart(handout, readHandout, problems),
  )
  return { document, problem: problems.length === 0 ? null : summarizeProblems(problems) }
}

function goodPart<T>(value: unknown, read: (value: unknown) => Result<T>, problems: string[]): T | null {
  if (value === undefined || value === null) return null
  const part = read(value)
  if (!part.ok) problems.push(part.error)
  return part.ok ? part.value : null
}

function goodSettings(sim: Sim, settings: Settings, problems: string[]): Settings {
  const good: Record<string, number | boolean | string> = {}
  for (const [key, value] of Object.entries(settings)) {
    const checked = checkSetting(sim, key, value)
    if (checked.ok) good[key] = checked.value
    else problems.push(checked.error)
  }
  return good
}

function goodRules(sim: Sim, rules: readonly string[], problems: string[]): string[] {
  return [...new Set(rules)].filter((id) => {
    const checked = checkRule(sim, id)
    if (!checked.ok) problems.push(checked.error)
    return checked.ok
  })
}

function goodEdits(
  scenario: Scenario,
  edits: RunDocument['planned'],
  problems: string[],
): Record<string, PlannedEdit> {
  const known = new Set(scenario.interventions.map(({ id }) => id))
  const good = Object.entries(edits).filter(([id]) => {
    if (known.has(id)) return true
    problems.push(
      `unknown planned intervention: ${quoted(id)}; ${scenario.id} has ${[...known].join(', ') || 'none'}`,
    )
    return false
  })
  return Object.fromEntries(good)
}

function goodInterventions(place: Place, list: readonly unknown[], problems: string[]): Intervention[] {
  const taken = new Set(place.scenario.interventions.map(({ id }) => id))
  const good: Intervention[] = []
  list.forEach((value, index) => {
    const noun = `intervention ${index + 1}`
    const parsed = parseIntervention(value)
    const problem = parsed.success
      ? (commandProblem(place, parsed.output.do) ??
        (taken.has(parsed.output.id) ? `${parsed.output.id} is used twice` : null))
      : schemaErrorText(parsed.issues, noun)
    if (problem !== null) problems.push(parsed.success ? `${noun}: ${problem}` : problem)
    else if (parsed.success) {
      taken.add(parsed.output.id)
      good.push(parsed.output)
    }
  })
  return good
}

/**
 * Drops unknown ids from the list of disabled interventions. An unknown id is reported only if there is no other
 * problem, because the id may refer to an intervention that was already rejected.
 */
function goodDisabled(list: readonly Intervention[], ids: readonly string[], problems: string[]): string[] {
  const known = new Set(list.map(({ id }) => id))
  const stranger = ids.find((id) => !known.has(id))
  if (stranger !== undefined && problems.length === 0)
    problems.push(`disabled names ${quoted(stranger)}, which is not an intervention of this run`)
  return [...new Set(ids)].filter((id) => known.has(id))
}

/** Returns an error message if the command is invalid for this system and scenario, and null otherwise. */
export function commandProblem({ sim, scenario }: Place, command: Command): string | null {
  if (command.kind === 'set') return errorOf(checkSetting(sim, command.key, command.value))
  if (command.kind === 'rule') return errorOf(checkRule(sim, command.rule))
  if (command.kind === 'tell') return orderProblem({ sim, scenario }, command)
  const known = new Set(scenario.topology.map(({ id }) => id))
  const stranger = nodesOf(command).find((node) => !known.has(node))
  if (stranger !== undefined) return unknownNode(stranger, scenario)
  return command.kind === 'latency' ? latencyProblem(command.latency) : null
}

function orderProblem(
  { sim, scenario }: Place,
  { node, order }: Extract<Command, { kind: 'tell' }>,
): string | null {
  // Reject a `__proto__` key, because it could change an object's prototype.
  if (JSON.stringify(order).includes('"__proto__"'))
    return 'the order names __proto__, which is not a valid key'
  const target = scenario.topology.find(({ id }) => id === node)
  if (target === undefined) return unknownNode(node, scenario)
  // START_WORKLOAD is valid for the clients of every system, because the shared code in `src/kit` handles it.
  if (target.process === 'client' && order.name === START_WORKLOAD.name) return null
  return sim.orderProblem?.(target, order, scenario.topology) ?? null
}

function latencyProblem(latency: Extract<Command, { kind: 'latency' }>['latency']): string | null {
  const isBackwards =
    (latency.kind === 'uniform' && latency.minUs > latency.maxUs) ||
    (latency.kind === 'exponential' && latency.minUs > latency.meanUs)
  if (!isBackwards) return null
  const [key, limit] = latency.kind === 'uniform' ? ['maxUs', latency.maxUs] : ['meanUs', latency.meanUs]
  return `minUs is ${formatThousands(latency.minUs)}: it must be at most ${key}, ${formatThousands(limit)}`
}

export function nodeProblem(scenario: Scenario, node: string): string | null {
  return scenario.topology.some(({ id }) => id === node) ? null : unknownNode(node, scenario)
}

function unknownNode(node: string, scenario: Scenario): string {
  return `unknown node: ${quoted(node)}; try ${scenario.topology.map(({ id }) => id).join(', ')}`
}

function errorOf(
  result: { readonly ok: true } | { readonly ok: false; readonly error: string },
): string | null {
  return result.ok ? null : result.error
}

export function nodesOf(command: Command): readonly NodeId[] {
  if ('node' in command) return [command.node]
  if ('nodes' in command) return command.nodes
  if ('links' in command) return command.links === 'all' ? [] : command.links.flat()
  if (command.kind === 'message') return [command.message.from, command.message.to]
  return []
}

export function interventionsOf(document: RunDocument, scenario: Scenario): Intervention[] {
  const isOff = disabledPredicate(document)
  return listedInterventions(document, scenario).filter(({ id }) => !isOff(id))
}

export function specOfRun(
  { sim, scenario }: Place,
  document: RunDocument,
  interventions: readonly Intervention[] = interventionsOf(document, scenario),
): WorldSpec {
  const { seed, dice, settings, broken } = document
  const start = startSettings(sim, scenario, settings)
  return { ...worldSpec(sim, scenario, seed, start, broken, interventions), dice }
}

/**
 * All interventions in execution order, including disabled interventions and scenario interventions that the user
 * removed.
 */
export function listedInterventions(document: RunDocument, scenario: Scenario): Intervention[] {
  const planned = scenario.interventions.map((intervention) => {
    const edit = document.planned[intervention.id] ?? null
    return edit === null ? intervention : { id: intervention.id, do: intervention.do, ...edit }
  })
  return [...sortInterventions([...planned, ...document.added])]
}

/** Returns a predicate that is true for the ids of disabled or removed interventions. */
export function disabledPredicate({ disabled, planned }: RunDocument): (id: string) => boolean {
  const off = new Set(disabled)
  return (id) => off.has(id) || (Object.hasOwn(planned, id) && planned[id] === null)
}
