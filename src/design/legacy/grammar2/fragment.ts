// Source text fragments that track their position, and helpers that split them outside brackets and quotes.

import { ParseError } from '../../../kit/topology/grammar.ts'
import type { Span } from '../../../kit/topology/topology.ts'

export interface Fragment extends Span {
  readonly text: string
}

const CLOSERS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '"': '"', '“': '”' }
const MAX_DEPTH = 8
/** Placeholder for each character inside brackets or quotes in masked text. */
export const HIDDEN = '░'
/** A regex that matches one bracketed section after masking has replaced its contents with `HIDDEN`. */
export const BRACKETS = `[([{]${HIDDEN}*[)\\]}]`

export function slice({ text, from }: Fragment, start: number, end: number = text.length): Fragment {
  const part = text.slice(start, end)
  const first = from + start + part.length - part.trimStart().length
  return { text: part.trim(), from: first, to: first + part.trim().length }
}

/** The text with the contents of its brackets and quotes hidden, so that patterns see only the outermost level. */
export function mask({ text, from, to }: Fragment): string {
  const open: number[] = []
  let masked = ''
  for (let i = indexOfDelimiter(text, 0); i >= 0; i = indexOfDelimiter(text, i + 1)) {
    masked += open.length > 0 ? HIDDEN.repeat(i - masked.length) : text.slice(masked.length, i)
    const sign = text[i]!
    const closer = open.length > 0 ? CLOSERS[text[open.at(-1)!]!] : undefined
    const isQuoted = closer === '"' || closer === '”'
    const depth = open.length
    const here = { from: from + i, to: from + i + 1 }
    if (sign === closer) open.pop()
    else if (!isQuoted && sign in CLOSERS) open.push(i)
    else if (!isQuoted && ')]}'.includes(sign))
      throw closer === undefined
        ? new ParseError(`“${sign}” closes no bracket: remove it`, here, '')
        : new ParseError(`“${closer}” is expected here, not “${sign}”`, here, closer)
    if (open.length > MAX_DEPTH) throw new ParseError(`Brackets can be nested ${MAX_DEPTH} deep`, here)
    masked += Math.min(depth, open.length) > 0 ? HIDDEN : sign
  }
  if (open.length === 0) return masked + text.slice(masked.length)
  const at = open.at(-1)!
  const end = at + (/\s*(?:[-=]+>|→|[;\n]|$)/.exec(text.slice(at))?.index ?? 0)
  const repaired = text.slice(at, end) + CLOSERS[text[at]!]
  throw new ParseError(
    `“${text[at]}” is not closed: add “${repaired.at(-1)}”`,
    { from: from + at, to: Math.min(to, from + end) },
    repaired,
  )
}

const DELIMITER = /[()[\]{}"“”]/g

function indexOfDelimiter(text: string, start: number): number {
  DELIMITER.lastIndex = start
  return DELIMITER.test(text) ? DELIMITER.lastIndex - 1 : -1
}

export interface Split {
  /** There is always one more part than there are separators. Parts can be empty. */
  readonly parts: readonly Fragment[]
  readonly separators: readonly Fragment[]
}

/**
 * Splits a fragment outside brackets and quotes. `separator` must have the global flag. Text that matches the regex's
 * `skip` group is not a separator, and neither is the comma in "1,000".
 */
export function split(fragment: Fragment, separator: RegExp): Split {
  const parts: Fragment[] = []
  const separators: Fragment[] = []
  let start = 0
  const masked = mask(fragment).replace(
    /(?:^|[^\w.-])\d{1,3}(?:,\d{3})+(?!\d)/g,
    (number) => number[0] + number.slice(1).replaceAll(',', '_'),
  )
  for (const { index, 0: found, groups } of masked.matchAll(separator)) {
    if (groups?.skip !== undefined) continue
    parts.push(slice(fragment, start, index))
    start = index + found.length
    separators.push(slice(fragment, index, start))
  }
  return { parts: [...parts, slice(fragment, start)], separators }
}

export function splitAtCommas(fragment: Fragment): Fragment[] {
  return split(fragment, /[,;]| (?=p9\d+ ?[=:])/g).parts.filter(({ text }) => text !== '')
}

export function stripDelimiters(fragment: Fragment): Fragment {
  return slice(fragment, 1, fragment.text.length - 1)
}

/** Replaces each match with spaces, so that source positions are preserved. */
export function blank(text: string, pattern: RegExp): string {
  return text.replace(pattern, (found) => found.replace(/[^\n]/g, ' '))
}
