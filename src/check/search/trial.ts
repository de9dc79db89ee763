// One attempt to find a legal order. If the order of updates is known or can be derived, it is used directly. Otherwise
// the attempt runs a search.

import { endOf, groupOperations, type HistoryOperation, isOpen } from '../history.ts'
import { placeAroundUpdates } from './knownOrder.ts'
import { legalPrefix } from './legalPrefix.ts'
import type { Rules } from './rules.ts'
import { Search, type SearchStatus } from './search.ts'
import { twinsAmong } from './twins.ts'

export class Trial {
  steps = 0
  private readonly operations: readonly HistoryOperation[]
  private readonly rules: Rules
  private found: SearchStatus = 'more'
  private order: readonly HistoryOperation[] = []
  private search: Search | null = null
  private hasGuessed: boolean
  private seen: readonly HistoryOperation[] | null | undefined

  constructor(operations: readonly HistoryOperation[], rules: Rules) {
    const parts = [...groupOperations(dropTrailingOperations(operations, rules), rules.model.partOf).values()]
    this.operations = inSearchOrder(parts.flatMap((part) => rules.machine.serving(part)))
    this.rules = rules
    this.hasGuessed = !rules.isInTime
  }

  /** Continues for at most `budget` search steps. */
  run(budget: number): SearchStatus {
    if (!this.hasGuessed) this.guess()
    if (this.found === 'more' && this.seenAtOnce() !== null) this.found = 'none'
    if (this.found !== 'more') return this.found
    this.search ??= searchFor(this.operations, this.rules, true)
    this.found = this.goOn(this.search, budget)
    return this.found
  }

  /**
   * Returns a small set of operations that shows a violation without a search, or null if none is found. The result is
   * cached.
   */
  seenAtOnce(): readonly HistoryOperation[] | null {
    const { operations, rules } = this
    if (this.seen === undefined)
      this.seen = rules.isInTime && operations.length > 0 ? rules.seenAtOnce(operations) : null
    return this.seen
  }

  /**
   * The complete order if one was found, and otherwise the longest legal prefix. Open operations are included only if
   * the order needs them to be legal.
   */
  best(): readonly HistoryOperation[] {
    return this.order
  }

  /** Searches for the longest legal prefix when no complete order exists. Returns true if the search was exhaustive. */
  lengthen(budget: number): boolean {
    return this.goOn(searchFor(this.operations, this.rules, false), budget) === 'none'
  }

  private goOn(search: Search, budget: number): SearchStatus {
    const before = search.steps
    const found = search.run(budget)
    const order = search.best().map((index) => this.operations[index]!)
    if (found === 'order' || countCompleted(order) > countCompleted(this.order)) this.order = order
    this.steps += search.steps - before
    return found
  }

  private guess(): void {
    this.hasGuessed = true
    this.steps += this.operations.length
    const { model, initialOf, known } = this.rules
    const [one] = this.operations
    if (one === undefined) return
    const told = this.operations.filter(({ id }) => known.has(id))
    const inTheirOrder = told.sort((a, b) => known.get(a.id)! - known.get(b.id)!)
    if (told.length > 0 && this.isLegal(inTheirOrder)) return
    const forced = model.forced(this.operations, initialOf(model.partOf(one)))
    if (forced !== null && !this.isLegal(forced)) this.found = 'none'
  }

  private isLegal(changes: readonly HistoryOperation[]): boolean {
    const { order, isWhole } = placeAroundUpdates(changes, this.operations, this.rules)
    this.order = isWhole ? order : legalPrefix(order, this.operations, this.rules)
    if (isWhole) this.found = 'order'
    return isWhole
  }
}

/**
 * Under real-time order, drops the operations invoked after the last completion, since they cannot affect any result.
 */
function dropTrailingOperations(
  operations: readonly HistoryOperation[],
  { isInTime }: Rules,
): readonly HistoryOperation[] {
  if (!isInTime) return operations
  const lastEnd = operations.reduce((last, { endedAt }) => Math.max(last, endedAt ?? last), -1)
  return operations.filter(({ calledAt }) => calledAt < lastEnd)
}

/** Sorts completed operations before open ones, each in invocation order. */
function inSearchOrder(operations: readonly HistoryOperation[]): HistoryOperation[] {
  return [...operations].sort((a, b) => Number(isOpen(a)) - Number(isOpen(b)) || a.calledAt - b.calledAt)
}

function countCompleted(operations: readonly HistoryOperation[]): number {
  return operations.reduce((sum, operation) => sum + Number(!isOpen(operation)), 0)
}

/**
 * Creates a search. If `seesAhead` is true, the search prunes dead ends. It then reaches a verdict faster, but may miss
 * the longest legal prefix.
 */
function searchFor(operations: readonly HistoryOperation[], rules: Rules, seesAhead: boolean): Search {
  const { model, machine, precedence } = rules
  const parts = [...new Set(operations.map(model.partOf))]
  const partOf = Int32Array.from(operations, (operation) => parts.indexOf(model.partOf(operation)))
  const members = parts.map((_, part) => operations.filter((_operation, index) => partOf[index] === part))
  const sizes = parts.map(() => 0)
  const kinds = Int32Array.from(operations, (operation) => rules.kindOf(operation))
  return new Search({
    steps: operations.map((operation) => rules.machine.stepOf(operation)),
    mustPlace: countCompleted(operations),
    ends: Float64Array.from(operations, endOf),
    partOf,
    initial: parts.map((part) => rules.stateAtFirst(part)),
    edges: precedence.edges(operations),
    twins: twinsAmong(operations, kinds, rules.isInTime),
    watches: members.map((inPart) => (seesAhead ? machine.watch(inPart, rules.isInTime) : null)),
    placeInPart: Int32Array.from(partOf, (part) => sizes[part]!++),
  })
}
