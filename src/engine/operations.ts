// Records the invocation and completion of each client operation in the history. The consistency checkers verify this
// history.

import type { Json } from './json.ts'
import type { Node } from './node.ts'
import type { Operation } from './observer.ts'
import type { Outcome, Request } from './process.ts'
import type { World } from './world.ts'

/** Records the invocation of a client request. Returns the operation id. */
export function invoke(world: World, node: Node, { f, key, value, level }: Request): number {
  const { history, print, nowUs, row } = world
  const id = history.length
  print.text(f)
  print.text(key)
  print.value(value)
  if (level !== undefined) print.text(level)
  const operation: Operation = {
    id,
    client: node.id,
    f,
    key,
    value,
    invokedUs: nowUs,
    invokedRow: row,
    completedUs: null,
    completedRow: null,
    outcome: 'pending',
    result: null,
  }
  history.push(level === undefined ? operation : Object.assign(operation, { level }))
  return id
}

/** Records the outcome of an operation once the client receives a reply or gives up, and then freezes the operation. */
export function complete(world: World, id: number, outcome: Outcome, result: Json): void {
  world.print.text(outcome)
  world.print.value(result)
  const operation = world.history[id]!
  operation.completedUs = world.nowUs
  operation.completedRow = world.row
  operation.outcome = outcome
  operation.result = result
  Object.freeze(operation)
}

export function abandonOperations(world: World, node: Node): void {
  for (const operation of world.history)
    if (operation.outcome === 'pending' && operation.client === node.id) operation.abandonedUs ??= world.nowUs
}
