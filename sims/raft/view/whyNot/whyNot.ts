// Explains why something has not happened, based on the paper's rules and the current state.

import type { WhyNotQuestion } from '../../../../src/kit/index.ts'
import type { PictureView } from '../../system.ts'
import { answerQuestions } from './answer.ts'
import { commitKnowledgeQuestions } from './commitKnowledge.ts'
import { commitQuestions } from './committed.ts'
import { noLeaderQuestions, notLeaderQuestions } from './leader.ts'
import { operatorQuestions } from './operator.ts'
import { sceneOf } from './scene.ts'

/**
 * Questions in order of importance: no leader, pending changes, waiting clients, uncommitted entries, then servers that
 * are not the leader.
 */
export function whyNot(view: PictureView): readonly WhyNotQuestion[] {
  const scene = sceneOf(view)
  return [
    ...noLeaderQuestions(scene),
    ...operatorQuestions(scene),
    ...answerQuestions(scene),
    ...commitQuestions(scene),
    ...notLeaderQuestions(scene),
    ...commitKnowledgeQuestions(scene),
  ]
}
