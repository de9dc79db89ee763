// Finds a lesson's position in its course, and the previous and next lessons.

import type { Course } from '../../../kit/catalog/catalog.ts'
import { storiesOf } from './course.ts'

export interface CoursePosition {
  readonly course: Course
  /** 1-based. */
  readonly place: number
  readonly length: number
  /** Ids of the previous and next lessons. Null at either end of the course. */
  readonly before: string | null
  readonly after: string | null
}

/**
 * Finds a lesson's position in a course. Uses `entered`, the course that the user came from, if it contains the lesson.
 * Otherwise uses the first course that contains the lesson.
 */
export function findCoursePosition(
  courses: readonly Course[],
  story: string,
  entered: string | null,
): CoursePosition | null {
  const containing = courses.filter((course) => storiesOf(course).includes(story))
  const course = containing.find(({ id }) => id === entered) ?? containing[0]
  if (course === undefined) return null
  const stories = storiesOf(course)
  const at = stories.indexOf(story)
  return {
    course,
    place: at + 1,
    length: stories.length,
    before: stories[at - 1] ?? null,
    after: stories[at + 1] ?? null,
  }
}
