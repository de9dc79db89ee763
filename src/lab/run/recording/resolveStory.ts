// Finds the events of a recorded run at which a scenario's story steps occur.

import { type Place, type RunDocument, specOfRun } from '../../../document/document.ts'
import { momentOf } from '../../../kit/story/narration.ts'
import { storyOf } from '../../../kit/story/story.ts'
import { findDivergenceRow, hasContrast, narrateVariant, withoutContrast } from '../document/contrast.ts'
import { leavesScript } from '../document/sandboxMarker.ts'
import { type ResolvedStory, resolveScenarioStory } from '../timeline/runInfo.ts'
import type { Timeline } from '../timeline/timeline.ts'

/** Resolves the story's steps and question. The run must already be recorded up to the end of the story. */
export function resolveStory(place: Place, document: RunDocument, timeline: Timeline): ResolvedStory {
  const { scenario } = place
  const story = timeline.story()
  const telling = resolveScenarioStory(place, document, story, timeline)
  if (leavesScript(document)) return { ...telling, beats: [], predict: null, isPressTrue: false }
  const upTo = (row: number) => {
    const world = timeline.at(row)
    return storyOf(world, timeline.trace, world.nowUs, (earlier) => timeline.at(earlier), row + 1)
  }
  if (!hasContrast(document, scenario)) {
    // Forks share the result, so `findAnswerRow` would keep this timeline in memory.
    if (telling.predict === null) return telling
    const marked =
      momentOf(scenario.beats.find(({ showsAnswer }) => showsAnswer)?.at(story) ?? null)?.row ?? -1
    let answerRow = marked > (telling.predict?.row ?? -1) ? marked : undefined
    const answerAt = (row: number) => scenario.predict?.answer(upTo(row))
    return { ...telling, findAnswerRow: () => (answerRow ??= findDecidingRow(telling, answerAt)) }
  }
  const parts = findVariantDivergence(place, document, timeline)
  return narrateVariant(telling, scenario, { whole: story, upTo, run: timeline.trace, partsAt: parts })
}

/**
 * Returns the row of the step at which the correct answer becomes final. If the answer was true all along ("nothing is
 * lost"), returns the row of the last step.
 */
function findDecidingRow(
  { beats, predict, answer }: ResolvedStory,
  answerAt: (row: number) => unknown,
): number {
  const askedRow = predict?.row ?? -1
  const rows = [askedRow, ...beats.map(({ row }) => row).filter((row) => row > askedRow)]
  const lastOpen = rows.findLastIndex((row) => {
    try {
      return answerAt(row) !== answer
    } catch {
      // The function that computes the answer expects a complete run, so it may throw if it looks up an event that has
      // not happened yet. Treat the answer as undecided.
      return true
    }
  })
  return (lastOpen < 0 ? undefined : rows[lastOpen + 1]) ?? rows.at(-1)!
}

/** Returns the first row at which the variant diverges from the original run, or null if it does not. */
function findVariantDivergence(place: Place, document: RunDocument, timeline: Timeline): number | null {
  const { scenario } = place
  const stock = specOfRun(place, withoutContrast(document, scenario))
  return findDivergenceRow(stock, scenario.durationUs, timeline.trace, scenario.contrast?.change.add ?? [])
}
