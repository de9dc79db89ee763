// Where the learner stood when the day began. A day is planned from that, so that it stays the same as they work.

import type { Chapter } from '../../../catalog/course.ts'
import { toDay } from '../../state/study/days.ts'
import { listEntries, type Plan } from '../../state/study/record.ts'
import { findPlacement, PLACED_CHAPTERS } from './placement.ts'
import { type Learner, listTopics, type Topic } from './topics.ts'

/** Lessons take this share of the days. The rest are for review and mock interviews. */
const LESSON_SHARE = 2 / 3

export interface Morning {
  readonly today: number
  readonly plan: Plan
  readonly interviewDay: number | null
  /** The days left for lessons, including today. Infinite without an interview date. */
  readonly lessonDays: number
  readonly topics: readonly Topic[]
  /** The ids of the finished lessons, puzzles and challenges. */
  readonly finished: ReadonlySet<string>
  /** The challenges of the mock interviews so far, oldest first. */
  readonly mocks: readonly string[]
  /** Includes today's placement, which takes effect at once. */
  readonly optional: ReadonlySet<Chapter>
  /** The placement skipped most chapters, so design work need not wait for lessons. */
  readonly isAdvanced: boolean
}

export function findMorning(learner: Learner, plan: Plan, today: number): Morning {
  const { study, progress } = learner
  const startDay = toDay(plan.startDate)
  const interviewDay = plan.interviewDate === null ? null : toDay(plan.interviewDate)
  const length = (interviewDay ?? Number.POSITIVE_INFINITY) - startDay
  const firstTimes = [
    ...listEntries(study, 'lesson').filter(({ isRepeat }) => !isRepeat),
    ...listEntries(study, 'solved'),
  ]
  const isNewToday = (id: string) => firstTimes.some((each) => each.id === id && toDay(each.date) >= today)
  const optional = new Set(findPlacement(study).passed.keys())
  return {
    today,
    plan,
    interviewDay,
    lessonDays: Math.max(0, startDay + Math.max(1, Math.ceil(length * LESSON_SHARE)) - today),
    topics: listTopics(learner, today),
    finished: new Set(
      [...Object.keys(progress.stories), ...(progress.tasks ?? [])].filter((id) => !isNewToday(id)),
    ),
    mocks: listEntries(study, 'mock').flatMap(({ id, date }) => (toDay(date) < today ? id : [])),
    optional,
    isAdvanced: optional.size > PLACED_CHAPTERS.length / 2,
  }
}
