// The definition of a legal order (a model plus a precedence relation), with cached facts about each operation.

import type { CheckContext } from '../checkContext.ts'
import type { HistoryOperation } from '../history.ts'
import type { Machine, Model } from '../models/model.ts'
import { textOf, type Value } from '../values.ts'
import { type Precedence, realTime } from './precedence.ts'

export class Rules {
  readonly model: Model
  readonly initialOf: (part: string) => Value
  readonly precedence: Precedence
  readonly machine: Machine
  /** Maps each operation id to its position in the known execution order. May be partial or empty. */
  readonly known: ReadonlyMap<number, number>
  private readonly kinds = new Map<HistoryOperation, number>()
  private readonly kindsByText = new Map<string, number>()

  constructor(
    { model, initialOf }: Pick<CheckContext, 'model' | 'initialOf'>,
    precedence: Precedence,
    known: readonly number[],
  ) {
    this.model = model
    this.initialOf = initialOf
    this.precedence = precedence
    this.machine = model.start()
    this.known = new Map(known.map((id, place) => [id, place]))
  }

  stateAtFirst(part: string): unknown {
    return this.machine.holding(this.initialOf(part))
  }

  seenAtOnce(operations: readonly HistoryOperation[]): readonly HistoryOperation[] | null {
    return this.machine.seenAtOnce(operations, this.stateAtFirst(this.model.partOf(operations[0]!)))
  }

  get isInTime(): boolean {
    return this.precedence === realTime
  }

  /**
   * An equivalence class id, shared by updates with the same function, key, input and output. Each read-only operation
   * has its own negative id.
   */
  kindOf(operation: HistoryOperation): number {
    const known = this.kinds.get(operation)
    if (known !== undefined) return known
    if (this.machine.stepOf(operation).isPure) return -1 - operation.id
    const { f, key, input, output } = operation
    const text = textOf([f, key, input, output])
    const kind = this.kindsByText.get(text) ?? this.kindsByText.size
    this.kindsByText.set(text, kind)
    this.kinds.set(operation, kind)
    return kind
  }
}
