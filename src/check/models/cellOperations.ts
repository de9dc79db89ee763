// The operations on a single key. Each model allows a subset of them.

import type { HistoryOperation } from '../history.ts'
import { type CheckMessage, checkMessage } from '../messages.ts'
import { isList, textOf, type Value } from '../values.ts'
import { type Cell, cellOf, displayValue, type Item, itemOf, List } from './cell.ts'
import type { Step } from './model.ts'

/** A compiled operation, with precomputed properties that do not depend on the current state. */
export interface CellStep extends Step<Cell> {
  /** The only state in which the operation is legal, or null if there are several. */
  readonly needs: Cell | null
  /**
   * The state after the operation, or null if the new state depends on the previous state or the operation changes
   * nothing.
   */
  readonly gives: Cell | null
  /** The appended item, or null if the operation is not an append. */
  readonly item: Item | null
}

export interface CellOperation {
  /** Returns an error message if the operation's input or output is malformed, and null otherwise. */
  problem(operation: HistoryOperation): string | null
  /** Compiles the operation. `empty` is the root of the trie in which lists are interned. */
  stepOf(operation: HistoryOperation, empty: List): CellStep
  /** Explains why the operation is illegal when the key's value is `held`. */
  refusal(operation: HistoryOperation, held: string): CheckMessage
}

const read: CellOperation = {
  problem: () => null,
  stepOf({ output }, empty) {
    const seen = cellOf(output, empty)
    const apply = (cell: Cell) => (cell === seen ? cell : undefined)
    return { isPure: true, isBlind: false, needs: seen, gives: null, item: null, apply }
  },
  refusal: ({ output }, held) => checkMessage('readsOther', displayValue(output), held),
}

const write: CellOperation = {
  problem: () => null,
  stepOf: ({ input }, empty) => overwriting(cellOf(input, empty)),
  refusal: () => checkMessage('neverRefused'),
}

const remove: CellOperation = { ...write, stepOf: () => overwriting('null') }

function overwriting(gives: Cell): CellStep {
  return { isPure: false, isBlind: true, needs: null, gives, item: null, apply: () => gives }
}

/** A cas without a result is treated as successful, so it is legal only if the expected value matches. */
const cas: CellOperation = {
  problem({ input, output }) {
    if (!isPair(input)) return `a cas needs [expected, new], not ${displayValue(input)}`
    const isAnswer = output === null || typeof output === 'boolean'
    return isAnswer ? null : `a cas must return true or false, not ${displayValue(output)}`
  },
  stepOf({ input, output }, empty) {
    const [needs, gives] = pairOf(input).map((value) => cellOf(value, empty)) as [Cell, Cell]
    if (output !== false) {
      const apply = (cell: Cell) => (cell === needs ? gives : undefined)
      return { isPure: false, isBlind: false, needs, gives, item: null, apply }
    }
    const apply = (cell: Cell) => (cell === needs ? undefined : cell)
    return { isPure: true, isBlind: false, needs: null, gives: null, item: null, apply }
  },
  refusal({ input, output }, held) {
    const expected = displayValue(pairOf(input)[0])
    return output === false
      ? checkMessage('casMatches', expected)
      : checkMessage('casDiffers', expected, held)
  },
}

/**
 * Appends an item. A current value that is not a list is treated as an empty list. The output is the resulting list, or
 * null.
 */
const append: CellOperation = {
  problem: ({ output }) =>
    output === null || isList(output)
      ? null
      : `an append is told the list after it or nothing, not ${textOf(output)}`,
  stepOf({ input, output }, empty) {
    const told = output === null ? null : cellOf(output, empty)
    const apply = (cell: Cell) => {
      const list = (cell instanceof List ? cell : empty).with(input)
      return told === null || list === told ? list : undefined
    }
    return { isPure: false, isBlind: false, needs: null, gives: null, item: itemOf(input), apply }
  },
  refusal: ({ output }, held) => checkMessage('appendsOther', displayValue(output), held),
}

/** Builds a mutex operation that is legal only in state `needs` and changes the state to `gives`. */
function mutexTransition(needs: Cell, gives: Cell): CellOperation {
  return {
    problem: () => null,
    stepOf() {
      const apply = (cell: Cell) => (cell === needs ? gives : undefined)
      return { isPure: false, isBlind: false, needs, gives, item: null, apply }
    },
    refusal: (_, held) => checkMessage('casDiffers', needs as string, held),
  }
}

const [FREE, HELD] = ['"free"', '"held"']
const acquire = mutexTransition(FREE, HELD)
const release = mutexTransition(HELD, FREE)

const CELL_OPERATIONS = { read, write, cas, append, delete: remove, acquire, release }
export type CellOperationName = keyof typeof CELL_OPERATIONS

export function cellOperation(name: string): CellOperation {
  return CELL_OPERATIONS[name as CellOperationName]
}

function isPair(value: Value): value is readonly [Value, Value] {
  return isList(value) && value.length === 2
}

function pairOf(value: Value): readonly [Value, Value] {
  return isPair(value) ? value : [null, null]
}
