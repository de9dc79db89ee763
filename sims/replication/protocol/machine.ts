// The state machine: a key-value store plus each client's last applied write. Replicas that apply the same log reach
// the same state.

import type { Json, Scalar } from '../../../src/kit/index.ts'
import { type Entry, idOf } from './log.ts'

/** The value of a key, and the write that produced it. Frozen. */
export interface Cell {
  readonly value: Json
  readonly id: string
  readonly index: number
}

/** The sequence number and log index of a client's last applied write. */
interface Session {
  readonly sequenceNum: number
  readonly index: number
}

export interface Machine {
  /** The number of log entries applied so far. */
  applied: number
  cells: Record<string, Cell>
  sessions: Record<string, Session>
  /** The values of all keys at the last snapshot. Frozen. */
  snapshot: Readonly<Record<string, Json>>
}

export function freshMachine(): Machine {
  return { applied: 0, cells: {}, sessions: {}, snapshot: {} }
}

export function cellOf(machine: Machine, key: string): Cell | null {
  return Object.hasOwn(machine.cells, key) ? machine.cells[key]! : null
}

/** Whether this write has already been applied. Used to deduplicate retries. */
export function isExecuted(machine: Machine, clientId: string, sequenceNum: number): boolean {
  const session = machine.sessions[clientId]
  return session !== undefined && sequenceNum <= session.sequenceNum
}

/** A frozen deep copy, so that node state never shares a mutable or borrowed object. */
export function frozenCopy(value: Json): Json {
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return Object.freeze(value.map(frozenCopy)) as Json
  return Object.freeze(
    Object.fromEntries(Object.entries(value).map(([key, part]) => [key, frozenCopy(part)])),
  )
}

export function execute(machine: Machine, entry: Entry, index: number): void {
  const id = idOf(entry)
  machine.applied = index
  if (entry.op === 'wipe') machine.cells = {}
  else if (entry.op === 'snapshot') machine.snapshot = Object.freeze(valuesOf(machine))
  else if (entry.op === 'restore') machine.cells = cellsFromSnapshot(machine.snapshot, id, index)
  else machine.cells[entry.key] = Object.freeze({ value: frozenCopy(effect(machine, entry)), id, index })
  machine.sessions[entry.clientId] = Object.freeze({ sequenceNum: entry.sequenceNum, index })
}

function effect(machine: Machine, { op, key, value }: Entry): Json {
  return op === 'append' ? appendItem(cellOf(machine, key)?.value ?? null, value) : value
}

/**
 * Returns the list `old` with `item` appended. null is treated as an empty list, and any other non-list value as a
 * single-element list.
 */
export function appendItem(old: Json, item: Json): Json {
  const before = old === null ? [] : Array.isArray(old) ? old : [old]
  return frozenCopy([...before, item])
}

function cellsFromSnapshot(values: Machine['snapshot'], id: string, index: number): Record<string, Cell> {
  const cells = Object.entries(values)
  return Object.fromEntries(
    cells.map(([key, value]) => [key, Object.freeze({ value: frozenCopy(value), id, index })]),
  )
}

function valuesOf(machine: Machine): Record<string, Json> {
  return Object.fromEntries(Object.entries(machine.cells).map(([key, { value }]) => [key, frozenCopy(value)]))
}

/** Conflicting values of one key, left for the client to resolve. */
export interface Siblings {
  readonly either: readonly Json[]
}

export function isSiblings(value: Json): value is Json & Siblings {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && 'either' in value
}

/** Formats a value for notes and pictures: "7", "[tea milk]", "7 or 9". */
export function displayValue(value: Json): Scalar {
  if (Array.isArray(value)) return `[${value.map((item) => displayValue(item)).join(' ')}]`
  if (isSiblings(value)) return value.either.map((one) => displayValue(one)).join(' or ')
  return typeof value === 'object' && value !== null ? JSON.stringify(value) : (value as Scalar)
}
