// A scenario's contrast: the same seed with one thing changed. What is changed stands in the document like any other
// edit, so links and undo carry it; here it is put in, taken out and recognised, and the changed run is told anew.

import type { Draft } from 'immer'
import type { RunDocument } from '../../../document/document.ts'
import { Trace } from '../../../engine/trace.ts'
import { createWorld, type WorldSpec } from '../../../engine/world.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'
import { promisesHold } from '../../../kit/story/claims.ts'
import { momentOf } from '../../../kit/story/narration.ts'
import type { Change, Claim, Row, Scenario, Story } from '../../../kit/story/scenario.ts'
import { joined, type Telling } from '../timeline/runInfo.ts'

type Beat = Telling['beats'][number]

/** Is all of the scenario's change in this document? */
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

export function putContrast(draft: Draft<RunDocument>, change: Change): void {
  Object.assign(draft.settings, change.settings)
  draft.broken = [...new Set([...draft.broken, ...(change.rules ?? [])])]
  for (const id of change.without ?? []) draft.planned[id] = null
  const ids = new Set((change.add ?? []).map(({ id }) => id))
  const others = draft.added.filter(({ id }) => !ids.has(id))
  draft.added = [...(structuredClone(change.add ?? []) as Draft<Intervention>[]), ...others]
}

/** The same document as if the change had never been made; what else was changed stays. */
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

/** A link may have given it another id. */
function isSame(a: Intervention, b: Intervention): boolean {
  return a.atUs === b.atUs && JSON.stringify(a.do) === JSON.stringify(b.do)
}

/** A run with the change. */
interface Changed {
  readonly whole: Story
  /** As it had gone when this row had happened. */
  readonly upTo: (row: Row) => Story
  readonly run: Trace
  /** Where it leaves the run without the change. */
  readonly partsAt: number | null
}

/** A variant starts where the runs diverge, says what was changed, and tells each of its claims at the event that shows it. */
export function tellContrast(telling: Telling, scenario: Scenario, changed: Changed): Telling {
  const { whole, run } = changed
  const partsAt = firstDifference(scenario, changed)
  // A story whose button injects the fault has to start at that button.
  const openingRow = scenario.press.does === 'next' ? lastSharedStep(telling, partsAt) : telling.openingRow
  const lastRow = telling.beats.at(-1)?.row ?? -1
  const end = Math.max(whole.violations[0]?.row ?? whole.at(whole.endUs), partsAt ?? -1, openingRow, lastRow)
  // The very event that parts the runs may be the one that shows it.
  const from = Math.max(openingRow, (partsAt ?? 0) - 1)
  // A claim may also become true after the first violation, or in a timer just before the runs visibly diverge.
  const ranges = [
    [from, end],
    [end, whole.at(whole.endUs)],
    [openingRow, from],
  ] as const
  // That no guarantee broke is tested, but it is no conclusion: clients may have been harmed all the same.
  const shown = (scenario.contrast?.claims ?? [])
    .filter(({ text, holds }) => text !== promisesHold.text && holds(whole))
    .map((claim) => ({ row: firstShown(claim, changed, ranges) ?? end, text: `${claim.text}.` }))
  const sentences = [
    { row: openingRow, text: `${scenario.contrast?.say}.` },
    // A sentence told at the opening gives way to the one that says which run this is.
    ...telling.beats
      .filter(({ row }) => row > openingRow)
      .map(({ say, ...beat }) => ({ ...beat, text: say })),
    ...shown,
  ]
  const beats = joined(sentences.sort((a, b) => a.row - b.row)).map(
    ({ row, text, ...rest }): Beat => ({ ...rest, row, atUs: row < 0 ? 0 : run.atUs(row), say: text }),
  )
  const isPressTrue = telling.isPressTrue && openingRow === telling.openingRow
  return { ...telling, openingRow, isPressTrue, beats, predict: null, feedback: [], answer: -1 }
}

/** A step that the original run lacks can precede the first differing event, such as a retry that is not sent. */
function firstDifference({ beats }: Scenario, { whole, partsAt }: Changed): Row | null {
  const rows = beats
    .filter(({ isForChangedRuns }) => isForChangedRuns)
    .flatMap(({ at }) => momentOf(at(whole))?.row ?? [])
  return partsAt === null ? null : Math.min(partsAt, ...rows)
}

/** Steps before it would only repeat the first half of the lesson. */
function lastSharedStep({ beats, openingRow }: Telling, partsAt: number | null): Row {
  return Math.max(openingRow, beats.findLast(({ row }) => row < (partsAt ?? 0))?.row ?? -1)
}

/** The event that made a claim true, in the first range that has one; null if it was true all along. */
function firstShown(
  { holds }: Claim,
  { upTo }: Changed,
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
 * The first row of `run` in which anything is said that is not said in the run of `spec` at that time and place; null if
 * there is none. That run is recorded no further. A timer that sends nothing is nobody's story, so it parts no runs.
 */
export function partingRow(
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
    if (there >= stock.rows || glimpse(stock, there) !== glimpse(run, row)) return row
  }
  return null
}

function sends(trace: Trace, row: number): boolean {
  const id = trace.firstSentFrom(row)
  return id < trace.messages && trace.sentRow(id) === row
}

function glimpse(trace: Trace, row: number): string {
  return JSON.stringify([
    trace.atUs(row),
    trace.kind(row),
    trace.node(row),
    trace.label(row),
    trace.notes(row),
  ])
}
