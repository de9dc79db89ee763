// A hook that returns the caption of the story being presented.

import { findCaption } from '../lesson.ts'
import { isTakeawayShown } from '../storyEnd.ts'
import { useLabPart, useViewPart } from '../workspace.ts'

export function useCaption(): string {
  const summedUp = useViewPart((view) => view.summedUp)
  return useLabPart(
    (state) => (isTakeawayShown(state, { summedUp }) && state.run.learnt) || findCaption(state),
  )
}
