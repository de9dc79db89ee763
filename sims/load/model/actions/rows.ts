// Rows, and what each operation does to one. Every kind of store applies operations with these functions.

import { tableOf } from '../../../../src/design/rowKeys.ts'

export { nameKey, rowKey, type Table, tableOf } from '../../../../src/design/rowKeys.ts'

export type Value = number | readonly number[]

export interface Row {
  readonly value: Value
  /** The number of writes that led to this row. */
  readonly revision: number
  /** The request that wrote the row, and the id that it had generated. */
  readonly writer: number
  readonly id?: number
  /** On the store's wall clock. */
  readonly expiresUs?: number
}

/** A row that is evicted or lost starts again from revision 1, so only its writer tells it from its successor. */
export interface LastRead {
  readonly writer: number
}

/** One operation, as a store receives it. */
export interface Access {
  readonly operation: 'read' | 'write' | 'insert' | 'update' | 'increment' | 'append'
  /** The value to write or append. For an increment, the value of a row that does not exist yet. */
  readonly value: Value
  readonly writer: number
  readonly id?: number
  /** The revision that a conditional update expects, which is 0 for no row. */
  readonly expected?: number
  readonly $meta?: LastRead
  readonly by?: number
  readonly min?: number
  readonly max?: number
  readonly ttlUs?: number
}

/** The value of a payment's row until the provider's response is recorded. No request has this id. */
export const PENDING = 0

const MAX_LIST_LENGTH = 100

/** Whether the row only hands out ids. Such a row records nothing about a request. */
export function isIdSource(key: number): boolean {
  return tableOf(key) === 'sequence' || tableOf(key) === 'ids'
}

export function unlessExpired(row: Row | undefined, wallUs: number): Row | undefined {
  return row?.expiresUs !== undefined && row.expiresUs <= wallUs ? undefined : row
}

export function listIn(value: Value | undefined): readonly number[] {
  return typeof value === 'object' ? value : []
}

export function appendTo(list: Value | undefined, item: Value): readonly number[] {
  return listIn(list).concat(item).slice(-MAX_LIST_LENGTH)
}

/** Returns the new row, or null if the operation's condition does not hold. */
export function applyAccess(stored: Row | undefined, access: Access, wallUs: number): Row | null {
  const value = nextValue(unlessExpired(stored, wallUs), access)
  if (value === null) return null
  const { writer, id, ttlUs } = access
  return Object.freeze({
    value,
    revision: (stored?.revision ?? 0) + 1,
    writer,
    ...(id !== undefined && { id }),
    ...(ttlUs !== undefined && { expiresUs: wallUs + ttlUs }),
  })
}

function isUnchanged(row: Row | undefined, { expected, $meta }: Access): boolean {
  if (row === undefined) return expected === 0
  return row.revision === expected && row.writer === ($meta ?? row).writer
}

function nextValue(row: Row | undefined, access: Access): Value | null {
  const { operation, value, by = 1, min, max } = access
  if (operation === 'insert') return row === undefined ? value : null
  if (operation === 'update') return isUnchanged(row, access) ? value : null
  if (operation === 'append') return appendTo(row?.value, value)
  if (operation !== 'increment') return value
  const sum = Number(row?.value ?? value) + by
  return sum < (min ?? sum) || sum > (max ?? sum) ? null : sum
}
