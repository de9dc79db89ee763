// Derives the order of a key's updates when only one order is possible. That is the case for a register in which each
// value is written once, and for a list in which each item is appended once.

import { endOf, type HistoryOperation, isOpen } from '../history.ts'
import { isList, textOf, type Value } from '../values.ts'
import { longestReturnedList } from './listPruner.ts'

/** The only order of updates that can be legal, or null if there may be more than one. */
export function forcedOrder(
  operations: readonly HistoryOperation[],
  initial: Value,
): readonly HistoryOperation[] | null {
  const names = new Set(operations.map(({ f }) => f))
  if ([...names].every((name) => name === 'read' || name === 'write'))
    return orderOfWrites(operations, initial)
  if ([...names].every((name) => name === 'read' || name === 'append'))
    return orderOfAppends(operations, initial)
  return null
}

/**
 * The zone of a written value, as defined by Gibbons and Korach. If `from < to` (a forward zone), the register held the
 * value for that whole interval. Otherwise (a backward zone), it held the value at some point in the interval.
 */
interface Zone {
  readonly write: HistoryOperation | null
  /** The earliest completion (`from`) and the latest invocation (`to`) among the write and its reads. */
  from: number
  to: number
}

/**
 * Orders writes by their zones (Gibbons and Korach). A write's zone runs between the earliest completion and the latest
 * invocation among the write and the reads of its value. Returns null if a value is written more than once.
 */
function orderOfWrites(
  operations: readonly HistoryOperation[],
  initial: Value,
): readonly HistoryOperation[] | null {
  const zones = new Map<string, Zone>([[textOf(initial), { write: null, from: -1, to: -1 }]])
  for (const operation of operations) {
    if (operation.f !== 'write') continue
    const value = textOf(operation.input)
    if (zones.has(value)) return null
    zones.set(value, { write: operation, from: endOf(operation), to: operation.calledAt })
  }
  for (const operation of operations) {
    const zone = operation.f === 'read' ? zones.get(textOf(operation.output)) : undefined
    if (zone === undefined) continue
    zone.from = Math.min(zone.from, endOf(operation))
    zone.to = Math.max(zone.to, operation.calledAt)
  }
  return writesByZone([...zones.values()])
}

/**
 * Sorts writes by the start of their zones (see `Zone`). A write with a backward zone can take effect at the start of
 * that zone. If that point lies inside another write's forward zone, it takes effect just after the forward zone ends
 * instead.
 */
function writesByZone(zones: readonly Zone[]): readonly HistoryOperation[] {
  const begins = ({ from, to }: Zone) => Math.min(from, to)
  return [...zones].sort((a, b) => begins(a) - begins(b)).flatMap(({ write }) => write ?? [])
}

/**
 * Orders the appends to match the longest list that any operation returned. Acknowledged appends that are missing from
 * that list come last.
 */
function orderOfAppends(
  operations: readonly HistoryOperation[],
  initial: Value,
): readonly HistoryOperation[] | null {
  const byItem = new Map<string, HistoryOperation>()
  for (const operation of operations) {
    if (operation.f !== 'append') continue
    const item = textOf(operation.input)
    if (byItem.has(item)) return null
    byItem.set(item, operation)
  }
  if (!isList(initial) || initial.length > 0) return null
  const seen = new Set(longestReturnedList(operations).flatMap((item) => byItem.get(textOf(item)) ?? []))
  return [...seen, ...operations.filter((each) => each.f === 'append' && !seen.has(each) && !isOpen(each))]
}
