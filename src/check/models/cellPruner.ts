// Search pruning for keys that hold a value or a list. If an operation that has not been ordered yet still has to
// observe a value, that value must not be overwritten unless another operation can write it again in time. A write that
// no operation observes can be ordered just before any other write.

import { endOf, type HistoryOperation, isOpen } from '../history.ts'
import { type Cell, type Item, List } from './cell.ts'
import type { CellStep } from './cellOperations.ts'
import type { Pruner } from './model.ts'
import { Queues } from './queues.ts'

export class CellPruner implements Pruner<Cell> {
  private readonly operations: readonly HistoryOperation[]
  private readonly steps: readonly CellStep[]
  private readonly isInTime: boolean
  private readonly isPlaced: Uint8Array
  /** Completed operations, grouped by the cell value that they must observe, in completion order. */
  private readonly needers = new Queues<Cell>()
  /**
   * Operations grouped by the cell value that they write (`givers`) or the item that they append (`appenders`), in
   * invocation order.
   */
  private readonly givers = new Queues<Cell>()
  private readonly appenders = new Queues<Item>()
  /**
   * Counts of the operations that the search has not ordered yet. `openNeeders` maps each value to the number of
   * operations with an unknown outcome that require it. `vagueLeft` counts the operations that depend on the state but
   * do not require one particular value.
   */
  private readonly openNeeders = new Map<Cell, number>()
  private vagueLeft = 0

  /** `isInTime` is true if the order must respect real time. */
  constructor(operations: readonly HistoryOperation[], steps: readonly CellStep[], isInTime: boolean) {
    this.operations = operations
    this.steps = steps
    this.isInTime = isInTime
    this.isPlaced = new Uint8Array(steps.length)
    const indexes = [...steps.keys()]
    const closed = indexes.filter((index) => !isOpen(operations[index]!))
    for (const index of closed.sort((a, b) => endOf(operations[a]!) - endOf(operations[b]!))) {
      const { needs } = steps[index]!
      if (needs !== null) this.needers.add(needs, index)
    }
    for (const index of indexes.sort((a, b) => operations[a]!.calledAt - operations[b]!.calledAt)) {
      const { gives, item } = steps[index]!
      if (gives !== null) this.givers.add(gives, index)
      if (item !== null) this.appenders.add(item, index)
      this.count(index, 1)
    }
  }

  placed(index: number): void {
    this.isPlaced[index] = 1
    this.count(index, -1)
  }

  takenBack(index: number): void {
    this.isPlaced[index] = 0
    this.needers.returned(index)
    this.givers.returned(index)
    this.appenders.returned(index)
    this.count(index, 1)
  }

  isHopeless(cell: Cell): boolean {
    return this.needers.names().some((needed) => needed !== cell && this.isMissed(needed, -1))
  }

  isVain(index: number, before: Cell, after: Cell): boolean {
    return before !== after && this.isMissed(before, index)
  }

  isDead(index: number): boolean {
    const { isBlind, gives } = this.steps[index]!
    if (!isBlind || gives === null || this.vagueLeft > 0 || this.openNeeders.get(gives)) return false
    return this.needers.first(gives, this.isPlaced, -1) < 0
  }

  /**
   * True if overwriting this value would be a dead end: an operation other than `exception` must still observe the
   * value, and no other operation can write the value again in time.
   */
  private isMissed(cell: Cell, exception: number): boolean {
    const needer = this.needers.first(cell, this.isPlaced, exception)
    if (needer < 0) return false
    const endsAt = this.isInTime ? endOf(this.operations[needer]!) : Number.POSITIVE_INFINITY
    const givers = [this.givers.first(cell, this.isPlaced, exception)]
    if (cell instanceof List) givers.push(this.appenders.first(cell.item, this.isPlaced, exception))
    return givers.every((giver) => giver < 0 || this.operations[giver]!.calledAt > endsAt)
  }

  private count(index: number, by: number): void {
    const { isBlind, needs } = this.steps[index]!
    if (needs === null) this.vagueLeft += isBlind ? 0 : by
    else if (isOpen(this.operations[index]!))
      this.openNeeders.set(needs, (this.openNeeders.get(needs) ?? 0) + by)
  }
}
