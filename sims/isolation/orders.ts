// The commands that a user can give a session, and the error messages for invalid ones.

import { type Order, quoted, type ScenarioNode } from '../../src/kit/index.ts'
import { nearest } from '../../src/kit/util/suggestions.ts'
import { ALL_KEYS, formatStatement, type Statement, statement, type Verb } from './protocol/sql.ts'

/** A statement, with the application logic around it. */
export interface Task {
  readonly statement: Statement
  /**
   * The application logic.
   * `retry` (on BEGIN): rerun the transaction after a serialization failure or deadlock.
   * `addToRead`: add the statement's value to the value that this transaction read.
   * `ifEmpty`: run only if the previous SELECT found no rows.
   */
  readonly logic?: 'retry' | 'addToRead' | 'ifEmpty'
}

const MAX_VALUE = 1_000_000_000
const KEY_PATTERN = /^[a-z0-9][a-z0-9:_-]{0,15}$/

/** The combinations of fields that each command accepts. A trailing ? marks an optional field. */
const FORMS: ReadonlyMap<string, readonly string[]> = new Map([
  ['begin', ['retry?']],
  ['select', ['key forUpdate?', 'from to', '']],
  ['update', ['key value', 'key add', 'key addToRead']],
  ['insert', ['key value ifEmpty?']],
  ['delete', ['key']],
  ['commit', ['']],
  ['rollback', ['']],
])

export function orderProblem(
  { id, process }: Pick<ScenarioNode, 'id' | 'process'>,
  order: Order,
): string | null {
  if (process !== 'client') return `${id} is the database: send statements through a client`
  const { name, ...fields } = order
  const forms = FORMS.get(name)
  if (forms === undefined) {
    const names = [...FORMS.keys()]
    return `unknown statement: ${quoted(name)}; try ${nearest(name.toLowerCase(), names, names.length).join(', ')}`
  }
  const given = Object.keys(fields)
  if (!forms.some((form) => fits(form, given)))
    return `${name} has ${describeFields(given.map(quoted))}: it takes ${forms.map((form) => describeFields(form.match(/\S+/g) ?? [])).join(' or ')}`
  const problem = given.map((field) => fieldProblem(field, fields[field])).find((each) => each !== null)
  if (problem !== undefined) return problem
  const isBackwards = 'from' in order && order.from! > order.to!
  return isBackwards ? `the range ${order.from}..${order.to} is empty: swap from and to` : null
}

function fits(form: string, given: readonly string[]): boolean {
  const fields: readonly string[] = form.match(/\S+/g) ?? []
  return (
    fields.every((field) => field.endsWith('?') || given.includes(field)) &&
    given.every((field) => fields.some((each) => each.replace('?', '') === field))
  )
}

function describeFields(fields: readonly string[]): string {
  return fields.length === 0 ? 'no fields' : `{${fields.join(', ')}}`
}

function fieldProblem(field: string, value: unknown): string | null {
  const is = `${field} is ${quoted(JSON.stringify(value))}`
  if (['key', 'from', 'to'].includes(field))
    return typeof value === 'string' && KEY_PATTERN.test(value)
      ? null
      : `${is}: a key is a string of 1 to 16 lowercase letters, digits and :_-, such as "a"`
  if (['value', 'add', 'addToRead'].includes(field))
    return Number.isInteger(value) && Math.abs(Number(value)) <= MAX_VALUE
      ? null
      : `${is}: it must be a whole number between -1,000,000,000 and 1,000,000,000`
  return typeof value === 'boolean' ? null : `${is}: it must be true or false`
}

/** Converts a command to a task. The command must already have been validated. */
export function parseOrder(order: Order): Task {
  const { name, key = '', from = ALL_KEYS.key, to = ALL_KEYS.lastKey, value, add, addToRead } = order
  if (name === 'select' && key === '')
    return { statement: { verb: 'select', key: String(from), lastKey: String(to), value: 0 } }
  const update = add === undefined ? 'set' : 'add'
  const verb = name === 'update' ? update : order.forUpdate ? 'lock' : (name as Verb)
  const task = { statement: statement(verb, String(key), Number(value ?? add ?? addToRead ?? 0)) }
  if (addToRead !== undefined) return { logic: 'addToRead', ...task }
  if (order.ifEmpty) return { logic: 'ifEmpty', ...task }
  return order.retry ? { logic: 'retry', ...task } : task
}

export function describeOrder(order: Order): string | null {
  if (orderProblem({ id: '', process: 'client' }, order) !== null) return null
  const { statement, logic } = parseOrder(order)
  const { key, value } = statement
  if (logic === 'addToRead')
    return `run UPDATE ${key} = <value read> ${value < 0 ? '-' : '+'} ${Math.abs(value)}`
  return `run ${formatStatement(statement)}${logic === 'ifEmpty' ? ' if the SELECT found no rows' : ''}`
}
