// Describes rows and operations in the terms of their action.

import { pluralize } from '../../../../src/kit/index.ts'
import type { DataEvent } from './events.ts'
import { SALE } from './population.ts'
import { numberOf } from './request.ts'
import { listIn, nameKey, PENDING, type Table, tableOf, type Value } from './rows.ts'

/** What a request stands for, in the tables whose rows name one. */
const NOUNS: Partial<Record<Table, string>> = {
  driver: 'rider',
  code: 'URL',
  message: 'message',
  online: 'heartbeat',
  request: 'request',
  record: 'request',
}

export function describeValue(key: number, value: Value): string {
  const table = tableOf(key)!
  if (typeof value === 'object') return pluralize(value.length, table === 'list' ? 'item' : 'post')
  if (table === 'payment') return value === PENDING ? 'pending' : 'charged'
  if (value === PENDING && (table === 'record' || table === 'request')) return 'pending'
  return table in NOUNS ? `${NOUNS[table]} ${numberOf(value)}` : String(value)
}

function describeDuplicates(value: Value): string {
  const count = listIn(value).length - new Set(listIn(value)).size
  return count === 0 ? '' : `, including ${pluralize(count, 'duplicate')} from repeated writes`
}

/** A verb phrase, such as "reads stock:item3 = 1". */
export function describeAccess({
  key,
  access: { operation, by = 1 },
  result,
  isRefused,
}: Extract<DataEvent, { kind: 'accessed' }>): string {
  const name = nameKey(key)
  if (result === null && isRefused) return `refuses the ${operation} of ${name}`
  if (result === null)
    return tableOf(key) === 'stock' ? `reads ${name} = ${SALE.stock}` : `finds no row for ${name}`
  if (tableOf(key) === 'ids')
    return `leases the ids ${Number(result.value) - by + 1} to ${result.value} to its caller`
  const value =
    operation === 'increment'
      ? result.value
      : describeValue(key, result.value) + describeDuplicates(result.value)
  if (isRefused)
    return `refuses the ${operation}, because ${name} is ${operation === 'update' ? 'now' : 'already'} ${value}`
  if (operation === 'append') return `appends to ${name}, which now has ${value}`
  return operation === 'increment'
    ? `atomically changes ${name} to ${value}`
    : `${operation}s ${name} = ${value}`
}
