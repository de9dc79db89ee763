// Picks the harm that the summary is about, and the cases that make up its latest incident.

import { sum } from 'd3-array'
import { findCommonCase, type HarmGroup, isRequestHarm } from './harms.ts'

/** Caches and replicas return such reads in normal operation. */
const READ_HARMS = ['staleReads', 'conflictingReads']
/** Fewer cases after a fault are the tail of the incident before it, such as the requests in flight at a fix. */
const MIN_SHARE = 0.1
const RECENT_US = 1_000_000

/**
 * `topics` holds each topic's periods, most severe topic first. A backlog ranks last if it has drained or more requests
 * have failed, as do anomalous reads that began before any fault.
 */
export function findWorstTopic(
  topics: readonly (readonly HarmGroup[])[],
  faultRows: readonly number[],
): readonly HarmGroup[] | undefined {
  const failed = topics.find(([first]) => first!.topic.id === 'errors')?.[0]?.topic.count ?? 0
  const isMinor = ([first]: readonly HarmGroup[]) => {
    const { id, now, count } = first!.topic
    return now ? now.isOver || count < failed : READ_HARMS.includes(id) && first!.row < (faultRows[0] ?? -1)
  }
  return topics.find((each) => !isMinor(each)) ?? topics[0]
}

/** The cases since the latest fault that has a fair share of them, and the earlier ones that they continue. */
export function findIncident(
  periods: readonly HarmGroup[],
  faultRows: readonly number[],
): Pick<HarmGroup, 'topic' | 'cases'> {
  const { topic } = periods[0]!
  const startOf = (row: number) => periods.findIndex((each) => each.row >= row)
  const isEnough = (start: number) =>
    start >= 0 && sum(periods.slice(start), ({ count }) => count) >= MIN_SHARE * topic.count
  const start = faultRows.map(startOf).findLast(isEnough) ?? 0
  let cases = periods.slice(start).flatMap((each) => each.cases)
  const reason = findCommonCase(cases)?.reason?.text
  for (const earlier of periods.slice(0, start).reverse()) {
    const isSame = reason !== undefined && findCommonCase(earlier.cases)?.reason?.text === reason
    if (!isSame || cases[0]!.atUs - earlier.lastUs > RECENT_US) break
    cases = [...earlier.cases.filter((each) => each.reason?.text === reason), ...cases]
  }
  return { topic, cases }
}

/** True if cases keep coming, although requests are answered. */
export function isRecurring(periods: readonly HarmGroup[], nowUs: number): boolean {
  const { topic, atUs, lastUs } = periods.at(-1)!
  return !isRequestHarm(topic.id) && lastUs > atUs && nowUs - lastUs < RECENT_US
}
