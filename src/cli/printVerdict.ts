// Prints the verdict on a history: what was checked, the evidence with its line numbers, and any notes.

import type { HistoryOperation } from '../check/history.ts'
import { describeAnomaly, isIsolationLevel } from '../check/isolation/levels.ts'
import { renderCheckMessage } from '../check/messages.ts'
import type { ReadHistory } from '../check/read/readHistory.ts'
import type { Report } from '../check/report.ts'
import { textOf } from '../check/values.ts'
import type { Broken, LongestOrder } from '../check/verdict.ts'
import { pluralize } from '../kit/system/words.ts'
import { printLine } from './output.ts'

const MAX_ORDER_LINES = 10
const MAX_EVIDENCE_OPERATIONS = 40
const LABELS = { holds: 'holds', broken: 'BROKEN', undecided: 'not decided' } as const

type NameOf = (id: number) => string

export function printVerdict({ verdict, notes }: Report, read: ReadHistory): void {
  const { consistency, model, operations, keys, steps } = verdict
  const nameOf = operationNames(read)
  const [subject, unit] = isIsolationLevel(consistency)
    ? [consistency, 'transaction']
    : [`${consistency} (${model} model)`, 'operation']
  const size = `${pluralize(operations, unit)} on ${pluralize(keys, 'key')}, ${pluralize(steps, 'step')}`
  printLine(`${subject}: ${LABELS[verdict.verdict]} (${size})`)
  if (verdict.verdict === 'undecided') printLine(`  Reason: ${renderCheckMessage(verdict.why, nameOf)}.`)
  if (verdict.verdict === 'broken') printEvidence(verdict, read, nameOf)
  for (const note of notes) printLine(`  Note: ${renderCheckMessage(note, nameOf)}.`)
}

function printEvidence({ anomaly, evidence }: Broken, { history }: ReadHistory, nameOf: NameOf): void {
  const { claim, operations, context, isShortest, longest } = evidence
  if (anomaly !== undefined) printLine(`  Anomaly: ${describeAnomaly(anomaly)}`)
  printLine(`  ${renderCheckMessage(claim, nameOf)}${isShortest ? ' (minimal counterexample)' : ''}:`)
  for (const { id, reason } of operations.slice(0, MAX_EVIDENCE_OPERATIONS)) {
    printLine(`    ${nameOf(id)}: ${renderCheckMessage(reason, nameOf)}`)
    const values = valuesOf(history[id]!)
    if (values !== null && !reason.params.includes(textOf(history[id]!.output))) printLine(`      ${values}`)
  }
  const omitted = operations.length - MAX_EVIDENCE_OPERATIONS
  if (omitted > 0) printLine(`    (${omitted} more; --json lists them all)`)
  if (longest !== null && context.length > 0 && context.length <= MAX_EVIDENCE_OPERATIONS)
    printLine(`  No placement of these related operations fixes it: ${context.map(nameOf).join(', ')}`)
  if (longest !== null) printLongest(longest, nameOf)
}

function valuesOf({ f, outcome, input, output }: HistoryOperation): string | null {
  if (f === 'read' && outcome === 'ok') return `returned ${textOf(output)}`
  if (f !== 'txn') return null
  if (outcome === 'ok') return `committed ${textOf(output)}`
  return `${outcome === 'fail' ? 'aborted' : 'outcome unknown'}, invoked as ${textOf(input)}`
}

function printLongest({ placed, stuck, isLongest }: LongestOrder, nameOf: NameOf): void {
  if (placed.length > 0) printLine(`  Longest valid order${isLongest ? '' : ' found'}:`)
  const omitted = placed.length - MAX_ORDER_LINES
  if (omitted > 0) printLine(`    (${pluralize(omitted, 'earlier operation')} omitted)`)
  for (const { id, state } of placed.slice(-MAX_ORDER_LINES))
    printLine(`    ${nameOf(id)}, then the value is ${state}`)
  printLine(`  Cannot come ${placed.length > 0 ? 'next' : 'first'}:`)
  for (const { id, reason } of stuck) printLine(`    ${nameOf(id)}: ${renderCheckMessage(reason, nameOf)}`)
}

/**
 * Returns a function that names operations, such as "process 3 write x=1 (line 12)". Transactions are numbered, because
 * a file may list all its transactions on one line.
 */
export function operationNames({ history, lines, isKeyed, hasProcesses }: ReadHistory): NameOf {
  return (id) => {
    const { process, f, key, input } = history[id]!
    if (f === 'txn') return `T${id} (${hasProcesses ? `process ${process}, ` : ''}line ${lines[id]})`
    const argument = [isKeyed ? key : '', input === null ? '' : textOf(input)].filter(Boolean).join('=')
    return [hasProcesses ? `process ${process}` : '', f, argument, `(line ${lines[id]})`]
      .filter(Boolean)
      .join(' ')
  }
}
