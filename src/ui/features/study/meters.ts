// What the learner knows, by chapter: the topics whose latest answer was right.

import { least } from 'd3-array'
import { CHAPTERS, type Chapter } from '../../../catalog/course.ts'
import { findFamily, listFamilies } from '../../../catalog/families.ts'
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
    const [taught, borrowed] = [listFamilies(chapter), chapter.lessons.map(findFamily)]
    const topics = all.filter(({ family }) => (taught.length > 0 ? taught : borrowed).includes(family))
    // The outages teach no topics of their own. One that they borrow counts once its lesson there is finished.
    const finished = chapter.lessons.filter((id) => learner.progress.stories[id]).map(findFamily)
    const counted = topics.filter(({ family }) => taught.length > 0 || finished.includes(family))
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
function rateStrength({ isKnown, streak }: Topic): number {
  return isKnown === null ? 0 : isKnown ? 1 + streak : -1
}
