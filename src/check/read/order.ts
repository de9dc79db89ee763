// Sorts the lines of a history. File order is used unless indexes or timestamps contradict it, as happens when the logs
// of several clients are concatenated or a table is sorted by another column.

import { BadHistory } from './badHistory.ts'
import { NO_PROCESS, type ParsedOp } from './parseOps.ts'

/** Sorts by index, then by time. Throws `BadHistory` if timestamps are out of order and some line has none. */
export function sortLines(ops: readonly ParsedOp[]): readonly ParsedOp[] {
  return inOrderOfTime(inOrderOfIndex(ops))
}

/**
 * Sorts by index only if all lines have distinct indexes. Duplicates mean per-client numbering, which gives no global
 * order.
 */
function inOrderOfIndex(ops: readonly ParsedOp[]): readonly ParsedOp[] {
  const isInOrder = ops.every(
    ({ index }, i) => i === 0 || index === null || index >= (ops[i - 1]!.index ?? index),
  )
  const numbers = new Set(ops.map(({ index }) => index))
  if (isInOrder || numbers.has(null) || numbers.size < ops.length) return ops
  return [...ops].sort((a, b) => (a.index ?? 0) - (b.index ?? 0))
}

function inOrderOfTime(ops: readonly ParsedOp[]): readonly ParsedOp[] {
  const back = firstOutOfTimeOrder(ops)
  if (back === null) return ops
  const timeless = ops.find(({ time }) => time === null)
  if (timeless !== undefined)
    throw new BadHistory(
      back.line,
      `timestamps are out of order, and line ${timeless.line} has no :time to sort by`,
    )
  const sorted = [...ops].sort((a, b) => (a.time! < b.time! ? -1 : a.time! > b.time! ? 1 : 0))
  return groupByTimestamp(sorted).flatMap(callsFirst)
}

function firstOutOfTimeOrder(ops: readonly ParsedOp[]): ParsedOp | null {
  let latest: ParsedOp['time'] = null
  for (const op of ops) {
    const { time } = op
    if (time === null) continue
    if (latest !== null && time < latest) return op
    latest = time
  }
  return null
}

function groupByTimestamp(sorted: readonly ParsedOp[]): ParsedOp[][] {
  const groups: ParsedOp[][] = []
  for (const op of sorted) {
    const group = groups.at(-1)
    if (group?.at(0)?.time === op.time) group.push(op)
    else groups.push([op])
  }
  return groups
}

/**
 * Orders lines with equal timestamps. Their true order is unknown, so invocations go before completions wherever each
 * process's own order allows it. This treats the operations as concurrent.
 */
function callsFirst(group: readonly ParsedOp[]): readonly ParsedOp[] {
  if (group.length < 2) return group
  if (group[0]!.process === NO_PROCESS)
    return [...group].sort((a, b) => Number(b.type === 'invoke') - Number(a.type === 'invoke'))
  const queues = new Map<string, ParsedOp[]>()
  for (const op of group) queues.set(op.process, [...(queues.get(op.process) ?? []), op])
  const calls: ParsedOp[][] = []
  const ends: ParsedOp[][] = []
  const line = (queue: ParsedOp[]) => (queue[0]?.type === 'invoke' ? calls : ends).push(queue)
  queues.forEach(line)
  const placed: ParsedOp[] = []
  for (let next = calls.shift() ?? ends.shift(); next !== undefined; next = calls.shift() ?? ends.shift()) {
    const op = next.shift()
    if (op === undefined) continue
    placed.push(op)
    line(next)
  }
  return placed
}
