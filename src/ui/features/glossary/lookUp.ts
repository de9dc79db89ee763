// Matches a query to glossary terms by name or keyword. Tolerates prefixes, plurals, missing hyphens, typos and
// whole sentences.

import { TERMS } from '../../../catalog/index.ts'
import type { Term } from '../../../catalog/term.ts'
import { createRanker } from './rank.ts'
import { keywordsOf, stem, wordsOf } from './tokenize.ts'

export interface TermLookup {
  /** Best match first. */
  readonly terms: readonly Term[]
  /** How the query matched: an exact name, a prefix, or a fuzzy match. */
  readonly by: 'name' | 'beginning' | 'guess'
}

interface Name {
  readonly term: Term
  readonly words: readonly string[]
  /** The words joined without separators, so that `fail-over` matches `failover`. */
  readonly whole: string
  readonly isKeyword: boolean
}

/** Names come before keywords, so that "lease" finds the term Lease before the terms that mention it. */
const NAMES: readonly Name[] = [false, true].flatMap((isKeyword) =>
  TERMS.flatMap((term) =>
    (isKeyword ? term.also : term.names).map((name) => {
      const words = wordsOf(name).map(stem)
      return { term, words, whole: words.join(''), isKeyword }
    }),
  ),
)

export const rankTerms = createRanker(TERMS, ({ names, also, says }) => ({
  names,
  keywords: also,
  text: says,
}))

/** The minimum query length for anything but an exact match. Shorter queries match too much. */
const MIN_PREFIX_LENGTH = 3

export function lookUp(sought: string): TermLookup {
  const words = keywordsOf(sought)
  const whole = words.join('')
  if (whole === '') return { terms: [], by: 'guess' }
  for (const exact of [wordsOf(sought).map(stem).join(''), whole]) {
    const named = NAMES.filter((name) => name.whole === exact)
    if (named.length > 0) return { terms: termsOf(named), by: 'name' }
  }
  if (whole.length < MIN_PREFIX_LENGTH) return { terms: [], by: 'guess' }
  const compared = matchComparison(sought)
  if (compared.length > 0) return { terms: termsOf(compared), by: 'guess' }
  const begun = matchPrefixes(words, whole)
  if (begun.length > 0) return { terms: termsOf(begun), by: 'beginning' }
  const near = matchMisspellings(whole)
  return { terms: near.length > 0 ? termsOf(near) : rankTerms(sought).map(({ item }) => item), by: 'guess' }
}

/**
 * True if the query matches one of the term's names, allowing for partial input and typos. Search keywords do not
 * count.
 */
export function isNameOf({ names }: Term, query: string): boolean {
  const typed = keywordsOf(query).join('')
  return names
    .map((name) => keywordsOf(name).join(''))
    .some((name) => name.includes(typed) || (typed.length >= 5 && boundedEditDistance(typed, name, 2) <= 2))
}

function termsOf(names: readonly Name[]): readonly Term[] {
  return [...new Set(names.map(({ term }) => term))]
}

/** Returns both sides of "Raft vs Paxos", or nothing unless each side is a name. */
function matchComparison(sought: string): readonly Name[] {
  const sides = sought
    .split(/\s(?:vs\.?|versus|or)\s/i)
    .map((side) => keywordsOf(side).join(''))
    .map((whole) => NAMES.find((name) => name.whole === whole))
  return sides.every((name) => name !== undefined) ? sides : []
}

/**
 * Finds names by prefix: each query word must be a prefix of some word in the name. Names that start with the query
 * come first.
 */
function matchPrefixes(words: readonly string[], whole: string): readonly Name[] {
  const found = NAMES.filter((name) => words.every((word) => name.words.some((own) => own.startsWith(word))))
  const isBegun = (name: Name) => name.whole.startsWith(whole)
  return [...found.filter(isBegun), ...found.filter((name) => !isBegun(name))]
}

/**
 * Returns the closest names by edit distance. Allows no typos in a query of up to 4 characters, one typo with 5 to 8,
 * and two with 9 or more. Keywords allow at most one, or "event loop" would find "event log".
 */
function matchMisspellings(whole: string): readonly Name[] {
  const max = whole.length < 5 ? 0 : whole.length < 9 ? 1 : 2
  const near = NAMES.filter((name) => name.whole.length >= 5)
    .map((name) => ({ name, apart: boundedEditDistance(whole, name.whole, max) }))
    .filter(({ name, apart }) => apart <= (name.isKeyword ? Math.min(max, 1) : max))
  const min = Math.min(...near.map(({ apart }) => apart))
  return near.filter(({ apart }) => apart === min).map(({ name }) => name)
}

/**
 * Counts the insertions, deletions, substitutions and adjacent transpositions that turn `a` into `b`. The result is
 * capped at `max` + 1.
 */
export function boundedEditDistance(a: string, b: string, max: number): number {
  if (Math.abs(a.length - b.length) > max) return max + 1
  let before: readonly number[] = []
  let last: readonly number[] = Array.from({ length: b.length + 1 }, (_, j) => j)
  for (let i = 1; i <= a.length; i++) {
    const row = [i]
    for (let j = 1; j <= b.length; j++) {
      const isSame = a[i - 1] === b[j - 1]
      const isSwapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
      const changed = last[j - 1]! + (isSame ? 0 : 1)
      const swapped = isSwapped ? before[j - 2]! + 1 : changed
      row.push(Math.min(row[j - 1]! + 1, last[j]! + 1, changed, swapped))
    }
    before = last
    last = row
  }
  return Math.min(last[b.length]!, max + 1)
}
