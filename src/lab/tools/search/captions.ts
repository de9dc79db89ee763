// Chooses the lines of an account that a walkthrough tells, and composes its last caption.

import { STORY_LIMITS } from '../../../document/storyLimits.ts'
import type { AccountLine, Consequence } from '../../explain/account/picture.ts'
import { listSteps } from '../../explain/account/text.ts'

export type Line = AccountLine & Partial<Consequence>

export interface Ending {
  /** If null, the verdict closes a walkthrough that has nothing else to say at its last event. */
  readonly closing: string | null
  /** A summary of the result that is shown with the last step, such as "1 acknowledged write lost". */
  readonly verdict: string
  /** How the failure came about. */
  readonly mechanism?: string | undefined
  /** The event at which a disabled rule would have acted. It always has a step. */
  readonly ruleEffect?: AccountLine | null
  /** True if the run is about who waited for whom. Otherwise waits would distract from the harm to data. */
  readonly isAboutWaiting: boolean
  /** True for a stale read. It was answered, so a line about what could not be done would mislead. */
  readonly isAboutRead?: boolean
}

/** An outage line is dated by its start, but is known only at its end, where the verdict says the same. */
export function selectLines(
  consequences: readonly Consequence[],
  { isAboutWaiting, isAboutRead }: Ending,
): readonly Line[] {
  const told = consequences.filter(({ topic }) => topic !== 'outage' && topic !== 'stalls')
  const firstWait = isAboutRead ? undefined : told.find(({ tone }) => tone === 'stuck')
  return isAboutWaiting
    ? told
    : told.filter((line) => line.topic !== 'slow' && (line.tone !== 'stuck' || line === firstWait))
}

/** Tells the last event, from its `lines`. If the caption is too long, the parts that explain least are left out. */
export function composeEnding(lines: readonly Line[], row: number, ending: Ending): string {
  const { closing, verdict, mechanism = '', ruleEffect } = ending
  const harms = lines.filter(({ tone }) => tone === 'harm')
  const events = listSteps(lines.filter((line) => !harms.includes(line))).map(({ text }) => text)
  const parts = [
    ...events.map((text) => ({ text, rank: 1 })),
    { text: mechanism, rank: 5 },
    // The verdict is on the screen, so a harm that the mechanism explains need not be counted again.
    ...harms.flatMap(({ text, explanation = '' }) => [
      { text: mechanism ? '' : `${text}.`, rank: 3 },
      { text: explanation, rank: 2 },
    ]),
    { text: closing ?? '', rank: harms.some(({ explanation }) => explanation) ? 0 : 2 },
    // This ends on what would have happened, so nothing about the actual run may follow it.
    { text: ruleEffect?.row === row ? `${ruleEffect.text}.` : '', rank: 4 },
  ].filter(({ text }, i, all) =>
    all.every((other, j) => !other.text.includes(text) || (other.text === text && j >= i)),
  )
  const caption = (minRank: number) =>
    parts.flatMap(({ text, rank }) => (text && rank >= minRank ? text : [])).join(' ')
  const captions = [0, 1, 2, 3, 4, 5].map(caption).filter(Boolean)
  return captions.find(({ length }) => length <= STORY_LIMITS.sentence) ?? captions.at(-1) ?? `${verdict}.`
}

/** Drops whole sentences from the end of a text that is too long, and cuts the first only if that is too long too. */
export function shorten(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text
  const end = text.lastIndexOf('. ', maxLength - 1)
  return end > 0 ? text.slice(0, end + 1) : `${text.slice(0, maxLength - 1)}…`
}
