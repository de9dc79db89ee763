// Numbers in the order in which a story speaks of them: what it is about stands first, and stays there from step to step.

import type { Metric } from '../../../kit/metrics/metric.ts'
import type { ScenarioCard } from '../../../lab/session/state.ts'

/** "writes answered" has these two in common with "Half of the clients write, and nobody answers". */
export function byStory(
  metrics: readonly Metric[],
  { title, blurb, question }: Pick<ScenarioCard, 'title' | 'blurb' | 'question'>,
): readonly Metric[] {
  const told = new Set(stemsOf(`${title} ${blurb} ${question}`))
  const weight = (metric: Metric) => stemsOf(metric.title).filter((stem) => told.has(stem)).length
  return [...metrics].sort((a, b) => weight(b) - weight(a))
}

const SHORTEST_WORD = 4
const ENDING = /(?:ings?|ed|es|e|s)$/

function stemsOf(text: string): readonly string[] {
  const words = text.toLowerCase().match(/\p{L}+/gu) ?? []
  return [
    ...new Set(words.filter(({ length }) => length >= SHORTEST_WORD).map((word) => word.replace(ENDING, ''))),
  ]
}
