// Conflict resolution: how a write changes a key. For each strategy, concurrent writes commute, so regions that apply the
// same writes in any causal order reach the same value (Shapiro et al., "Conflict-free Replicated Data Types", 2011).

import type { Resolution } from '../settings.ts'
import type { RuleSwitches } from '../system.ts'
import {
  BALANCE,
  CART,
  deltaOf,
  hasSeen,
  OPENING_BALANCE,
  type Task,
  type Value,
  type Write,
} from './writes.ts'

export interface Cell {
  /**
   * The writes that determine the value. Depending on the strategy, these are the winning write, the siblings, or the
   * adds that have not been removed. Empty for a counter CRDT.
   */
  readonly versions: readonly Write[]
  /** The value that a read returns. */
  readonly value: Value
}

export type Data = Record<string, Cell>

export function cellOf(data: Data, key: string): Cell {
  return data[key] ?? { versions: [], value: key === CART ? [] : key === BALANCE ? OPENING_BALANCE : null }
}

export function isLastWriteWins(resolution: Resolution): boolean {
  return resolution === 'wallClock' || resolution === 'lamport'
}

/**
 * True if conflicts on the key are resolved by merging operations instead of whole values. False for a register, whose
 * CRDT keeps concurrent values as siblings.
 */
export function mergesOperations(resolution: Resolution, key: string): boolean {
  return resolution === 'crdt' && (key === CART || key === BALANCE)
}

export function isConflict(key: string, value: unknown): boolean {
  return key !== CART && Array.isArray(value)
}

export function resolve(cell: Cell, write: Write, resolution: Resolution, broken: RuleSwitches): Cell {
  if (isLastWriteWins(resolution)) {
    const [current] = cell.versions
    const isWinner = current === undefined || isLater(write, current, resolution, broken)
    return isWinner ? { versions: [write], value: write.value } : cell
  }
  if (!mergesOperations(resolution, write.key)) return keepSiblings(cell, write, broken)
  if (write.key === BALANCE) return { versions: [], value: Number(cell.value) + deltaOf(write) }
  const versions = applyToSet(cell.versions, write)
  return { versions, value: toSet(versions.map(({ arg }) => String(arg))) }
}

export function replay(log: readonly Write[], resolution: Resolution, broken: RuleSwitches): Data {
  const data: Data = {}
  for (const write of log) data[write.key] = resolve(cellOf(data, write.key), write, resolution, broken)
  return data
}

function isLater(a: Write, b: Write, resolution: Resolution, broken: RuleSwitches): boolean {
  const lead = resolution === 'wallClock' ? a.wallUs - b.wallUs : a.lamport - b.lamport
  return lead === 0 && broken.noTieBreak !== true ? compareByActor(a, b) > 0 : lead > 0
}

function compareByActor(a: Write, b: Write): number {
  if (a.actor === b.actor) return a.seq - b.seq
  return a.actor < b.actor ? -1 : 1
}

/**
 * Applies a write, which replaces the versions that it has seen and becomes a sibling of the rest. Sibling carts are
 * merged by union, as in Dynamo, §4.4.
 */
function keepSiblings({ versions: old }: Cell, write: Write, broken: RuleSwitches): Cell {
  const concurrent = broken.dropsSiblings === true ? [] : old.filter((each) => !hasSeen(write.vector, each))
  if (concurrent.length === 0) return { versions: [write], value: write.value }
  const versions = [...concurrent, write].sort(compareByActor)
  const values = versions.flatMap(({ value }) => value ?? [])
  return { versions, value: write.key === CART ? toSet(values) : values }
}

/**
 * Applies a write to an observed-remove set (OR-Set). Each add serves as its own unique tag, and an operation on an
 * item clears only the tags that the operation has observed.
 */
export function applyToSet(adds: readonly Write[], write: Write): readonly Write[] {
  const kept = adds.filter((add) => add.arg !== write.arg || !hasSeen(write.vector, add))
  if (write.op === 'add') kept.push(write)
  return kept
}

function toSet(items: readonly (number | string)[]): readonly (number | string)[] {
  return [...new Set(items)].sort()
}

export function itemsOf(cart: Value): readonly (number | string)[] {
  return typeof cart === 'object' && cart !== null ? cart : []
}

/** Sibling balances cannot be merged, so the application uses the lowest one. */
export function lowestBalance(balance: Value): number {
  return Array.isArray(balance) ? Math.min(...balance) : Number(balance)
}

/** Computes the key's complete new value after a client's operation. */
export function computeValue(current: Value, task: Task): Value {
  if (task.key === BALANCE) return lowestBalance(current) + deltaOf(task)
  if (task.key !== CART) return task.arg
  const others = itemsOf(current).filter((item) => item !== task.arg)
  return task.op === 'add' ? [...others, String(task.arg)].sort() : others
}
