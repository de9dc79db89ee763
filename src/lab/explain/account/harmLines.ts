// Summarizes client-visible failures as lines whose counts add up to the totals in the run's outcome. A request that
// was late and then failed counts only as failed. Failures that the outcome no longer counts get a line of their own.

import type { Undoing } from '../../../kit/account/words.ts'
import { countCause, summarizeCauses } from '../../../kit/outcome/causes.ts'
import { pluralize } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { type Horizon, isVisible, placeOf, until } from './consequences.ts'
import {
  type Finding,
  type FindingLog,
  isViolation,
  type RequestHarm,
  requestHarmOf,
  type Series,
  sumCounts,
  VIOLATION,
  type Wait,
} from './findings.ts'
import type { Consequence } from './picture.ts'

export interface HarmLine {
  readonly line: Consequence
  /** The findings that this line counts, in time order. */
  readonly findings: readonly Finding[]
  /** The same findings, followed by those that lie between the playhead and the horizon. */
  readonly visible: readonly Finding[]
}

/** Counts a run's client-visible failures up to the playhead. */
export class HarmTally {
  readonly horizon: Horizon
  /** The worst harm of each request so far. */
  private readonly worst = new Map<Wait, RequestHarm>()
  private readonly retracted: ReadonlyMap<Finding, number>
  /** The system's wording by topic. Null unless it applies to every retraction so far. */
  private readonly undoings = new Map<string, Undoing | null>()
  /** For each row at which requests failed, the store of each one that has written data anyway. */
  private readonly applied = new Map<number, readonly string[]>()

  constructor(log: FindingLog, horizon: Horizon) {
    this.horizon = horizon
    this.retracted = countRetracted(log, horizon.playheadRow)
    for (const { topic, row, undoing } of [...log.replacements.items, ...log.retractions.items])
      if (row <= horizon.playheadRow && this.undoings.get(auditedTopicOf({ topic })) !== null)
        this.undoings.set(auditedTopicOf({ topic }), undoing ?? null)
    for (const { row, failedRow, store } of log.appliedFailures.items)
      if (row <= horizon.playheadRow)
        this.applied.set(failedRow, [...(this.applied.get(failedRow) ?? []), store])
    for (const kind of ['stalls', 'slow', 'errors'] as const)
      for (const [topic, { items }] of log.topics)
        if (requestHarmOf({ topic }) === kind)
          for (const each of items)
            if (each.wait && hasHappened(each, horizon)) this.worst.set(each.wait, kind)
  }

  /** Returns the harms within the horizon. Each request is listed only with its worst harm so far. */
  listVisible(effects: ReadonlyMap<string, Series>): readonly Finding[] {
    const isSuperseded = (each: Finding) =>
      each.wait !== undefined &&
      hasHappened(each, this.horizon) &&
      this.worst.get(each.wait) !== requestHarmOf(each)
    return [...effects.values()]
      .filter(({ items }) => items[0]?.tone === 'harm')
      .flatMap(({ items }) => items.filter((each) => isVisible(each, this.horizon) && !isSuperseded(each)))
  }

  /** Returns one line for each kind of harm among these findings. */
  list(harms: readonly Finding[]): readonly HarmLine[] {
    const later = this.listByKind(harms.filter(({ isAfterRecovery }) => isAfterRecovery))
    return [
      ...this.listByKind(harms.filter(({ isAfterRecovery }) => !isAfterRecovery)),
      ...later.map((harm) => ({ ...harm, line: describeLater(harm.line) })),
    ]
  }

  private listByKind(harms: readonly Finding[]): readonly HarmLine[] {
    const isUndone = (each: Finding) =>
      !this.undoings.get(auditedTopicOf(each)) && each.count <= (this.retracted.get(each) ?? 0)
    return [harms.filter((each) => !isUndone(each)), harms.filter(isUndone)]
      .flatMap((some) => [...groupByKind(some)].map(([kind, visible]) => this.summarize(kind, visible)))
      .filter(({ line }) => line.topic !== 'slow' || line.count! > 0)
  }

  private summarize(kind: string, visible: readonly Finding[]): HarmLine {
    const topic = isViolation({ topic: kind }) ? VIOLATION : kind
    const { horizon } = this
    const findings = visible.filter((each) => each.row === visible[0]!.row || hasHappened(each, horizon))
    const [first, last] = [findings[0]!, findings.at(-1)!].map((each) =>
      hasHappened(each, horizon) ? { ...each, row: Math.min(each.row, horizon.playheadRow) } : each,
    )
    const explanation = findings[0]!.explanation
      ? summarizeCauses(
          findings.flatMap((each) => each.explanation ?? []).reduce(countCause, {}),
          sumCounts(findings),
        )
      : kind === 'errors' && this.describeApplied(findings)
    const place = { ...placeOf(first!), ...(topic !== VIOLATION && until(first!, last!)) }
    // A job's age passes its limit between events, so there is no event to ask about.
    const state = first!.backlog !== undefined && { isState: true }
    const words = { ...state, ...this.describe(topic, findings), ...(explanation && { explanation }) }
    return { line: { tone: 'harm', topic, ...words, ...place }, findings, visible }
  }

  private describeApplied(failures: readonly Finding[]): string | null {
    // Several requests can fail in one event.
    const isApplied = ({ row }: Finding, i: number) =>
      this.applied.has(row) && failures[i - this.applied.get(row)!.length]?.row !== row
    const count = failures.filter(isApplied).length
    if (count === 0) return null
    const subject = failures.length === 1 ? 'It' : `${formatThousands(count)} of them`
    const stores = [...new Set(failures.flatMap(({ row }) => this.applied.get(row) ?? []))]
      .sort()
      .join(' or ')
    return `${subject} wrote data anyway, to ${stores}: an error or a timeout does not undo a write that was accepted.`
  }

  private describe(kind: string, findings: readonly Finding[]): Pick<Consequence, 'text' | 'count'> {
    if (kind === 'stalls') return { text: `${pluralize(findings.length, 'request')} waited at least 1 s` }
    const total = sumCounts(findings)
    const temporary = findings.reduce((sum, each) => sum + (this.retracted.get(each) ?? 0), 0)
    const text = describeTotal(kind, findings, total)
    if (temporary === 0) return { text, count: total }
    const count = total - temporary
    // A late request that then failed is counted as failed.
    if (kind === 'slow') return { text: describeTotal(kind, findings, count), count }
    const undoing = this.undoings.get(kind)
    if (undoing) return { text: `${text}; ${undoing(temporary, total)}`, count }
    if (count === 0) return { text: `${text}, but only temporarily`, count }
    return {
      text: `${describeTotal(kind, findings, count, true)}, and ${formatThousands(temporary)} more only temporarily`,
      count,
    }
  }
}

/** A wait that becomes too long between two events is logged at the later one, but counts from its due time. */
function hasHappened({ row, dueUs }: Finding, { playheadRow, playheadUs }: Horizon): boolean {
  return row <= playheadRow || (dueUs !== undefined && dueUs < playheadUs)
}

function groupByKind(harms: readonly Finding[]): Map<string, Finding[]> {
  const kinds = new Map<string, Finding[]>()
  for (const harm of [...harms].sort(byRow)) {
    const kind = isViolation(harm) ? harm.topic : harm.topic.split(' ')[0]!
    if (!kinds.has(kind)) kinds.set(kind, [])
    kinds.get(kind)!.push(harm)
  }
  return kinds
}

function describeLater(line: Consequence): Consequence {
  const explanation = 'The fault may only have shifted the timing of later requests.'
  return { ...line, text: `${line.text}, after the fault had ended`, explanation }
}

function describeTotal(kind: string, findings: readonly Finding[], count: number, isPart = false): string {
  const { text } = findings[0]!
  if (kind === 'errors')
    return (
      describeErrors(count, sumCounts(findings.filter(({ isUnknown }) => isUnknown))) +
      describeFlows(findings)
    )
  if (kind === 'slow') return `${pluralize(count, 'request')} waited past the client timeout`
  if (kind === VIOLATION) return `Guarantee violated: ${text}`
  return count === 1 && text !== '' && !isPart ? text : findings.at(-1)!.counted!(count)
}

/** Says which flows the failed requests belong to, and which had none of these failures. */
function describeFlows(findings: readonly Finding[]): string {
  const names = findings.at(-1)!.flow?.among ?? []
  if (names.length < 2) return ''
  const counts = names.map((name) => ({
    name,
    count: sumCounts(findings.filter(({ flow }) => flow?.name === name)),
  }))
  const hurt = counts.filter(({ count }) => count > 0)
  const spared = counts.filter(({ count }) => count === 0).map(({ name }) => name)
  const where =
    hurt.length === 1
      ? ` in ${hurt[0]!.name}`
      : `: ${hurt.map(({ name, count }) => `${formatThousands(count)} in ${name}`).join(', ')}`
  return spared.length === 0 ? where : `${where}, and none in ${spared.join(' or ')}`
}

function describeErrors(total: number, unknown: number): string {
  const failed = `${pluralize(total - unknown, 'request')} failed`
  if (unknown === 0) return failed
  const subject =
    unknown === total ? pluralize(total, 'request') : `${failed} and ${formatThousands(unknown)} more`
  return `${subject} ended with an unknown outcome`
}

/**
 * Returns, for each finding, how many of its occurrences have been retracted by `row` because the outcome no longer
 * counts them. Unless the system names them, the latest occurrences are retracted first.
 */
function countRetracted(log: FindingLog, row: number): ReadonlyMap<Finding, number> {
  const retracted = new Map<Finding, number>()
  const owners = new Map<string, ReadonlyMap<number, Finding>>()
  for (const retraction of [...log.replacements.items, ...log.retractions.items].filter(
    (each) => each.row <= row,
  )) {
    const { topic: own, undoneRows } = retraction
    if (log.topics.get(own)?.items[0]?.jobs) {
      if (!owners.has(own)) owners.set(own, indexByJob(log.topics.get(own)!))
      for (const finding of undoneRows.flatMap((each) => owners.get(own)!.get(each) ?? []))
        retracted.set(finding, (retracted.get(finding) ?? 0) + 1)
      continue
    }
    const earlier = [...log.topics]
      .filter(([topic]) => [topic, auditedTopicOf({ topic })].includes(retraction.topic))
      .flatMap(([, series]) => series.between(0, retraction.seenUs))
      .sort(byRow)
    const open = earlier.filter((each) => each.count > (retracted.get(each) ?? 0))
    const named = undoneRows.flatMap((undoneRow) => {
      const at = open.findLastIndex((each) => each.row === undoneRow)
      return at < 0 ? [] : open.splice(at, 1)
    })
    let left = retraction.count
    for (const finding of [...earlier, ...named].reverse()) {
      const before = retracted.get(finding) ?? 0
      const taken = Math.min(left, finding.count - before)
      retracted.set(finding, before + taken)
      left -= taken
      if (left === 0) break
    }
  }
  return retracted
}

/** Maps the row of each job's arrival to the finding that counted the job. */
function indexByJob({ items }: Series): ReadonlyMap<number, Finding> {
  return new Map(items.flatMap((finding) => finding.jobs!.map(({ row }) => [row, finding] as const)))
}

/** The audit retracts harms to data by kind, whatever their mechanism. */
function auditedTopicOf({ topic }: Pick<Finding, 'topic'>): string {
  return requestHarmOf({ topic }) === null ? topic.split(' ')[0]! : topic
}

function byRow(a: Finding, b: Finding): number {
  return a.row - b.row
}
