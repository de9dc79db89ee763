// Builds a system's `orderProblem` validator from a table of the commands (orders) that each process accepts.

import type { Json } from '../../engine/json.ts'
import type { ScenarioNode } from '../story/scenario.ts'
import { quoted } from '../util/result.ts'
import type { Sim } from './sim.ts'

/**
 * Validates one field of an order. Returns null if the value is valid, and otherwise a description of the expected
 * value, such as "a whole number". A missing field is passed as undefined.
 */
export type FieldCheck = (
  value: Json | undefined,
  node: ScenarioNode,
  topology: readonly ScenarioNode[],
) => string | null

type Table<T> = Readonly<Record<string, T>>

/** Builds a command validator. `table` is keyed by process, then command name, then field. */
export function checkOrders(table: Table<Table<Table<FieldCheck>>>): NonNullable<Sim['orderProblem']> {
  return (node, { name, hasPriority: _, ...fields }, topology) => {
    const orders = table[node.process] ?? {}
    const names = Object.keys(orders)
    if (names.length === 0)
      return `${node.id} takes no orders: send "${quoted(name)}" to a ${Object.keys(table).join(' or ')}`
    if (!names.includes(name))
      return `unknown order for ${node.id}: "${quoted(name)}"; try ${names.join(', ')}`
    const known = Object.keys(orders[name]!)
    const unknown = Object.keys(fields).find((field) => !known.includes(field))
    if (unknown !== undefined)
      return `${name} has no field "${quoted(unknown)}"; ${known.length === 0 ? 'remove it' : `try ${known.join(', ')}`}`
    for (const [field, check] of Object.entries(orders[name]!)) {
      const value = fields[field]
      const expected = check(value, node, topology)
      if (expected !== null)
        return `the ${field} of ${name} is ${value === undefined ? 'missing' : quoted(JSON.stringify(value))}: it must be ${expected}`
    }
    return null
  }
}
