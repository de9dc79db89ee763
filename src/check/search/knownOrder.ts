// Checks linearizability without a search when the order of updates is known. Each read is linearized at the earliest
// valid position, and one pass over invocations and completions verifies real-time order.

import { endOf, type HistoryOperation, isOpen, precedes } from '../history.ts'
import type { Rules } from './rules.ts'

export interface Placement {
  /**
   * The resulting order. If `isWhole` is false, the order is cut off at the point where the given order of updates
   * contradicts real time or an operation's result.
   */
  readonly order: readonly HistoryOperation[]
  readonly isWhole: boolean
}

/**
 * Builds a linearization for one part of the history (usually one key) by inserting the other operations between the
 * updates. `changes` lists the updates in order. `operations` must not be empty. Operations with unknown outcomes are
 * omitted unless they are in `changes`.
 */
export function placeAroundUpdates(
  changes: readonly HistoryOperation[],
  operations: readonly HistoryOperation[],
  rules: Rules,
): Placement {
  const states = statesAfter(changes, rules.model.partOf(operations[0]!), rules)
  if (states === null) return { order: [], isWhole: false }
  const slotOf = new Map(changes.map((operation, index) => [operation, index + 1]))
  const slots: HistoryOperation[][] = states.map(() => [])
  let [floor, isWhole] = [0, true]
  const chosen = operations.filter((operation) => !isOpen(operation) || slotOf.has(operation))
  for (const { operation, isCall } of endsInOrder(chosen)) {
    const place = slotOf.get(operation)
    if (!isCall) floor = Math.max(floor, place!)
    else if (place !== undefined) isWhole = floor < place
    else {
      const slot = firstSlot(operation, floor, states, changes, rules)
      if (slot !== null) slots[slot]!.push(operation)
      slotOf.set(operation, slot ?? 0)
      isWhole = slot !== null
    }
    if (!isWhole) break
  }
  const reached = isWhole ? slots : slots.slice(0, floor + 1)
  const order = reached.flatMap((reads, slot) => (slot === 0 ? reads : [changes[slot - 1]!, ...reads]))
  return { order, isWhole }
}

/** The initial state followed by the state after each update, or null if an update is illegal at its position. */
function statesAfter(
  changes: readonly HistoryOperation[],
  part: string,
  rules: Rules,
): readonly unknown[] | null {
  const states = [rules.stateAtFirst(part)]
  for (const operation of changes) {
    const state = rules.machine.stepOf(operation).apply(states.at(-1))
    if (state === undefined) return null
    states.push(state)
  }
  return states
}

/**
 * Finds the earliest legal position for a read-only operation, as the number of updates that precede it. The result is
 * at least `floor`, or null if there is no such position.
 */
function firstSlot(
  operation: HistoryOperation,
  floor: number,
  states: readonly unknown[],
  changes: readonly HistoryOperation[],
  rules: Rules,
): number | null {
  const step = rules.machine.stepOf(operation)
  if (!step.isPure) return null
  for (let slot = floor; slot < states.length; slot++) {
    if (slot > floor && precedes(operation, changes[slot - 1]!)) return null
    if (step.apply(states[slot]) !== undefined) return slot
  }
  return null
}

/** All invocations and completions, in real-time order. */
function endsInOrder(operations: readonly HistoryOperation[]) {
  const calls = operations.map((operation) => ({ operation, at: operation.calledAt, isCall: true }))
  const ends = operations
    .filter((operation) => !isOpen(operation))
    .map((operation) => ({ operation, at: endOf(operation), isCall: false }))
  return [...calls, ...ends].sort((a, b) => a.at - b.at)
}
