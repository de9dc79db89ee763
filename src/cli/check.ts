// `netsplit check`: checks a history file against a consistency model or an isolation level.

import { type Consistency, firstProblem, usesProcessOrder, usesRealTime } from '../check/judge.ts'
import { renderCheckMessage } from '../check/messages.ts'
import { MODELS, type ModelName } from '../check/models/models.ts'
import { BadHistory } from '../check/read/badHistory.ts'
import { type ReadHistory, readHistory } from '../check/read/readHistory.ts'
import { buildReport, type Report } from '../check/report.ts'
import type { Verdict } from '../check/verdict.ts'
import { formatThousands } from '../kit/util/result.ts'
import { BadInput } from './badInput.ts'
import { HeapBudget } from './checkMemory.ts'
import { type CheckOptions, firstTimedOption, judgeOptions } from './checkOptions.ts'
import { textFrom } from './files.ts'
import { printLine } from './output.ts'
import { operationNames, printVerdict } from './printVerdict.ts'
import { type ProgressLine, progressLine } from './progress.ts'

const STATUS = { holds: 0, broken: 1, undecided: 3 } as const

export async function check(file: string, options: CheckOptions): Promise<number> {
  const asked = judgeOptions(options)
  const progress = progressLine()
  const heap = new HeapBudget(file)
  const read = await historyFrom(file, asked.model, options.keyed, progress, heap)
  const consistency = options.consistency === undefined ? defaultConsistency(read) : asked.consistency
  const problem = firstProblem(read.history, MODELS[asked.model], consistency)
  if (problem !== null) throw new BadInput(`${file}: line ${read.lines[problem.id]}: ${problem.sentence}`)
  checkOrderIsKnown(file, consistency, read)
  checkTimes(file, options, read)
  heap.checkHistory(read.history, consistency)
  const onStep = (steps: number) => progress.say(`checking: ${formatThousands(steps)} steps`)
  const report = buildReport(read, { ...asked, consistency, onStep })
  progress.end()
  if (options.json) printJson(file, report, read, consistency)
  else printVerdict(report, read)
  return STATUS[report.verdict.verdict]
}

/**
 * The consistency model to check by default. Single-step transactions are checked as plain operations, provided that
 * their real-time order is known.
 */
function defaultConsistency({ history, hasTransactions, realTimeGap }: ReadHistory): Consistency {
  const isTransactional = history.some(({ f }) => f === 'txn') || (hasTransactions && realTimeGap !== null)
  return isTransactional ? 'serializable' : 'linearizable'
}

/**
 * Throws if the consistency model needs an order that the file does not record. Guessing the order could produce either
 * verdict.
 */
function checkOrderIsKnown(file: string, consistency: Consistency, read: ReadHistory): void {
  const { realTimeGap, hasProcesses, hasTransactions } = read
  const alternative = hasProcesses && !hasTransactions ? 'sequential' : 'serializable'
  if (realTimeGap !== null && usesRealTime(consistency))
    throw new BadInput(
      `${file}: ${realTimeGap}, but ${consistency} needs to know when each operation started; record that, or use --consistency ${alternative}`,
    )
  if (!hasProcesses && usesProcessOrder(consistency))
    throw new BadInput(
      `${file}: ${consistency} needs the order within each process; add :process to every line`,
    )
}

/**
 * Reads the history file. Unless `isKeyed` is given, the kv model is treated as keyed, and for other models keys are
 * detected from the values.
 */
async function historyFrom(
  file: string,
  model: ModelName,
  isKeyed: boolean | undefined,
  progress: ProgressLine,
  heap: HeapBudget,
): Promise<ReadHistory> {
  const text = await textFrom(file, (bytes) => heap.reserveText(bytes))
  const onOps = (read: number) => progress.say(`reading: ${formatThousands(read)} lines`)
  try {
    return readHistory(text, isKeyed ?? (model === 'kv' ? true : null), onOps, (count) =>
      heap.checkOperations(count),
    )
  } catch (error) {
    if (error instanceof BadHistory) throw new BadInput(`${file}: ${error.message}`)
    throw error
  } finally {
    progress.end()
  }
}

/** Throws if a time bound is given but some operation has no timestamp. */
function checkTimes(file: string, options: CheckOptions, { history, lines }: ReadHistory): void {
  const option = firstTimedOption(options)
  const timeless = history.find(({ invokedUs }) => invokedUs === null)
  if (option !== null && timeless !== undefined)
    throw new BadInput(
      `${file}: line ${lines[timeless.id]}: the operation has no time, and ${option} needs one`,
    )
}

function printJson(file: string, report: Report, read: ReadHistory, consistency: Consistency): void {
  const { verdict, initialByKey, notes } = report
  const cited = verdict.verdict === 'broken' ? verdict.evidence.operations : []
  const result = {
    file,
    ...verdict,
    lines: linesOf(verdict, read),
    initial: Object.fromEntries(initialByKey),
    results: Object.fromEntries(cited.map(({ id }) => [id, read.history[id]!.output])),
    realTime: usesRealTime(consistency),
    notes: notes.map((note) => renderCheckMessage(note, operationNames(read))),
  }
  printLine(jsonOf(result))
}

/** The line number of each operation in the evidence, by operation id. */
function linesOf(verdict: Verdict, { lines }: ReadHistory): Readonly<Record<number, number>> {
  if (verdict.verdict !== 'broken') return {}
  const { operations, longest } = verdict.evidence
  const ids = [...operations, ...(longest?.placed ?? []), ...(longest?.stuck ?? [])].map(({ id }) => id)
  return Object.fromEntries(ids.map((id) => [id, lines[id]!]))
}

function jsonOf(value: unknown): string {
  return JSON.stringify(value, (_, item) => (typeof item === 'bigint' ? String(item) : item))
}
