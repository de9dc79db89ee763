// Finds violations without searching. It detects two cases: an operation saw a value that had certainly been
// overwritten, or a value was replaced more often than it was written.

import { endOf, type HistoryOperation, isOpen } from '../history.ts'
import { type Cell, type Item, List } from './cell.ts'
import type { CellStep } from './cellOperations.ts'

type StepOf = (operation: HistoryOperation) => CellStep

/** What a single operation reveals about a key's value: the whole value or, for a list, only the last item. */
type CellTag = string

/** Returns completed operations that contradict each other, or null if these quick checks find none. */
export function findCellConflict(
  operations: readonly HistoryOperation[],
  initial: Cell,
  stepOf: StepOf,
): readonly HistoryOperation[] | null {
  const givers = new Map<CellTag, HistoryOperation[]>()
  const takers = new Map<CellTag, HistoryOperation[]>()
  for (const operation of operations) {
    const { needs, gives } = stepOf(operation)
    const sign = writtenTagOf(stepOf(operation))
    if (sign !== null) add(givers, sign, operation)
    if (gives !== null && needs !== null && needs !== gives && !isOpen(operation))
      add(takers, cellTagOf(needs), operation)
  }
  for (const [sign, some] of takers) {
    const found = findExcessReplacements(some, givers.get(sign) ?? [], Number(sign === cellTagOf(initial)))
    if (found !== null) return found
  }
  return findStaleObservation(operations, initial, givers, stepOf)
}

/**
 * Checks whether a value was replaced more often than it had been written. If so, returns the operations that replaced
 * the value, and otherwise null. `given` is 1 if the value is the initial value, and 0 otherwise.
 */
function findExcessReplacements(
  takers: readonly HistoryOperation[],
  givers: readonly HistoryOperation[],
  given: number,
): readonly HistoryOperation[] | null {
  const byEnd = inOrderOfEnd(takers)
  const calls = givers.map(({ calledAt }) => calledAt).sort((a, b) => a - b)
  let called = 0
  for (const [before, taker] of byEnd.entries()) {
    while (called < calls.length && calls[called]! < endOf(taker)) called++
    if (before >= called + given) return byEnd.slice(0, before + 1)
  }
  return null
}

/** The value that a completed operation read or wrote. */
interface ValueObservation {
  readonly sign: CellTag
  readonly operation: HistoryOperation
}

function findStaleObservation(
  operations: readonly HistoryOperation[],
  initial: Cell,
  givers: ReadonlyMap<CellTag, readonly HistoryOperation[]>,
  stepOf: StepOf,
): readonly HistoryOperation[] | null {
  const byEnd = inOrderOfEnd(operations)
  let ended = 0
  let latest: readonly ValueObservation[] = []
  for (const operation of [...byEnd].sort((a, b) => a.calledAt - b.calledAt)) {
    for (; endOf(byEnd[ended]!) < operation.calledAt; ended++)
      latest = addObservation(latest, byEnd[ended]!, stepOf)
    const { needs } = stepOf(operation)
    if (needs === null) continue
    const sign = cellTagOf(needs)
    const able = (givers.get(sign) ?? []).filter(({ calledAt }) => calledAt < endOf(operation))
    if (able.length === 0 && sign !== cellTagOf(initial)) return [operation]
    const other = latest.find((sight) => sight.sign !== sign)?.operation
    if (other !== undefined && able.every((giver) => endOf(giver) < other.calledAt))
      return [...able, other, operation]
  }
  return null
}

/**
 * Adds an operation's observation to `latest`. At most two observations are kept: the newest by invocation time, and
 * the newest whose value differs from that observation's value.
 */
function addObservation(
  latest: readonly ValueObservation[],
  operation: HistoryOperation,
  stepOf: StepOf,
): readonly ValueObservation[] {
  const step = stepOf(operation)
  const sign = writtenTagOf(step) ?? (step.needs === null ? null : cellTagOf(step.needs))
  if (sign === null) return latest
  const byCall = [...latest, { sign, operation }].sort((a, b) => b.operation.calledAt - a.operation.calledAt)
  const other = byCall.find((sight) => sight.sign !== byCall[0]!.sign)
  return other === undefined ? byCall.slice(0, 1) : [byCall[0]!, other]
}

function writtenTagOf({ gives, item }: CellStep): CellTag | null {
  if (item !== null) return listTagOf(item)
  return gives === null ? null : cellTagOf(gives)
}

function cellTagOf(cell: Cell): CellTag {
  return cell instanceof List ? listTagOf(cell.item) : cell
}

/** The tag of a list that ends in `item`. The prefix ensures that the tag cannot collide with a serialized value. */
function listTagOf(item: Item): CellTag {
  return `…${item}`
}

function inOrderOfEnd(operations: readonly HistoryOperation[]): readonly HistoryOperation[] {
  return operations.filter((operation) => !isOpen(operation)).sort((a, b) => endOf(a) - endOf(b))
}

function add(map: Map<CellTag, HistoryOperation[]>, sign: CellTag, operation: HistoryOperation): void {
  const group = map.get(sign)
  if (group === undefined) map.set(sign, [operation])
  else group.push(operation)
}
