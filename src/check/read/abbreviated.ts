// Expands abbreviated histories, which omit invocations or process ids. Such histories are used with Elle.

import { isList, textOf, type Value } from '../values.ts'
import { BadHistory } from './badHistory.ts'
import { NO_PROCESS, type ParsedOp } from './parseOps.ts'

export interface Expanded {
  readonly ops: readonly ParsedOp[]
  /** Whether the history names its processes. If it does not, each operation was assigned a separate process. */
  readonly hasProcesses: boolean
  /** Why the real-time order of operations is unknown; null if it is known. */
  readonly realTimeGap: string | null
}

/**
 * Fills in missing invocations and processes. Throws `BadHistory` if only some lines have a process, because such a
 * history is damaged rather than abbreviated.
 */
export function expand(ops: readonly ParsedOp[]): Expanded {
  const anonymous = ops.find(({ process }) => process === NO_PROCESS)
  const hasProcesses = anonymous === undefined
  if (!hasProcesses && ops.some(({ process }) => process !== NO_PROCESS))
    throw new BadHistory(anonymous.line, 'the operation has no :process, but others do; add one')
  if (ops.some(({ type }) => type === 'invoke'))
    return hasProcesses ? { ops, hasProcesses, realTimeGap: null } : assignProcesses(ops)
  const expanded = ops.flatMap((op, index): ParsedOp[] => {
    const completion = hasProcesses ? op : { ...op, process: String(index) }
    return [{ ...completion, type: 'invoke' }, completion]
  })
  return {
    ops: expanded,
    hasProcesses,
    realTimeGap: `line ${ops[0]!.line}: the history has no :invoke lines`,
  }
}

/** Matches each completion to the oldest pending invocation that describes an identical request. */
function assignProcesses(ops: readonly ParsedOp[]): Expanded {
  const pending = new Map<string, string[]>()
  let realTimeGap: string | null = null
  const assigned = ops.map((op, index): ParsedOp => {
    if (op.type === 'invoke') {
      const request = requestOf(op, op.value)
      if (!pending.has(request)) pending.set(request, [])
      pending.get(request)!.push(String(index))
      return { ...op, process: String(index) }
    }
    const request = findRequest(op, pending)
    const processes = pending.get(request)!
    if (processes.length === 1) pending.delete(request)
    else realTimeGap ??= `line ${op.line}: the completion has no :process and matches several invocations`
    return { ...op, process: processes.shift()! }
  })
  return { ops: assigned, hasProcesses: false, realTimeGap }
}

function findRequest(op: ParsedOp, pending: ReadonlyMap<string, unknown>): string {
  const { f, value, line } = op
  // A read's invocation lacks the result: its value is nil or [key nil].
  const inputs = f === 'read' ? [value, isList(value) ? [value[0] ?? null, null] : null, null] : [value]
  const request = inputs.map((input) => requestOf(op, input)).find((each) => pending.has(each))
  if (request !== undefined) return request
  if (value === null && pending.size === 1) return [...pending.keys()][0]!
  throw new BadHistory(line, 'the completion matches no pending invocation; add :process to every line')
}

function requestOf({ f, key }: ParsedOp, value: Value): string {
  return textOf([f, key, f === 'txn' && isList(value) ? value.map(withoutResult) : value])
}

function withoutResult(step: Value): Value {
  return isList(step) && /^:?r(?:ead)?$/i.test(String(step[0])) ? step.slice(0, 2) : step
}
