// Short text for values whose shape only the program's author knows.

import type { Json } from '../../../src/kit/index.ts'
import { isRecord } from './state.ts'

export const shorten = (text: string, maxLength: number): string =>
  text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text

/** A list that does not fit is shown by its length. */
export function valueText(value: Json | undefined, maxLength = 18): string {
  if (Array.isArray(value)) {
    const whole = `[${value
      .slice(0, maxLength)
      .map((item) => valueText(item))
      .join(',')}]`
    return whole.length <= maxLength ? whole : `[${value.length} item${value.length === 1 ? '' : 's'}]`
  }
  if (!isRecord(value)) return shorten(value === '' ? '""' : String(value), maxLength)
  const pairs = Object.entries(value).slice(0, maxLength)
  return shorten(
    requestText(value) ?? `{${pairs.map(([key, item]) => `${key}:${valueText(item)}`).join(' ')}}`,
    maxLength,
  )
}

/** A client's request, such as "x=7" or "read x". Null for any other value. */
export function requestText(request: Json): string | null {
  if (!isRecord(request) || typeof request.op !== 'string' || request.client === undefined) return null
  const { op, client: _client, id: _id, ...fields } = request
  if (op === 'write' && 'key' in fields) return `${valueText(fields.key)}=${valueText(fields.value)}`
  if (op === 'cas') return `${valueText(fields.key)}:${valueText(fields.expected)}→${valueText(fields.value)}`
  return [op, ...Object.values(fields).map((field) => valueText(field))].join(' ')
}

/** Splits a log entry into its term, if it has one, and the text of the rest. */
export function describeEntry(entry: Json): { readonly term: number | null; readonly text: string } {
  if (!isRecord(entry) || typeof entry.term !== 'number') return { term: null, text: valueText(entry) }
  const { term, ...rest } = entry
  const values = Object.values(rest)
  return { term, text: values.length === 0 ? '–' : valueText(values.length === 1 ? values[0] : rest) }
}
