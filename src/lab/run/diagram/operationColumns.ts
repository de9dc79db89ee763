// Builds the operation columns of a diagram part: the operations invoked in that part's rows, and updated replies for
// earlier operations that were still pending.

import { firstWhere } from '../../../engine/firstWhere.ts'
import type { Operation } from '../../../kit/engineTypes.ts'
import type { DiagramPart } from './part.ts'
import type { VisibleRun } from './visibleRun.ts'

interface OperationReply {
  readonly answeredRow: number
  readonly isBroken: boolean
  readonly answer: string
}

export function operationColumns(
  run: VisibleRun,
  fromRow: number,
  toRow: number,
): {
  readonly from: number
  readonly asked: DiagramPart['operations']
  readonly answered: DiagramPart['answered']
} {
  const { history, indexOf } = run.end
  const from = firstInvokedFrom(history, fromRow)
  const own = history.slice(from, firstInvokedFrom(history, toRow))
  const since = history.slice(0, from).filter((each) => isOpenAt(each, fromRow))
  const tell = createReplyLookup(run)
  const [told, toldSince] = [own.map(tell), since.map(tell)]
  return {
    from,
    asked: {
      lane: Uint8Array.from(own, ({ client }) => indexOf[client]!),
      askedRow: Int32Array.from(own, ({ invokedRow }) => invokedRow),
      label: own.map((operation) => run.narrated.sim.operation(operation).label),
      ...answersOf(told),
    },
    answered: { id: Int32Array.from(since, ({ id }) => id), ...answersOf(toldSince) },
  }
}

function answersOf(told: readonly OperationReply[]) {
  return {
    answeredRow: Int32Array.from(told, ({ answeredRow }) => answeredRow),
    isBroken: Uint8Array.from(told, ({ isBroken }) => (isBroken ? 1 : 0)),
    answer: told.map(({ answer }) => answer),
  }
}

/**
 * Returns a function that looks up an operation's reply. An operation that completes after the visible part of the run
 * is reported as pending.
 */
function createReplyLookup({ narrated, end, rows }: VisibleRun): (operation: Operation) => OperationReply {
  const { sim } = narrated
  const wrong = sim.wrong(end.truth, end.violations)
  return (operation) => {
    const { id, completedRow } = operation
    if (completedRow === null || completedRow >= rows) {
      const open = {
        ...operation,
        completedUs: null,
        completedRow: null,
        outcome: 'pending' as const,
        result: null,
      }
      return { answeredRow: -1, isBroken: false, answer: sim.operation(open).answer }
    }
    const { answer } = sim.operation(operation)
    const broken = wrong[id]
    return {
      answeredRow: completedRow,
      isBroken: broken !== undefined,
      answer: broken === undefined ? answer : `${answer}, ${broken.word}`,
    }
  }
}

function isOpenAt({ completedRow }: Operation, row: number): boolean {
  return completedRow === null || completedRow >= row
}

/** Returns the index of the first operation invoked at or after `row`. The history is in invocation order. */
function firstInvokedFrom(history: readonly Operation[], row: number): number {
  return firstWhere(history.length, (id) => history[id]!.invokedRow >= row)
}
