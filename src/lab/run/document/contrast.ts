// A scenario's variant (`contrast`): a run with the same seed and one change. The change is stored in the document like
// any other edit, so links and undo include it. This module applies, removes and detects the change, and builds the
// variant's narration.

import type { RunDocument } from '../../../document/document.ts'
import { Trace } from '../../../engine/trace.ts'
import { createWorld } from '../../../engine/world.ts'
import type { WorldSpec } from '../../../engine/worldSpec.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'
import { guaranteesHold } from '../../../kit/story/claims.ts'
import { momentOf, sentenceAt } from '../../../kit/story/narration.ts'
import type { Change, Claim, Row, Scenario, Story } from '../../../kit/story/scenario.ts'
import { type ResolvedStory, toSteps } from '../timeline/runInfo.ts'

/** True if the document already applies every change that the scenario's variant makes. */
export function hasContrast(document: RunDocument, { contrast }: Scenario): boolean {
  if (contrast === undefined) return false
  const { settings = {}, rules = [], without = [], add = [] } = contrast.change
  return (
    Object.entries(settings).every(([key, value]) => document.settings[key] === value) &&
    rules.every((rule) => document.broken.includes(rule)) &&
    without.every((id) => document.planned[id] === null) &&
    add.every((one) =>
      document.added.some((other) => isSame(one, other) && !document.disabled.includes(other.id)),
    )
  )
}

/** Returns the document with a change: a lesson's variant or trial, or the setup of a puzzle or question. */
export function withChange(document: RunDocument, change: Change): RunDocument {
  const { settings, rules = [], without = [], add = [] } = change
  const others = document.added.filter(({ id }) => !add.some((one) => one.id === id))
  return {
    ...document,
    settings: { ...document.settings, ...settings },
    broken: [...new Set([...document.broken, ...rules])],
    planned: { ...document.planned, ...Object.fromEntries(without.map((id) => [id, null])) },
    // A later edit freezes the document, which must not freeze the scenario's own commands.
    added: [...structuredClone(add), ...others],
  }
}

/** Returns the document without the variant's change. Other edits are preserved. */
export function withoutContrast(document: RunDocument, scenario: Scenario): RunDocument {
  if (scenario.contrast === undefined) return document
  const { settings = {}, rules = [], without = [], add = [] } = scenario.contrast.change
  const isPut = (one: Intervention) => add.some((other) => isSame(one, other))
  const put = document.added.filter(isPut).map(({ id }) => id)
  return {
    ...document,
    settings: withoutKeys(document.settings, Object.keys(settings)),
    broken: document.broken.filter((rule) => !rules.includes(rule) || scenario.rules.includes(rule)),
    planned: withoutKeys(document.planned, without),
    added: document.added.filter((one) => !isPut(one)),
    disabled: document.disabled.filter((id) => !put.includes(id)),
  }
}

function withoutKeys<T>(record: Readonly<Record<string, T>>, keys: readonly string[]): Record<string, T> {
  return Object.fromEntries(Object.entries(record).filter(([key]) => !keys.includes(key)))
}

/** Compares interventions by time and command only, because a link may assign a different id. */
function isSame(a: Intervention, b: Intervention): boolean {
  return a.atUs === b.atUs && JSON.stringify(a.do) === JSON.stringify(b.do)
}

interface VariantRun {
  readonly whole: Story
  /** Returns the story of the run up to and including this row. */
  readonly upTo: (row: Row) => Story
  readonly run: Trace
  /** The first row at which this run diverges from the original run, or null if it does not. */
  readonly partsAt: number | null
}

/**
 * Builds the narration of a lesson's variant. It starts where the variant diverges from the original run and states
 * what was changed. Each claim about the variant is then shown at the event that makes it true.
 */
export function narrateVariant(
  telling: ResolvedStory,
  scenario: Scenario,
  changed: VariantRun,
): ResolvedStory {
  const { whole, run } = changed
  const {
    say,
    claims,
    change: _change,
    tradeoff: _tradeoff,
    isRuleExample: _example,
    ...opening
  } = scenario.contrast!
  const partsAt = firstDifference(scenario, changed)
  // If the story's primary button injects the fault, the variant must start at the same row as the story, because the
  // button is offered only there.
  const openingRow = scenario.press.does === 'next' ? lastSharedStep(telling, partsAt) : telling.openingRow
  const lastRow = telling.beats.at(-1)?.row ?? -1
  const end = Math.max(whole.violations[0]?.row ?? whole.at(whole.endUs), partsAt ?? -1, openingRow, lastRow)
  // Start one row before the runs diverge, because the first differing event may itself make a claim true.
  const from = Math.max(openingRow, (partsAt ?? 0) - 1)
  // Row ranges in which to look for a claim becoming true, in order. It may become true only after the first violation,
  // or in a timer event just before the runs visibly diverge.
  const ranges = [
    [from, end],
    [end, whole.at(whole.endUs)],
    [openingRow, from],
  ] as const
  // Omit the claim that every guarantee holds. It is tested, but would be a misleading conclusion, because clients may
  // still have seen failures.
  const shown = claims
    .filter(({ text, holds }) => text !== guaranteesHold.text && holds(whole))
    .map(({ text, holds, isUsual: _usual, ...details }) =>
      sentenceAt(scenario, { row: firstShown(holds, changed, ranges) ?? end }, `${text}.`, details),
    )
  const sentences = [
    sentenceAt(scenario, { row: openingRow }, `${say}.`, opening),
    // Drop any caption at the story's opening row, because the variant's description is shown there instead.
    ...telling.beats
      .filter(({ row }) => row > openingRow)
      .map(({ say, ...beat }) => ({ ...beat, text: say })),
    ...shown,
  ]
  const beats = toSteps(
    sentences.sort((a, b) => a.row - b.row),
    run,
  )
  const isPressTrue = telling.isPressTrue && openingRow === telling.openingRow
  return { ...telling, openingRow, isPressTrue, beats, predict: null, feedback: [], answer: -1 }
}

/**
 * Returns the first row at which the variant differs from the original run. This is the first differing event or, if
 * earlier, a story step that only the variant has (for example, one that points out that no retry is sent).
 */
function firstDifference({ beats }: Scenario, { whole, partsAt }: VariantRun): Row | null {
  const rows = beats
    .filter(({ isForChangedRuns }) => isForChangedRuns)
    .flatMap(({ at }) => momentOf(at(whole))?.row ?? [])
  return partsAt === null ? null : Math.min(partsAt, ...rows)
}

/**
 * Returns the row of the last story step before the two runs diverge. If the variant started any earlier, it would only
 * repeat the first half of the lesson.
 */
function lastSharedStep({ beats, openingRow }: ResolvedStory, partsAt: number | null): Row {
  return Math.max(openingRow, beats.findLast(({ row }) => row < (partsAt ?? 0))?.row ?? -1)
}

/**
 * Returns the row of the event that made a claim true. The ranges are searched in order, and the first match is used.
 * Returns null if the claim was true all along.
 */
function firstShown(
  holds: Claim['holds'],
  { upTo }: VariantRun,
  ranges: readonly (readonly [Row, Row])[],
): Row | null {
  const range = ranges.find(([from, to]) => from < to && holds(upTo(to)) && !holds(upTo(from)))
  if (range === undefined) return null
  let [before, after] = range
  while (after - before > 1) {
    const middle = Math.floor((before + after) / 2)
    if (holds(upTo(middle))) after = middle
    else before = middle
  }
  return after
}

/**
 * Returns the first row at which `run` diverges from the unmodified run of `spec`, or null if it does not. The
 * unmodified run is simulated only as far as needed. The comparison covers only interventions and rows that have notes.
 * It skips the interventions in `added`, and timers that send no message.
 */
export function findDivergenceRow(
  spec: WorldSpec,
  endUs: number,
  run: Trace,
  added: readonly Intervention[],
): number | null {
  const stock = new Trace(spec.nodes.map(({ id }) => id))
  const world = createWorld(spec, { trace: stock })
  const recordsTo = (row: number) => row < stock.rows || world.step(endUs)
  const ids = new Set(added.map(({ id }) => id))
  const isTelling = (trace: Trace, row: number) => {
    const kind = trace.kind(row)
    if (kind === 'intervention') return !ids.has(trace.label(row))
    return trace.notesFrom(row) < trace.notesFrom(row + 1) && (kind !== 'timer' || sends(trace, row))
  }
  let there = -1
  for (let row = 0; row < run.rows; row++) {
    if (!isTelling(run, row)) continue
    do there++
    while (recordsTo(there) && !isTelling(stock, there))
    if (there >= stock.rows || rowSignature(stock, there) !== rowSignature(run, row)) return row
  }
  return null
}

function sends(trace: Trace, row: number): boolean {
  const id = trace.firstSentFrom(row)
  return id < trace.messages && trace.sentRow(id) === row
}

function rowSignature(trace: Trace, row: number): string {
  return JSON.stringify([
    trace.atUs(row),
    trace.kind(row),
    trace.node(row),
    trace.label(row),
    trace.notes(row),
  ])
}
