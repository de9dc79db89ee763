// Reads a history from text, joining invocations and completions into operations with keys.

import type { History, HistoryOperation } from '../history.ts'
import type { Value } from '../values.ts'
import { type Expanded, expand } from './abbreviated.ts'
import { BadHistory } from './badHistory.ts'
import { keyedValue, looksKeyed } from './keys.ts'
import { notationOf } from './notations.ts'
import { sortLines } from './order.ts'
import { type Pair, pairInvocations } from './pairs.ts'
import { type ParsedOp, parseOps, unwrapSingleSteps } from './parseOps.ts'
import { readForms } from './reader.ts'
import { isTable, readTable } from './table.ts'
import { microsecondsIn } from './times.ts'

export interface ReadHistory extends Omit<Expanded, 'ops'> {
  readonly history: History
  /** Whether the file has transactions, even if each has only one step. */
  readonly hasTransactions: boolean
  /** The line number of each operation's invocation, indexed by operation id. */
  readonly lines: readonly number[]
  readonly isKeyed: boolean
  /** The initial values that the history declares. */
  readonly initialByKey: ReadonlyMap<string, Value>
  /** True if the lines had to be reordered by index or time. */
  readonly wasSorted: boolean
  /** Number of operations skipped because they are marked `judged: false`. */
  readonly leftOut: number
}

/** The line limit allows a million operations at two lines each, which take about 2 GB of memory. */
const MAX_LINES = 2_000_000
const TOO_LONG = 'a history of more than 1,000,000 operations; split it by key'
const PROGRESS_INTERVAL = 50_000
const SIZE_CHECK_INTERVAL = 100

/**
 * Parses a history. `isKeyed` says whether values are `[key value]` pairs; pass null to detect the format
 * automatically. Throws `BadHistory`. `checkSize` is called with the estimated number of operations before, during and
 * after parsing, and may throw.
 */
export function readHistory(
  given: string,
  isKeyed: boolean | null,
  onOps: (read: number) => void = () => {},
  checkSize: (operations: number) => void = () => {},
): ReadHistory {
  // Convert CR-only line endings. Otherwise a line comment would extend to the end of the file, and every error would
  // be reported on line 1.
  const text = given.includes('\n') ? given : given.replaceAll('\r', '\n')
  const invocations = countInvocations(text)
  if (invocations > MAX_LINES / 2) throw new BadHistory(null, TOO_LONG)
  checkSize(invocations)
  let leftOut = 0
  const all: ParsedOp[] = []
  const forms = isTable(text) ? readTable(text) : readForms(text, notationOf(text))
  for (const op of parseOps(forms, () => leftOut++)) {
    if (all.push(op) % PROGRESS_INTERVAL === 0) onOps(all.length)
    if (all.length % SIZE_CHECK_INTERVAL === 0) checkSize(all.length / 2)
    if (all.length > MAX_LINES) throw new BadHistory(op.line, TOO_LONG)
  }
  const asWritten = unwrapSingleSteps(all)
  if (all.length === 0) throw new BadHistory(null, 'the history has no client operations: nothing to check')
  const sorted = sortLines(asWritten)
  const { ops, hasProcesses, realTimeGap } = expand(sorted)
  if (ops.length > MAX_LINES) throw new BadHistory(null, TOO_LONG)
  checkSize(ops.length / 2)
  const arePairs = isKeyed ?? looksKeyed(ops)
  const pairs = pairInvocations(ops, arePairs)
  const toUs = microsecondsIn(ops.map(({ time }) => time))
  return {
    history: pairs.map((pair, id) => ({ id, ...operationOf(pair, arePairs), ...timesOf(pair, toUs) })),
    lines: pairs.map(({ begin }) => begin.line),
    isKeyed: arePairs || ops.some(({ key }) => key !== null),
    initialByKey: new Map(ops.flatMap((each) => initialIn(each, arePairs))),
    wasSorted: sorted !== asWritten,
    hasProcesses,
    realTimeGap,
    hasTransactions: all.some(({ f }) => f === 'txn'),
    leftOut,
  }
}

/** Counts the invocations as a quick size check, because parsing an oversized history would take a minute. */
function countInvocations(text: string): number {
  let count = 0
  for (let at = text.indexOf('invoke'); at >= 0 && count <= MAX_LINES / 2; count++)
    at = text.indexOf('invoke', at + 1)
  return count
}

function initialIn(op: ParsedOp, arePairs: boolean): (readonly [string, Value])[] {
  const { type, initial } = op
  if (type !== 'invoke' || initial === undefined) return []
  return [[keyedValue(op, arePairs).key, initial]]
}

type Timeless = Omit<HistoryOperation, 'id' | 'invokedUs' | 'completedUs'>

function operationOf({ begin, calledAt, end, endedAt }: Pair, arePairs: boolean): Timeless {
  const { process, f } = begin
  const { key, value } = keyedValue(begin, arePairs)
  const { outcome, output } = completionResult(end, arePairs)
  return {
    process,
    f,
    key,
    input: f === 'read' ? null : value,
    output,
    outcome,
    calledAt,
    endedAt: outcome === 'unknown' ? null : endedAt,
  }
}

/**
 * The outcome and output of an operation. A failed operation had no effect. As an exception, a cas that failed because
 * of a mismatch counts as a successful read.
 */
function completionResult(
  end: ParsedOp | null,
  arePairs: boolean,
): Pick<HistoryOperation, 'outcome' | 'output'> {
  if (end === null || end.type === 'info') return { outcome: 'unknown', output: null }
  const { type, f, answer } = end
  if (f === 'cas' && answer === false) return { outcome: 'ok', output: false }
  if (type === 'fail') return { outcome: 'fail', output: null }
  return { outcome: 'ok', output: answerIn(end, arePairs) }
}

function answerIn(end: ParsedOp, arePairs: boolean): Value {
  if (end.f === 'read' || end.f === 'txn') return keyedValue(end, arePairs).value
  return end.f === 'cas' ? true : end.answer
}

function timesOf(
  { begin, end }: Pair,
  toUs: ReturnType<typeof microsecondsIn>,
): Pick<HistoryOperation, 'invokedUs' | 'completedUs'> {
  const isKnown = end !== null && end.type !== 'info'
  return { invokedUs: toUs(begin.time), completedUs: isKnown ? toUs(end.time) : null }
}
