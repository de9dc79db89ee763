// Explains a backlog by the reasons under which it grew. The reason at any one moment may have added nothing to it.

import { OLD_JOB_US } from '../../../kit/account/words.ts'
import { milliseconds } from '../../../kit/system/words.ts'
import { groupBy } from '../../../kit/util/groupBy.ts'
import type { Finding, Series } from './findings.ts'

/** An action or a reason is blamed for a backlog if it accounts for this share of it. */
export const MIN_BACKLOG_SHARE = 1 / 3
const MAX_REASONS = 2
const MIN_GROWTH_SHARE = 0.2
/** A backlog that outlasts its peak by this long needs a reason for that too. */
const SLOW_DRAIN_US = 5_000_000
/** Checks that are further apart belong to different backlogs. */
const MAX_GAP_US = 1_500_000

/** Gives the reasons under which the backlog grew most, in time order, and why it then drained slowly. */
export function explainGrowth(findings: readonly Finding[]): string {
  const growth = measureGrowth(findings)
  const peak = findings.reduce((a, b) => (b.size! >= a.size! ? b : a))
  const main = rank(growth)
    .filter(([, size], i) => i === 0 || (i < MAX_REASONS && size >= MIN_GROWTH_SHARE * peak.size!))
    .map(([reason]) => reason)
  const later = findings.filter(({ seenUs }) => seenUs > peak.seenUs).map(({ mechanism }) => mechanism)
  const isSlow = findings.at(-1)!.seenUs - peak.seenUs >= SLOW_DRAIN_US
  const drain =
    isSlow && [...groupBy(later, (reason) => reason)].find(([, same]) => 2 * same.length > later.length)?.[0]
  const isPartOfAnother = (reason: string) => main.some((other) => other !== reason && other.includes(reason))
  const reasons = [...growth.keys()].filter((reason) => main.includes(reason) && !isPartOfAnother(reason))
  return [...reasons, ...(drain && !main.includes(drain) ? [`After the peak: ${drain}`] : [])].join('\n')
}

/** The main reason for the backlog in which jobs have just become too old. Undefined if it was not long for most of their wait. */
export function explainBuildup(series: Series | undefined, nowUs: number): string | undefined {
  const all = series?.between(0, nowUs) ?? []
  if (all.length === 0 || nowUs - all.at(-1)!.seenUs > OLD_JOB_US) return undefined
  const start = all.findLastIndex(({ seenUs }, i) => i === 0 || seenUs - all[i - 1]!.seenUs > MAX_GAP_US)
  const findings = all.slice(start)
  // A backlog that began late in a job's wait does not explain it.
  if (nowUs - findings[0]!.seenUs < OLD_JOB_US / 2) return undefined
  // A later reason counts from the size at which it began, although an earlier one may have reached a higher peak.
  const net = new Map<string | undefined, number>()
  for (const [i, { mechanism, size }] of findings.entries())
    net.set(mechanism, (net.get(mechanism) ?? 0) + size! - (findings[i - 1]?.size ?? 0))
  const minSize = MIN_BACKLOG_SHARE * findings.at(-1)!.size!
  const latest = findings.findLast(({ mechanism }) => net.get(mechanism)! >= minSize)
  const main = latest?.mechanism ?? rank(measureGrowth(findings))[0]?.[0]
  const endUs = findings.findLast(({ mechanism }) => mechanism === main)?.seenUs ?? nowUs
  // A reason that ended long before these jobs arrived no longer holds them up.
  const current = findings.at(-1)!.mechanism
  return main && current && nowUs - endUs > 2 * OLD_JOB_US
    ? `${current} The backlog had lasted since ${milliseconds(findings[0]!.seenUs)} ms.`
    : main
}

/** By reason, how much the backlog's peak rose. */
function measureGrowth(findings: readonly Finding[]): ReadonlyMap<string, number> {
  const growth = new Map<string, number>()
  let peak = 0
  for (const { mechanism = '', size = 0 } of findings) {
    growth.set(mechanism, (growth.get(mechanism) ?? 0) + Math.max(0, size - peak))
    peak = Math.max(peak, size)
  }
  return growth
}

function rank(growth: ReadonlyMap<string, number>): readonly (readonly [string, number])[] {
  return [...growth].sort((a, b) => b[1] - a[1])
}
