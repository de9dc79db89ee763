// Searches for a legal order: a sequence in which every operation returns its recorded result and follows its
// predecessors. This is Wing and Gong's search with Lowe's memoization. Open operations (those with unknown outcomes)
// may be included or omitted. The search can be paused after any number of steps and resumed.
//
// Optimizations:
// - A read-only operation is appended as soon as it is legal, without a choice point, since any legal order could be
// rearranged that way.
// - Among equivalent operations, only the one that blocks the most successors is tried.
// - An open operation is included only if another operation can observe it.
// - Candidates that enable the earliest-completing operation are tried first.
// - The model's pruner may detect dead ends early.

import type { Pruner, Step } from '../models/model.ts'
import { AvailableOperations } from './available.ts'
import { Bits, Configurations, mix } from './configurations.ts'
import type { Edges } from './precedence.ts'
import type { Twins } from './twins.ts'

export interface Problem {
  /** The compiled operations. The first `mustPlace` must appear in the linearization, and the rest may be omitted. */
  readonly steps: readonly Step[]
  readonly mustPlace: number
  /**
   * The history is split into independent parts, usually one per key. `partOf` maps each operation to its part, and
   * `initial` holds each part's initial state.
   */
  readonly partOf: Int32Array
  readonly initial: readonly unknown[]
  readonly edges: Edges
  readonly twins: Twins
  /** For each operation, the position of its completion in the history, or Infinity if its outcome is unknown. */
  readonly ends: Float64Array
  /**
   * `watches` holds the pruner for each independent part of the history, or null if dead ends should be explored too.
   * `placeInPart` is each operation's index within its part.
   */
  readonly watches: readonly (Pruner | null)[]
  readonly placeInPart: Int32Array
}

export type SearchStatus = 'order' | 'none' | 'more'

/** A backtracking stack frame: an operation added to the order, and the state needed to undo that step. */
interface Frame {
  readonly index: number
  readonly stateBefore: number
  /** True if this operation was the only one to try at this position, so backtracking continues past it. */
  readonly isForced: boolean
  /**
   * The values of the search's `goal`, `dead` and `isAiming` fields when this operation was added to the order, saved
   * for backtracking.
   */
  readonly goal: number
  readonly dead: number
  readonly isAiming: boolean
}

export class Search {
  /** The number of operations tried so far. */
  steps = 0
  private readonly problem: Problem
  /** The longest legal prefix that ended in a dead end. */
  private longest: readonly number[] = []
  private longestPlaced = -1

  // The current search state.
  private readonly frames: Frame[] = []
  private placed = 0
  private readonly states: Int32Array
  private hash = 0
  private readonly must: Bits
  private readonly may: Bits
  private readonly seen = new Configurations()
  private readonly values: unknown[] = []
  private readonly numbers = new Map<unknown, number>()

  // Candidates for the next position.
  private readonly available: AvailableOperations
  /** For each class of interchangeable operations, the number of required operations that can be linearized next. */
  private readonly availableOf = new Map<number, number>()
  private readonly waits: Int32Array
  /** The next candidate to try. Once a circular list of candidates is exhausted, the cursor is that list's sentinel. */
  private cursor: number
  /**
   * Among the required operations that are available, `goal` is the one that completes first. While `isAiming` is true,
   * only the goal and the candidates that enable it are tried.
   */
  private goal = -1
  private isAiming = false
  /**
   * The index of a candidate blind write that no operation can observe, or -1. It is linearized before any other blind
   * write to the same part (usually a key).
   */
  private dead = -1
  private isOver: boolean

  constructor(problem: Problem) {
    const { steps, mustPlace, initial, edges } = problem
    this.problem = problem
    this.must = new Bits(mustPlace)
    this.may = new Bits(steps.length - mustPlace)
    this.available = new AvailableOperations(steps.map(({ isPure }) => isPure))
    this.waits = edges.waits.slice()
    this.states = Int32Array.from(initial, (state) => this.numberOf(state))
    this.states.forEach((state, part) => {
      this.hash ^= hashOfState(part, state)
    })
    this.waits.forEach((waits, index) => {
      if (waits === 0) this.enter(index)
    })
    this.cursor = this.available.after(this.available.pure)
    this.isOver = problem.watches.some((watch, part) => watch?.isHopeless(initial[part]))
  }

  /**
   * Continues for at most `budget` steps. Returns 'order' if a legal order was found, 'none' if none exists, or 'more'
   * if the budget ran out.
   */
  run(budget: number): SearchStatus {
    const until = this.steps + budget
    while (this.placed < this.problem.mustPlace) {
      if (this.isOver) return 'none'
      if (this.steps >= until) return 'more'
      this.advance()
    }
    return 'order'
  }

  /** The complete order if one was found, and otherwise the legal prefix with the most required operations. */
  best(): readonly number[] {
    return this.placed > this.longestPlaced ? this.frames.map(({ index }) => index) : this.longest
  }

  private advance(): void {
    const { pure, changing } = this.available
    const index = this.cursor
    if (index === pure) this.choose()
    else if (index !== changing) this.attempt(index)
    else if (this.isAiming) this.aimNoMore()
    else this.retreat()
  }

  /**
   * Starts a choice point once all legal read-only operations are linearized. Backtracks if this search state was
   * already visited.
   */
  private choose(): void {
    this.steps++
    if (!this.seen.add(this.hash, [this.must, this.may], this.states)) return this.retreat()
    this.goal = this.firstToEnd()
    this.dead = this.firstDead()
    this.isAiming = true
    this.cursor = this.available.after(this.available.changing)
  }

  private aimNoMore(): void {
    this.isAiming = false
    this.cursor = this.available.after(this.available.changing)
  }

  private firstToEnd(): number {
    const { ends, mustPlace } = this.problem
    const { available } = this
    let first = -1
    for (const ring of [available.pure, available.changing])
      for (let index = available.after(ring); index !== ring; index = available.after(index))
        if (index < mustPlace && (first < 0 || ends[index]! < ends[first]!)) first = index
    return first
  }

  private firstDead(): number {
    const { mustPlace, partOf, placeInPart, watches } = this.problem
    const { available } = this
    const ring = available.changing
    for (let index = available.after(ring); index !== ring; index = available.after(index)) {
      const isDead = index < mustPlace && watches[partOf[index]!]?.isDead(placeInPart[index]!)
      if (isDead && !this.hasBetter(index)) return index
    }
    return -1
  }

  private attempt(index: number): void {
    const { available } = this
    const { isPure } = this.problem.steps[index]!
    const before = this.stateOf(index)
    const isLeftOut = !isPure && (this.hasBetter(index) || this.isHiding(index))
    const after = isLeftOut ? -1 : this.stateAfter(index, before)
    if (after < 0 || !(isPure || this.isWorth(index, before, after))) {
      this.cursor = available.after(index)
      return
    }
    this.place(index, after)
    this.cursor = available.after(isPure ? available.before(index) : available.pure)
  }

  /**
   * True if an available equivalent operation should be tried instead of this one. The equivalent operation is
   * preferred if it blocks more successors, or if it is required and this operation is optional.
   */
  private hasBetter(index: number): boolean {
    const { mustPlace, twins } = this.problem
    if (index >= mustPlace && (this.availableOf.get(twins.kinds[index]!) ?? 0) > 0) return true
    return twins.sooner[index]!.some((twin) => this.available.has(twin))
  }

  /**
   * True if this is a blind write that must not be linearized yet. Either it would overwrite an operation with an
   * unknown outcome before anything has observed it, or the write in `dead` must go first.
   */
  private isHiding(index: number): boolean {
    const { steps, mustPlace, partOf } = this.problem
    if (!steps[index]!.isBlind) return false
    if (this.dead >= 0 && this.dead !== index && partOf[this.dead] === partOf[index]) return true
    const last = this.frames.at(-1)
    return last !== undefined && last.index >= mustPlace && partOf[last.index] === partOf[index]
  }

  private isWorth(index: number, before: number, after: number): boolean {
    const { mustPlace, partOf, placeInPart, watches } = this.problem
    if (index >= mustPlace && (before === after || !this.isSeen(index, after))) return false
    if (this.letsGoalCome(index, before, after) !== this.isAiming) return false
    const watch = watches[partOf[index]!]
    return !watch?.isVain(placeInPart[index]!, this.values[before], this.values[after])
  }

  /**
   * True if another operation could observe this one's effect: some operation that depends on the state could legally
   * be linearized directly after it.
   */
  private isSeen(index: number, after: number): boolean {
    const { partOf, steps } = this.problem
    const { available } = this
    for (const ring of [available.pure, available.changing])
      for (let other = available.after(ring); other !== ring; other = available.after(other)) {
        if (other === index || partOf[other] !== partOf[index] || steps[other]!.isBlind) continue
        if (this.stateAfter(other, after) >= 0) return true
      }
    return false
  }

  private letsGoalCome(index: number, before: number, after: number): boolean {
    const { goal } = this
    const { partOf } = this.problem
    if (index === goal) return true
    if (partOf[index] !== partOf[goal]) return false
    return this.stateAfter(goal, before) < 0 && this.stateAfter(goal, after) >= 0
  }

  private stateOf(index: number): number {
    return this.states[this.problem.partOf[index]!]!
  }

  /** The id of the state after the operation, or -1 if the operation is illegal in state `before`. */
  private stateAfter(index: number, before: number): number {
    this.steps++
    const state = this.problem.steps[index]!.apply(this.values[before])
    return state === undefined ? -1 : this.numberOf(state)
  }

  private numberOf(state: unknown): number {
    const known = this.numbers.get(state)
    if (known !== undefined) return known
    this.numbers.set(state, this.values.length)
    return this.values.push(state) - 1
  }

  private place(index: number, state: number): void {
    const { edges, partOf, placeInPart, steps, watches } = this.problem
    const { goal, dead, isAiming } = this
    const stateBefore = this.stateOf(index)
    this.frames.push({ index, stateBefore, isForced: steps[index]!.isPure, goal, dead, isAiming })
    this.mark(index, true)
    this.setState(partOf[index]!, state)
    this.leave(index)
    watches[partOf[index]!]?.placed(placeInPart[index]!)
    for (const after of edges.after[index]!) if (--this.waits[after]! === 0) this.enter(after)
  }

  private takeBack({ index, stateBefore }: Frame): void {
    const { edges, partOf, placeInPart, watches } = this.problem
    const after = edges.after[index]!
    for (let i = after.length - 1; i >= 0; i--) if (this.waits[after[i]!]!++ === 0) this.leave(after[i]!)
    watches[partOf[index]!]?.takenBack(placeInPart[index]!)
    this.available.putBack(index)
    this.count(index, 1)
    this.setState(partOf[index]!, stateBefore)
    this.mark(index, false)
  }

  private enter(index: number): void {
    this.available.add(index)
    this.count(index, 1)
  }

  private leave(index: number): void {
    this.available.take(index)
    this.count(index, -1)
  }

  private count(index: number, by: number): void {
    const kind = this.problem.twins.kinds[index]!
    if (index < this.problem.mustPlace) this.availableOf.set(kind, (this.availableOf.get(kind) ?? 0) + by)
  }

  private mark(index: number, isPlaced: boolean): void {
    const { mustPlace } = this.problem
    const isMust = index < mustPlace
    const bits = isMust ? this.must : this.may
    const bit = isMust ? index : index - mustPlace
    if (isPlaced) bits.set(bit)
    else bits.clear(bit)
    if (isMust) this.placed += isPlaced ? 1 : -1
    this.hash ^= mix(index)
  }

  private setState(part: number, state: number): void {
    this.hash ^= hashOfState(part, this.states[part]!) ^ hashOfState(part, state)
    this.states[part] = state
  }

  /** Backtracks to the latest choice point and moves on to its next candidate. */
  private retreat(): void {
    if (this.placed > this.longestPlaced) {
      this.longestPlaced = this.placed
      this.longest = this.frames.map(({ index }) => index)
    }
    for (let frame = this.frames.pop(); frame !== undefined; frame = this.frames.pop()) {
      this.takeBack(frame)
      if (frame.isForced) continue
      this.goal = frame.goal
      this.dead = frame.dead
      this.isAiming = frame.isAiming
      this.cursor = this.available.after(frame.index)
      return
    }
    this.isOver = true
  }
}

function hashOfState(part: number, state: number): number {
  return mix(mix(~part) + state)
}
