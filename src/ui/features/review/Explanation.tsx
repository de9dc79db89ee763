// What follows a question's answer: the run's own summary of any harm, and ways to go deeper.

import { FAMILIES } from '../../../catalog/index.ts'
import { SYLLABUS } from '../../../catalog/syllabus.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import type { OpenQuestion } from './openQuestion.ts'

export function Explanation({ question, round }: OpenQuestion) {
  const [lesson] = FAMILIES.find(({ id }) => id === question.family)!.lessons
  return (
    <p className="review-links">
      {round.kind !== 'lesson' && <a href={stockLink(lesson)}>{`Lesson: ${SYLLABUS.get(lesson)![0]}`}</a>}
      <a href={`${question.sandboxLink}&see=view:sandbox`}>Open in sandbox</a>
    </p>
  )
}
