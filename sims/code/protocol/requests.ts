// How a request is stored in the history, and how it is described.

import type { Json, Operation, Request } from '../../../src/kit/index.ts'
import type { Task } from '../system.ts'

const MAX_VALUE_LENGTH = 40

/** A request without a key is filed under the node that was asked. Several fields become a list, in their order. */
export function toRequest({ op, to, fields: { key = to, ...rest } }: Task): Request {
  const values = Object.values(rest)
  return { f: op, key: String(key), value: values.length > 1 ? values : (values[0] ?? null) }
}

export function showValue(value: Json): string {
  const text = JSON.stringify(value)
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text
}

export function labelOf({ f, key, value }: Request): string {
  if (f === 'write') return `write ${key}=${value}`
  if (!Array.isArray(value)) return value !== null ? `${f} ${value}` : /^n\d/.test(key) ? f : `${f} ${key}`
  const [first, second, canCommit] = value
  return f === 'cas' ? `cas ${key} ${first}→${second}` : `${f} ${second}${canCommit ? '' : ', cannot commit'}`
}

export function describeResult(op: string, result: Json): string {
  if (Array.isArray(result) && result.length > 4) return `${result.length} values`
  return result === null && op !== 'read' && op !== 'status' ? 'OK' : showValue(result)
}

const NO_RESULT = { pending: 'no answer yet', fail: 'refused', unknown: 'timed out' }

export function describeRequest(operation: Operation): { label: string; answer: string } {
  const { f, outcome, result } = operation
  return {
    label: labelOf(operation),
    answer: outcome === 'ok' ? describeResult(f, result) : NO_RESULT[outcome],
  }
}
