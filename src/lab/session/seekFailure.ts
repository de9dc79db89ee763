// Explains why a seek did not reach its target, so that a key press, button or API call never fails silently.

import type { Target } from '../run/timeline/seek.ts'
import type { LabState } from './state.ts'

const START = 'This is the start of the run.'
const STORY_END = 'The story ends here. Press → to step through further events.'
const OPENING = 'This is where the story opens.'

/** Returns the explanation, or null if the seek succeeded. `before` and `after` are the states around the seek. */
export function seekFailureText(target: Target, before: LabState, after: LabState): string | null {
  const { frame, run } = after
  const isAtLast = frame.nextUs === null
  const end = run.limit ?? `The run has ${frame.rows} events so far. Press → to continue.`
  if ('us' in target) return isAtLast && Math.floor(target.us) > frame.atUs ? end : null
  if ('row' in target) return isAtLast && target.row > frame.row ? end : null
  const hasMoved = before.frame.row !== frame.row || before.frame.atUs !== frame.atUs
  if (hasMoved || before.scenario !== after.scenario) return null
  if ('to' in target) return { start: START, end, opening: OPENING }[target.to]
  if (target.step === -1) return START
  return isAtLast ? (run.limit ?? STORY_END) : null
}
