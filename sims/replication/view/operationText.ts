// The short name of a client's request.

import { shown } from '../protocol/machine.ts'

interface Asked {
  readonly f: string
  readonly key: string
  readonly value: Parameters<typeof shown>[0]
}

/** "x=7", "read x", "delete all" */
export function label({ f, key, value }: Asked): string {
  if (f === 'read') return `read ${key}`
  if (f === 'append') return `${key}+=${shown(value)}`
  if (f === 'wipe') return 'delete all'
  if (f === 'snapshot' || f === 'restore') return f
  return `${key}=${shown(value)}`
}
