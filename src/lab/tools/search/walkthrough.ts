// Turns a generated run into a story that the user can step through. The steps come from the run's "What happened"
// summary and from the replies to clients.

import { type RunDocument, withStory } from '../../../document/document.ts'
import { writeLink } from '../../../document/links/link.ts'
import { STORY_LIMITS } from '../../../document/storyLimits.ts'
import { type Intervention, PERSISTENT } from '../../../engine/intervention.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import type { Account, AccountLine } from '../../explain/account/picture.ts'
import { listSteps } from '../../explain/account/text.ts'
import { SANDBOX_ID } from '../../run/document/sandboxMarker.ts'
import { Timeline } from '../../run/timeline/timeline.ts'
import { momentAt } from '../../session/story/customStory.ts'
import { composeEnding, type Ending, type Line, selectLines, shorten } from './captions.ts'
import { listCodeSteps } from './codeSteps.ts'
import { narrateRow } from './evidence.ts'
import { type Candidate, toSpec } from './schedule.ts'

export interface Script extends Ending {
  readonly title: string
  /** The caption of the first step. */
  readonly opening: string
  /**
   * The time of the failure. For a rerun with safer settings, the time at which the failure would have occurred. Most
   * steps cover the events just before this time.
   */
  readonly focusUs: number
  /** True if the last event broke a guarantee or harmed data, so the messages that led to it are part of the story. */
  readonly endsOnHarm?: boolean
  /** Overrides an action's caption from the "What happened" summary. */
  readonly reword?: (action: Account['actions'][number]) => string
}

const MAX_REPLIES = 6
/**
 * If a run has more replies than this, the last few replies are unlikely to be related to the failure, so the story
 * shows no replies.
 */
const MAX_REQUESTS = 20
const MAX_NOTED_EVENTS = 10
const MAX_HOPS = 4
const MAX_MILESTONES = 4
const MIN_SHARED_LENGTH = 80

/** Returns a link to `document` with a story that ends at the document's playhead. */
export async function writeWalkthrough(
  candidate: Candidate,
  document: RunDocument,
  account: Account,
  script: Script,
  leadUp: readonly AccountLine[] = [],
): Promise<string> {
  const { title, opening, verdict, ruleEffect, reword } = script
  const timeline = new Timeline(toSpec(candidate))
  const end = { row: document.at!.row!, atUs: document.at!.us }
  timeline.extendTo(end.atUs)
  const { trace } = timeline
  const { sim } = candidate.place
  const told = account.actions.flatMap((action): readonly Line[] => [
    ...(isConfiguration(action.id) ? [] : [{ ...action, text: reword?.(action) ?? action.text }]),
    // The account cannot tell which events of an unknown protocol matter.
    ...(sim.code ? [] : selectLines(action.consequences, script)),
  ])
  const context = sim.code
    ? listCodeSteps(sim, timeline, end.row)
    : listContext(candidate, timeline, end.row, script, listSteps(told))
  const lines: readonly Line[] = [
    ...told,
    ...context.filter(({ row }) => row !== ruleEffect?.row),
    ...(sim.code
      ? []
      : leadUp.filter((line) => [...context, ruleEffect].every((each) => each?.row !== line.row))),
  ]
  const isLast = (line: Line) => (line.until ?? line).row >= end.row || isRepeatedByEnding(line, script)
  const middle = listSteps(lines.filter((line) => !isLast(line))).slice(
    (ruleEffect ? 3 : 2) - STORY_LIMITS.steps,
  )
  const closed = [...middle, { ...end, text: composeEnding(lines.filter(isLast), end.row, script) }]
  const body = ruleEffect && ruleEffect.row !== end.row ? withRuleStep(closed, ruleEffect) : closed
  const firstRow = Math.min(trace.rowAt(0), body[0]!.row - 1)
  const steps = [{ row: firstRow, atUs: 0, text: opening }, ...body].map(({ row, atUs, text }) => ({
    at: momentAt(trace, { row, us: atUs }),
    say: shorten(text, STORY_LIMITS.sentence),
    notes: '',
  }))
  const learnt = shorten(verdict, STORY_LIMITS.sentence)
  const story = { title: shorten(title, STORY_LIMITS.title), steps, question: null, learnt, notes: '' }
  return writeLink(withStory(document, story, null), [sim])
}

/**
 * Adds a step for the event at which the disabled rule would have acted. If that event already has a step, the two
 * captions are merged.
 */
function withRuleStep(steps: readonly AccountLine[], effect: AccountLine): AccountLine[] {
  const shared = steps.findLast(({ row }) => row === effect.row)
  const room = Math.max(MIN_SHARED_LENGTH, STORY_LIMITS.sentence - effect.text.length - 2)
  const step = { ...effect, text: `${shared ? `${shorten(shared.text, room)} ` : ''}${effect.text}.` }
  return [...steps.filter((each) => each !== shared), step].sort((a, b) => a.row - b.row)
}

/** A harm can be dated shortly before the run's last event, when a periodic check finds it. */
function isRepeatedByEnding({ tone, explanation }: Line, { closing }: Script): boolean {
  return tone === 'harm' && explanation === closing
}

/** True for interventions that only apply the user's configuration. */
function isConfiguration(id: string): boolean {
  return id === SANDBOX_ID || id.startsWith('option-')
}

/**
 * Returns extra walkthrough steps that give context. These are recent successful replies, which the "What happened"
 * summary omits (such as the acknowledgement of a write that is later lost). If the failure needs no fault, the summary
 * is empty, so the protocol's own notes are used instead.
 */
function listContext(
  candidate: Candidate,
  timeline: Timeline,
  endRow: number,
  { focusUs, endsOnHarm, mechanism }: Script,
  told: readonly AccountLine[],
): AccountLine[] {
  // Under load, the latest events belong to other requests.
  const { sim } = candidate.place
  if (sim.underLoad !== undefined) return []
  const { trace, end } = timeline
  const replies = end.history.flatMap(({ outcome, completedRow: row }) =>
    outcome === 'ok' && row !== null && row <= endRow ? [row] : [],
  )
  const isNoted = (row: number) =>
    trace.kind(row) !== 'boot' && trace.notesFrom(row + 1) > trace.notesFrom(row)
  const lastHops = endsOnHarm && !mechanism ? listLastHops(timeline, endRow) : []
  const candidates =
    told.length > 0 ? lastHops : listCandidateRows(timeline, Math.min(endRow, trace.rowAt(focusUs)))
  const noted = candidates.filter(isNoted)
  const rows = [
    ...(replies.length > MAX_REQUESTS ? [] : replies.sort((a, b) => a - b).slice(-MAX_REPLIES)),
    ...noted.slice(-MAX_NOTED_EVENTS),
    // Without any reply, the protocol's own milestones must show what had been achieved.
    ...(endsOnHarm && replies.length === 0 ? listMilestones(sim, timeline, endRow) : []),
  ]
  return [...new Set(rows)]
    .filter(
      (row) =>
        told.every((line) => line.row !== row) || (endsOnHarm && replies.includes(row) && row < endRow),
    )
    .map((row) => {
      const line = narrateRow(candidate, timeline, row)
      return replies.includes(row)
        ? { ...line, text: line.text + remarkOnTransit(timeline, row, told) }
        : line
    })
}

function listMilestones({ landmarks }: Sim, { trace }: Timeline, endRow: number): readonly number[] {
  const isMilestone = (row: number) =>
    trace.notes(row).some(({ code }) => (landmarks[code] ?? 'client error') !== 'client error')
  return Array.from({ length: endRow }, (_, row) => row)
    .filter(isMilestone)
    .slice(-MAX_MILESTONES)
}

/** Other traffic is no part of a single read's wrong answer. Any other failure can involve every node. */
function listCandidateRows({ trace, end }: Timeline, lastRow: number): readonly number[] {
  const read = end.history.find(({ f, completedRow }) => f === 'read' && completedRow === lastRow)
  if (read === undefined) return Array.from({ length: lastRow + 1 }, (_, row) => row)
  const rows = [lastRow]
  while (trace.cause(rows[0]!) >= 0 && trace.atUs(trace.cause(rows[0]!)) >= read.invokedUs)
    rows.unshift(trace.cause(rows[0]!))
  return rows
}

/** The last messages that led to `row`, back to the timer or request that began the exchange. */
function listLastHops({ trace }: Timeline, row: number): readonly number[] {
  const rows = [row]
  while (rows.length < MAX_HOPS && trace.kind(rows[0]!) !== 'timer' && trace.cause(rows[0]!) >= 0)
    rows.unshift(trace.cause(rows[0]!))
  return rows
}

/** A server that has just been paused, cut off or deposed would seem to reply all the same. May be empty. */
function remarkOnTransit({ trace, spec }: Timeline, row: number, told: readonly AccountLine[]): string {
  if (trace.kind(row) !== 'deliver') return ''
  const sentUs = trace.atUs(trace.cause(row))
  const isAfterSending = ({ atUs, do: { kind } }: Intervention) =>
    PERSISTENT.has(kind) && sentUs <= atUs && atUs <= trace.atUs(row)
  if (spec.interventions.some(isAfterSending))
    return '. The reply was already on its way when the fault began'
  const isOvertaken = told.some((line) => trace.cause(row) < line.row && line.row < row)
  return isOvertaken ? `. The reply had been sent at ${milliseconds(sentUs)} ms` : ''
}
