// Parser for EDN and JSON histories. The items of a top-level list are yielded one at a time, so that each operation
// has its own line number.

import { textOf, type Value } from '../values.ts'
import { BadHistory, inputExcerpt } from './badHistory.ts'

/** A parsed value and the 1-based line on which it starts. */
export interface Form {
  readonly line: number
  readonly value: Value
}

/** The lexical rules of one notation. Both regular expressions must be sticky. */
export interface Notation {
  /** Matches whitespace, separators and comments between values. */
  readonly blanks: RegExp
  /** Matches a bracket, a quote or a word. */
  readonly token: RegExp
  readonly name: string
  readonly quotes: string
  /** Whether a string may span lines. */
  readonly hasLongTexts: boolean
  /** Parses a non-numeric word. Returns undefined if the word is invalid. */
  readonly word: (word: string) => Value | undefined
}

const CLOSING: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '#{': '}' }
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' }
/** Nesting limit: deeper than any real history, but safe for the call stack. */
const MAX_NESTING_DEPTH = 200
/** Limit on the length of a string or token, well above any realistic value. */
const MAX_STRING_LENGTH = 1_000_000
const TOO_LONG = 'a string of more than 1,000,000 characters'

/** Marks a form that was discarded with `#_`. */
const NOTHING = Symbol('nothing')

/** Yields each top-level value, or each item of a top-level list. Throws `BadHistory` on a syntax error. */
export function* readForms(text: string, notation: Notation): Generator<Form> {
  const reader = new Reader(text, notation)
  let list: { readonly line: number; readonly opening: string } | null = null
  while (reader.skipBlanks()) {
    const { line } = reader
    const token = reader.token()
    if (list === null && (token === '[' || token === '(')) list = { line, opening: token }
    else if (list !== null && token === CLOSING[list.opening]) list = null
    else {
      const value = reader.form(token)
      if (value !== NOTHING) yield { line, value }
    }
  }
  if (list !== null) throw new BadHistory(list.line, `${list.opening} is never closed`)
}

/**
 * Parses a text that holds exactly one value, or returns undefined. With `allowsRest`, text after the value is ignored.
 */
export function readValue(text: string, notation: Notation, allowsRest = false): Value | undefined {
  const reader = new Reader(text, notation)
  try {
    const value = reader.skipBlanks() ? reader.form(reader.token()) : NOTHING
    return value === NOTHING || (!allowsRest && reader.skipBlanks()) ? undefined : value
  } catch (error) {
    if (error instanceof BadHistory) return undefined
    throw error
  }
}

class Reader {
  private readonly text: string
  private readonly notation: Notation
  private at = 0
  private depth = 0
  /** The last line number computed, and the offset at which that line ends. */
  private counted = 1
  private lineEnd: number

  constructor(text: string, notation: Notation) {
    this.text = text
    this.notation = notation
    this.lineEnd = endOfLine(text, 0)
  }

  get line(): number {
    for (; this.lineEnd < this.at; this.counted++) this.lineEnd = endOfLine(this.text, this.lineEnd + 1)
    return this.counted
  }

  /** Skips to the next token. Returns false at the end of the text. */
  skipBlanks(): boolean {
    const { blanks } = this.notation
    blanks.lastIndex = this.at
    blanks.test(this.text)
    this.at = blanks.lastIndex
    return this.at < this.text.length
  }

  token(): string {
    const { token, name } = this.notation
    token.lastIndex = this.at
    const found = token.exec(this.text)?.[0]
    if (found === undefined) throw this.bad(`${inputExcerpt(this.text.slice(this.at))} is not ${name}`)
    if (found.length > MAX_STRING_LENGTH) throw this.bad(TOO_LONG)
    this.at += found.length
    return found
  }

  form(token: string): Value | typeof NOTHING {
    if (this.notation.quotes.includes(token)) return this.quoted(token)
    switch (token) {
      case '[':
      case '(':
        return this.items(token)
      case '{':
        return this.map()
      case '#{':
        return canonicalSet(this.items(token))
      case '#_':
        this.required(token)
        return NOTHING
      case ')':
      case ']':
      case '}':
        throw this.bad(`${token} has no matching opening bracket`)
    }
    // Ignore the tag and parse the value after it. Jepsen writes its records as tagged maps.
    if (token.startsWith('#')) return this.required(token)
    return this.scalar(token)
  }

  /** Parses the form that must follow the token `before`. */
  private required(before: string): Value {
    this.enter()
    while (this.skipBlanks()) {
      const value = this.form(this.token())
      if (value === NOTHING) continue
      this.depth--
      return value
    }
    throw this.bad(`nothing follows ${inputExcerpt(before)}`)
  }

  private items(opening: string): Value[] {
    const { line } = this
    const closing = CLOSING[opening]!
    const items: Value[] = []
    this.enter()
    for (;;) {
      if (!this.skipBlanks()) throw new BadHistory(line, `${opening} is never closed`)
      const token = this.token()
      if (token === closing) break
      const value = this.form(token)
      if (value !== NOTHING) items.push(value)
    }
    this.depth--
    return items
  }

  private enter(): void {
    if (++this.depth > MAX_NESTING_DEPTH) throw this.bad(`more than ${MAX_NESTING_DEPTH} nested brackets`)
  }

  private map(): Value {
    const { line } = this
    const items = this.items('{')
    if (items.length % 2 !== 0) throw new BadHistory(line, 'a map has a key without a value')
    const entries: [string, Value][] = []
    for (let i = 0; i < items.length; i += 2) entries.push([nameOf(items[i]!), items[i + 1]!])
    return Object.fromEntries(entries)
  }

  private quoted(quote: string): string {
    const begin = this.at
    let end = this.text.indexOf(quote, begin)
    while (end >= 0 && isEscaped(this.text, begin, end)) end = this.text.indexOf(quote, end + 1)
    if (end - begin > MAX_STRING_LENGTH) throw this.bad(TOO_LONG)
    const text = this.text.slice(begin, end < 0 ? undefined : end)
    if (end < 0 || (text.includes('\n') && !this.notation.hasLongTexts))
      throw this.bad(`${quote}${inputExcerpt(text)} is never closed`)
    this.at = end + 1
    return text.includes('\\') ? text.replace(/\\(u[0-9a-fA-F]{4}|[\s\S])/g, unescaped) : text
  }

  private scalar(token: string): Value {
    if (/^[+-]?\d/.test(token)) return this.number(token)
    const value = this.notation.word(token)
    if (value === undefined) throw this.bad(`${inputExcerpt(token)} is not ${this.notation.name}`)
    return value
  }

  /** Parses a number. Integers outside the safe range become bigints. */
  private number(token: string): Value {
    const digits = token.replace(/[NM]$/, '')
    const value = Number(digits)
    if (!Number.isFinite(value)) throw this.bad(`${inputExcerpt(token)} is not a number`)
    return Number.isSafeInteger(value) || !/^[+-]?\d+$/.test(digits) ? value : BigInt(digits)
  }

  private bad(problem: string): BadHistory {
    return new BadHistory(this.line, problem)
  }
}

function endOfLine(text: string, from: number): number {
  const end = text.indexOf('\n', from)
  return end < 0 ? Number.POSITIVE_INFINITY : end
}

/** True if the character at `at` is preceded by an odd number of backslashes. */
function isEscaped(text: string, begin: number, at: number): boolean {
  let first = at
  while (first > begin && text[first - 1] === '\\') first--
  return (at - first) % 2 === 1
}

function unescaped(_: string, code: string): string {
  if (code.length === 5) return String.fromCharCode(Number.parseInt(code.slice(1), 16))
  return ESCAPES[code] ?? code
}

/** Converts a set to a sorted list, so that equal sets give equal lists. */
function canonicalSet(items: readonly Value[]): Value {
  const texts = new Map(items.map((item) => [textOf(item), item]))
  return [...texts].sort(([a], [b]) => a.length - b.length || (a < b ? -1 : 1)).map(([, item]) => item)
}

function nameOf(key: Value): string {
  return typeof key === 'string' ? key : textOf(key)
}
