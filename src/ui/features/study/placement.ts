// The placement: one question per chapter, and a second if it was right. Two right answers make the chapter optional.

import { sort } from 'd3-array'
import { CHAPTERS, type Chapter } from '../../../catalog/course.ts'
import { listFamilies } from '../../../catalog/families.ts'
import { LESSONS_BY_IMPORTANCE } from '../../../catalog/importance.ts'
import { toDay } from '../../state/study/days.ts'
import { type EntryOf, listEntries, type Study } from '../../state/study/record.ts'

export const PLACED_CHAPTERS = CHAPTERS.filter((chapter) => listFamilies(chapter).length > 1)

export interface Placement {
  /** Null once every chapter has been asked about. */
  readonly next: { readonly family: string; readonly chapter: Chapter } | null
  /** The chapters with two right answers, each with the day of the second. */
  readonly passed: ReadonlyMap<Chapter, number>
  readonly lastDay: number | null
}

export function findPlacement(study: Study): Placement {
  const answers = listEntries(study, 'question').filter(({ isPlacement }) => isPlacement)
  const results = PLACED_CHAPTERS.map((chapter) => placeChapter(chapter, answers))
  const open = results.find(({ next }) => next !== undefined)
  const last = answers.at(-1)
  return {
    next: open ? { family: open.next!, chapter: open.chapter } : null,
    passed: new Map(results.flatMap(({ chapter, passedDay }) => (passedDay ? [[chapter, passedDay]] : []))),
    lastDay: last ? toDay(last.date) : null,
  }
}

function placeChapter(
  chapter: Chapter,
  answers: readonly EntryOf<'question'>[],
): { chapter: Chapter; next?: string; passedDay?: number } {
  const families = sort(listFamilies(chapter), ({ lessons }) => LESSONS_BY_IMPORTANCE.indexOf(lessons[0]))
  const ids = families.map(({ id }) => id)
  const [first, second] = answers.filter(({ id }) => ids.includes(id))
  if (first === undefined) return { chapter, next: ids[0]! }
  if (!first.isCorrect) return { chapter }
  if (second === undefined) return { chapter, next: ids[1]! }
  return { chapter, ...(second.isCorrect && { passedDay: toDay(second.date) }) }
}
