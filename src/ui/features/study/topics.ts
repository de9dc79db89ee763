// What the learner's answers say about each family of questions, and when it is due again.

import { groups } from 'd3-array'
import { findChapter } from '../../../catalog/families.ts'
import { FAMILIES } from '../../../catalog/index.ts'
import type { FamilyCard } from '../../../kit/catalog/catalog.ts'
import type { Progress } from '../../state/progress/progress.ts'
import { toDay } from '../../state/study/days.ts'
import { type Entry, listEntries, type Study } from '../../state/study/record.ts'
import { findPlacement } from './placement.ts'

/** The longest interval without an interview date. */
const MAX_INTERVAL_DAYS = 16

export interface Learner {
  readonly study: Study
  readonly progress: Progress
}

export interface Evidence {
  /** Progress from before the study record has no date. It counts as the day before the plan. */
  readonly source: 'question' | 'lesson' | 'mock' | 'placement' | 'undated'
  readonly day: number
  /** Null if the topic was studied without an answer. */
  readonly isCorrect: boolean | null
}

export interface Topic {
  readonly family: FamilyCard
  /** The days in a row, counting only days of study, with right answers and no wrong one. */
  readonly streak: number
  /** Null if the topic has not been studied. */
  readonly lastDay: number | null
  /** A wrong answer that no later day has made up for. */
  readonly miss: Evidence | null
  /** Whether the latest answer was right. Null without one. */
  readonly isKnown: boolean | null
}

/** Considers only the days before `untilDay`. */
export function listTopics(learner: Learner, untilDay = Number.POSITIVE_INFINITY): Topic[] {
  const { passed } = findPlacement(learner.study)
  return FAMILIES.map((family) => {
    const placedDay = passed.get(findChapter(family.lessons[0])!)
    const evidence: Evidence[] = [
      ...listUndated(family, learner),
      ...learner.study.log.flatMap((entry) => toEvidence(family, entry) ?? []),
      ...(placedDay ? [{ source: 'placement', day: placedDay, isCorrect: true } as const] : []),
    ]
    return summarize(
      family,
      evidence.filter(({ day }) => day < untilDay).sort((a, b) => a.day - b.day),
    )
  })
}

function listUndated({ lessons }: FamilyCard, { study, progress }: Learner): Evidence[] {
  const dated = listEntries(study, 'lesson').filter(({ isRepeat }) => !isRepeat)
  const day = study.plan ? toDay(study.plan.startDate) - 1 : 0
  const firstDay = study.log[0] ? toDay(study.log[0].date) : Number.POSITIVE_INFINITY
  return lessons.flatMap((lesson) => {
    const outcome = progress.stories[lesson]
    if (outcome === undefined || dated.some(({ id }) => id === lesson)) return []
    const isCorrect = outcome === 'played' ? null : outcome === 'right'
    return { source: 'undated', day: Math.min(day, firstDay - 1), isCorrect }
  })
}

function toEvidence({ id, lessons }: FamilyCard, entry: Entry): Evidence | null {
  const isAbout =
    entry.kind === 'question' ? entry.id === id : entry.kind === 'lesson' && lessons.includes(entry.id)
  if (isAbout && (entry.kind === 'question' || entry.kind === 'lesson'))
    return { source: entry.kind, day: toDay(entry.date), isCorrect: entry.isCorrect }
  if (entry.kind === 'mock' && entry.missed.some((lesson) => lessons.includes(lesson)))
    return { source: 'mock', day: toDay(entry.date), isCorrect: false }
  return null
}

/** A day counts once, so that drilling a topic does not postpone it, and a right answer does not erase that day's miss. */
function summarize(family: FamilyCard, evidence: readonly Evidence[]): Topic {
  let [streak, miss] = [0, null as Evidence | null]
  for (const [, ofDay] of groups(evidence, ({ day }) => day)) {
    const wrong = ofDay.findLast(({ isCorrect }) => isCorrect === false)
    if (wrong) [streak, miss] = [0, wrong]
    else if (ofDay.some(({ isCorrect }) => isCorrect)) [streak, miss] = [streak + 1, null]
  }
  const answer = evidence.findLast(({ source, isCorrect }) => source !== 'placement' && isCorrect !== null)
  return { family, streak, miss, lastDay: evidence.at(-1)?.day ?? null, isKnown: answer?.isCorrect ?? null }
}

/** Intervals double with the streak, but never exceed half the time left. Null if the topic is not due again. */
export function findDueDay({ streak, lastDay }: Topic, interviewDay: number | null): number | null {
  if (lastDay === null) return null
  const limit = interviewDay === null ? MAX_INTERVAL_DAYS : Math.floor((interviewDay - lastDay) / 2)
  const day = lastDay + Math.max(1, Math.min(2 ** streak, limit))
  return interviewDay !== null && day > interviewDay ? null : day
}

/** The oldest misses, and then the topics that are due earliest. */
export function listDue(topics: readonly Topic[], today: number, interviewDay: number | null): Topic[] {
  const rank = (topic: Topic) => topic.miss?.day ?? findDueDay(topic, interviewDay)!
  return topics
    .filter((topic) => (findDueDay(topic, interviewDay) ?? Number.POSITIVE_INFINITY) <= today)
    .sort((a, b) => Number(b.miss !== null) - Number(a.miss !== null) || rank(a) - rank(b))
}

/** Takes the chapters in turn, because a mixed review also practices recognizing which idea applies. */
export function alternateChapters(topics: readonly Topic[]): Topic[] {
  return groups(topics, ({ family }) => findChapter(family.lessons[0]))
    .flatMap(([, same]) => same.map((topic, turn) => ({ topic, turn })))
    .sort((a, b) => a.turn - b.turn)
    .map(({ topic }) => topic)
}
