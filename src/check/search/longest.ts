// When no complete legal order exists, finds the longest legal prefix and the operations that cannot follow it.

import { endOf, type HistoryOperation, isOpen } from '../history.ts'
import type { LongestOrder } from '../verdict.ts'
import type { Attempts } from './attempts.ts'
import { legalPrefix } from './legalPrefix.ts'
import { Replay } from './replay.ts'
import type { Rules } from './rules.ts'

/**
 * Describes a legal prefix of an ordering: the state after each operation, and why each candidate operation cannot come
 * next.
 */
export function buildLongestOrder(
  order: readonly HistoryOperation[],
  operations: readonly HistoryOperation[],
  rules: Rules,
  isLongest: boolean,
): LongestOrder {
  const replay = new Replay(order, rules)
  const missing = missingFrom(order, operations)
  const next = missing.filter((each) => !missing.some((other) => rules.precedence.isBefore(other, each)))
  return {
    placed: replay.placed,
    isLongest,
    stuck: next.map((operation) => ({ id: operation.id, reason: replay.refusal(operation) })),
    missing: missing.length,
  }
}

/** The completed operations that are not in `order`, sorted by completion. */
export function missingFrom(
  order: readonly HistoryOperation[],
  operations: readonly HistoryOperation[],
): readonly HistoryOperation[] {
  const placed = new Set(order.map(({ id }) => id))
  return operations
    .filter((each) => !isOpen(each) && !placed.has(each.id))
    .sort((a, b) => endOf(a) - endOf(b))
}

/**
 * Sorts the operations by completion, binary-searches for the longest prefix that has a legal order, and returns that
 * order. `broken` is a set of operations known to have no legal order. The prefix that ends just before the last of
 * them usually has one, so it is tried first.
 */
export function orderOfLongestPrefix(
  operations: readonly HistoryOperation[],
  broken: readonly HistoryOperation[],
  attempts: Attempts,
  rules: Rules,
): readonly HistoryOperation[] {
  const byEnd = missingFrom([], operations)
  const last = Math.max(...broken.map(endOf))
  let [low, high] = [0, byEnd.findIndex((operation) => endOf(operation) === last)]
  let best: readonly HistoryOperation[] = []
  for (let middle = high; low < high; middle = (low + high + 1) >>> 1) {
    const order = attempts.orderOf(byEnd.slice(0, middle))
    if (order === null || order.length === 0) high = middle - 1
    else {
      low = middle
      best = order
    }
  }
  return legalPrefix(best, operations, rules)
}
