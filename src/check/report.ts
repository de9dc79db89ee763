// Checks a history that was read from a file, and states what the verdict assumes or leaves out.

import type { History, HistoryOperation } from './history.ts'
import { anomalyNamed, isIsolationLevel } from './isolation/levels.ts'
import { stepsOf } from './isolation/steps.ts'
import { type JudgeOptions, judge, usesRealTime } from './judge.ts'
import { type CheckMessage, checkMessage } from './messages.ts'
import { MODELS, type ModelName } from './models/models.ts'
import { findImpossibleRead, findInitialReads, type InitialReads } from './provenance.ts'
import type { ReadHistory } from './read/readHistory.ts'
import { GUARANTEES } from './sessions.ts'
import { isList, textOf, type Value } from './values.ts'
import type { Verdict } from './verdict.ts'

export interface ReportOptions extends JudgeOptions {
  readonly model: ModelName
}

export interface Report {
  readonly verdict: Verdict
  /** Initial values, as declared by the history or inferred from its reads. */
  readonly initialByKey: ReadonlyMap<string, Value>
  readonly notes: readonly CheckMessage[]
}

/**
 * Checks the history and builds the report. Initial values come from the options if given, or else from the history's
 * declarations, or else from its first reads.
 */
export function buildReport(read: ReadHistory, options: ReportOptions): Report {
  const isInferred = options.initial === undefined && read.initialByKey.size === 0
  const initialReads = findInitialReads(isInferred ? read.history : [])
  const initialByKey = new Map(options.initial === undefined ? read.initialByKey : [])
  for (const [key, { output }] of initialReads.accepted) initialByKey.set(key, output)
  const { initial = MODELS[options.model].initial } = options
  const initialOf = (key: string): Value => initialByKey.get(key) ?? initial
  const history = options.model === 'append' ? replaceNilLists(read.history, initialOf) : read.history
  const checked = requireSuccess(judge(history, { ...options, initialByKey }), history)
  const { verdict, notes } = diagnose(checked, history, initialOf)
  if (verdict.verdict === 'holds') notes.push(...describeLimits(history, options))
  notes.push(...describeInitialValues(initialReads, verdict))
  if (read.wasSorted) notes.push(checkMessage('wasSorted'))
  if (read.leftOut > 0) notes.push(checkMessage('wereSkipped', read.leftOut))
  return { verdict, initialByKey, notes }
}

/** Converts nil list reads to empty lists. Elle and Maelstrom return nil for a list that has no elements yet. */
function replaceNilLists(history: History, initialOf: (key: string) => Value): History {
  return history.map((operation) => {
    const { f, key, outcome, output } = operation
    const isNil = f === 'read' && outcome === 'ok' && output === null && isList(initialOf(key))
    return isNil ? { ...operation, output: [] } : operation
  })
}

/**
 * Returns `undecided` if no operation succeeded. A system that was down for the whole test violates nothing, but should
 * not pass.
 */
function requireSuccess(verdict: Verdict, history: History): Verdict {
  if (history.some(({ outcome }) => outcome === 'ok')) return verdict
  const { consistency, model, operations, keys, steps, figures } = verdict
  const failed = history.filter(({ outcome }) => outcome === 'fail').length
  const why = checkMessage('nothingSucceeded', failed, history.length - failed)
  return { consistency, model, operations, keys, steps, figures, verdict: 'undecided', key: null, why }
}

/**
 * Checks whether the evidence shows an aborted read or a read from the future, and labels the verdict accordingly. This
 * is a separate step because the non-transactional checkers ignore failed writes, and so cannot cite those writes as
 * evidence.
 */
function diagnose(
  verdict: Verdict,
  history: History,
  initialOf: (key: string) => Value,
): { verdict: Verdict; notes: CheckMessage[] } {
  if (verdict.verdict !== 'broken' || verdict.anomaly !== undefined) return { verdict, notes: [] }
  const suspects = verdict.evidence.operations.map(({ id }) => history[id]!)
  const found = findImpossibleRead(history, suspects, initialOf)
  if (found === null || (!found.isAborted && verdict.consistency !== 'linearizable'))
    return { verdict, notes: [] }
  return {
    verdict: { ...verdict, anomaly: anomalyNamed(found.isAborted ? 'G1a' : 'G1c-realtime') },
    notes: [
      checkMessage(found.isAborted ? 'sawFailedWrite' : 'sawLaterWrite', found.read.id, found.write.id),
    ],
  }
}

function describeLimits(history: History, { consistency }: ReportOptions): CheckMessage[] {
  const notes: CheckMessage[] = []
  if (!usesRealTime(consistency))
    notes.push(
      checkMessage('ignoresRealTime', isIsolationLevel(consistency) ? 'strict-serializable' : 'linearizable'),
    )
  if (GUARANTEES.some((name) => name === consistency))
    notes.push(
      checkMessage(consistency === 'writes-follow-reads' ? 'ignoresOwnWrites' : 'ignoresOtherGuarantees'),
    )
  if (!history.some(observesState)) notes.push(checkMessage('nothingRead'))
  if (
    consistency === 'read-uncommitted' &&
    history.some((each) => stepsOf(each).some(({ f }) => f === 'write'))
  )
    notes.push(checkMessage('hidesDirtyWrites'))
  return notes
}

function observesState(operation: HistoryOperation): boolean {
  const { f, outcome, output } = operation
  if (outcome !== 'ok') return false
  if (f === 'txn') return stepsOf(operation).some((step) => step.f === 'read')
  return f === 'append' ? output !== null : f !== 'write' && f !== 'delete'
}

function describeInitialValues({ accepted, rejected }: InitialReads, verdict: Verdict): CheckMessage[] {
  const notes: CheckMessage[] = []
  const [first] = accepted.values()
  if (first !== undefined) notes.push(checkMessage('initialInferred', textOf(first.output), first.id))
  if (accepted.size > 1) notes.push(checkMessage('initialsInferred', accepted.size))
  if (verdict.verdict !== 'broken') return notes
  const cited = new Set(verdict.evidence.operations.map(({ id }) => id))
  const read = rejected.find(({ id, key }) => key === verdict.key || cited.has(id))
  if (read !== undefined) notes.push(checkMessage('initialRejected', textOf(read.output)))
  return notes
}
