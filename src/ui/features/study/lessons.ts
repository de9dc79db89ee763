// Chooses a day's lessons. If the days left cannot hold the course, they go to what interviews ask about most.

import { CORE_LESSONS } from '../../../catalog/course.ts'
import { findChapter } from '../../../catalog/families.ts'
import { LESSONS_BY_IMPORTANCE } from '../../../catalog/importance.ts'
import { SYLLABUS } from '../../../catalog/syllabus.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { type Assignment, MINUTES, type Reason } from './item.ts'
import type { Morning } from './morning.ts'

/** A miss makes its lesson required again, even in a chapter that the placement skipped. */
export function listRequiredLessons(morning: Morning): string[] {
  const { finished, optional } = morning
  return LESSONS_BY_IMPORTANCE.filter(
    (id) => !finished.has(id) && (!optional.has(findChapter(id)!) || findMiss(morning, id) !== undefined),
  )
}

export interface LessonQueue {
  /** Every required lesson, the next one first. */
  readonly lessons: readonly Assignment[]
  /** How many to take today, at most `slots`. */
  readonly quota: number
  /** Whether the quota finishes them all before the interview. */
  readonly isAhead: boolean
}

/** `slots` is the number of lessons that fit today. */
export function queueLessons(morning: Morning, slots: number): LessonQueue {
  const days = Math.max(1, morning.lessonDays)
  const required = listRequiredLessons(morning)
  const urgent = required.filter((id) => findMiss(morning, id)?.miss.source === 'mock')
  const kept = required.slice(0, Math.max(1, slots) * days)
  const ordered = new Set([...urgent, ...CORE_LESSONS.filter((id) => kept.includes(id)), ...required])
  return {
    lessons: [...ordered].map((id) => toItem(morning, id)),
    quota: Number.isFinite(days) ? Math.min(slots, Math.ceil(kept.length / days)) : slots,
    isAhead: Number.isFinite(days) && kept.length === required.length,
  }
}

function toItem(morning: Morning, id: string): Assignment {
  const [title, reason] = [SYLLABUS.get(id)![0], findMiss(morning, id)]
  return {
    kind: 'lesson',
    id,
    title,
    link: stockLink(id),
    minutes: MINUTES.lesson,
    ...(reason && { reason }),
  }
}

/** The open miss in the topic that this lesson teaches. */
function findMiss({ topics }: Morning, lesson: string): Extract<Reason, { kind: 'missed' }> | undefined {
  const topic = topics.find(({ family, miss }) => miss !== null && family.lessons[0] === lesson)
  return topic && { kind: 'missed', topic: topic.family.title, miss: topic.miss! }
}
