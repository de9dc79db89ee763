// Sorts all lessons into topics: a few core lessons each, and the rest under "More".

import { LESSON_TOPICS } from '../../../catalog/index.ts'
import type { GallerySection, ScenarioCard } from '../../../lab/session/state.ts'

export interface TopicSection {
  /** Used in the URL, e.g. `#/gallery/raft`. */
  readonly id: string
  readonly title: string
  readonly question: string
  readonly core: readonly ScenarioCard[]
  readonly more: readonly ScenarioCard[]
}

const MAX_CORE_LESSONS = 6

export function groupByTopic(catalogue: readonly GallerySection[]): readonly TopicSection[] {
  const cards = catalogue.flatMap(({ scenarios }) => scenarios)
  const coreIds = new Set(LESSON_TOPICS.flatMap(({ core }) => core))
  const othersOf = (id: string) =>
    cards.filter((card) => card.sim === id && card.design === null && !coreIds.has(card.id))
  const declared = LESSON_TOPICS.map(({ system, title, question, core }) => ({
    id: system,
    title,
    question,
    core: core.flatMap((id) => cards.find((card) => card.id === id) ?? []),
    more: othersOf(system),
  }))
  const undeclared = catalogue
    .filter(({ sim }) => declared.every(({ id }) => id !== sim.id))
    .map(({ sim }) => defaultTopic(sim.id, sim.title, sim.blurb, othersOf(sim.id)))
  const prompts = cards.filter(({ design }) => design !== null)
  return [
    ...declared,
    ...undeclared,
    {
      id: 'design',
      title: 'Design challenges',
      question: 'Draw a system and get it graded.',
      core: prompts,
      more: [],
    },
  ]
}

function defaultTopic(
  id: string,
  title: string,
  question: string,
  cards: readonly ScenarioCard[],
): TopicSection {
  return { id, title, question, core: cards.slice(0, MAX_CORE_LESSONS), more: cards.slice(MAX_CORE_LESSONS) }
}
