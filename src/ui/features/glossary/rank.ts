// Ranks texts against a query that names none of them exactly, such as a symptom or half a sentence.

import { keywordsOf, rootOf } from './tokenize.ts'

/** What an item can be found by, from the most telling to the least. */
interface Fields {
  readonly names: readonly string[]
  readonly keywords: readonly string[]
  readonly text: string
}

export interface Ranked<T> {
  readonly item: T
  /** The share of the query that the item matches, plus a bonus for each phrase that the query contains whole. */
  readonly score: number
}

interface Entry<T> {
  readonly item: T
  /** The weight of the best field that has each root. */
  readonly weights: ReadonlyMap<string, number>
  readonly phrases: readonly Phrase[]
}

interface Phrase {
  readonly roots: readonly string[]
  readonly isName: boolean
}

/** The query's roots in order, each with its share of the query's meaning. */
type Shares = ReadonlyMap<string, number>

/** How many items have each root. */
type Counts = ReadonlyMap<string, number>

const WEIGHTS = { names: 1, keywords: 0.85, text: 0.6 }
/** More than half, so that one word of two is not enough: "merge sort" is not about merging conflicts. */
const MIN_COVERAGE = 0.55
/** Two words are rarely a coincidence, so they need less. Long queries have words that nothing uses. */
const MIN_COVERAGE_OF_SEVERAL = 0.35
/** Results that score far below the best one are noise. */
const MIN_SHARE_OF_BEST = 0.6

const rootsOf = (text: string): readonly string[] => keywordsOf(text).map(rootOf)

/** Returns a function that lists the items that match a query well enough, best first. */
export function createRanker<T>(
  items: readonly T[],
  fieldsOf: (item: T) => Fields,
): (query: string) => readonly Ranked<T>[] {
  const entries = items.map((item) => toEntry(item, fieldsOf(item)))
  const counts = new Map<string, number>()
  for (const { weights } of entries)
    for (const root of weights.keys()) counts.set(root, (counts.get(root) ?? 0) + 1)
  return (query) => {
    const shares = weighByRarity(rootsOf(query), counts, entries.length)
    const ranked = entries
      .filter((entry) => isRelevant(entry, shares, counts))
      .map((entry) => ({ item: entry.item, score: scoreOf(entry, shares) }))
      .sort((a, b) => b.score - a.score)
    return ranked.filter(({ score }) => score >= ranked[0]!.score * MIN_SHARE_OF_BEST)
  }
}

function toEntry<T>(item: T, { names, keywords, text }: Fields): Entry<T> {
  const weigh = (texts: readonly string[], weight: number) =>
    texts.flatMap(rootsOf).map((root) => [root, weight] as const)
  return {
    item,
    weights: new Map([
      ...weigh([text], WEIGHTS.text),
      ...weigh(keywords, WEIGHTS.keywords),
      ...weigh(names, WEIGHTS.names),
    ]),
    phrases: [...names, ...keywords].map((each) => ({ roots: rootsOf(each), isName: names.includes(each) })),
  }
}

/** A word that no item has counts like a rare one, so that a query about something else finds nothing. */
function weighByRarity(roots: readonly string[], counts: Counts, size: number): Shares {
  const rarities = [...new Set(roots)].map(
    (root) => [root, Math.log(1 + size / Math.max(counts.get(root) ?? 0, 2))] as const,
  )
  const total = sum(rarities.map(([, rarity]) => rarity))
  return new Map(rarities.map(([root, rarity]) => [root, rarity / total]))
}

function isRelevant(entry: Entry<unknown>, shares: Shares, counts: Counts): boolean {
  const matched = [...shares].filter(([root]) => entry.weights.has(root))
  const coverage = sum(matched.map(([, share]) => share))
  // One word of a longer query, found only in running text, is a coincidence.
  if (shares.size > 1 && sum(matched.map(([root]) => entry.weights.get(root)!)) <= WEIGHTS.text) return false
  // A keyword of one word is ambiguous if others use it too, as they do "token" in "CSRF token".
  const isNamed = findPhrases(entry, shares).some(
    ({ roots, isName }) => isName || roots.length > 1 || counts.get(roots[0]!) === 1,
  )
  return isNamed || coverage >= (matched.length > 1 ? MIN_COVERAGE_OF_SEVERAL : MIN_COVERAGE)
}

function scoreOf(entry: Entry<unknown>, shares: Shares): number {
  const words = sum([...shares].map(([root, share]) => share * (entry.weights.get(root) ?? 0)))
  const typed = ` ${[...shares.keys()].join(' ')} `
  const bonuses = findPhrases(entry, shares).map(({ roots, isName }) => {
    const isVerbatim = roots.length > 1 && typed.includes(` ${roots.join(' ')} `)
    const share = sum(roots.map((root) => shares.get(root)!))
    return share * (isVerbatim ? 1 : 0.5) * (isName ? WEIGHTS.names : WEIGHTS.keywords)
  })
  return words + Math.max(0, ...bonuses)
}

function findPhrases({ phrases }: Entry<unknown>, shares: Shares): readonly Phrase[] {
  return phrases.filter(({ roots }) => roots.length > 0 && roots.every((root) => shares.has(root)))
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}
