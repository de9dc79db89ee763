// The numeric keys of rows, and the names under which users see them.

import type { Keyspace } from './flowPlan.ts'

const TABLES = [
  'counter',
  'stock',
  'driver',
  'code',
  'message',
  'online',
  'payment',
  'posts',
  'feed',
  'request',
  'record',
  'list',
  'sequence',
  'ids',
] as const

export type Table = (typeof TABLES)[number]

/** Tables are ranges of one numeric key space, so that routing, caches and the ledger treat a row like any other key. */
const ROWS_PER_TABLE = 100_000_000_000
const ROWS_PER_KEYSPACE = 100 * ROWS_PER_TABLE
export const REQUESTS_PER_SENDER = 1_000_000
/** A row of these tables is named by the number of its request. */
const REQUEST_TABLES: readonly Table[] = ['request', 'message', 'payment']

export function rowKey(table: Table, id: number): number {
  return (TABLES.indexOf(table) + 1) * ROWS_PER_TABLE + (Math.abs(id) % ROWS_PER_TABLE)
}

export function tableOf(key: number): Table | undefined {
  return TABLES[Math.floor((key % ROWS_PER_KEYSPACE) / ROWS_PER_TABLE) - 1]
}

export function idOfRow(key: number): number {
  return key % ROWS_PER_TABLE
}

/** Translates a key into a cache's keyspace. A row keeps its table and id, so that it can still be named. */
export function keyIn(keyspace: Keyspace | undefined, key: number): number {
  if (keyspace === undefined) return key
  const [index, count] = keyspace
  return key < ROWS_PER_TABLE ? key * count + index : key + index * ROWS_PER_KEYSPACE
}

/** The inverse of `keyIn`. */
export function keyOutside(key: number, keyspaces = 1): number {
  return key < ROWS_PER_TABLE ? Math.floor(key / keyspaces) : key % ROWS_PER_KEYSPACE
}

/** "stock:item3" for a row, and "3" for a plain key. */
export function nameKey(key: number): string {
  const table = tableOf(key)
  if (table === undefined) return String(key)
  // A bare number after "stock" would read as a quantity.
  return `${table}:${table === 'stock' ? 'item' : ''}${key % (REQUEST_TABLES.includes(table) ? REQUESTS_PER_SENDER : ROWS_PER_TABLE)}`
}

/** A replicated value is a version and a JSON payload. The version would be mistaken for the row's value. */
const STORED_VALUE = /\d+ \{(?:"[^"]*"|[^\s"])*\}/g

function showValue(stored: string): string {
  const value = /"row":\{"value":(-?\d+|\[)/.exec(stored)?.[1]
  return value === '[' ? '[…]' : (value ?? stored)
}

/** Names the rows in text from code that knows only numeric keys, such as a replication protocol. */
export function nameRowKeys(text: string): string {
  return text
    .replace(STORED_VALUE, showValue)
    .replace(/\b(?:k|([Kk]ey[ =]|row ))(\d{12,15})\b/g, (match, prefix = '', digits) =>
      tableOf(Number(digits)) ? prefix + nameKey(Number(digits)) : match,
    )
}
