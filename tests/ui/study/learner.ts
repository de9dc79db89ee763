// A learner who follows the plan, as plain data.

import { findFamily } from '../../../src/catalog/families.ts'
import { planDay } from '../../../src/ui/features/study/planDay.ts'
import { findNextQuestion } from '../../../src/ui/features/study/round.ts'
import { EMPTY_PROGRESS, recordOutcome, recordTask } from '../../../src/ui/state/progress/progress.ts'
import { toDate, toDay } from '../../../src/ui/state/study/days.ts'

export const START = toDay('2027-03-01')

export class Learner {
  study = { plan: null, log: [] }
  progress = EMPTY_PROGRESS
  today = START

  setPlan(days, minutesPerDay, hasPlacement = false) {
    const interviewDate = days === null ? null : toDate(this.today + days)
    const plan = { startDate: toDate(this.today), interviewDate, minutesPerDay, hasPlacement, changedAtMs: 0 }
    this.study = { ...this.study, plan }
    return this
  }

  log(activity) {
    const atMs = this.study.log.length
    const entry = { seed: String(atMs), ...activity, date: toDate(this.today), atMs }
    this.study = { ...this.study, log: [...this.study.log, entry] }
    return this
  }

  answer(id, isCorrect, isPlacement = false) {
    return this.log({ kind: 'question', id, v: 1, isCorrect, isPlacement })
  }

  finishLesson(id, isCorrect) {
    this.log({ kind: 'lesson', id, isCorrect, isRepeat: id in this.progress.stories })
    this.progress = recordOutcome(this.progress, id, isCorrect ? 'right' : 'wrong')
    return this
  }

  plan() {
    return planDay(this, this.today)
  }

  list(kind) {
    return this.plan().flatMap((item) => (item.kind === kind ? (item.families ?? item.id ?? kind) : []))
  }

  playRound(kind, isRight) {
    const next = findNextQuestion({ kind }, this, this.today)
    if (next) this.answer(next.family, isRight(next.family), kind === 'placement').playRound(kind, isRight)
  }

  /** `isRight` answers for a family. */
  do(item, isRight) {
    if (item.kind === 'placement') return this.playRound('placement', isRight)
    if (item.kind === 'review') return this.playRound('today', isRight)
    if (item.kind === 'mock')
      return this.log({ kind: 'mock', id: item.id, missed: isRight() ? [] : ['kafka/acks'] })
    if (item.kind === 'lesson') {
      const { id } = findFamily(item.id)
      return this.finishLesson(item.id, isRight(id)).answer(id, isRight(id))
    }
    this.log({ kind: 'solved', id: item.id })
    this.progress = recordTask(this.progress, item.id)
  }

  /** The placement changes the rest of the day, so the plan is read again after it. */
  doDay(isRight = () => true, limit = Number.POSITIVE_INFINITY) {
    if (this.list('placement').length > 0) this.playRound('placement', isRight)
    const items = this.plan()
    for (const item of items.slice(0, limit)) this.do(item, isRight)
    return items
  }
}
