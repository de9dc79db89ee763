// Client commands, their validation, and the menu entries that issue them.

import * as kit from '../../src/kit/index.ts'
import type { Result } from '../../src/kit/util/result.ts'
import { formatTask } from './protocol/text.ts'
import { BALANCE, CART, type Task } from './protocol/writes.ts'

export const ITEMS = ['tea', 'jam', 'rice', 'milk']
/**
 * The skew is larger than the usual interval between two writes, so that last-write-wins (LWW) soon discards a write.
 */
const CLOCK_SKEW_S = 2
const MAX_AMOUNT = 1_000_000
const NAME_RULE = 'a name of up to 16 letters and digits that starts with a letter'

/** Maps each operation to the key that it requires, or to null if it accepts any key. */
const KEYS: ReadonlyMap<string, string | null> = new Map([
  ['read', null],
  ['write', null],
  ['add', CART],
  ['remove', CART],
  ['deposit', BALANCE],
  ['withdraw', BALANCE],
])

export function parseOrder(order: kit.Order): Result<Task> {
  const { name, key = KEYS.get(name) ?? 'x', value = null, hasPriority: _, ...rest } = order
  const error =
    findNameProblem(name, Object.keys(rest)) ?? findKeyProblem(name, key) ?? findValueProblem(name, value)
  return error === null ? { ok: true, value: { op: name, key, arg: value } as Task } : { ok: false, error }
}

export function orderProblem({ id, process }: kit.ScenarioNode, order: kit.Order): string | null {
  if (process !== 'client')
    return `${id} is a leader and takes no commands: send ${kit.quoted(order.name)} to a client`
  const parsed = parseOrder(order)
  return parsed.ok ? null : parsed.error
}

export function describeOrder(order: kit.Order): string | null {
  const parsed = parseOrder(order)
  if (!parsed.ok) return null
  const { op, key } = parsed.value
  if (key !== CART && key !== BALANCE) return (op === 'write' ? 'write ' : '') + formatTask(parsed.value)
  if (op === 'read') return `read the ${key}`
  return formatTask(parsed.value) + (key === BALANCE ? '' : op === 'add' ? ' to the cart' : ' from the cart')
}

function findNameProblem(name: string, [extra]: readonly string[]): string | null {
  if (!KEYS.has(name)) return `unknown command: ${kit.quoted(name)}; try ${[...KEYS.keys()].join(', ')}`
  return extra === undefined
    ? null
    : `the command ${name} has no field ${kit.quoted(extra)}: use key and value`
}

function findKeyProblem(name: string, key: kit.Json): string | null {
  const [is, required] = [`the key of ${name} is ${kit.quoted(key)}`, KEYS.get(name)]
  if (required) return key === required ? null : `${is}: it must be ${required}, or be left out`
  if (!isName(key)) return `${is}: it must be ${NAME_RULE}, such as x`
  if (key in Object.prototype) return `${is}, which is reserved: use another, such as x`
  if (name === 'read' || (key !== CART && key !== BALANCE)) return null
  return `${is}, which is not a register: use ${key === CART ? 'add or remove' : 'deposit or withdraw'}`
}

function findValueProblem(name: string, value: kit.Json): string | null {
  const is = `the value of ${name} is ${value === null ? 'missing' : kit.quoted(JSON.stringify(value))}`
  if (name === 'read') return value === null ? null : `${is}: leave it out`
  if (name === 'write')
    return Number.isFinite(value) || isName(value) ? null : `${is}: it must be a number, or ${NAME_RULE}`
  if (KEYS.get(name) === CART) return isName(value) ? null : `${is}: it must be ${NAME_RULE}, such as tea`
  const isAmount = typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= MAX_AMOUNT
  return isAmount ? null : `${is}: it must be a whole number between 1 and 1,000,000`
}

function isName(value: kit.Json): value is string {
  return typeof value === 'string' && /^\p{L}[\p{L}\d]{0,15}$/u.test(value)
}

function fixedAction(id: string, title: string, name: string, value: number | string) {
  return { id, title, order: () => ({ name, value }) }
}

export const actions = kit.forClients([
  kit.WRITE,
  kit.READ,
  fixedAction('add-tea', 'Add tea to the cart', 'add', 'tea'),
  fixedAction('add-jam', 'Add jam to the cart', 'add', 'jam'),
  fixedAction('remove-tea', 'Remove tea from the cart', 'remove', 'tea'),
  fixedAction('deposit', 'Deposit $20', 'deposit', 20),
  fixedAction('withdraw', 'Withdraw $60', 'withdraw', 60),
])

export function nodeActions({ id, process, up }: kit.NodeView): readonly kit.NodeAction[] {
  if (process !== 'leader' || !up) return []
  const command = { kind: 'clock', node: id, offsetUs: -CLOCK_SKEW_S * 1_000_000, driftPpm: 0 } as const
  return [{ id: 'clock-behind', title: `Set its clock ${CLOCK_SKEW_S} s behind`, command }]
}
