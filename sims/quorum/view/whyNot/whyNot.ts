// Explains why something has not happened, based on the rules in the Dynamo paper and the current state.

import type { WhyNotQuestion } from '../../../../src/kit/index.ts'
import type { PictureView } from '../../system.ts'
import { answerQuestions } from './answer.ts'
import { staleReplicaQuestions } from './behind.ts'
import { sceneOf } from './scene.ts'
import { siblingQuestions } from './siblings.ts'

/** Questions in order of importance: waiting clients, then conflicts, then stale replicas. */
export function whyNot(view: PictureView): readonly WhyNotQuestion[] {
  const scene = sceneOf(view)
  return [...answerQuestions(scene), ...siblingQuestions(scene), ...staleReplicaQuestions(scene)]
}
