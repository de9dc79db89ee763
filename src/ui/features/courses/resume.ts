// Chooses the next lesson for a returning user.

import type { Course } from '../../../kit/catalog/catalog.ts'
import type { Progress } from '../../state/progress/progress.ts'
import { storiesOf } from './course.ts'

/**
 * Returns the first unplayed lesson of the user's current course. Null if nothing has been played yet or the course is
 * complete.
 */
export function findStoryToResume(courses: readonly Course[], { course, stories }: Progress): string | null {
  const last = Object.keys(stories).at(-1)
  if (last === undefined) return null
  const current =
    courses.find(({ id }) => id === course) ?? courses.find((each) => storiesOf(each).includes(last))
  if (current === undefined) return null
  return storiesOf(current).find((id) => stories[id] === undefined) ?? null
}
