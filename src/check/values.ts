// Values in a history: JSON plus arbitrarily large integers, since many ids have 64 bits. Two values are equal if and
// only if their `textOf` results are equal, so that text is used as the lookup key for states and tables.

import type { Scalar } from '../engine/json.ts'

/** A `bigint` is used only for integers that a number cannot represent exactly. */
export type Value = Scalar | bigint | readonly Value[] | { readonly [key: string]: Value }

/** Serializes a value as canonical JSON, with object keys sorted. */
export function textOf(value: Value): string {
  if (Array.isArray(value)) return `[${value.map(textOf).join(',')}]`
  if (typeof value === 'bigint') return String(value)
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))
  return `{${entries.map(([name, item]) => `${JSON.stringify(name)}:${textOf(item)}`).join(',')}}`
}

export function isList(value: Value): value is readonly Value[] {
  return Array.isArray(value)
}

/** Whether the value is an empty list, which histories write as either `nil` or `[]`. */
export function isEmpty(value: Value): boolean {
  return value === null || (isList(value) && value.length === 0)
}
