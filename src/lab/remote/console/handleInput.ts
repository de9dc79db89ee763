// Validates and converts the arguments of the console API. Invalid input throws an error that names the argument and
// its value.

import type { Target } from '../../run/timeline/seek.ts'

/** A seek position: a time in ms, `{ row }`, `{ ms }`, or a named position. */
export type SeekPosition =
  number | { readonly row: number } | { readonly ms: number } | 'start' | 'end' | 'opening'

export type Unit = 'event' | 'landmark' | 'beat'

const WORDS = ['start', 'end', 'opening'] as const
const UNITS: readonly Unit[] = ['event', 'landmark', 'beat']

export function targetOf(to: SeekPosition): Target {
  const word = WORDS.find((one) => one === to)
  if (word !== undefined) return { to: word }
  if (typeof to === 'number') return { us: usOf(to) }
  if (isObject(to) && 'ms' in to) return { us: usOf(to.ms) }
  if (isObject(to) && 'row' in to) return { row: rowOf(to.row) }
  throw new Error(
    `seek expects a time in ms, { row }, { ms }, 'start', 'end' or 'opening', but got ${formatArgument(to)}`,
  )
}

/**
 * Converts the arguments of `step` to a seek target for one step, plus a repeat count. Throws if `by` is not an integer
 * or `unit` is unknown.
 */
export function stepsOf(by: number, unit: Unit): { readonly count: number; readonly step: Target } {
  if (!Number.isInteger(by)) throw new Error(`step expects an integer, but got ${formatArgument(by)}`)
  if (!UNITS.includes(unit))
    throw new Error(`step expects the unit 'event', 'landmark' or 'beat', but got ${formatArgument(unit)}`)
  return { count: Math.abs(by), step: { by: unit, step: by > 0 ? 1 : -1 } }
}

export function directionOf(step: number): 1 | -1 {
  if (step !== 1 && step !== -1)
    throw new Error(`until expects the direction 1 or -1, but got ${formatArgument(step)}`)
  return step
}

function usOf(ms: number): number {
  if (!Number.isFinite(ms) || ms < 0)
    throw new Error(`a time must be a non-negative number of ms, but got ${formatArgument(ms)}`)
  return Math.round(ms * 1000)
}

function rowOf(row: number): number {
  if (!Number.isInteger(row) || row < -1)
    throw new Error(
      `a row must be a non-negative integer, or -1 for the start, but got ${formatArgument(row)}`,
    )
  return row
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}

function formatArgument(value: unknown): string {
  if (typeof value === 'string') return `“${value}”`
  return typeof value === 'number' ? String(value) : JSON.stringify(value)
}
