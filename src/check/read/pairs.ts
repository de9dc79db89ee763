// Pairs each invocation with its completion by process, since a process runs one operation at a time.

import { BadHistory } from './badHistory.ts'
import { checkCompletion } from './contradictions.ts'
import type { ParsedOp } from './parseOps.ts'

export interface Pair {
  readonly begin: ParsedOp
  /** Position of the invocation among all invocations and completions. */
  readonly calledAt: number
  /** The completion, or null while the operation is pending. */
  readonly end: ParsedOp | null
  readonly endedAt: number | null
}

/**
 * Pairs invocations with completions. After an `info` completion, a process may either invoke another operation or
 * report the final outcome. Throws `BadHistory`.
 */
export function pairInvocations(ops: Iterable<ParsedOp>, arePairs: boolean): readonly Pair[] {
  const pairs: Pair[] = []
  const latest = new Map<string, number>()
  let position = 0
  for (const op of ops) {
    const place = latest.get(op.process)
    const pair = place === undefined ? undefined : pairs[place]
    if (op.type === 'invoke') {
      if (pair !== undefined && pair.end === null) throw stillPendingError(op, pair)
      latest.set(op.process, pairs.length)
      pairs.push({ begin: op, calledAt: position, end: null, endedAt: null })
    } else {
      if (pair === undefined || isOver(pair)) throw neverInvokedError(op)
      if (pair.begin.f !== op.f && !isBareFailure(op)) throw mismatchedCompletionError(op, pair)
      checkCompletion(pair.begin, op, arePairs)
      pairs[place!] = { ...pair, end: op, endedAt: position }
    }
    position++
  }
  return pairs
}

/**
 * Whether this history line completes an unsuccessful transaction without listing its steps. Such a line keeps `txn` as
 * its `f` field, even if its invocation was converted to a plain operation.
 */
function isBareFailure({ f, type, value }: ParsedOp): boolean {
  return f === 'txn' && type !== 'ok' && value === null
}

function isOver({ end }: Pair): boolean {
  return end !== null && end.type !== 'info'
}

function stillPendingError({ line, process }: ParsedOp, { begin }: Pair): BadHistory {
  return new BadHistory(
    line,
    `process ${process} invokes an operation while the one on line ${begin.line} is still pending`,
  )
}

function neverInvokedError({ line, process }: ParsedOp): BadHistory {
  return new BadHistory(line, `process ${process} completes an operation that it never invoked`)
}

function mismatchedCompletionError({ line, process, f }: ParsedOp, { begin }: Pair): BadHistory {
  return new BadHistory(line, `process ${process} completes a ${f}, but it invoked a ${begin.f}`)
}
