// Extracts the key of each operation. A multi-key history has either a separate key field or `[key value]` pairs as
// values.

import { isList, textOf, type Value } from '../values.ts'
import { BadHistory, inputExcerpt } from './badHistory.ts'
import { nameOf, type ParsedOp } from './parseOps.ts'

/** The key used for all operations of a history that has no keys. */
const ONLY_KEY = ''

export interface Keyed {
  readonly key: string
  readonly value: Value
}

export function keyedValue({ f, key, value, line }: ParsedOp, isKeyed: boolean): Keyed {
  if (key !== null) return { key, value }
  if (!isKeyed || f === 'txn') return { key: ONLY_KEY, value }
  if (isPair(value)) return { key: nameOf(value[0]), value: value[1] }
  throw new BadHistory(line, `the value ${inputExcerpt(textOf(value))} must be a key and a value`)
}

/**
 * Guesses whether values are `[key value]` pairs, as with Jepsen's independent keys. Every invocation must then carry a
 * pair, including reads, and the value of a cas must itself be a pair. Throws `BadHistory` if the history is ambiguous.
 */
export function looksKeyed(ops: readonly ParsedOp[]): boolean {
  const begun = ops.filter(({ type, key, f }) => type === 'invoke' && key === null && f !== 'txn')
  const pairs = begun.flatMap(({ f, line, value }) =>
    isPair(value) ? [{ f, line, key: value[0], value: value[1] }] : [],
  )
  if (pairs.length < begun.length || pairs.length === 0) return false
  const swaps = pairs.filter(({ f }) => f === 'cas')
  if (swaps.some(({ value }) => !isPair(value))) return false
  const reads = pairs.filter(({ f }) => f === 'read')
  const isSure = swaps.length > 0 || reads.length === 0 || reads.some(({ value }) => value === null)
  if (isSure || pairs.every(({ key }) => typeof key === 'string')) return true
  const { line, key, value } = reads[0]!
  const both = inputExcerpt(textOf([key, value]))
  throw new BadHistory(line, `${both} may be a key with its value, or one value: pass --keyed or --no-keyed`)
}

export function isPair(value: Value): value is readonly [Value, Value] {
  return isList(value) && value.length === 2
}
