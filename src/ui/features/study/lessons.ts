// Chooses a day's lessons. If the days left cannot hold the course, they go to what interviews ask about most.

import { CORE_LESSONS } from '../../../catalog/course.ts'
import { findChapter } from '../../../catalog/families.ts'
import { LESSONS_BY_IMPORTANCE } from '../../../catalog/importance.ts'
import { SYLLABUS } from '../../../catalog/syllabus.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import { type Item, MINUTES, type Reason } from './item.ts'
import type { Morning } from './morning.ts'

/** A miss makes its lesson required again, even in a chapter that the placement skipped. */
export function listRequiredLessons(morning: Morning): string[] {
  const { finished, optional } = morning
  return LESSONS_BY_IMPORTANCE.filter(
    (id) => !finished.has(id) && (!optional.has(findChapter(id)!) || findMiss(morning, id) !== undefined),
  )
}

/** `slots` is the number of lessons that fit today. */
export function chooseLessons(morning: Morning, slots: number): Item[] {
  if (slots === 0) return []
  const days = Math.max(1, morning.lessonDays)
  const required = listRequiredLessons(morning)
  const urgent = required.filter((id) => findMiss(morning, id)?.miss.source === 'mock')
  const kept = required.slice(0, slots * days)
  const ordered = new Set([...urgent, ...CORE_LESSONS.filter((id) => kept.includes(id))])
  const count = Number.isFinite(days) ? Math.ceil(kept.length / days) : slots
  return [...ordered].slice(0, count).map((id) => {
    const reason = findMiss(morning, id)
    const title = SYLLABUS.get(id)![0]
    return {
      kind: 'lesson',
      id,
      title,
      link: stockLink(id),
      minutes: MINUTES.lesson,
      ...(reason && { reason }),
    }
  })
}

/** The open miss in the topic that this lesson teaches. */
function findMiss({ topics }: Morning, lesson: string): Extract<Reason, { kind: 'missed' }> | undefined {
  const topic = topics.find(({ family, miss }) => miss !== null && family.lessons[0] === lesson)
  return topic && { kind: 'missed', topic: topic.family.title, miss: topic.miss! }
}
