// Plans one day within its minutes. No schedule is stored, so a missed day or a new date needs no repair.

import { toDay } from '../../state/study/days.ts'
import { type Entry, listEntries, type Study } from '../../state/study/record.ts'
import { chooseMock, listExercises } from './exercises.ts'
import { type Assignment, Budget, type Item, MINUTES, sumMinutes } from './item.ts'
import { listRequiredLessons, queueLessons } from './lessons.ts'
import { findMorning, type Morning } from './morning.ts'
import { findPlacement } from './placement.ts'
import { alternateChapters, type Learner, listDue } from './topics.ts'

/** Review goes first up to this share of a day, or further if there are more misses. It also gets any time left over. */
const REVIEW_SHARE = { learning: 1 / 3, rehearsing: 1 / 2 }
/** A plan that is ahead of schedule leaves at most this share of a day free, and takes later lessons early. */
const MAX_FREE_SHARE = 1 / 3
const INTERVIEW_DAY_MINUTES = 15
const WEEK_DAYS = 7

/** Empty without a plan, and after the interview. */
export function planDay(learner: Learner, today: number): Item[] {
  const { plan } = learner.study
  if (plan === null) return []
  const morning = findMorning(learner, plan, today)
  if (morning.interviewDay !== null && today > morning.interviewDay) return []
  const isLearning = morning.lessonDays > 0 && listRequiredLessons(morning).length > 0
  const due = listDue(morning.topics, today, morning.interviewDay)
  const misses = due.filter(({ miss }) => miss !== null).length
  const share = Math.floor(plan.minutesPerDay * REVIEW_SHARE[isLearning ? 'learning' : 'rehearsing'])
  const reviewMinutes = Math.min(due.length, Math.max(misses, share)) * MINUTES.question
  // The day of the interview has only a short review, unless the plan began that day.
  const isWarmUp = today === morning.interviewDay && morning.lessonDays === 0 && due.length > 0
  const minutes = isWarmUp
    ? Math.min(plan.minutesPerDay, Math.max(misses, INTERVIEW_DAY_MINUTES))
    : plan.minutesPerDay
  const others = isWarmUp
    ? []
    : planWork(learner.study, morning, isLearning, Math.max(0, minutes - reviewMinutes))
  const asked = due.slice(0, Math.floor((minutes - sumMinutes(others)) / MINUTES.question))
  const families = alternateChapters(asked).map(({ family }) => family.id)
  const review: Item = { kind: 'review', families, minutes: families.length * MINUTES.question }
  return families.length > 0 ? [review, ...others] : others
}

/** Everything but the review. */
function planWork(study: Study, morning: Morning, isLearning: boolean, minutes: number): Item[] {
  const budget = new Budget(minutes)
  const placement: Item[] = needsPlacement(study, morning)
    ? [{ kind: 'placement', minutes: MINUTES.placement }]
    : []
  const first = budget.take(placement, 1)
  const mocks = needsMock(morning, isLearning) ? [chooseMock(morning, isLearning ? 0 : budget.minutes)] : []
  const last = budget.take(mocks, 1)
  return [...first, ...planLessonsAndExercises(morning, budget, last[0]), ...last]
}

/** The day's share of the lessons, one exercise, further lessons, and then a second exercise. */
function planLessonsAndExercises(
  morning: Morning,
  budget: Budget,
  mock: Assignment | undefined,
): Assignment[] {
  const countSlots = (reserved: number) => Math.floor((budget.minutes - reserved) / MINUTES.lesson)
  const queue = queueLessons(morning, countSlots(mock ? 0 : reserveForExercise(budget.minutes)))
  const lessons = budget.take(queue.lessons, queue.quota)
  const lessonIds = lessons.map(({ id }) => id)
  // A challenge would give away today's mock interview on the same design.
  const candidates = listExercises(morning, lessonIds).filter(({ id }) => id !== mock?.id)
  const exercise = budget.take(candidates, 1)
  const freeMinutes = queue.isAhead ? Math.floor(morning.plan.minutesPerDay * MAX_FREE_SHARE) : 0
  const further = budget.take(queue.lessons.slice(lessons.length), countSlots(freeMinutes))
  const others = candidates.filter((each) => !exercise.includes(each))
  return [...lessons, ...further, ...exercise, ...budget.take(others, 1)]
}

/** An exercise may take at most half of the time that it shares with lessons. */
function reserveForExercise(minutes: number): number {
  return [MINUTES.challenge, MINUTES.puzzle].find((length) => 2 * length <= minutes) ?? 0
}

function needsPlacement(study: Study, { plan, today }: Morning): boolean {
  const { next, lastDay } = findPlacement(study)
  return plan.hasPlacement && (next !== null || lastDay === today)
}

function needsMock({ today, plan, interviewDay, isAdvanced }: Morning, isLearning: boolean): boolean {
  const day = today - toDay(plan.startDate)
  const isTurn = isAdvanced ? day % 2 === 0 : day % WEEK_DAYS === WEEK_DAYS - 1
  return !isLearning || isTurn || (interviewDay !== null && interviewDay - today <= 1)
}

export function listToday(study: Study, today: number): Entry[] {
  return study.log.filter(({ date }) => toDay(date) >= today)
}

/** The first answer that each of the review's topics got today. */
export function listReviewAnswers(families: readonly string[], study: Study, today: number) {
  const answers = listEntries({ ...study, log: listToday(study, today) }, 'question')
  return families.map((family) => ({ family, isCorrect: answers.find(({ id }) => id === family)?.isCorrect }))
}

export function isDone(item: Item, study: Study, today: number): boolean {
  if (item.kind === 'placement') return findPlacement(study).next === null
  if (item.kind === 'review')
    return listReviewAnswers(item.families, study, today).every(({ isCorrect }) => isCorrect !== undefined)
  const wanted = item.kind === 'lesson' || item.kind === 'mock' ? item.kind : 'solved'
  // Any mock interview will do.
  return listToday(study, today).some(
    ({ kind, id }) => kind === wanted && (id === item.id || kind === 'mock'),
  )
}
