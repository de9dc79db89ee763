// Marks a lesson as done on its last screen.

import { useEffect } from 'react'
import { findLessonPosition } from '../../state/lesson.ts'
import { outcomeOf } from '../../state/progress/completion.ts'
import type { Outcome } from '../../state/progress/progress.ts'
import { readTabValue, writeTabValue } from '../../state/tabStorage.ts'
import { useLabPart } from '../../state/workspace.ts'

const KEY = 'netsplit.outcomes'

/** The screens after the story show other runs, which have no question. So its outcome is kept, across reloads too. */
const outcomes = readTabValue<Record<string, Outcome>>(KEY) ?? {}

export function useCompletion(isLastScreen: boolean): void {
  const id = useLabPart(({ scenario }) => scenario.id)
  const outcome = useLabPart((state) =>
    state.trial === null && !findLessonPosition(state, null).hasNextStep ? outcomeOf(state) : null,
  )
  useEffect(() => {
    if (outcome !== null) outcomes[id] = outcome
    const final = outcomes[id]
    if (isLastScreen && final !== undefined) {
      void import('../../state/study/storage.ts').then(({ recordLesson }) => recordLesson(id, final))
      delete outcomes[id]
    }
    writeTabValue(KEY, outcomes)
  }, [id, outcome, isLastScreen])
}
