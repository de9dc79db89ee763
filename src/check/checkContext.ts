// The resolved options of a check, and helpers shared by all checkers.

import { type History, nonFailedOperations } from './history.ts'
import type { Model } from './models/model.ts'
import type { Value } from './values.ts'
import type { Verdict, VerdictBase } from './verdict.ts'

export interface CheckContext {
  readonly consistency: string
  readonly model: Model
  readonly initialOf: (key: string) => Value
  /** Step budget for reaching a verdict. Finding the evidence gets a separate budget with the same number of steps. */
  readonly steps: number
  /**
   * Operation ids in the order in which they took effect, if known (for example from a replicated log). Otherwise
   * empty.
   */
  readonly order: readonly number[]
  /**
   * Used by the convergence check. `healedUs` is when the last fault ended. `withinUs` is the grace period, counted
   * from the last fault or the last write.
   */
  readonly healedUs: number
  readonly withinUs: number
  /** Staleness bounds, in versions and in time since the value was overwritten. Null means no bound. */
  readonly staleVersions: number | null
  readonly staleUs: number | null
  /** Progress callback, called periodically with the number of steps taken. */
  readonly onStep?: (steps: number) => void
}

export type Checker = (history: History, setting: CheckContext) => Verdict

export class Budget {
  readonly total: number
  used = 0

  constructor(total: number) {
    this.total = total
  }

  get left(): number {
    return Math.max(0, this.total - this.used)
  }

  /** Spends one step. Returns false if the budget was already exhausted. */
  hasStep(): boolean {
    return this.used++ < this.total
  }
}

export function commonVerdictFields(
  history: History,
  { consistency, model }: CheckContext,
  steps: number,
): VerdictBase {
  const operations = nonFailedOperations(history)
  const keys = new Set(operations.map(({ key }) => key)).size
  return { consistency, model: model.name, operations: operations.length, keys, steps, figures: {} }
}
