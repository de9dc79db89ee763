// Turns a generated run into a story that the user can step through. The steps come from the run's "What happened"
// summary and from the replies to clients.

import { type RunDocument, withStory } from '../../../document/document.ts'
import { writeLink } from '../../../document/links/link.ts'
import { STORY_LIMITS } from '../../../document/storyLimits.ts'
import type { Account, AccountLine } from '../../explain/account/picture.ts'
import { listSteps } from '../../explain/account/text.ts'
import { SANDBOX_ID } from '../../run/document/sandboxMarker.ts'
import { Timeline } from '../../run/timeline/timeline.ts'
import { createInterventionLookup, narrate } from '../../run/words/narrate.ts'
import { momentAt } from '../../session/story/customStory.ts'
import { listCodeSteps } from './codeSteps.ts'
import { type Candidate, toSpec } from './schedule.ts'

export interface Script {
  readonly title: string
  /** The caption of the first step. */
  readonly opening: string
  /** The caption of the last step. If null, `verdict` is used instead, unless the final event already has a step. */
  readonly closing: string | null
  /** A summary of the result that is shown with the last step, such as "1 acknowledged write lost". */
  readonly verdict: string
  /**
   * The time of the failure. For a rerun with safer settings, the time at which the failure would have occurred. Most
   * steps cover the events just before this time.
   */
  readonly focusUs: number
  /**
   * The event at which a disabled rule would have taken effect. The walkthrough always includes a step for this event.
   */
  readonly ruleEffect?: AccountLine | null
  /** How the failure came about. The last step includes it if there is room. */
  readonly mechanism?: string | undefined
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

/** Returns a link to `document` with a story that ends at the document's playhead. */
export async function writeWalkthrough(
  candidate: Candidate,
  document: RunDocument,
  account: Account,
  { title, opening, closing, verdict, focusUs, ruleEffect, mechanism, reword }: Script,
  leadUp: readonly AccountLine[] = [],
): Promise<string> {
  const timeline = new Timeline(toSpec(candidate))
  const end = { row: document.at!.row!, atUs: document.at!.us }
  timeline.extendTo(end.atUs)
  const { trace } = timeline
  const { sim } = candidate.place
  const lines = account.actions.flatMap((action) => [
    ...(isConfiguration(action.id) ? [] : [{ ...action, text: reword?.(action) ?? action.text }]),
    // The account cannot tell which events of an unknown protocol matter.
    ...(sim.code ? [] : action.consequences),
  ])
  const told = listSteps(lines).map((step) => (step.row > end.row ? { ...step, ...end } : step))
  const context = sim.code
    ? listCodeSteps(sim, timeline, end.row)
    : listContext(candidate, timeline, end.row, focusUs, told)
  const ending = listSteps(sim.code ? [] : leadUp).filter((step) =>
    context.every(({ row }) => row !== step.row),
  )
  const middle = [...told, ...context.filter(({ row }) => row !== ruleEffect?.row), ...ending]
    .sort((a, b) => a.row - b.row)
    .slice((ruleEffect ? 3 : 2) - STORY_LIMITS.steps)
  const isClosed = middle.some(({ row, text }) => row === end.row && text.includes(closing ?? ''))
  const closed = [...middle, ...(isClosed ? [] : [{ ...end, text: closing ?? `${verdict}.` }])]
  const body = withMechanism(ruleEffect ? withRuleStep(closed, ruleEffect) : closed, mechanism)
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
  const step = { ...effect, text: shared ? `${shared.text} ${effect.text}.` : `${effect.text}.` }
  return [...steps.filter((each) => each !== shared), step].sort((a, b) => a.row - b.row)
}

function withMechanism(steps: readonly AccountLine[], mechanism = ''): readonly AccountLine[] {
  const last = steps.at(-1)!
  const text = `${mechanism} ${last.text}`
  const captions = steps.flatMap((step) => (step.row === last.row ? step.text : []))
  const isAdded =
    captions.every((each) => !each.includes(mechanism)) &&
    [text, ...captions.slice(0, -1)].join(' ').length <= STORY_LIMITS.sentence
  return isAdded ? [...steps.slice(0, -1), { ...last, text }] : steps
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
  { place: { sim } }: Candidate,
  timeline: Timeline,
  endRow: number,
  focusUs: number,
  told: readonly AccountLine[],
): AccountLine[] {
  const { trace, spec, end } = timeline
  const narrated = {
    sim,
    trace,
    landmarkOf: () => null,
    interventionOf: createInterventionLookup(spec.interventions, []),
  }
  const replies = end.history.flatMap(({ outcome, completedRow: row }) =>
    outcome === 'ok' && row !== null && row <= endRow ? [row] : [],
  )
  const isNoted = (row: number) =>
    trace.kind(row) !== 'boot' && trace.notesFrom(row + 1) > trace.notesFrom(row)
  const noted =
    told.length > 0
      ? []
      : Array.from({ length: Math.min(endRow, trace.rowAt(focusUs)) + 1 }, (_, row) => row).filter(isNoted)
  const rows = [
    ...(sim.underLoad !== undefined || replies.length > MAX_REQUESTS
      ? []
      : replies.sort((a, b) => a - b).slice(-MAX_REPLIES)),
    ...noted.slice(-MAX_NOTED_EVENTS),
  ]
  return [...new Set(rows)]
    .filter((row) => told.every((line) => line.row !== row))
    .map((row) => ({ row, atUs: trace.atUs(row), text: `${narrate(narrated, row).text}.` }))
}

function shorten(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`
}
