// How a prediction is displayed: the order of its options, and its result.

import type { LabState } from '../../lab/session/state.ts'

export interface PredictionResult {
  readonly question: string
  readonly isRight: boolean
  readonly chosen: string
  readonly answer: string
  readonly feedback: string | null
}

/**
 * Returns the result of the user's prediction. Null if the user made no prediction or the question has no correct
 * option.
 */
export function findPredictionResult({ prediction, run }: LabState): PredictionResult | null {
  const chosen = run.predict?.options[prediction?.chosen ?? -1]
  const answer = run.predict?.options[prediction?.answer ?? -1]
  if (prediction === null || chosen === undefined || answer === undefined) return null
  return {
    question: run.predict!.question,
    isRight: prediction.chosen === prediction.answer,
    chosen,
    answer,
    feedback: prediction.feedback,
  }
}

/**
 * Returns the options with their stored indices. Most stories list the correct answer as the second option, so the
 * order is rotated by a hash of the story's id. A custom story (`storyId` is null) keeps its author's order.
 */
export function orderOptions(options: readonly string[], storyId: string | null) {
  const hash = [...(storyId ?? '')].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 65_521, 0)
  return options.map((_, position) => {
    const index = (position + hash) % options.length
    return { index, text: options[index]! }
  })
}

export function builtInStoryId({ scenario, isOwnStory }: LabState): string | null {
  return isOwnStory ? null : scenario.id
}
