// The statements that sessions send, and how they are displayed. There is one table, with a text key and an integer value.

export type Level = 'read-committed' | 'snapshot' | 'serializable'
export type Row = readonly [key: string, value: number]

/** `lock` is SELECT FOR UPDATE. `set` is an UPDATE to a constant, and `add` is an UPDATE to `value + n`. */
export type Verb = 'begin' | 'select' | 'lock' | 'set' | 'add' | 'insert' | 'delete' | 'commit' | 'rollback'

/** A key range, inclusive at both ends. Only a `select` can span more than one key. */
export type Range = { readonly key: string; readonly lastKey: string }
export type Statement = Range & { readonly verb: Verb; readonly value: number }

export const ALL_KEYS: Range = { key: '', lastKey: '~' }

export const LEVEL_NAMES: Readonly<Record<Level, string>> = {
  'read-committed': 'read committed',
  snapshot: 'snapshot isolation',
  serializable: 'serializable',
}

export const ERRORS = {
  writeConflict: 'serialization failure',
  dependencyCycle: 'serialization failure',
  deadlock: 'deadlock detected',
  duplicateKey: 'duplicate key',
  alreadyAborted: 'transaction is aborted',
  connectionLost: 'connection lost',
  timeout: 'timed out',
} as const

export type SqlError = keyof typeof ERRORS

/** The result of a statement, as recorded in the history. A write returns the row that was written or deleted. */
export type Reply = {
  readonly xid: number
  readonly rows: readonly Row[]
  readonly error: SqlError | null
  readonly isRetried: boolean
}

export function statement(verb: Verb, key = '', value = 0): Statement {
  return { verb, key, lastKey: key, value }
}

export function covers({ key, lastKey }: Range, candidate: string): boolean {
  return key <= candidate && candidate <= lastKey
}

export function isWrite(verb: Verb): boolean {
  return verb === 'set' || verb === 'add' || verb === 'insert' || verb === 'delete'
}

/** Returns a copy of the sorted rows with one key changed. A null value deletes the key. */
export function withRow(rows: readonly Row[], key: string, value: number | null): readonly Row[] {
  const others = rows.filter((row) => row[0] !== key)
  const next = others.findIndex((row) => row[0] > key)
  if (value !== null) others.splice(next < 0 ? others.length : next, 0, [key, value])
  return others
}

export function formatRange({ key, lastKey }: Range): string {
  return key === ALL_KEYS.key ? '*' : key === lastKey ? key : `${key}..${lastKey}`
}

export function nameRange(range: Range): string {
  return range.key === ALL_KEYS.key ? 'the whole table' : formatRange(range)
}

export function formatStatement({ verb, key, lastKey, value }: Statement): string {
  switch (verb) {
    case 'select':
      return `SELECT ${formatRange({ key, lastKey })}`
    case 'lock':
      return `SELECT ${key} FOR UPDATE`
    case 'set':
      return `UPDATE ${key} = ${value}`
    case 'add':
      return `UPDATE ${key} ${value < 0 ? '-' : '+'}= ${Math.abs(value)}`
    case 'insert':
      return `INSERT ${key} = ${value}`
    case 'delete':
      return `DELETE ${key}`
    default:
      return verb.toUpperCase()
  }
}

export function formatRows(rows: readonly Row[]): string {
  return rows.length === 0 ? 'no rows' : rows.map(([key, value]) => `${key}=${value}`).join(', ')
}

export function formatReply({ verb, key, lastKey }: Statement, { xid, rows, error }: Reply): string {
  if (error !== null) return ERRORS[error]
  if (verb === 'begin') return `T${xid}`
  if (verb === 'select' || verb === 'lock')
    return key === lastKey && rows.length === 1 ? String(rows[0]![1]) : formatRows(rows)
  return isWrite(verb) && rows.length === 0 ? 'no rows' : 'OK'
}
