// Sorts the incidents behind the outcome into topics, and counts them by period.

import { greatest, group, max, sum } from 'd3-array'
import { type DescribeCount, type Incident, qualifyCount } from '../../../kit/outcome/findings.ts'
import type { Assessment, HarmRecord } from '../../../kit/outcome/measure.ts'
import { HARM_TITLES } from '../../../kit/outcome/text.ts'
import { pluralize } from '../../../kit/system/words.ts'
import type { Moment, Summary } from './picture.ts'

/** One kind of harm. Requests that wait past their timeout are one topic, whether or not they have been answered. */
export interface Topic {
  readonly id: string
  readonly title: string
  readonly count: number
  readonly cases: readonly Case[]
  readonly explanation: string | null
  readonly describe: DescribeCount
  readonly now: Summary['now']
}

/** An incident that stands for `count` cases. */
export type Case = Incident & { readonly count: number; readonly explanation?: string | null }

/** The cases of one topic in one period. `row` and `atUs` date the first. */
export interface HarmGroup extends Moment {
  readonly topic: Topic
  readonly count: number
  /** In time order. */
  readonly cases: readonly Case[]
  readonly first: Case
  readonly lastUs: number
}

const REQUEST_HARMS: Readonly<Record<string, Pick<Topic, 'title' | 'describe'>>> = {
  errors: { title: 'failed requests', describe: (n) => `${pluralize(n, 'request')} failed` },
  slow: { title: 'late requests', describe: (n) => `${pluralize(n, 'request')} delayed past the timeout` },
  stalls: { title: 'stalls', describe: (n) => `${pluralize(n, 'stall')} of over 1 s` },
}

export function isRequestHarm(topic: string): boolean {
  return topic in REQUEST_HARMS
}

/** Lists the topics, most severe first. */
export function listTopics({ records, details, outcome }: Assessment): Topic[] {
  const groups = group(records, ({ kind }) => (kind === 'overdue' ? 'slow' : kind))
  return [...groups].map(([id, same]) => {
    const { incidents, describe } = same[0]!
    const own = REQUEST_HARMS[id]
    const detail = details.find((each) => each.id === id)
    return {
      id,
      title: detail?.harm?.title ?? detail?.title ?? HARM_TITLES[id]!,
      count: sum(same, (each) => each.incidents.count),
      cases: same.flatMap(listCases),
      explanation: incidents.explanation,
      describe,
      now: detail?.harm?.now ?? null,
      ...(own && { title: own.title, describe: qualifyCount(own.describe, incidents) }),
      // A write that timed out may have taken effect.
      ...(id === 'errors' &&
        outcome.unknown && { describe: (n: number) => `${pluralize(n, 'request')} failed or timed out` }),
    }
  })
}

function listCases({ incidents: { count, first, events } }: HarmRecord): Case[] {
  return events?.map((each) => ({ count: each.streak?.count ?? 1, ...each })) ?? [{ ...first!, count }]
}

export function groupByPeriod(
  topic: Topic,
  periods: readonly { readonly firstRow: number; readonly atUs: number }[],
  rowAt: (us: number) => number,
): HarmGroup[] {
  const periodOf = ({ row, dueUs }: Case) =>
    periods.findLastIndex(({ firstRow, atUs }) => (dueUs === undefined ? firstRow <= row : atUs <= dueUs))
  return [...group(topic.cases, periodOf).values()]
    .map((unsorted) => {
      const cases = unsorted.sort((a, b) => dateOf(a) - dateOf(b))
      const first = cases[0]!
      const lastUs = max(cases, (each) => each.streak?.lastUs ?? dateOf(each))!
      return {
        topic,
        cases,
        first,
        count: sum(cases, ({ count }) => count),
        lastUs,
        ...momentOf(first, rowAt),
      }
    })
    .sort((a, b) => a.row - b.row)
}

export function momentOf(each: Case, rowAt: (us: number) => number): Moment {
  const atUs = dateOf(each)
  return { row: each.dueUs === undefined ? each.row : rowAt(atUs), atUs }
}

/** The real number behind these cases, or undefined unless they are those of a sample. */
export function estimateCases(cases: readonly Case[]): number | undefined {
  return cases[0]?.weight === undefined ? undefined : sum(cases, ({ count, weight }) => count * weight!)
}

/** The first of the cases that share the most common recorded reason, if any has one. */
export function findCommonCase(cases: readonly Case[]): Case | undefined {
  const byReason = group(
    cases.filter(({ reason }) => reason),
    ({ reason }) => reason!.text,
  )
  return greatest(byReason.values(), (same) => sum(same, ({ count }) => count))?.[0]
}

/** A wait counts as a harm once it has exceeded its limit. */
export function dateOf({ atUs, dueUs }: Incident): number {
  return dueUs === undefined ? atUs : dueUs + 1
}
