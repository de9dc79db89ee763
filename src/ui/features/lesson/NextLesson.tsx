// Shows the next lesson in the course. It is loaded lazily, together with the catalog.

import { COURSES } from '../../../catalog/index.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { progressStore } from '../../state/progress/storage.ts'
import { useLabPart } from '../../state/workspace.ts'
import { findCoursePosition } from '../courses/position.ts'

export function findNextLessonLink(storyId: string): string | null {
  const next = findCoursePosition(COURSES, storyId, progressStore.get().progress.course)?.after ?? null
  return next === null ? null : stockLink(next)
}

export function NextLessonLabel() {
  const id = useLabPart(({ scenario }) => scenario.id)
  return <span>{findNextLessonLink(id) === null ? 'All lessons' : 'Next lesson'}</span>
}
