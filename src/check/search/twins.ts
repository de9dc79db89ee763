// Symmetry reduction. Twins are operations with the same input and result. If twins A and B can both be linearized next
// and A blocks at least as many successors as B, only A needs to be tried, because A and B can be swapped in any legal
// order.

import { endOf, type HistoryOperation, isOpen } from '../history.ts'

export interface Twins {
  /** The equivalence class id of each operation. Twins have the same id. */
  readonly kinds: Int32Array
  /**
   * For each operation, the equivalent operations (twins) that the search tries first. For a completed operation, these
   * are the overlapping twins that complete earlier (under real-time order only). For an operation with an unknown
   * outcome, it is the previously invoked twin whose outcome is also unknown.
   */
  readonly sooner: readonly (readonly number[])[]
}

/**
 * Finds each operation's twins: the operations with the same input and result. `operations` must list completed
 * operations before open ones, with each group in invocation order.
 */
export function twinsAmong(
  operations: readonly HistoryOperation[],
  kinds: Int32Array,
  isInTime: boolean,
): Twins {
  const sooner: (readonly number[])[] = operations.map(() => [])
  const groups = new Map<number, { closed: number[]; open: number[] }>()
  operations.forEach((operation, index) => {
    const group = groups.get(kinds[index]!) ?? { closed: [], open: [] }
    groups.set(kinds[index]!, group)
    ;(isOpen(operation) ? group.open : group.closed).push(index)
  })
  for (const { closed, open } of groups.values()) {
    if (isInTime) addSooner(operations, closed, sooner)
    for (let i = 1; i < open.length; i++) sooner[open[i]!] = [open[i - 1]!]
  }
  return { kinds, sooner }
}

function addSooner(
  operations: readonly HistoryOperation[],
  closed: readonly number[],
  sooner: (readonly number[])[],
): void {
  const byEnd = [...closed].sort((a, b) => endOf(operations[a]!) - endOf(operations[b]!))
  byEnd.forEach((index, place) => {
    let first = place
    while (first > 0 && endOf(operations[byEnd[first - 1]!]!) > operations[index]!.calledAt) first--
    sooner[index] = byEnd.slice(first, place)
  })
}
