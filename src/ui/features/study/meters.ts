// What the learner knows, by chapter: the topics whose latest answer was right.

import { least } from 'd3-array'
import { CHAPTERS, type Chapter } from '../../../catalog/course.ts'
import { type Learner, listTopics, type Topic } from './topics.ts'

export interface ChapterKnowledge {
  readonly chapter: Chapter
  readonly topics: number
  readonly known: number
  readonly isTried: boolean
  /** The family to practice next. */
  readonly weakest: string
}

export function measureKnowledge(learner: Learner): ChapterKnowledge[] {
  const all = listTopics(learner)
  return CHAPTERS.flatMap((chapter) => {
    const topics = all.filter(({ family }) => family.lessons.some((id) => chapter.lessons.includes(id)))
    // A topic from another chapter counts here only once its lesson here is finished.
    const counted = topics.filter(({ family }) =>
      chapter.lessons.some(
        (id) => id === family.lessons[0] || (family.lessons.includes(id) && learner.progress.stories[id]),
      ),
    )
    const weakest = least(topics, rateStrength)?.family.id
    if (weakest === undefined) return []
    const known = counted.filter(({ isKnown }) => isKnown).length
    return {
      chapter,
      topics: topics.length,
      known,
      isTried: counted.some(({ isKnown }) => isKnown !== null),
      weakest,
    }
  })
}

/** A wrong answer is weaker than none. */
export function rateStrength({ isKnown, streak }: Topic): number {
  return isKnown === null ? 0 : isKnown ? 1 + streak : -1
}
