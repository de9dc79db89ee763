// The steps of a transaction, which Elle writes as `[[:append :x 1] [:r :y nil]]`. A plain operation counts as a
// transaction with one step.

import type { HistoryOperation } from '../history.ts'
import { isList, textOf, type Value } from '../values.ts'

export interface Step {
  readonly f: 'read' | 'write' | 'append'
  readonly key: string
  /** For a read, the value returned; null if unknown. */
  readonly value: Value
}

const NAMES: ReadonlyMap<string, Step['f']> = new Map([
  ['r', 'read'],
  ['read', 'read'],
  ['w', 'write'],
  ['write', 'write'],
  ['append', 'append'],
])
const KNOWN = 'a transaction can read, write and append'

export function stepsOf(operation: HistoryOperation): readonly Step[] {
  const { f, key, input, output, outcome } = operation
  const asked =
    f === 'txn' ? listOf(outcome === 'ok' ? output : input) : [[f, key, f === 'read' ? output : input]]
  return asked.map((step) => {
    const [name = null, on = null, value = null] = listOf(step)
    return {
      f: NAMES.get(normalizeStepName(name)) ?? 'read',
      key: typeof on === 'string' ? on : textOf(on),
      value,
    }
  })
}

/** Returns an error message if the operation cannot be checked as a transaction, and null otherwise. */
export function problemWithSteps({ f, input, output, outcome }: HistoryOperation): string | null {
  if (f !== 'txn') return NAMES.has(f) ? null : `${KNOWN}, not ${f}`
  if (outcome === 'ok' && listOf(output).length !== listOf(input).length)
    return 'the invocation and the completion of this transaction have different numbers of steps'
  for (const step of [...listOf(input), ...listOf(output)]) {
    const name = normalizeStepName(listOf(step)[0] ?? null)
    if (!NAMES.has(name)) return `${KNOWN}, not ${name}`
    const { length } = listOf(step)
    if (length !== 3 && !(length === 2 && NAMES.get(name) === 'read'))
      return `the step ${textOf(step)} must be [operation, key, value]`
  }
  return null
}

function listOf(value: Value): readonly Value[] {
  return isList(value) ? value : []
}

function normalizeStepName(name: Value): string {
  return String(name).replace(/^:/, '').toLowerCase()
}
