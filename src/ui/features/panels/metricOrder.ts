// Orders metrics by relevance to the lesson. The order is stable from step to step.

import type { Metric } from '../../../kit/metrics/metric.ts'
import type { ScenarioCard } from '../../../lab/session/state.ts'

/**
 * Sorts metrics by relevance: the number of word stems that a metric's title shares with the lesson's title,
 * description and question.
 */
export function sortMetricsByRelevance(
  metrics: readonly Metric[],
  { title, blurb, question }: Pick<ScenarioCard, 'title' | 'blurb' | 'question'>,
): readonly Metric[] {
  const told = new Set(stemsOf(`${title} ${blurb} ${question}`))
  const weight = (metric: Metric) => stemsOf(metric.title).filter((stem) => told.has(stem)).length
  return [...metrics].sort((a, b) => weight(b) - weight(a))
}

const MIN_WORD_LENGTH = 4
const ENDING = /(?:ings?|ed|es|e|s)$/

function stemsOf(text: string): readonly string[] {
  const words = text.toLowerCase().match(/\p{L}+/gu) ?? []
  return [
    ...new Set(
      words.filter(({ length }) => length >= MIN_WORD_LENGTH).map((word) => word.replace(ENDING, '')),
    ),
  ]
}
