// The short name of a client's request.

import { displayValue } from '../protocol/machine.ts'

interface RequestFields {
  readonly f: string
  readonly key: string
  readonly value: Parameters<typeof displayValue>[0]
}

/** Formats an operation, such as "x=7", "read x" or "delete all". */
export function label({ f, key, value }: RequestFields): string {
  if (f === 'read') return `read ${key}`
  if (f === 'append') return `${key}+=${displayValue(value)}`
  if (f === 'wipe') return 'delete all'
  if (f === 'snapshot' || f === 'restore') return f
  return `${key}=${displayValue(value)}`
}
