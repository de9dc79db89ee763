// Where to go from a question's answer: its lesson, or its run with the full account of what happened.

import { FAMILIES } from '../../../catalog/index.ts'
import { SYLLABUS } from '../../../catalog/syllabus.ts'
import { stockLink } from '../../../document/links/stockLink.ts'
import type { OpenQuestion } from './openQuestion.ts'

export function FurtherLinks({ question, round }: OpenQuestion) {
  const [lesson] = FAMILIES.find(({ id }) => id === question.family)!.lessons
  return (
    <p className="review-links">
      {(round.kind !== 'lesson' || round.lesson !== lesson) && (
        <a href={stockLink(lesson)}>{`Lesson: ${SYLLABUS.get(lesson)![0]}`}</a>
      )}
      <a href={`${question.sandboxLink}&see=view:sandbox`}>Open in sandbox</a>
    </p>
  )
}
