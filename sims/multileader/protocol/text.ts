// Formats values, operations and clocks as short text for notes, arrows and nodes.

import { milliseconds } from '../../../src/kit/index.ts'
import type { Resolution } from '../settings.ts'
import { itemsOf, mergesOperations } from './resolution.ts'
import { BALANCE, CART, type Task, type Value, type Vector, type Write } from './writes.ts'

export function formatMoney(amount: number): string {
  return amount < 0 ? `−$${-amount}` : `$${amount}`
}

/** Formats a key's value, such as "x=3", "x=3|4" for siblings, "jam+tea" or "$70". */
export function formatValue(key: string, value: Value): string {
  if (key === CART) return itemsOf(value).join('+') || 'empty'
  if (value === null) return `${key} unset`
  const siblings = typeof value === 'object' ? value : [value]
  return key === BALANCE ? siblings.map(Number).map(formatMoney).join('|') : `${key}=${siblings.join('|')}`
}

/** Formats an operation, such as "x=3", "read x", "add tea" or "withdraw $50". */
export function formatTask({ op, key, arg }: Task): string {
  if (op === 'read') return `read ${key}`
  if (op === 'write') return `${key}=${arg}`
  return `${op} ${key === BALANCE ? formatMoney(Number(arg)) : arg}`
}

/**
 * Formats a vector clock as "[2,1]", in region order. A region that lost its disk gets a new actor id, whose entry
 * comes last and is labeled with that id.
 */
export function formatVector(vector: Vector): string {
  const entries = Object.entries(vector).map(([actor, n]) => (actor.includes('@') ? `${actor}:${n}` : n))
  return `[${entries.join(',')}]`
}

/** Formats the timestamp used by the conflict resolution strategy, such as "620 ms", "L3" or "[2,1]". */
export function formatStamp(write: Write, resolution: Resolution): string {
  if (resolution === 'wallClock') return `${milliseconds(write.wallUs)} ms`
  return resolution === 'lamport' ? `L${write.lamport}` : formatVector(write.vector)
}

/**
 * Formats two timestamps. Wall-clock times that differ but round to the same text are shown with microseconds, so that
 * they do not look like a tie.
 */
export function formatStamps(a: Write, b: Write, resolution: Resolution): readonly [string, string] {
  const stamps = [formatStamp(a, resolution), formatStamp(b, resolution)] as const
  if (resolution !== 'wallClock' || stamps[0] !== stamps[1] || a.wallUs === b.wallUs) return stamps
  const formatExactly = ({ wallUs }: Write) => `${(wallUs / 1000).toFixed(3)} ms`
  return [formatExactly(a), formatExactly(b)]
}

/** Formats the part of a write that other regions apply: the operation for a CRDT, otherwise the whole new value. */
export function formatUpdate(write: Write, resolution: Resolution): string {
  const { key, value } = write
  if (mergesOperations(resolution, key)) return formatTask(write)
  return key === CART || key === BALANCE ? `${key}=${formatValue(key, value)}` : formatValue(key, value)
}
