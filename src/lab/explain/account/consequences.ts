// Summarizes the findings that an action caused in a few lines of text.

import { firstWhere } from '../../../engine/firstWhere.ts'
import { listNodes } from '../../../kit/account/reachability.ts'
import { pluralize } from '../../../kit/system/words.ts'
import { formatThousands } from '../../../kit/util/result.ts'
import { type Finding, type RequestHarm, requestHarmOf, type Series } from './findings.ts'
import { describeFate, findMechanism } from './mechanism.ts'
import type { Consequence } from './picture.ts'

const MAX_CONSEQUENCES = 5
/** The maximum number of lines about harms, which leaves room for lines about the system's response. */
const MAX_HARMS = 3
/** At most this many findings are scanned to collect the subjects of a line. */
const MAX_SUBJECTS = 50

/** Lines are listed up to `lastRow`, but their counts include only events up to `playheadRow`. */
export interface Horizon {
  readonly playheadRow: number
  readonly lastRow: number
  readonly lastUs: number
}

interface Ranked {
  readonly line: Consequence
  /** Lower is more important. */
  readonly rank: number
}

export function listConsequences(effects: ReadonlyMap<string, Series>, horizon: Horizon): readonly Ranked[] {
  const visible = [...effects.values()].filter(({ items: [first] }) => first && isVisible(first, horizon))
  const requests = visible.filter(({ items }) => requestHarmOf(items[0]!) !== null)
  const others = visible.filter((series) => !requests.includes(series))
  return [
    ...others.flatMap((series) => describeTopic(series, horizon)),
    ...describeRequests(requests, horizon),
    ...describeFate(requests, horizon),
  ]
}

/** The most important lines, in time order. */
export function selectLines(ranked: readonly Ranked[]): readonly Consequence[] {
  const sorted = [...ranked]
    .sort((a, b) => a.rank - b.rank || a.line.row - b.line.row)
    .map(({ line }) => line)
  const harms = sorted.filter(({ tone }) => tone === 'harm' || tone === 'stuck')
  const others = sorted.filter((line) => !harms.includes(line))
  return [
    ...harms.slice(0, MAX_HARMS),
    ...others.slice(0, MAX_CONSEQUENCES - MAX_HARMS),
    ...harms.slice(MAX_HARMS),
    ...others.slice(MAX_CONSEQUENCES - MAX_HARMS),
  ]
    .slice(0, MAX_CONSEQUENCES)
    .sort((a, b) => a.row - b.row || Number(a.isState ?? false) - Number(b.isState ?? false))
}

function isVisible({ row, seenUs }: Finding, { lastRow, lastUs }: Horizon): boolean {
  return row <= lastRow && seenUs <= lastUs
}

function lengthAtRow({ items }: Series, row: number): number {
  return firstWhere(items.length, (i) => items[i]!.row > row)
}

function describeTopic(series: Series, horizon: Horizon): readonly Ranked[] {
  const first = series.items[0]!
  const { topic, tone, text, explanation } = first
  const length = lengthAtRow(series, Math.max(first.row, horizon.playheadRow))
  const last = series.items[length - 1]!
  const start = { tone, topic, row: first.row, atUs: first.atUs, ...(first.isCondition && { isState: true }) }
  if (first.counted !== undefined) {
    const count = series.total(length)
    const sum = count === 1 && text !== '' ? text : last.counted!(count)
    return [
      { rank: 0, line: { ...start, text: sum, ...until(first, last), ...(explanation && { explanation }) } },
    ]
  }
  const rank = tone === 'stuck' ? 1 : first.isMinor ? 4 : 3
  if (first.subject === undefined)
    return [{ rank, line: { ...start, text } }, ...describeRepeats(series, horizon)]
  const seen = new Set<string | undefined>()
  const named = series.items
    .slice(0, Math.min(length, MAX_SUBJECTS))
    .filter((each) => each.text === text && !seen.has(each.subject) && seen.add(each.subject))
  const subjects = listNodes(named.map(({ subject }) => subject!).sort(byName))
  return [{ rank, line: { ...start, text: `${subjects} ${text}`, ...until(first, named.at(-1)!) } }]
}

function describeRepeats(series: Series, horizon: Horizon): readonly Ranked[] {
  const second = series.items[1]
  if (second?.repeats === undefined || !isVisible(second, horizon)) return []
  const { topic, tone, row, atUs } = second
  const length = lengthAtRow(series, Math.max(row, horizon.playheadRow))
  const text = (series.items[length - 1]!.repeats ?? second.repeats)(length - 1)
  return [
    {
      rank: second.isMinor ? 6 : second.isRepeatImportant ? 3 : 5,
      line: { text, tone, topic, row, atUs, ...until(second, series.items[length - 1]!) },
    },
  ]
}

/**
 * Merges all request harms into one line, which escalates as the playhead advances: no replies, then late requests,
 * then failed requests.
 */
function describeRequests(all: readonly Series[], { playheadRow }: Horizon): readonly Ranked[] {
  if (all.length === 0) return []
  const first = all.map(({ items }) => items[0]!).reduce((a, b) => (b.row < a.row ? b : a))
  const row = Math.max(first.row, playheadRow)
  const ofKind = (kind: RequestHarm) => all.filter(({ items }) => requestHarmOf(items[0]!) === kind)
  const [errors, slow] = [ofKind('errors'), ofKind('slow')]
  const countOf = (list: readonly Series[]) =>
    list.reduce((sum, series) => sum + series.total(lengthAtRow(series, row)), 0)
  const failed = countOf(errors)
  const late = countOf(slow) - countFailedLate(errors, slow, row)
  const last = [...errors, ...slow]
    .flatMap((series) => series.items[lengthAtRow(series, row) - 1] ?? [])
    .reduce((a, b) => (b.row > a.row ? b : a), first)
  const topic = failed > 0 ? 'errors' : late > 0 ? 'slow' : 'stalls'
  const text = describeCounts(failed, late)
  const details = { ...until(first, last), ...findMechanism(all, row) }
  return [{ rank: 0, line: { text, tone: 'harm', topic, row: first.row, atUs: first.atUs, ...details } }]
}

/** Counts the requests that were late and then failed, so that they can be reported as failed only. */
function countFailedLate(errors: readonly Series[], slow: readonly Series[], row: number): number {
  const waitsOf = (list: readonly Series[]) =>
    list
      .flatMap((series) => (series.items[0]!.wait ? series.items.slice(0, lengthAtRow(series, row)) : []))
      .map(({ wait }) => wait)
  const late = new Set(waitsOf(slow))
  return late.size === 0 ? 0 : waitsOf(errors).filter((wait) => late.has(wait)).length
}

function describeCounts(failed: number, late: number): string {
  if (failed === 0 && late === 0) return 'No client got a reply for over 1 s'
  if (failed === 0) return `${pluralize(late, 'request')} waited past the client timeout`
  const also = late === 0 ? '' : ` and ${formatThousands(late)} more waited past the client timeout`
  return `${pluralize(failed, 'request')} failed${also}`
}

function until(first: Finding, { row, atUs }: Finding): Pick<Consequence, 'until'> {
  return row === first.row ? {} : { until: { row, atUs } }
}

/** Orders node names naturally: n2 before n10. */
function byName(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1)
}
