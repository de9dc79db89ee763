// Reduces the stage to what a question needs.

import type { NodePicture } from '../../../kit/pictures/picture.ts'
import type { Frame } from '../../../lab/run/frame.ts'
import type { Question } from '../../../lab/tools/questions/question.ts'

/** While the question is open, the messages that set it up would look like part of it. */
export function trimFrame(frame: Frame, { unusedParts }: Question, isOpen: boolean): Frame {
  const { nodes, arrows = [] } = frame.cluster
  const trim = ({ parts, decision, ...node }: NodePicture): NodePicture => ({
    ...node,
    ...(parts && { parts: parts.filter(({ title }) => !unusedParts.includes(title)) }),
    ...(decision && !isOpen && { decision }),
  })
  const shown = arrows.filter(({ fate }) => !isOpen || fate === 'flying')
  return { ...frame, cluster: { ...frame.cluster, nodes: nodes.map(trim), arrows: shown } }
}
