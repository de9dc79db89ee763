// Explains why something has not happened, based on the protocol's rules and the current state.

import type { WhyNotQuestion } from '../../../../src/kit/index.ts'
import type { PictureView } from '../../system.ts'
import { unappliedQuestions, uncommittedQuestions } from './entries.ts'
import { missingReplyQuestions } from './missingReply.ts'
import { noPrimaryQuestions } from './noPrimary.ts'
import { sceneOf } from './scene.ts'

/** The questions in order of importance: no primary, waiting clients, uncommitted entries, lagging replicas. */
export function whyNot(view: PictureView): readonly WhyNotQuestion[] {
  const scene = sceneOf(view)
  return [
    ...noPrimaryQuestions(scene),
    ...missingReplyQuestions(scene),
    ...uncommittedQuestions(scene),
    ...unappliedQuestions(scene),
  ]
}
