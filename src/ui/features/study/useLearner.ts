// The learner and today's date, as a page shows them.

import { useMemo, useSyncExternalStore } from 'react'
import { currentLessonId } from '../../../catalog/index.ts'
import { useStore } from '../../base/store.ts'
import { carryOver } from '../../state/progress/progress.ts'
import { progressStore } from '../../state/progress/storage.ts'
import { getToday } from '../../state/study/days.ts'
import { studyStore } from '../../state/study/storage.ts'
import type { Learner } from './topics.ts'

const CLOCK_CHECK_MS = 60_000

export function getLearner(): Learner {
  return { study: studyStore.get().study, progress: carryOver(progressStore.get().progress, currentLessonId) }
}

export function useLearner(): Learner {
  const { study } = useStore(studyStore)
  const { progress } = useStore(progressStore)
  return useMemo(getLearner, [study, progress])
}

/** A tab that stays open overnight moves on to the new day. */
export function useToday(): number {
  return useSyncExternalStore(watchClock, getToday)
}

function watchClock(check: () => void): () => void {
  const timer = setInterval(check, CLOCK_CHECK_MS)
  document.addEventListener('visibilitychange', check)
  return () => {
    clearInterval(timer)
    document.removeEventListener('visibilitychange', check)
  }
}
