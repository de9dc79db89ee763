// Counts the steps of a lesson's story and of its variant. The variant has to be run for that, so the page asks for the
// count after the lesson has opened.

import { type Place, type RunDocument, stockDocument } from '../../document/document.ts'
import { withChange } from '../run/document/contrast.ts'
import type { Recordings } from './recordings.ts'

export interface LessonLength {
  readonly story: number
  readonly variant: number
}

export function measureLesson(place: Place, recordings: Recordings): LessonLength {
  const { contrast } = place.scenario
  const countSteps = (document: RunDocument) => recordings.beside(document).stockTelling.beats.length
  const stock = stockDocument(place)
  return {
    story: countSteps(stock),
    variant: contrast ? countSteps(withChange(stock, contrast.change)) : 0,
  }
}
