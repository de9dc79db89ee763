// Searches a run for the next or previous event that matches a condition. Each call scans a bounded slice, so that the
// worker stays responsive, and the caller resumes from where it ended. The run is extended as needed.

import { milliseconds } from '../../../kit/system/words.ts'
import type { Recording } from '../../run/recording/recording.ts'
import { conditionOf, matchAmong, onRows, type Sought } from './conditions.ts'
import { fieldProblem } from './field.ts'
import { marksOf } from './marks.ts'
import { foundText, nothingBackText, nothingText } from './says.ts'
import { readUntil, type Until } from './until.ts'

export interface Search {
  /** The conditions; the first event that matches any of them wins. Strings are parsed as user input. */
  readonly until: readonly (Until | string)[]
  /** 1 searches forward, and -1 searches backward. */
  readonly step: 1 | -1
  /** The cursor returned by the previous slice, or null to start at the playhead. */
  readonly begun: Begun | null
  /** Abandons the search and discards the events recorded for it. */
  readonly isGivenUp?: boolean
  /** If true, the story's unanswered question also counts as a match. */
  readonly asksFirst?: boolean
}

/**
 * The progress of a search: its starting row, the row it has reached, and the run's recorded length before it began.
 */
export interface Begun {
  readonly from: number
  readonly at: number
  readonly endUs: number
}

export type Looked =
  /** The matching event and a sentence that describes it. */
  | { readonly kind: 'found'; readonly row: number; readonly says: string }
  /** No match yet. Resume with this cursor. */
  | { readonly kind: 'further'; readonly begun: Begun; readonly us: number }
  | { readonly kind: 'nothing'; readonly says: string }
  /** The search is invalid. `says` is the error, as a phrase. */
  | { readonly kind: 'problem'; readonly says: string }

/** Rows scanned per slice. */
const ROWS_A_LOOK = 10_000
/** A forward search gives up this far from its starting point. */
export const FARTHEST_ROWS = 200_000
export const FARTHEST_US = 60_000_000

interface SearchTask {
  readonly begun: Begun
  readonly recording: Recording
  readonly sought: Sought
  readonly untils: readonly Until[]
}

/** Session state that affects a search. */
export interface Beside extends Pick<Sought, 'partingRow'> {
  /** True if the story's question is still unanswered. */
  readonly isAsked: boolean
}

/** Runs one slice of a search. `playhead` is the row of the playhead. */
export function look(
  recording: Recording,
  { partingRow, isAsked }: Beside,
  search: Search,
  playhead: number,
): Looked {
  const { place, timeline, telling } = recording
  const questionRow = isAsked && search.asksFirst === true ? (telling.predict?.row ?? null) : null
  const sought: Sought = { sim: place.sim, timeline, partingRow, questionRow }
  const read = search.until.map((each) => (typeof each === 'string' ? readUntil(each) : asRead(each)))
  const untils = read.flatMap((each) => (each.ok ? [each.value] : []))
  const unread = read.flatMap((each) => (each.ok ? [] : [each.error]))[0]
  const begun = search.begun ?? { from: playhead, at: playhead, endUs: timeline.endUs }
  const problem =
    unread ?? (search.begun === null ? problemWith(recording, sought, untils, playhead, search.step) : null)
  if (problem !== null) return { kind: 'problem', says: problem }
  const task = { recording, sought, untils, begun }
  if (search.isGivenUp === true) return nothingOn(task, begun.at, begun.endUs)
  return search.step === 1 ? lookOn(task) : lookBack(task)
}

function asRead(value: Until) {
  return { ok: true as const, value }
}

/** Returns the reason why a condition can never match, or null if all conditions are valid. */
function problemWith(
  recording: Recording,
  sought: Sought,
  untils: readonly Until[],
  playhead: number,
  step: Search['step'],
): string | null {
  const { nodes } = recording.timeline.at(playhead)
  const problems = untils.map((until) => {
    if (until.kind === 'field') return fieldProblem(until, nodes)
    if (until.kind === 'violation') return null
    if (until.kind === 'divergence') return partingProblem(sought, playhead, step)
    const { title } = recording.place.sim
    return marksOf(sought.sim).includes(until.kind) ? null : `“${title}” has no ${until.kind} to wait for`
  })
  return problems.find((problem) => problem !== null) ?? null
}

function partingProblem({ timeline, partingRow }: Sought, playhead: number, step: 1 | -1): string | null {
  const row = partingRow()
  if (row === undefined) return 'this run is not compared with another: choose one first'
  if (row === null || Math.sign(row - playhead) === step) return null
  return `the runs part only once, at ${milliseconds(timeline.trace.atUs(row))} ms`
}

function lookOn(task: SearchTask): Looked {
  const { recording, sought, untils, begun } = task
  const { timeline } = recording
  const { from, at } = begun
  const untilUs = (from < 0 ? 0 : timeline.trace.atUs(from)) + FARTHEST_US
  const isQuestion = onRows((row) => row === sought.questionRow)
  for (let seen = at; seen - at < ROWS_A_LOOK; ) {
    if (seen + 1 >= timeline.rows) {
      if (!canGoOn(recording, untilUs)) return nothingOn(task, seen, timeline.endUs)
      recording.extendTo(Math.min(untilUs, timeline.endUs + 1))
    }
    const last = Math.min(at + ROWS_A_LOOK, from + FARTHEST_ROWS, timeline.rows - 1)
    const conditions = [...untils.map((until) => conditionOf(sought, until)), isQuestion]
    const match = matchAmong(timeline, conditions, seen + 1, last, 'first')
    if (match !== null) return found(task, match.row, untils[match.which])
    seen = last
    if (seen >= from + FARTHEST_ROWS) return nothingOn(task, seen, timeline.trace.atUs(seen))
  }
  const reached = at + ROWS_A_LOOK
  return { kind: 'further', begun: { ...begun, at: reached }, us: timeline.trace.atUs(reached) }
}

/** Ends a forward search without a match, and discards the events recorded for it. */
function nothingOn({ recording, untils, begun }: SearchTask, seen: number, us: number): Looked {
  recording.shortenTo(begun.endUs)
  return { kind: 'nothing', says: nothingText(untils[0]!, seen - begun.from, us) }
}

/** True if the run has unrecorded events up to `untilUs` and room to record them. */
function canGoOn({ timeline }: Recording, untilUs: number): boolean {
  const nextUs = timeline.nextUnrecordedUs()
  return nextUs !== null && nextUs <= untilUs && timeline.endUs < untilUs && !timeline.isFull
}

/** Scans one slice backward. The event at the playhead is excluded. */
function lookBack(task: SearchTask): Looked {
  const { recording, sought, untils, begun } = task
  const { timeline } = recording
  const { from, at } = begun
  const first = Math.max(0, at - ROWS_A_LOOK)
  const conditions = untils.map((until) => conditionOf(sought, until))
  const match = matchAmong(timeline, conditions, first, at - 1, 'last')
  if (match !== null) return found(task, match.row, untils[match.which])
  if (first > 0) return { kind: 'further', begun: { ...begun, at: first }, us: timeline.trace.atUs(first) }
  const us = from < 0 ? 0 : timeline.trace.atUs(from)
  return { kind: 'nothing', says: nothingBackText(untils[0]!, us) }
}

function found({ recording, sought, begun }: SearchTask, row: number, until: Until | undefined): Looked {
  const says =
    until === undefined
      ? `A question comes first, at ${milliseconds(sought.timeline.trace.atUs(row))} ms: what do you expect?`
      : foundText(recording.narrated(), sought, until, begun.from, row)
  return { kind: 'found', row, says }
}
