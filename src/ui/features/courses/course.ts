// Helpers that list a course's stories, and build and parse its link.

import type { Course } from '../../../kit/catalog/catalog.ts'

export function storiesOf({ parts }: Course): readonly string[] {
  return parts.flatMap(({ stories }) => stories)
}

export function courseLink(id: string): string {
  return `#/gallery/course/${id}`
}

/** Extracts the course id from the part of a `courseLink` URL after the gallery's path. Null if it names no course. */
export function parseCourseId(place: string | null): string | null {
  return /^course\/(.+)$/.exec(place ?? '')?.[1] ?? null
}
