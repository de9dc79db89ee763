// The course as one sequence of steps: each chapter's lessons, followed by its puzzle or challenge.

import { CHAPTERS, type Chapter } from '../../../catalog/course.ts'
import { SYLLABUS } from '../../../catalog/syllabus.ts'
import { puzzleLink, stockLink } from '../../../document/links/stockLink.ts'
import type { Progress } from '../../state/progress/progress.ts'

export interface Step {
  /** A scenario id. For a puzzle, the puzzle's id follows after a colon. */
  readonly id: string
  readonly kind: 'lesson' | 'puzzle' | 'challenge'
  readonly title: string
  readonly link: string
}

export const COURSE_LINK = '#/gallery/course'

export function listSteps({ lessons, capstone }: Chapter): readonly Step[] {
  return [...lessons.map(lessonStep), capstoneStep(capstone)]
}

function lessonStep(id: string): Step {
  return { id, kind: 'lesson', title: SYLLABUS.get(id)?.[0] ?? id, link: stockLink(id) }
}

export function capstoneStep({ title, scenario, puzzle }: Chapter['capstone']): Step {
  if (puzzle === undefined)
    return { id: scenario, kind: 'challenge', title: `Design: ${title}`, link: stockLink(scenario) }
  const link = puzzleLink(scenario, puzzle)
  return { id: `${scenario}:${puzzle}`, kind: 'puzzle', title: `Puzzle: ${title}`, link }
}

export const STEPS = CHAPTERS.flatMap(listSteps)

export function isDone({ id, kind }: Step, { stories, tasks = [] }: Progress): boolean {
  if (kind === 'lesson') return stories[id] !== undefined
  const replaced = CHAPTERS.find(({ capstone }) => capstone.scenario === id)?.capstone.replaces
  return tasks.some((solved) => solved === id || solved === replaced)
}

/** Null after the last step, and for anything outside the course. */
export function findStepAfter(id: string): Step | null {
  const index = STEPS.findIndex((step) => step.id === id)
  return index < 0 ? null : (STEPS[index + 1] ?? null)
}

/**
 * Returns the first unfinished step, or null if the course is complete. A capstone that the user skipped for the next
 * lesson is deferred to the end.
 */
export function findStepToResume(progress: Progress): Step | null {
  const open = STEPS.filter((step) => !isDone(step, progress))
  const isSkipped = ({ id, kind }: Step) => {
    const next = findStepAfter(id)
    return kind !== 'lesson' && next !== null && isDone(next, progress)
  }
  return open.find((step) => !isSkipped(step)) ?? open[0] ?? null
}
