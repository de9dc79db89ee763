// The interface of a model: the sequential specification against which a history is checked.

import type { HistoryOperation } from '../history.ts'
import type { CheckMessage } from '../messages.ts'
import type { Value } from '../values.ts'

export interface Model {
  readonly name: string
  readonly operations: readonly string[]
  readonly initial: Value
  /**
   * Returns an error message if the operation's input or output is malformed, and null otherwise. The model must
   * support the operation.
   */
  problem(operation: HistoryOperation): string | null
  /** The part (usually the key) to which the operation belongs. Parts are independent and can be checked separately. */
  partOf(operation: HistoryOperation): string
  start(): Machine
  /**
   * Given the operations of one independent part (usually a key), returns the order of its updates if only one order
   * can be linearizable, or null if there may be several. Read-only operations are not included. Callers must first
   * drop the operations with unknown outcomes that cannot affect a completed operation.
   */
  forced(operations: readonly HistoryOperation[], initial: Value): readonly HistoryOperation[] | null
}

/** The state machine of a model. States are immutable, and equal states must be equal as `Map` keys. */
export interface Machine<S = unknown> {
  /** Returns the state in which one independent part of the model (usually one key) holds `value`. */
  holding(value: Value): S
  /** Compiles an operation. Repeated calls for one operation return the same `Step`. */
  stepOf(operation: HistoryOperation): Step<S>
  /**
   * Given the operations of one independent part of the history (usually a key), drops the pending operations that
   * cannot affect any completed operation.
   */
  serving(operations: readonly HistoryOperation[]): readonly HistoryOperation[]
  /**
   * Looks for a linearizability violation in one part of the history (usually one key) without a search. Returns the
   * conflicting operations, or null if it finds none. `state` is the initial state.
   */
  seenAtOnce(operations: readonly HistoryOperation[], state: S): readonly HistoryOperation[] | null
  /**
   * Indexes the pending operations and returns a lookup function. Given a few completed operations, the function
   * returns a superset of the pending operations that could affect them, or null if that would take a full scan.
   */
  helpers(
    open: readonly HistoryOperation[],
  ): (closed: readonly HistoryOperation[]) => readonly HistoryOperation[] | null
  /**
   * Creates a search pruner for the operations of one independent part of the history (usually one key), or returns
   * null if the model has no pruner. `isInTime` is true if the order must respect real time.
   */
  watch(operations: readonly HistoryOperation[], isInTime: boolean): Pruner<S> | null
  /** Explains why the model does not allow the operation in this state. */
  refusal(operation: HistoryOperation, state: S): CheckMessage
  show(state: S): string
}

/** An operation compiled for repeated application during the search. */
export interface Step<S = unknown> {
  /** True if the step never changes the state. */
  readonly isPure: boolean
  /** True for a blind write: it is legal in any state, and its result does not depend on the previous state. */
  readonly isBlind: boolean
  /** Returns the next state, or undefined if the operation's recorded result is impossible in `state`. */
  apply(state: S): S | undefined
}

/**
 * Tracks the operations that are not yet in the order, so that the search can prune dead ends. Operations are
 * identified by their index in the list passed to `Machine.watch`.
 */
export interface Pruner<S = unknown> {
  placed(index: number): void
  takenBack(index: number): void
  /** True if, starting from `state`, some operation can never be added to the ordering. */
  isHopeless(state: S): boolean
  /**
   * True if linearizing this operation next is pointless: either the new state makes some completed operation
   * impossible to linearize, or this operation's outcome is unknown and no other operation needs its effect.
   */
  isVain(index: number, before: S, after: S): boolean
  /** True if the operation is a blind write that none of the operations still to be linearized could observe. */
  isDead(index: number): boolean
}

/** Returns an error message if the model cannot check the operation, and null otherwise. */
export function problemWith(model: Model, operation: HistoryOperation): string | null {
  const { f } = operation
  if (model.operations.includes(f)) return model.problem(operation)
  if (f === 'txn')
    return 'multi-step transactions need an isolation level, such as --consistency serializable or strict-serializable'
  return `${f} is not an operation of the ${model.name} model; it has ${model.operations.join(', ')}`
}
