// Which question comes next in a round, and where the round ends. Both follow from the log.

import { least } from 'd3-array'
import { findFamily } from '../../../catalog/families.ts'
import { FAMILIES } from '../../../catalog/index.ts'
import { PRACTICE_LINK } from '../../../document/links/stockLink.ts'
import { createRandomSource } from '../../../kit/chaos/random.ts'
import type { Round } from '../../state/study/address.ts'
import { COURSE_LINK, findStepAfter } from '../course/steps.ts'
import { findPlacement, PLACED_CHAPTERS } from './placement.ts'
import { listReviewAnswers, listToday, planDay } from './planDay.ts'
import { type Learner, listTopics } from './topics.ts'

export interface NextQuestion {
  readonly family: string
  readonly title: string
}

/** Null once the round is over. */
export function findNextQuestion(round: Round, learner: Learner, today: number): NextQuestion | null {
  switch (round.kind) {
    case 'topic':
      return { family: round.family, title: FAMILIES.find(({ id }) => id === round.family)!.title }
    case 'lesson':
      return findNextQuestion({ kind: 'topic', family: findFamily(round.lesson)!.id }, learner, today)
    case 'mixed':
      return { family: chooseMixed(learner, today), title: 'Mixed questions' }
    case 'today':
      return findNextReview(learner, today)
    case 'placement': {
      const { next } = findPlacement(learner.study)
      const position = next && `${PLACED_CHAPTERS.indexOf(next.chapter) + 1} of ${PLACED_CHAPTERS.length}`
      return next && { family: next.family, title: `Placement: chapter ${position}` }
    }
  }
}

function findNextReview(learner: Learner, today: number): NextQuestion | null {
  const families = planDay(learner, today).flatMap((item) => (item.kind === 'review' ? item.families : []))
  const open = listReviewAnswers(families, learner.study, today).filter(
    ({ isCorrect }) => isCorrect === undefined,
  )
  const position = families.length - open.length + 1
  return open[0] ? { family: open[0].family, title: `Review: ${position} of ${families.length}` } : null
}

/** Every topic comes once before any comes again, the studied ones first, in an order that changes daily. */
function chooseMixed(learner: Learner, today: number): string {
  const asked = listToday(learner.study, today)
  const topics = listTopics(learner)
  return least(topics, ({ family: { id }, lastDay }) => {
    const count = asked.filter((entry) => entry.id === id).length
    return 4 * count + (lastDay === null ? 2 : 0) + createRandomSource(String(today), id).unit()
  })!.family.id
}

/** Where the button leads after an answer. Null if it leads to another question. */
export function findExit(
  round: Round,
  learner: Learner,
  today: number,
): { link: string; label: string } | null {
  const toPlan = { link: PRACTICE_LINK, label: learner.study.plan ? 'Back to Today' : 'Back to Practice' }
  if (round.kind !== 'lesson') return findNextQuestion(round, learner, today) === null ? toPlan : null
  if (planDay(learner, today).some((item) => item.kind === 'lesson' && item.id === round.lesson))
    return toPlan
  const step = findStepAfter(round.lesson)
  if (step === null) return { link: COURSE_LINK, label: 'Back to the course' }
  return { link: step.link, label: step.kind === 'lesson' ? 'Next lesson' : `Chapter ${step.kind}` }
}
