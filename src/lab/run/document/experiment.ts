// Adds lesson steps for faults that the user injected. The lesson has no captions for such faults, so the text comes
// from the "What happened" panel.

import type { Place, RunDocument } from '../../../document/document.ts'
import type { Trace } from '../../../engine/trace.ts'
import type { RunInfo } from '../frame.ts'
import type { ResolvedStory } from '../timeline/runInfo.ts'
import { withoutContrast } from './contrast.ts'
import { isSandbox } from './sandboxMarker.ts'

export type Experiment = NonNullable<RunInfo['experiment']>

/** How long after an action the "What happened" panel must wait before it can report the action as harmless. */
const MIN_AFTERMATH_US = 2_000_000

export interface OwnActions {
  readonly ids: readonly string[]
  /** The consequences of the actions are reported up to this time. */
  readonly untilUs: number
}

interface Source {
  readonly place: Place
  readonly document: RunDocument
  readonly telling: ResolvedStory
  readonly trace: Trace
  readonly interventionRows: ReadonlyMap<string, number>
}

/**
 * Returns the interventions that the user added to a lesson, or null if there are none. Interventions from the lesson's
 * primary button or from its variant do not count.
 */
export function findOwnActions({
  place,
  document,
  telling,
  trace,
  interventionRows,
}: Source): OwnActions | null {
  const { scenario } = place
  if (scenario.isOwn === true || isSandbox(document, scenario)) return null
  const isStoryButton = (row: number) =>
    scenario.press.does !== 'next' &&
    row === telling.openingRow + 1 &&
    telling.beats.some((beat) => beat.row > row)
  const ids = withoutContrast(document, scenario)
    .added.map(({ id }) => id)
    .filter((id) => interventionRows.has(id) && !isStoryButton(interventionRows.get(id)!))
  if (ids.length === 0) return null
  const lastUs = Math.max(...ids.map((id) => trace.atUs(interventionRows.get(id)!)))
  // A fault near the end of the story still needs time to take effect.
  const aftermathUs = Math.max(MIN_AFTERMATH_US, Math.ceil(scenario.durationUs / 2))
  return { ids, untilUs: Math.max(scenario.durationUs, lastUs + aftermathUs) }
}

/**
 * Merges the steps generated for the user's own faults with the story's steps. Steps on the same row share one caption.
 */
export function withBeats({ steps, untilUs }: Experiment, beats: RunInfo['beats']): Experiment {
  const merged = beats.map((beat) => {
    const step = steps.find(({ row }) => row === beat.row)
    return step === undefined ? beat : { ...beat, say: `${beat.say} ${step.say}` }
  })
  const others = steps.filter(({ row }) => beats.every((beat) => beat.row !== row))
  return { steps: [...merged, ...others].sort((a, b) => a.row - b.row), untilUs }
}
