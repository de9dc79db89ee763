// Repeatedly searches for a legal order of one set of operations. Each attempt treats a subset as completed, and the
// rest as having unknown outcomes.

import type { Budget } from '../checkContext.ts'
import { type HistoryOperation, withUnknownOutcome } from '../history.ts'
import type { Rules } from './rules.ts'
import { Trial } from './trial.ts'

/**
 * Each attempt is limited to a fixed number of steps and to a fraction of the check's step budget. The total over all
 * attempts is limited to a multiple of that budget.
 */
const MAX_STEPS_PER_ATTEMPT = 100_000
const MAX_ATTEMPT_BUDGET_SHARE = 1 / 20
const MAX_TOTAL_BUDGET_FACTOR = 2

/** Setup cost of an attempt, in budget steps per operation. */
const SETUP_STEPS_PER_OPERATION = 15

export class Attempts {
  /** True if any attempt ran out of budget. */
  hasGivenUp = false
  private readonly operations: readonly HistoryOperation[]
  private readonly rules: Rules
  private readonly budget: Budget
  private readonly whenOpen: ReadonlyMap<HistoryOperation, HistoryOperation>
  /**
   * A function that finds the open operations (pending, or with an unknown outcome) that could affect a given set of
   * completed operations. Created on first use.
   */
  private helpersOf: ReturnType<Rules['machine']['helpers']> | null = null

  constructor(operations: readonly HistoryOperation[], rules: Rules, budget: Budget) {
    this.operations = operations
    this.rules = rules
    this.budget = budget
    this.whenOpen = new Map(operations.map((operation) => [operation, withUnknownOutcome(operation)]))
  }

  /** Returns a legal order, null if there is none, or an empty list if the budget ran out. */
  orderOf(closed: readonly HistoryOperation[]): readonly HistoryOperation[] | null {
    const { total, used } = this.budget
    if (used > total * MAX_TOTAL_BUDGET_FACTOR) return this.giveUp()
    const chosen = this.with(closed)
    const trial = new Trial(chosen, this.rules)
    const found = trial.run(Math.min(MAX_STEPS_PER_ATTEMPT, Math.ceil(total * MAX_ATTEMPT_BUDGET_SHARE)))
    this.budget.used += trial.steps + chosen.length * SETUP_STEPS_PER_OPERATION
    if (found === 'none') return null
    return found === 'order' ? trial.best() : this.giveUp()
  }

  isBroken(closed: readonly HistoryOperation[]): boolean {
    return this.orderOf(closed) === null
  }

  /**
   * Returns the history to check in one attempt. Operations in `closed` keep their results, and all others are treated
   * as pending (outcome unknown). Pending operations that cannot affect the verdict are dropped if they are cheap to
   * identify.
   */
  private with(closed: readonly HistoryOperation[]): readonly HistoryOperation[] {
    const kept = new Set(closed)
    const isFew = closed.length * MIN_RATIO_FOR_HELPER_INDEX < this.operations.length
    if (isFew) this.helpersOf ??= this.rules.machine.helpers([...this.whenOpen.values()])
    const helpers = isFew ? this.helpersOf!(closed) : null
    if (helpers === null)
      return this.operations.map((operation) =>
        kept.has(operation) ? operation : this.whenOpen.get(operation)!,
      )
    const ids = new Set(closed.map(({ id }) => id))
    return [...closed, ...helpers.filter(({ id }) => !ids.has(id))]
  }

  private giveUp(): readonly HistoryOperation[] {
    this.hasGivenUp = true
    return []
  }
}

/**
 * The index of operations with unknown outcomes is used only if the history is more than this many times as large as
 * the subset being tested.
 */
const MIN_RATIO_FOR_HELPER_INDEX = 4
