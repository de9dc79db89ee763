// Parses the lines of a Jepsen history, each an invocation or a completion. Nemesis lines are skipped.

import { isList, textOf, type Value } from '../values.ts'
import { BadHistory, inputExcerpt } from './badHistory.ts'
import type { Form } from './reader.ts'
import { type Nanoseconds, nanosecondsOf } from './times.ts'

type ParsedOpType = 'invoke' | 'ok' | 'fail' | 'info'

export interface ParsedOp {
  readonly line: number
  readonly type: ParsedOpType
  readonly process: string
  /** The function name. For a transaction it is `txn`, and `value` holds the steps. */
  readonly f: string
  readonly value: Value
  /** The key, if the line gives it separately from the value. Otherwise null. */
  readonly key: string | null
  /** The result, for operations whose `value` holds only the request. Null if none was recorded. */
  readonly answer: Value
  /** The line's timestamp, or null if the history has no timestamps. */
  readonly time: Nanoseconds | null
  readonly index: number | null
  /** The initial value of the operation's key, if the line declares it. */
  readonly initial?: Value
}

/** Placeholder for a missing `:process`. */
export const NO_PROCESS = '\0'

const TYPES: readonly string[] = ['invoke', 'ok', 'fail', 'info']
/** Aliases that some workloads use for function names. */
const NAMES: Readonly<Record<string, string>> = { r: 'read', w: 'write' }

type Fields = Readonly<Record<string, Value>>

/**
 * Yields the client operations, skipping those marked `judged: false`. Calls `onLeftOut` for each skipped invocation.
 * Throws `BadHistory`.
 */
export function* parseOps(forms: Iterable<Form>, onLeftOut: () => void): Generator<ParsedOp> {
  for (const { line, value } of forms) {
    const fields = fieldsOf(value)
    if (fields === null)
      throw new BadHistory(
        line,
        `${inputExcerpt(textOf(value))} is not an operation; expected maps like {:type :ok, :f :read, :value 1}, as in Jepsen's history.edn`,
      )
    if (isNemesis(fields.process)) continue
    const op = parseOp(fields, line)
    if (fields.judged !== false) yield op
    else if (op.type === 'invoke') onLeftOut()
  }
}

/** Whether the process is the nemesis, Jepsen's fault injector. Every other process is a client. */
function isNemesis(process: Value | undefined): boolean {
  return typeof process === 'string' && /^:?nemesis\b/i.test(process)
}

function parseOp(fields: Fields, line: number): ParsedOp {
  const { process = null, key = null, answer = null, index, initial } = fields
  return {
    line,
    type: typeOf(fields, line),
    process: process === null ? NO_PROCESS : nameOf(process),
    ...parseFunctionAndValue(fields, line),
    key: key === null ? null : nameOf(key),
    answer,
    time: timeOf(fields, line),
    index: typeof index === 'number' ? index : null,
    ...(initial !== undefined && { initial }),
  }
}

function typeOf({ type = null }: Fields, line: number): ParsedOpType {
  const name = typeof type === 'string' ? normalizeOpName(type) : ''
  if (TYPES.includes(name)) return name as ParsedOpType
  throw new BadHistory(line, `type is ${inputExcerpt(textOf(type))}: it must be one of ${TYPES.join(', ')}`)
}

/** Parses the function and the value. `f` may be omitted if the value is a transaction. */
function parseFunctionAndValue(
  { f = null, value = null }: Fields,
  line: number,
): Pick<ParsedOp, 'f' | 'value'> {
  if (f === null && isTransaction(value)) return { f: 'txn', value }
  if (typeof f !== 'string') throw new BadHistory(line, `f is ${inputExcerpt(textOf(f))}: it must be a name`)
  return { f: functionNameOf(f), value }
}

/**
 * Converts single-step transactions to plain operations. If any transaction has more steps, none is converted. Throws
 * `BadHistory`.
 */
export function unwrapSingleSteps(ops: readonly ParsedOp[]): readonly ParsedOp[] {
  const transactions = ops.filter(({ f }) => f === 'txn')
  const strange = transactions.find(({ value }) => value !== null && !isTransaction(value))
  if (strange !== undefined)
    throw new BadHistory(
      strange.line,
      `${inputExcerpt(textOf(strange.value))} is not a transaction: it must be a list of [operation, key, value]`,
    )
  const isAlone = ({ value }: ParsedOp) =>
    value === null || (isList(value) && value.length === 1 && isFullStep(value[0]!))
  return transactions.every(isAlone) ? ops.map(unwrap) : ops
}

/**
 * Whether a step is well formed. Malformed steps are not converted to plain operations, so that the transaction checker
 * reports them.
 */
function isFullStep(step: Value): boolean {
  return (
    isList(step) &&
    (step.length === 3 ||
      (step.length === 2 && !/^(?:w|write|append)$/.test(normalizeOpName(String(step[0])))))
  )
}

function unwrap(op: ParsedOp): ParsedOp {
  if (op.f !== 'txn' || !isList(op.value)) return op
  const [f, key, value = null] = op.value[0] as readonly [string, Value, Value?]
  return { ...op, f: functionNameOf(f), key: nameOf(key), value }
}

/** True for a list of steps, such as `[[:append :x 1] [:r :y nil]]`. */
function isTransaction(value: Value): boolean {
  return isList(value) && value.every((each) => isList(each) && typeof each[0] === 'string')
}

function timeOf({ time = null }: Fields, line: number): ParsedOp['time'] {
  const nanoseconds = nanosecondsOf(time)
  if (nanoseconds !== null || time === null) return nanoseconds
  throw new BadHistory(
    line,
    `time is ${inputExcerpt(textOf(time))}: it must be nanoseconds, or a date and a time`,
  )
}

/** Normalizes the spelling of a name, so that ":Write" becomes "write". */
function normalizeOpName(name: string): string {
  return name.trim().replace(/^:/, '').toLowerCase()
}

/** Normalizes the name of a function and resolves its alias, so that ":w" becomes "write". */
export function functionNameOf(spelling: string): string {
  const name = normalizeOpName(spelling)
  return NAMES[name] ?? name
}

/** Converts a string, number or keyword to a name. 7 and "7" give the same name. */
export function nameOf(value: Value): string {
  return typeof value === 'string' ? value : textOf(value)
}

/**
 * The fields of a map, or null for any other value. Field names are lowercased if necessary, because some programming
 * languages capitalize them.
 */
function fieldsOf(value: Value): Fields | null {
  if (typeof value !== 'object' || value === null || isList(value)) return null
  const fields = value as Fields
  if ('process' in fields && 'type' in fields) return fields
  return Object.fromEntries(Object.entries(fields).map(([name, field]) => [name.toLowerCase(), field]))
}
