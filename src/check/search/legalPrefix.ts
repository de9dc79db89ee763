// Finds the legal prefix of an order. The rest of the order may be illegal because some operations were treated as open
// when the order was built, or because the order ends in a contradiction.

import { endOf, groupOperations, type HistoryOperation, isOpen, precedes } from '../history.ts'
import type { Rules } from './rules.ts'

/**
 * The longest prefix of `order` in which every operation returns its recorded result and comes after all its required
 * predecessors.
 */
export function legalPrefix(
  order: readonly HistoryOperation[],
  operations: readonly HistoryOperation[],
  rules: Rules,
): readonly HistoryOperation[] {
  const { machine, model, precedence } = rules
  const byId = new Map(operations.map((operation) => [operation.id, operation]))
  const waiting = groupOperations(byLastEnd(operations), precedence.sessionOf)
  const states = new Map<string, unknown>()
  const placed = new Set<HistoryOperation>()
  for (const { id } of order) {
    const operation = byId.get(id)!
    const session = waiting.get(precedence.sessionOf(operation)) ?? []
    while (session.length > 0 && placed.has(session.at(-1)!)) session.pop()
    const part = model.partOf(operation)
    const before = states.has(part) ? states.get(part) : rules.stateAtFirst(part)
    const state = machine.stepOf(operation).apply(before)
    if (state === undefined || (session.length > 0 && precedes(session.at(-1)!, operation))) break
    states.set(part, state)
    placed.add(operation)
  }
  return [...placed]
}

function byLastEnd(operations: readonly HistoryOperation[]): readonly HistoryOperation[] {
  return operations.filter((operation) => !isOpen(operation)).sort((a, b) => endOf(b) - endOf(a))
}
