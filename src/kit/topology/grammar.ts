// Grammar versions for design and cluster text, and the notices and errors that their parsers report.

import { type Refusal, refusal, type Span, type TextReading } from './topology.ts'

/** The grammar version. Documents and links that do not specify one use version 1. */
export type Grammar = 1 | 2
export const LATEST_GRAMMAR: Grammar = 2

export interface Notice {
  /**
   * A warning means that the design runs, but probably not as intended. A note reports an assumption that the parser
   * made.
   */
  readonly severity: 'warning' | 'note'
  readonly text: string
  readonly component?: string
  /** Identifies the notices that an importer revises, or that the page shows elsewhere. */
  readonly code?: 'guessedReplication' | 'ignoredReplication' | 'productNote'
  /** The option that the notice is about, as it was typed. */
  readonly option?: string
}

export function note(text: string, component?: string): Notice {
  return { severity: 'note', text, ...(component !== undefined && { component }) }
}

export function warning(text: string, component?: string): Notice {
  return { ...note(text, component), severity: 'warning' }
}

export class ParseError extends Error {
  readonly span: Span
  /** Replacement text for `span` that would fix the error. */
  readonly replacement: string | null
  constructor(message: string, { from, to }: Span, replacement: string | null = null) {
    super(message)
    this.span = { from, to }
    this.replacement = replacement
  }
}

const MAX_REPAIRS = 5

/**
 * Runs `parse` and converts a `ParseError` into an error result. The result suggests a corrected version of the whole
 * text, but only if that version parses.
 */
export function tryParse<T>(text: string, parse: (text: string) => T): TextReading<T> {
  let first: Refusal | null = null
  let attempt = text
  for (let repairs = 0; repairs <= MAX_REPAIRS; repairs++) {
    try {
      const value = parse(attempt)
      return first === null ? { ok: true, value } : { ...first, suggestion: attempt.trim() }
    } catch (error) {
      if (!(error instanceof ParseError)) throw error
      const { message, span, replacement } = error
      first ??= refusal(message, span)
      if (replacement === null) break
      attempt = attempt.slice(0, span.from) + replacement + attempt.slice(span.to)
    }
  }
  return first!
}

const NUMBER_WORDS = 'one two three four five six seven eight nine ten eleven twelve'.split(' ')
/** A pattern for a small whole number, in digits or spelled out. */
export const SMALL_NUMBER = String.raw`\d+|${NUMBER_WORDS.join('|')}|an?|single`

export function parseSmallNumber(text: string): number {
  return /^\d/.test(text) ? Number(text) : Math.max(1, NUMBER_WORDS.indexOf(text.toLowerCase()) + 1)
}
