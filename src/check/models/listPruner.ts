// Search pruning for append-only lists. The longest list that any operation returned determines every earlier state. A
// read can no longer be linearized once the list is longer than the read's result.

import { type HistoryOperation, isOpen } from '../history.ts'
import { isList, type Value } from '../values.ts'
import { type Cell, List } from './cell.ts'
import type { CellStep } from './cellOperations.ts'
import type { Pruner } from './model.ts'

export class ListPruner implements Pruner<Cell> {
  private readonly steps: readonly CellStep[]
  private readonly isOpen: readonly boolean[]
  /** Every prefix of the longest list that any operation returned, indexed by length. */
  private readonly stages: readonly List[]
  /** The number of reads not yet linearized, indexed by the length of the list that they returned. */
  private readonly reads: Int32Array

  constructor(operations: readonly HistoryOperation[], steps: readonly CellStep[], empty: List) {
    this.steps = steps
    this.isOpen = operations.map(isOpen)
    const stages = [empty]
    for (const item of longestReturnedList(operations)) stages.push(stages.at(-1)!.with(item))
    this.stages = stages
    this.reads = new Int32Array(this.stages.length)
    for (let index = 0; index < steps.length; index++) this.takenBack(index)
  }

  placed(index: number): void {
    this.count(index, -1)
  }

  takenBack(index: number): void {
    this.count(index, 1)
  }

  isHopeless(): boolean {
    return false
  }

  isVain(index: number, before: Cell, after: Cell): boolean {
    const [from, to] = [lengthOf(before), lengthOf(after)]
    if (from < this.reads.length && this.reads[from]! > 0) return true
    return to < this.stages.length ? this.stages[to] !== after : this.isOpen[index]!
  }

  isDead(): boolean {
    return false
  }

  private count(index: number, by: number): void {
    const { needs } = this.steps[index]!
    if (needs instanceof List && !this.isOpen[index]) this.reads[needs.length]! += by
  }
}

export function longestReturnedList(operations: readonly HistoryOperation[]): readonly Value[] {
  return operations.reduce<readonly Value[]>(
    (best, { output }) => (isList(output) && output.length > best.length ? output : best),
    [],
  )
}

function lengthOf(cell: Cell): number {
  return cell instanceof List ? cell.length : 0
}
