// The supported history notations: Clojure's EDN, and JSON, including the variants that Python and JavaScript print.

import type { Value } from '../values.ts'
import type { Notation } from './reader.ts'

const WORDS: ReadonlyMap<string, Value> = new Map<string, Value>([
  ['nil', null],
  ['true', true],
  ['false', false],
])

/** Keywords, symbols and characters are parsed as strings. The tag of a tagged value is dropped. */
export const EDN: Notation = {
  name: 'EDN',
  quotes: '"',
  hasLongTexts: true,
  blanks: /[\s,]*(?:;[^\n]*[\s,]*)*/y,
  token: /#\{|#_|[()[\]{}"]|\\(?:[a-z]+|[\s\S])|[^\s,;"()[\]{}]+/y,
  word(word) {
    if (word === ':') return undefined
    return WORDS.has(word) ? WORDS.get(word) : /^[:\\]/.test(word) ? word.slice(1) : word
  },
}

/** Values may span several lines, appear one per line, or be concatenated. */
export const JSON_TEXT: Notation = {
  name: 'JSON',
  quotes: '"\'',
  hasLongTexts: false,
  blanks: /[\s,:]*/y,
  token: /[[\]{}"']|[^\s,:"'()[\]{}]+/y,
  word: (word) => JSON_WORDS.get(word),
}

const JSON_WORDS: ReadonlyMap<string, Value> = new Map<string, Value>([
  ['null', null],
  ['None', null],
  ['true', true],
  ['True', true],
  ['false', false],
  ['False', false],
])

export function notationOf(text: string): Notation {
  return /^\s*(?:\[\s*)?\{\s*["']/.test(text) ? JSON_TEXT : EDN
}
