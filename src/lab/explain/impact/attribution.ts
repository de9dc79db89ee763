// Attributes messages to client operations. Messages carry no operation id, so the operation is inferred from the
// trace. A message between a client and a server belongs to one of that client's pending operations. A message between
// servers belongs to the operation that caused it, as long as that operation is still pending.

import { firstWhere } from '../../../engine/firstWhere.ts'
import type { Operation } from '../../../engine/observer.ts'
import type { Trace } from '../../../engine/trace.ts'
import type { Origins } from '../../run/timeline/origins.ts'

/** The search for a pending operation looks at only this many of the client's most recent operations. */
const MAX_SCANNED_OPERATIONS = 30

export class OperationAttribution {
  private readonly trace: Trace
  private readonly history: readonly Operation[]
  private readonly isServer: readonly boolean[]
  private readonly origins: Origins
  private readonly byClient = new Map<string, Operation[]>()

  constructor(trace: Trace, history: readonly Operation[], isServer: readonly boolean[], origins: Origins) {
    this.trace = trace
    this.history = history
    this.isServer = isServer
    this.origins = origins
    for (const each of history) {
      const own = this.byClient.get(each.client)
      if (own === undefined) this.byClient.set(each.client, [each])
      else own.push(each)
    }
  }

  /** Returns the id of the operation that a message belongs to, or null if there is none. */
  ofMessage(id: number): number | null {
    const { trace, isServer } = this
    const sentRow = trace.sentRow(id)
    const chained = this.ofEvent(trace.sentBy(id))
    const client = [trace.senderOf(id), trace.receiverOf(id)].find((node) => isServer[node] === false)
    if (client === undefined) return chained
    const name = trace.nodeIds[client]
    if (chained !== null && this.history[chained]?.client === name) return chained
    return name === undefined ? null : this.openOf(name, sentRow)
  }

  /** Returns the id of the client's most recent operation that is still pending at `row`, or null. */
  private openOf(client: string, row: number): number | null {
    const own = this.byClient.get(client) ?? []
    const latest = countInvokedUpTo(own, row)
    const few = own.slice(Math.max(0, latest - MAX_SCANNED_OPERATIONS), latest)
    return few.findLast((each) => isOpenAt(each, row))?.id ?? null
  }

  ofEvent(row: number): number | null {
    const operation = this.origins.of(row)
    return operation !== null && isOpenAt(this.history[operation]!, row) ? operation : null
  }

  /**
   * Returns the pending operations that a node is processing at `row`. These are the operations that the node invoked
   * or has received a message about.
   */
  atWork(node: number, row: number): readonly number[] {
    const { trace, history } = this
    const open = new Set(history.filter((each) => isOpenAt(each, row)).map(({ id }) => id))
    const own = [...open].filter((id) => history[id]?.client === trace.nodeIds[node])
    const heard = new Set(own)
    const first = Math.min(row, ...[...open].map((id) => history[id]!.invokedRow))
    for (let id = trace.firstSentFrom(first); id < trace.messages && trace.sentRow(id) < row; id++) {
      const end = trace.endRow(id)
      const hasCome = trace.receiverOf(id) === node && end >= 0 && end < row && !trace.isLost(id)
      const operation = hasCome ? this.ofMessage(id) : null
      if (operation !== null && open.has(operation)) heard.add(operation)
    }
    return [...heard].sort((a, b) => a - b)
  }
}

/** Counts the operations invoked at or before `row`. `operations` must be in invocation order. */
function countInvokedUpTo(operations: readonly Operation[], row: number): number {
  return firstWhere(operations.length, (id) => operations[id]!.invokedRow > row)
}

function isOpenAt({ invokedRow, completedRow }: Operation, row: number): boolean {
  return invokedRow <= row && (completedRow === null || completedRow >= row)
}
