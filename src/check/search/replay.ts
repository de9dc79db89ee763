// Replays an order of operations to get the state after each operation, and to explain why a given operation cannot
// come next.

import type { HistoryOperation } from '../history.ts'
import { type CheckMessage, checkMessage } from '../messages.ts'
import type { PlacedOperation } from '../verdict.ts'
import type { Rules } from './rules.ts'

export class Replay {
  readonly placed: readonly PlacedOperation[]
  private readonly rules: Rules
  private readonly states = new Map<string, unknown>()

  /** `order` must be legal. */
  constructor(order: readonly HistoryOperation[], rules: Rules) {
    this.rules = rules
    this.placed = order.map((operation) => {
      const state = rules.machine.stepOf(operation).apply(this.stateFor(operation))
      this.states.set(rules.model.partOf(operation), state)
      return { id: operation.id, state: rules.machine.show(state) }
    })
  }

  refusal(operation: HistoryOperation): CheckMessage {
    const state = this.stateFor(operation)
    const isRefused = this.rules.machine.stepOf(operation).apply(state) === undefined
    return isRefused ? this.rules.machine.refusal(operation, state) : checkMessage('leadsNowhere')
  }

  private stateFor(operation: HistoryOperation): unknown {
    const part = this.rules.model.partOf(operation)
    return this.states.has(part) ? this.states.get(part) : this.rules.stateAtFirst(part)
  }
}
