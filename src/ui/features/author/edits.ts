// Pure functions for editing a story.

import type { OwnQuestion, OwnStep, OwnStory, StoryMoment } from '../../../document/ownStory.ts'
import type { Intervention } from '../../../kit/engineTypes.ts'

export const EMPTY_STORY: OwnStory = { title: '', steps: [], question: null, learnt: '', notes: '' }

/**
 * The default delay before the question's answer is computed from the run. It leaves time for an election or a
 * cross-continent failover, followed by a write.
 */
const PROBE_AFTER_US = 5_000_000

export function questionAt(at: StoryMoment): OwnQuestion {
  return { at, text: '', options: [], answer: null, probe: null, probeAfterUs: PROBE_AFTER_US }
}

/** Returns the moment just after all interventions at time `us`. Each intervention counts as one event. */
export function momentAfter(interventions: readonly Intervention[], us: number): StoryMoment {
  const here = interventions.filter(({ atUs }) => atUs === us)
  return { us, after: here.reduce((events, { after = 0 }) => Math.max(events, after) + 1, 0) }
}

export function isLater({ atUs, after = 0 }: Intervention, at: StoryMoment): boolean {
  return atUs === at.us ? after >= at.after : atUs > at.us
}

/** Removes an option and adjusts the index of the correct answer. */
export function withoutOption(question: OwnQuestion, index: number): OwnQuestion {
  const { options, answer } = question
  const moved = answer === null || answer === index ? null : answer - Number(answer > index)
  return { ...question, options: options.filter((_, i) => i !== index), answer: moved }
}

/** Replaces the item at `index`, or appends it if `index` is the list's length. */
export function withItem<T>(items: readonly T[], index: number, item: T): readonly T[] {
  return [...items.slice(0, index), item, ...items.slice(index + 1)]
}

export function inTimeOrder(steps: readonly OwnStep[]): readonly OwnStep[] {
  return [...steps].sort((a, b) => a.at.us - b.at.us || a.at.after - b.at.after)
}

/**
 * Swaps the contents of two steps. Each step keeps its position in the run (`at`), because steps must remain in time
 * order.
 */
export function swapSteps(steps: readonly OwnStep[], a: number, b: number): readonly OwnStep[] {
  if (steps[a] === undefined || steps[b] === undefined) return steps
  return steps.map(({ at }, i) => ({ ...steps[i === a ? b : i === b ? a : i]!, at }))
}
