// The search over lessons, challenges and the glossary. The palette and the Lessons page both show its results.

import { CORE_LESSONS } from '../../../catalog/course.ts'
import { CATALOGS, listConceptsOf } from '../../../catalog/index.ts'
import { SYLLABUS } from '../../../catalog/syllabus.ts'
import { isSimulated, type Term } from '../../../catalog/term.ts'
import { isSandboxId } from '../../../document/links/stockLink.ts'
import type { GallerySection, ScenarioCard } from '../../../lab/session/state.ts'
import { isNameOf, lookUp, rankTerms } from '../glossary/lookUp.ts'
import { createRanker, type Ranked } from '../glossary/rank.ts'
import { keywordsOf, stem, wordsOf } from '../glossary/tokenize.ts'

/** A glossary term with its lessons, or scenarios that match by their own text. */
export interface ResultGroup {
  readonly title: string
  readonly term?: Term
  readonly cards: readonly ScenarioCard[]
  /** Set if the query matched only a keyword of the term, so that its lessons may be about something adjacent. */
  readonly isRelated?: boolean
}

interface Entry {
  readonly card: ScenarioCard
  readonly titleWords: readonly string[]
  readonly allWords: readonly string[]
}

interface Index {
  readonly entries: readonly Entry[]
  readonly rankCards: (query: string) => readonly Ranked<ScenarioCard>[]
}

const MAX_TERMS = 3
const MAX_CLOSEST = 4
const KEYWORDS = new Map(CATALOGS.flatMap(({ keywords = {} }) => Object.entries(keywords)))
const indexes = new WeakMap<readonly GallerySection[], Index>()

/** Returns the results, best first. An empty query lists every scenario, starting with the course. */
export function search(catalogue: readonly GallerySection[], query: string): readonly ResultGroup[] {
  const { entries, rankCards } = getIndex(catalogue)
  const { terms, by } = lookUp(query)
  // A lesson that happens to contain the words of an unsimulated term, such as "REST", is not about that term.
  const searched = by === 'name' && !terms.some(isSimulated) ? [] : entries
  const titled = findCards(searched, 'titleWords', query, by === 'name')
  const matches = [...new Set([...titled, ...findCards(searched, 'allWords', query, by === 'name')])]
  const defined = defineTerms(terms, entries, query, matches)
  const challenges = { title: 'Design challenges', cards: titled.filter(({ design }) => design !== null) }
  const lessons = { title: 'Lessons', cards: matches.filter((card) => !challenges.cards.includes(card)) }
  const isDefinitionFirst = defined[0]?.isRelated === false && !/\bdesign\b/i.test(query)
  if (query.trim() === '') return withoutRepeats([lessons, challenges])
  if (by === 'guess' && matches.length > 0) return withoutRepeats([challenges, lessons, ...defined])
  if (by === 'guess' && !isDefinitionFirst)
    return withoutRepeats(addClosest(defined, rankCards(query), query))
  return withoutRepeats(
    isDefinitionFirst ? [...defined, challenges, lessons] : [challenges, ...defined, lessons],
  )
}

/** Returns a group for each of the best terms. A product is followed by the concepts that it is built on. */
function defineTerms(
  terms: readonly Term[],
  entries: readonly Entry[],
  query: string,
  matches: readonly ScenarioCard[],
): readonly ResultGroup[] {
  const shown = new Set(terms.slice(0, MAX_TERMS).flatMap((term) => [term, ...listConceptsOf(term)]))
  return [...shown].map((term) => ({
    title: term.title,
    term,
    cards: withCourseFirst(term.stories).flatMap(
      (id) => entries.find(({ card }) => card.id === id)?.card ?? [],
    ),
    isRelated: !isNameOf(term, query) && !matches.some(({ id }) => id === term.stories[0]),
  }))
}

/** Adds the lessons that have most of the query's words. They come first if they match better than any term. */
function addClosest(
  defined: readonly ResultGroup[],
  ranked: readonly Ranked<ScenarioCard>[],
  query: string,
): readonly ResultGroup[] {
  const termScore = rankTerms(query)[0]?.score ?? 0
  const toCards = (list: typeof ranked) => list.slice(0, MAX_CLOSEST).map(({ item }) => item)
  return [
    { title: 'Closest lessons', cards: toCards(ranked.filter(({ score }) => score > termScore)) },
    ...defined,
    { title: 'More lessons', cards: toCards(ranked.filter(({ score }) => score <= termScore)) },
  ]
}

function withCourseFirst(ids: readonly string[]): readonly string[] {
  return ids.toSorted((a, b) => Number(CORE_LESSONS.includes(b)) - Number(CORE_LESSONS.includes(a)))
}

function getIndex(catalogue: readonly GallerySection[]): Index {
  if (!indexes.has(catalogue)) indexes.set(catalogue, createIndex(catalogue))
  return indexes.get(catalogue)!
}

function createIndex(catalogue: readonly GallerySection[]): Index {
  const place = ({ card: { id } }: Entry) =>
    CORE_LESSONS.includes(id) ? CORE_LESSONS.indexOf(id) : CORE_LESSONS.length
  const entries = catalogue
    .flatMap(({ sim, scenarios }) => scenarios.map((card) => toEntry(card, sim.title)))
    .sort((a, b) => place(a) - place(b))
  // Sandboxes and rule demos would crowd out the lessons, so only a query with all their words finds them.
  const cards = entries.map(({ card }) => card).filter(({ id, showsRule }) => !showsRule && !isSandboxId(id))
  const rankCards = createRanker(cards, ({ id, title, blurb, question }) => ({
    names: [title],
    keywords: KEYWORDS.get(id)?.split(', ') ?? [],
    text: `${SYLLABUS.get(id)?.join(' ') ?? ''} ${blurb} ${question}`,
  }))
  return { entries, rankCards }
}

function toEntry(card: ScenarioCard, system: string): Entry {
  const { id, title, blurb, question, switches = [], design } = card
  const names = [title, SYLLABUS.get(id)?.[0], KEYWORDS.get(id), design && 'challenge']
  return {
    card,
    titleWords: wordsOf(names.join(' ')).map(stem),
    allWords: wordsOf([...names, id, blurb, question, ...switches, system].join(' ')).map(stem),
  }
}

/** Finds the scenarios that contain every query word, in any order. Prefixes match unless `isWhole` is set. */
function findCards(
  index: readonly Entry[],
  field: 'titleWords' | 'allWords',
  query: string,
  isWhole: boolean,
): readonly ScenarioCard[] {
  const words = keywordsOf(query)
  if (words.length === 0 && query.trim() !== '') return []
  return index
    .filter((entry) =>
      words.every((word) => entry[field].some((own) => (isWhole ? own === word : own.startsWith(word)))),
    )
    .map(({ card }) => card)
}

function withoutRepeats(groups: readonly ResultGroup[]): readonly ResultGroup[] {
  const seen = new Set<ScenarioCard>()
  return groups
    .map((group) => ({ ...group, cards: group.cards.filter((card) => !seen.has(card) && seen.add(card)) }))
    .filter(({ term, cards }) => term !== undefined || cards.length > 0)
}
