// Errors in design text, and the edits that fix them.

import type { Span } from '../../kit/topology/topology.ts'
import { quoted } from '../../kit/util/result.ts'
import { findSimilar } from '../../kit/util/suggestions.ts'

const MAX_LISTED_NAMES = 9

export interface TextChange extends Span {
  readonly insert: string
}

export interface Fix {
  readonly title: string
  readonly changes: readonly TextChange[]
}

export interface TextProblem extends Span {
  readonly message: string
  readonly fixes: readonly Fix[]
}

/** Abandons the statement that is being read. It never leaves the parser. */
export class StatementError extends Error {
  readonly problem: TextProblem
  constructor(problem: TextProblem) {
    super(problem.message)
    this.problem = problem
  }
}

export function fail({ from, to }: Span, message: string, ...fixes: Fix[]): never {
  throw new StatementError({ from, to, message, fixes })
}

export function quote(text: string): string {
  return `“${quoted(text)}”`
}

export function replaceWith({ from, to }: Span, insert: string, title = `Use ${quoted(insert)}`): Fix {
  return { title, changes: [{ from, to, insert }] }
}

export function insertAt(at: number, insert: string, title: string): Fix {
  return replaceWith({ from: at, to: at }, insert, title)
}

export function remove(span: Span): Fix {
  return replaceWith(span, '', 'Remove')
}

export function failUnknown(
  word: Span & { readonly text: string },
  noun: string,
  names: readonly string[],
  meant = findSimilar(word.text, names),
): never {
  const unknown = `Unknown ${noun} ${quote(word.text)}.`
  if (meant !== undefined) fail(word, `${unknown} Did you mean ${quote(meant)}?`, replaceWith(word, meant))
  const rest = names.length > MAX_LISTED_NAMES ? `, or ${names.length - MAX_LISTED_NAMES} more` : ''
  fail(word, `${unknown} Use one of: ${names.slice(0, MAX_LISTED_NAMES).join(', ')}${rest}`)
}

/** Applies changes whose positions all refer to the original text. */
export function applyChanges(text: string, changes: readonly TextChange[]): string {
  return [...changes]
    .sort((a, b) => a.from - b.from || a.to - b.to)
    .reduceRight((result, { from, to, insert }) => result.slice(0, from) + insert + result.slice(to), text)
}
