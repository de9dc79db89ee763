// Precedence constraints between operations, as successor lists. Transitive edges are omitted, so with c concurrent
// operations, each operation has at most about c successors.

import { endOf, groupOperations, type HistoryOperation, isBefore, isOpen, precedes } from '../history.ts'

export interface Precedence {
  /** Returns the operation's session. Ordering constraints apply only between operations of the same session. */
  readonly sessionOf: (operation: HistoryOperation) => string
  readonly isBefore: (a: HistoryOperation, b: HistoryOperation) => boolean
  readonly edges: (operations: readonly HistoryOperation[]) => Edges
}

/** The precedence graph. Operations are identified by their index in the list. */
export interface Edges {
  /** The direct successors of each operation. */
  readonly after: readonly (readonly number[])[]
  /** The number of direct predecessors of each operation. */
  readonly waits: Int32Array
}

/** An operation precedes every operation that is invoked after it completes. */
export const realTime: Precedence = {
  sessionOf: () => '',
  isBefore: precedes,
  edges: (operations) => intervalEdges(operations, [operations.map((_, index) => index)]),
}

/** Each process's operations are ordered. Operations of different processes are not. */
export const programOrder: Precedence = {
  sessionOf: ({ process }) => process,
  isBefore,
  edges: (operations) => intervalEdges(operations, sessionsOf(operations)),
}

function sessionsOf(operations: readonly HistoryOperation[]): number[][] {
  const numbers = new Map(operations.map((operation, index) => [operation, index]))
  const sessions = [...groupOperations(operations, ({ process }) => process).values()]
  return sessions.map((session) => session.map((operation) => numbers.get(operation)!))
}

/**
 * Builds the transitive reduction of real-time order within each group: every operation gets an edge from each of its
 * direct predecessors.
 */
function intervalEdges(
  operations: readonly HistoryOperation[],
  groups: readonly (readonly number[])[],
): Edges {
  const after: number[][] = operations.map(() => [])
  const waits = new Int32Array(operations.length)
  for (const group of groups) {
    const byCall = [...group].sort((a, b) => operations[a]!.calledAt - operations[b]!.calledAt)
    const byEnd = group
      .filter((index) => !isOpen(operations[index]!))
      .sort((a, b) => endOf(operations[a]!) - endOf(operations[b]!))
    let [ended, latestCall] = [0, -1]
    for (const index of byCall) {
      const { calledAt } = operations[index]!
      while (ended < byEnd.length && endOf(operations[byEnd[ended]!]!) < calledAt)
        latestCall = Math.max(latestCall, operations[byEnd[ended++]!]!.calledAt)
      for (let i = ended - 1; i >= 0 && endOf(operations[byEnd[i]!]!) > latestCall; i--) {
        after[byEnd[i]!]!.push(index)
        waits[index]!++
      }
    }
  }
  return { after, waits }
}
