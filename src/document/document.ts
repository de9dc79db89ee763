// The run document: exactly the data needed to reproduce a run. Links, saved files and undo are all based on run
// documents. Reading a document never throws: invalid parts are reported and dropped, and the rest is retained.

import * as v from 'valibot'
import { type Canvas, EMPTY_CANVAS } from '../design/canvas.ts'
import { checkCanvas } from '../design/canvasSchema.ts'
import { designsOf } from '../design/support.ts'
import { type DiceVersion, LATEST_DICE } from '../engine/dice.ts'
import { type Intervention, sortInterventions } from '../engine/intervention.ts'
import type { Settings } from '../engine/process.ts'
import type { WorldSpec } from '../engine/worldSpec.ts'
import { findChaosScenario } from '../kit/chaos/scenarios.ts'
import type { Scenario } from '../kit/story/scenario.ts'
import type { Sim } from '../kit/system/sim.ts'
import { checkRule, checkSetting, startSettings, worldSpec } from '../kit/system/worldSpec.ts'
import type { Grammar } from '../kit/topology/grammar.ts'
import { quoted, type Result, summarizeProblems } from '../kit/util/result.ts'
import { isSameJson } from '../kit/util/sameJson.ts'
import { nearest } from '../kit/util/suggestions.ts'
import { checkCode } from './code.ts'
import { commandProblem, nodeProblem, nodesOf } from './commands.ts'
import { checkDraft, type Draft } from './draft.ts'
import {
  checkRunnableDesign,
  linePart,
  lineProblem,
  type Place,
  placeOf,
  stockPart,
  type TopologyPart,
} from './line.ts'
import { type Handout, type OwnStory, readHandout, readStory } from './ownStory.ts'
import { type PuzzleRef, readPuzzle } from './puzzle.ts'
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

export interface RunDocument extends TopologyPart {
  /**
   * The lowest format version that can represent this document: 3 with a custom `line`, 4 with a story or a handout,
   * 5 with a `grammar`, 6 with a `canvas` or `code`, 7 with a cluster's `draft`, 8 with a `puzzle` or manual mode,
   * and 9 with a `design` or the draft of one. Version 6 held version 3 designs, and 7 and 8 held version 4.
   */
  readonly v: 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9
  readonly sim: string
  readonly scenario: string
  /** How the design is drawn. It never affects the run, and is omitted if it is empty. */
  readonly canvas?: Canvas
  readonly draft?: Draft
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
  readonly puzzle?: PuzzleRef
}

/**
 * The result of reading a document. `document` is always runnable. `problem` is an error message if part of the input
 * was rejected.
 */
export interface DocumentReadResult {
  readonly document: RunDocument
  readonly problem: string | null
  /** Set if the input was unusable, in which case `document` is a built-in scenario. */
  readonly isUnread?: true
  /** Set if the design, cluster or code was rejected, so that `document` runs the scenario's own instead. */
  readonly isSubstitute?: true
}

export { commandProblem, nodeProblem, nodesOf, type Place, placeOf }

/** The scenario's default seed for the given random stream version. */
export function stockSeed({ seed, seedOfDice1 = seed }: Scenario, dice: DiceVersion): string {
  return dice === 1 ? seedOfDice1 : seed
}

/** A run document for the unmodified scenario. */
export function stockDocument({ sim, scenario }: Place, dice: DiceVersion = LATEST_DICE): RunDocument {
  const own = stockPart({ sim, scenario })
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
  return { ...withStory(withDraft(document, null), null, null), at: null, fingerprint: null, marks: [] }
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

/** Returns the document with its topology replaced. Interventions are not adjusted. */
export function withTopology(document: RunDocument, part: TopologyPart): RunDocument {
  const {
    line: _line,
    grammar: _grammar,
    design: _design,
    startDesign: _start,
    code: _code,
    ...run
  } = document
  const replaced = { ...run, ...part }
  return { ...replaced, v: versionOf(replaced) }
}

export function withCanvas(document: RunDocument, canvas: Canvas = EMPTY_CANVAS): RunDocument {
  const { canvas: _canvas, ...run } = document
  const drawn = isSameJson(canvas, EMPTY_CANVAS) ? run : { ...run, canvas }
  return { ...drawn, v: versionOf(drawn) }
}

export function withDraft(document: RunDocument, draft: Draft | null): RunDocument {
  const { draft: _draft, ...run } = document
  const edited = draft === null ? run : { ...run, draft }
  return { ...edited, v: versionOf(edited) }
}

export function versionOf(document: Partial<RunDocument>): RunDocument['v'] {
  const { line, grammar, design, canvas, code, draft, story, handout, puzzle, added = [] } = document
  const hasNewCommand = added.some(({ do: { kind } }) => ['manual', 'timer', 'reconfigure'].includes(kind))
  const hasPriority = added.some(({ do: command }) => command.kind === 'tell' && command.order.hasPriority)
  if (design !== undefined || typeof draft === 'object') return 9
  if (hasPriority || puzzle?.own?.goal === 'failedRequest') return 9
  if (puzzle || hasNewCommand) return 8
  if (draft !== undefined) return 7
  if ((canvas ?? code) !== undefined) return 6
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

/** Finds a scenario by id ("raft/two-leaders") or a system's first scenario ("raft"), ignoring case. */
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
  const known = sims.flatMap((sim) => [
    sim.id,
    ...sim.scenarios.flatMap(({ id, isRetired }) => (isRetired ? [] : id)),
  ])
  return `unknown scenario: ${quoted(id)}; try ${nearest(id, [...new Set(known)], MAX_SCENARIO_SUGGESTIONS).join(', ')}`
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

/** The fields of a document that decide whether it needs the frozen grammars. They may not be validated yet. */
export type StoredText = { readonly [Field in 'line' | 'grammar' | 'design']?: unknown }

/** Loads the frozen grammars, if `readDocument` or `scenarioOf` will need them for one of these documents. */
export async function loadGrammarsFor(
  sims: readonly Sim[],
  scenarioId: string,
  documents: readonly StoredText[],
): Promise<void> {
  const place = findPlace(sims, scenarioId)
  if (place === null) return
  const hasEarlierText = place.scenario.lineInGrammar1 !== undefined
  const hasText = ({ line, grammar, design }: StoredText) =>
    typeof line === 'string' || (hasEarlierText && grammar !== 2 && !design)
  if (documents.some(hasText)) await designsOf(place.sim)?.loadGrammars()
}

export function readDocument(value: unknown, sims: readonly Sim[]): DocumentReadResult {
  const parsed = v.safeParse(documentSchema, value)
  if (!parsed.success) return unreadableResult(sims, schemaErrorText(parsed.issues, 'the run'))
  const { output } = parsed
  const stock = findPlace(sims, output.scenario)
  if (stock === null) return unreadableResult(sims, unknownScenario(sims, output.scenario))
  const problems: string[] = []
  const {
    line,
    grammar,
    design,
    startDesign,
    canvas,
    code: given,
    draft,
    story,
    handout,
    puzzle: task,
    ...rest
  } = output
  const code = goodPart(given, (part) => checkCode(stock.sim, part), problems)
  const own = {
    ...goodTopology(stock, { line, grammar, design, startDesign }, problems),
    ...(code && { code }),
  }
  const isSubstitute =
    problems.length > 0 && (own.design === undefined || own.design === stock.scenario.revision?.current)
  const wellFormed = output.added.map(parseIntervention).flatMap((each) => (each.success ? each.output : []))
  const place = placeOf(stock, { ...own, added: wellFormed })
  const added = goodInterventions(place, output.added, problems)
  const puzzle = goodPart(task, readPuzzle, problems)
  const run: RunDocument = {
    ...rest,
    ...own,
    ...(puzzle && { puzzle }),
    v: 2,
    sim: place.sim.id,
    scenario: place.scenario.id,
    settings: goodSettings(place.sim, output.settings, problems),
    broken: goodRules(place.sim, output.broken, problems),
    planned: goodEdits(place.scenario, output.planned, problems),
    added,
    disabled: goodDisabled([...place.scenario.interventions, ...added], output.disabled, problems),
  }
  const drawn = withCanvas(run, goodPart(canvas, checkCanvas, problems) ?? EMPTY_CANVAS)
  const document = withStory(
    withDraft(
      drawn,
      goodPart(draft, (part) => checkDraft(stock, part), problems),
    ),
    goodPart(story, readStory, problems),
    goodPart(handout, readHandout, problems),
  )
  const problem = problems.length === 0 ? null : summarizeProblems(problems)
  return { document, problem, ...(isSubstitute && { isSubstitute }) }
}

function goodTopology(
  stock: Place,
  {
    line,
    grammar,
    design,
    startDesign,
  }: { line: string | undefined; grammar: Grammar; design: unknown; startDesign: unknown },
  problems: string[],
): TopologyPart {
  const checked = goodPart(design, (value) => checkRunnableDesign(stock, value), problems)
  if (checked !== null) {
    if (line !== undefined) problems.push('the run has both a design and a line: the line was left out')
    const start = goodPart(startDesign, (value) => checkRunnableDesign(stock, value), problems)
    return { design: checked, ...(start && { startDesign: start }) }
  }
  if (line === undefined) return design ? stockPart(stock) : linePart(stock, undefined, grammar)
  const problem = lineProblem(stock, line, grammar)
  if (problem !== null) problems.push(problem)
  return linePart(stock, problem === null ? line : undefined, grammar)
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
  const topology = designsOf(sim)?.nodesOfRun(scenario, interventions) ?? scenario.topology
  return { ...worldSpec(sim, { ...scenario, topology }, seed, start, broken, interventions), dice }
}

/** The number of real requests that each simulated one stands for. */
export function sampleOfRun({ sim, scenario }: Place, document: RunDocument): number {
  return designsOf(sim)?.sampleOfRun(scenario, interventionsOf(document, scenario)) ?? 1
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
