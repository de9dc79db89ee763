// Searches for an order of the unordered writes that keeps the dependency graph acyclic. The problem is NP-complete,
// but completion order is usually almost right. The search starts from completion order, and makes decisions only about
// pairs of writes that conflict. At a dead end, the search reverses the latest decision that contributed to the
// conflict, and keeps the unrelated decisions (dynamic backtracking).

import type { Budget } from '../checkContext.ts'
import { endOf, type History } from '../history.ts'
import type { Cycle } from './cycles.ts'
import {
  type Dependency,
  dependenciesOf,
  type EventEdge,
  type Events,
  type Graph,
  type UnorderedWrites,
  type Version,
} from './graph.ts'
import { TopologicalOrder } from './topologicalOrder.ts'

/**
 * The result of the search. If the result is a list of cycles, every version order contains at least one of those
 * cycles.
 */
export type SearchResult = 'found' | 'out-of-steps' | readonly Cycle[]

interface Ordering {
  readonly key: string
  /** The writer of the earlier version, or null for the base version, which always comes first. */
  readonly earlier: number | null
  readonly readers: readonly number[]
  readonly later: Version
}

/** A chosen order of two versions of a key, with the edges that it added to the graph. */
interface Choice {
  readonly sequence: number
  readonly ordering: Ordering
  /** The conflict that rules out the opposite order, or null if the search chose this order without being forced to. */
  readonly forcedBy: Conflict | null
  readonly edges: SearchEdge[]
  /** Forced choices that must be retracted together with this decision. */
  readonly dependents: Set<Choice>
}

interface Conflict {
  readonly cycle: Cycle
  /** The earlier conflicts that forced some of this cycle's edges into the graph. */
  readonly causes: readonly Conflict[]
  /** The decisions (choices that no conflict forced) on which this conflict depends. */
  readonly decisions: Set<Choice>
}

interface SearchEdge extends EventEdge {
  readonly choice?: Choice
}

/**
 * The number of version comparisons that count as one step of the budget. Comparing a version with its neighbor is much
 * cheaper than a graph search.
 */
const SCANS_PER_STEP = 8

export class VersionOrderSearch {
  private readonly unordered: readonly UnorderedWrites[]
  private readonly events: Events
  private readonly budget: Budget
  private readonly order: TopologicalOrder<SearchEdge>
  private sequence = 0

  /** The initial graph must not already contain a forbidden cycle. */
  constructor(history: History, { edges, unordered }: Graph, events: Events, budget: Budget) {
    this.unordered = unordered
    this.events = events
    this.budget = budget
    const byCompletion = [...history.keys()].sort((a, b) => endOf(history[a]!) - endOf(history[b]!) || a - b)
    const preferred = new Set(
      byCompletion.flatMap((index) => [events.snapshotOf(index), events.commitOf(index)]),
    )
    this.order = new TopologicalOrder<SearchEdge>([...preferred], events.graphOf(edges), budget)
  }

  run(onProgress: () => void): SearchResult {
    for (;;) {
      const violated = this.unordered.flatMap((writes) => this.findViolated(writes))
      if (violated.length === 0) return 'found'
      violated.sort((a, b) => this.positionOf(a.later) - this.positionOf(b.later))
      for (const ordering of violated) {
        if (!this.budget.hasStep()) return 'out-of-steps'
        if (this.isSatisfied(ordering) || (ordering.earlier !== null && this.isSatisfied(reverse(ordering))))
          continue
        const conflict = this.decide(ordering)
        if (conflict !== null) return collectCycles(conflict)
      }
      onProgress()
    }
  }

  private positionOf({ writer }: Version): number {
    return this.order.positions[this.events.commitOf(writer)]!
  }

  /** Finds the pairs of consecutive versions whose dependencies contradict the current topological order. */
  private findViolated({ key, baseReaders, versions }: UnorderedWrites): Ordering[] {
    this.budget.used += Math.ceil(versions.length / SCANS_PER_STEP)
    const sorted = [...versions].sort((a, b) => this.positionOf(a) - this.positionOf(b))
    return sorted
      .map((later, i): Ordering => {
        const previous = sorted[i - 1]
        return { key, earlier: previous?.writer ?? null, readers: previous?.readers ?? baseReaders, later }
      })
      .filter((ordering) => !this.isSatisfied(ordering))
  }

  private isSatisfied({ earlier, readers, later: { writer } }: Ordering): boolean {
    const { events, order } = this
    if (earlier !== null && !order.isBefore(events.commitOf(earlier), events.snapshotOf(writer))) return false
    return readers.every(
      (reader) => reader === writer || order.isBefore(events.snapshotOf(reader), events.commitOf(writer)),
    )
  }

  /**
   * Adds an ordering, and backtracks over earlier decisions if the ordering causes a conflict. Returns a conflict only
   * if no decision is left to reverse.
   */
  private decide(ordering: Ordering): Conflict | null {
    let conflict = this.choose(ordering, null)
    while (conflict !== null && conflict.decisions.size > 0) {
      const latest = [...conflict.decisions].reduce((a, b) => (b.sequence > a.sequence ? b : a))
      conflict.decisions.delete(latest)
      this.retract(latest)
      conflict = this.choose(reverse(latest.ordering), conflict)
    }
    return conflict
  }

  private choose(ordering: Ordering, forcedBy: Conflict | null): Conflict | null {
    const choice: Choice = { sequence: this.sequence++, ordering, forcedBy, edges: [], dependents: new Set() }
    for (const dependency of impliedBy(ordering)) {
      const { from, to } = this.events.edgeOf(dependency)
      const edge: SearchEdge = { from, to, dependency, choice }
      const cycle = this.order.add(edge)
      if (cycle !== null) {
        this.retract(choice)
        const conflict = analyze(cycle)
        this.budget.used += conflict.decisions.size
        return conflict
      }
      choice.edges.push(edge)
    }
    for (const decision of forcedBy?.decisions ?? []) decision.dependents.add(choice)
    return null
  }

  private retract(choice: Choice): void {
    for (const edge of choice.edges.splice(0)) this.order.remove(edge)
    for (const decision of choice.forcedBy?.decisions ?? []) decision.dependents.delete(choice)
    for (const dependent of choice.dependents) this.retract(dependent)
  }
}

function reverse({ key, earlier, readers, later }: Ordering): Ordering {
  return { key, earlier: later.writer, readers: later.readers, later: { writer: earlier!, readers } }
}

function impliedBy({ key, earlier, readers, later: { writer: to } }: Ordering): Dependency[] {
  const edges = readers
    .filter((from) => from !== to)
    .map((from): Dependency => ({ kind: 'rw', key, from, to }))
  return earlier === null ? edges : [{ kind: 'ww', key, from: earlier, to }, ...edges]
}

function analyze(cycle: readonly SearchEdge[]): Conflict {
  const choices = cycle
    .flatMap(({ choice }) => choice ?? [])
    .filter(({ ordering }) => ordering.earlier !== null)
  return {
    cycle: dependenciesOf(cycle),
    causes: choices.flatMap(({ forcedBy }) => forcedBy ?? []),
    decisions: new Set(choices.flatMap((choice) => [...(choice.forcedBy?.decisions ?? [choice])])),
  }
}

function collectCycles(root: Conflict): Cycle[] {
  const conflicts = new Set([root])
  for (const { causes } of conflicts) for (const cause of causes) conflicts.add(cause)
  return [...conflicts].map(({ cycle }) => cycle)
}
