// Detects a completion that contradicts its invocation. The checkers take the key and the written value from only one
// of the two lines, so a verdict on such a history would be meaningless.

import { isList, textOf, type Value } from '../values.ts'
import { BadHistory, inputExcerpt } from './badHistory.ts'
import { isPair } from './keys.ts'
import { functionNameOf, nameOf, type ParsedOp } from './parseOps.ts'

interface Request {
  readonly f: string
  /** The operation's key, or null if the line names no key. */
  readonly key: string | null
  readonly value: Value
}

interface Difference {
  readonly field: 'function' | 'key' | 'value'
  readonly invoked: Value
  readonly completed: Value
}

const WRITING_FUNCTIONS: readonly string[] = ['write', 'append', 'cas']

/**
 * Throws `BadHistory` if the completion and its invocation differ in the key, the written value or a transaction step.
 */
export function checkCompletion(begin: ParsedOp, end: ParsedOp, arePairs: boolean): void {
  // An invocation and its completion have different `f` fields only if a failed transaction omits its steps. There is
  // then nothing to compare.
  if (begin.f !== end.f) return
  const invoked = listRequests(begin, arePairs)
  const completed = listRequests(end, arePairs)
  for (const [i, request] of invoked.slice(0, completed.length).entries()) {
    const difference = findDifference(request, completed[i]!, end.type === 'ok')
    if (difference === null) continue
    const subject = begin.f === 'txn' ? `step ${i + 1} of the completion` : 'the completion'
    const show = (value: Value) => inputExcerpt(textOf(value))
    throw new BadHistory(
      end.line,
      `${subject} has the ${difference.field} ${show(difference.completed)}, but its invocation on line ${begin.line} has ${show(difference.invoked)}`,
    )
  }
}

function listRequests({ f, key, value }: ParsedOp, arePairs: boolean): Request[] {
  if (f === 'txn') return isList(value) ? value.filter(isList).map(parseStep) : []
  if (key === null && arePairs && isPair(value)) return [{ f, key: nameOf(value[0]), value: value[1] }]
  return [{ f, key, value }]
}

function parseStep([f, key, value = null]: readonly Value[]): Request {
  return { f: functionNameOf(String(f)), key: key === undefined ? null : nameOf(key), value }
}

function findDifference(invoked: Request, completed: Request, isOk: boolean): Difference | null {
  if (invoked.f !== completed.f) return { field: 'function', invoked: invoked.f, completed: completed.f }
  if (invoked.key !== null && completed.key !== null && invoked.key !== completed.key)
    return { field: 'key', invoked: invoked.key, completed: completed.key }
  if (!WRITING_FUNCTIONS.includes(invoked.f) || textOf(invoked.value) === textOf(completed.value)) return null
  const isAllowed = isOk ? isAcknowledgement(invoked, completed.value) : isError(invoked, completed.value)
  return isAllowed ? null : { field: 'value', invoked: invoked.value, completed: completed.value }
}

/**
 * True if the completion's value is only an acknowledgement. Some clients record the reply in place of the written
 * value: nothing, "ok", true, or the list after an append.
 */
function isAcknowledgement({ f, value: written }: Request, reply: Value): boolean {
  if (f === 'append' && isList(reply)) return textOf(reply.at(-1) ?? null) === textOf(written)
  return reply === null || (typeof reply !== typeof written && /^(?:ok|true)$/i.test(String(reply)))
}

/** Jepsen clients may replace the value of an unsuccessful operation with its error, such as `:timed-out`. */
function isError({ value: written }: Request, reply: Value): boolean {
  if (isList(reply)) return !isList(written) || typeof reply[0] === 'string'
  return typeof reply !== typeof written || typeof reply === 'string' || typeof reply === 'object'
}
