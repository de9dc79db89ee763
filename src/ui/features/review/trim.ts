// Reduces the stage to what a question needs.

import type { NodePicture } from '../../../kit/pictures/picture.ts'
import { withoutUnused } from '../../../kit/pictures/unused.ts'
import type { Frame } from '../../../lab/run/frame.ts'
import type { Question } from '../../../lab/tools/questions/question.ts'

/** While the question is open, the messages that set it up would look like part of it. */
export function trimFrame(frame: Frame, question: Question, isOpen: boolean): Frame {
  const { nodes, arrows = [] } = frame.cluster
  const trim = ({ decision, ...node }: NodePicture): NodePicture =>
    withoutUnused({ ...node, ...(decision && !isOpen && { decision }) }, question)
  const shown = arrows.filter(({ fate }) => !isOpen || fate === 'flying')
  return { ...frame, cluster: { ...frame.cluster, nodes: nodes.map(trim), arrows: shown } }
}
