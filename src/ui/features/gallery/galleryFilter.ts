// What the gallery answers to the words that somebody looks for: the terms they mean, each with the stories that show it, and
// the other stories that have the words in their title, in what they tell, in their name, or in the name of their system.

import type { Term } from '../../../catalog/term.ts'
import { isSandboxId } from '../../../document/links/stockLink.ts'
import type { GallerySection, ScenarioCard } from '../../../lab/session/state.ts'
import { isNameOf, lookUp } from '../glossary/lookUp.ts'
import { stem, wordsOf } from '../glossary/tokenize.ts'

export interface Answer {
  readonly term: Term
  readonly stories: readonly ScenarioCard[]
  /** Only a search keyword led here: neither the term nor its main lesson has that name. */
  readonly isRelated: boolean
}

export interface Answers {
  readonly answers: readonly Answer[]
  /** Further terms that might be meant. */
  readonly others: readonly Term[]
  /** Systems with the other stories that match; without any they are left out. */
  readonly rest: readonly GallerySection[]
}

/** While it is not clear which term is meant, no more than these are told with their stories. */
const MAX_UNSURE = 2

export function answersTo(catalogue: readonly GallerySection[], sought: string): Answers {
  const { terms, by } = lookUp(sought)
  const having = matching(catalogue, sought, by === 'name')
  // What is typed was found as it stands: nothing needs to be guessed.
  if (by === 'guess' && having.length > 0) return { answers: [], others: [], rest: having }
  const told = by === 'name' ? terms : terms.slice(0, MAX_UNSURE)
  const cards = new Map(catalogue.flatMap(({ scenarios }) => scenarios.map((card) => [card.id, card])))
  const answers = told.map((term) => ({
    term,
    stories: term.stories.flatMap((id) => cards.get(id) ?? []),
    isRelated:
      !isNameOf(term, sought) &&
      !having.some(({ scenarios }) => scenarios.some(({ id }) => id === term.stories[0])),
  }))
  const shown = new Set(answers.flatMap(({ stories }) => stories))
  return {
    answers,
    others: terms.slice(told.length),
    rest: only(having, (_, card) => !shown.has(card)),
  }
}

/** Words may stand anywhere, in any order, and be half typed unless only whole ones count. All, if nothing is sought. */
export function matching(
  catalogue: readonly GallerySection[],
  sought: string,
  isWhole = false,
): readonly GallerySection[] {
  const words = wordsOf(sought).map(stem)
  if (words.length === 0) return catalogue
  return only(catalogue, ({ sim }, card) => {
    const { id, title, blurb, question, switches = [] } = card
    const own = wordsOf([id, title, blurb, question, ...switches, sim.title].join(' ')).map(stem)
    return words.every((word) => own.some((each) => (isWhole ? each === word : each.startsWith(word))))
  })
}

/** A board tells no story, so it has a link and no card. */
export function withoutBoards(catalogue: readonly GallerySection[]): readonly GallerySection[] {
  return only(
    catalogue,
    ({ sim }, { id }) => !isSandboxId(id) && (sim.kit === null || id !== `${sim.id}/own`),
  )
}

function only(
  catalogue: readonly GallerySection[],
  isWanted: (shelf: GallerySection, card: ScenarioCard) => boolean,
): readonly GallerySection[] {
  return catalogue
    .map((shelf) => ({ ...shelf, scenarios: shelf.scenarios.filter((card) => isWanted(shelf, card)) }))
    .filter(({ scenarios }) => scenarios.length > 0)
}
