// Checks the shape of untrusted data, and words the first error so that it names the field and its value.

import * as v from 'valibot'
import { formatThousands, quoted, type Result } from '../kit/util/result.ts'
import { findSimilar, nearest } from '../kit/util/suggestions.ts'

/** Advice for an unknown word: the closest known word if it looks like a typo, or else a few candidates. */
export function suggest(typed: string, known: readonly string[]): string {
  if (known.length === 0) return 'Remove it'
  const meant = findSimilar(typed, known)
  return meant === undefined ? `Try ${nearest(typed, known, 9).join(', ')}` : `Did you mean “${meant}”?`
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Objects are not printed, because they may be cyclic or very deep. */
export function describeValue(value: unknown): string {
  if (typeof value === 'string') return `“${quoted(value)}”`
  if (Array.isArray(value)) return `a list of ${formatThousands(value.length)}`
  return isRecord(value) ? 'an object' : quoted(String(value))
}

export function wholeNumber(min: number, max: number) {
  const advice = `Use a whole number from ${formatThousands(min)} to ${formatThousands(max)}`
  return v.pipe(v.number(advice), v.integer(advice), v.minValue(min, advice), v.maxValue(max, advice))
}

export function text(min: number, max: number) {
  const advice = `Use text of ${min} to ${formatThousands(max)} characters`
  return v.pipe(v.string(advice), v.minLength(min, advice), v.maxLength(max, advice))
}

export function oneOf<const Word extends string>(words: readonly Word[]) {
  return v.picklist(words, ({ input }) => suggest(typeof input === 'string' ? input : '', words))
}

/** An omitted list is empty. */
export function listOf<Item extends v.GenericSchema>(item: Item, max: number) {
  const advice = `Use a list of at most ${formatThousands(max)}`
  return v.optional(v.pipe(v.array(item, advice), v.maxLength(max, advice)), () => [])
}

export function fields<const Entries extends v.ObjectEntries>(entries: Entries) {
  const keys = Object.keys(entries)
  return v.strictObject(entries, ({ expected, input }) =>
    expected === 'never' ? suggest(String(input), keys) : `Use an object with ${keys.join(', ')}`,
  )
}

/** Valibot's own record silently skips keys such as "prototype", which is a valid component name. */
export const anyRecord = v.optional(v.custom<Record<string, unknown>>(isRecord, 'Use an object'), () => ({}))

export function checkShape<Schema extends v.GenericSchema>(
  schema: Schema,
  data: unknown,
  root: string,
): Result<v.InferOutput<Schema>> {
  const parsed = v.safeParse(schema, data, { abortEarly: true })
  if (parsed.success) return { ok: true, value: parsed.output }
  const [{ path = [], input, expected, message }] = parsed.issues
  const field =
    root + path.map(({ key }) => (typeof key === 'number' ? `[${key}]` : `.${quoted(key)}`)).join('')
  if (input === undefined) return { ok: false, error: `${field} is missing` }
  return {
    ok: false,
    error: `${field} is ${expected === 'never' ? 'not a known field' : describeValue(input)}. ${message}`,
  }
}
