// Gallery search. Finds the glossary terms that match a query, each with its lessons, plus other lessons that match by
// title, description, id or system name.

import type { Term } from '../../../catalog/term.ts'
import { isSandboxId } from '../../../document/links/stockLink.ts'
import type { GallerySection, ScenarioCard } from '../../../lab/session/state.ts'
import { isNameOf, lookUp } from '../glossary/lookUp.ts'
import { stem, wordsOf } from '../glossary/tokenize.ts'

export interface TermMatch {
  readonly term: Term
  readonly stories: readonly ScenarioCard[]
  /**
   * True if the query matched only one of the glossary term's search keywords, rather than one of its names or its main
   * lesson.
   */
  readonly isRelated: boolean
}

export interface GalleryResults {
  readonly answers: readonly TermMatch[]
  /** Further candidate terms, shown without their lessons. */
  readonly others: readonly Term[]
  /** The remaining matching lessons, grouped by system. Systems without matches are omitted. */
  readonly rest: readonly GallerySection[]
}

/** The maximum number of terms shown with their lessons when the query is not an exact term name. */
const MAX_INEXACT_TERMS = 2

export function searchGallery(catalogue: readonly GallerySection[], sought: string): GalleryResults {
  const { terms, by } = lookUp(sought)
  const having = findMatchingLessons(catalogue, sought, by === 'name')
  // Some lessons match the query exactly as typed, so ignore the fuzzy matches against glossary terms.
  if (by === 'guess' && having.length > 0) return { answers: [], others: [], rest: having }
  const told = by === 'name' ? terms : terms.slice(0, MAX_INEXACT_TERMS)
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
    rest: filterCards(having, (_, card) => !shown.has(card)),
  }
}

/**
 * Returns the lessons that contain every query word, in any order. Prefixes match unless `isWhole` is set. An empty
 * query matches everything.
 */
export function findMatchingLessons(
  catalogue: readonly GallerySection[],
  sought: string,
  isWhole = false,
): readonly GallerySection[] {
  const words = wordsOf(sought).map(stem)
  if (words.length === 0) return catalogue
  return filterCards(catalogue, ({ sim }, card) => {
    const { id, title, blurb, question, switches = [] } = card
    const own = wordsOf([id, title, blurb, question, ...switches, sim.title].join(' ')).map(stem)
    return words.every((word) => own.some((each) => (isWhole ? each === word : each.startsWith(word))))
  })
}

/** Removes sandboxes and blank design canvases. They are not lessons, so they get a link instead of a card. */
export function withoutSandboxes(catalogue: readonly GallerySection[]): readonly GallerySection[] {
  return filterCards(
    catalogue,
    ({ sim }, { id }) => !isSandboxId(id) && (sim.kit === null || id !== `${sim.id}/own`),
  )
}

function filterCards(
  catalogue: readonly GallerySection[],
  isWanted: (shelf: GallerySection, card: ScenarioCard) => boolean,
): readonly GallerySection[] {
  return catalogue
    .map((shelf) => ({ ...shelf, scenarios: shelf.scenarios.filter((card) => isWanted(shelf, card)) }))
    .filter(({ scenarios }) => scenarios.length > 0)
}
