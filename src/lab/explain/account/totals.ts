// The totals of a run for the table of reruns, the choice of its columns, and what the table says about each action.

import { sum } from 'd3-array'
import type { World } from '../../../engine/world.ts'
import { assessOutcome } from '../../../kit/outcome/measure.ts'
import { findLongestOutage } from '../../../kit/outcome/outages.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { dateOf, isRequestHarm, listTopics } from './harms.ts'
import {
  type Account,
  type ActionAccount,
  type Causes,
  type Column,
  type Consequence,
  type RerunRow,
  type RerunTable,
  type Totals,
  VIOLATION,
} from './picture.ts'

const OUTAGE: Column = { topic: 'outageMs', title: 'longest outage' }
const LATENCY: Column = { topic: 'p50Ms', title: 'p50 latency' }
const MAIN_COLUMNS = 2
/** A setting costs something if a total is this many times as high. */
export const MIN_COST_RATIO = 1.2

export interface Measured {
  readonly totals: Totals
  /** Without the harm before the first fault, such as a slow first election. */
  readonly sinceFault: Totals
  /** The harms that occurred, most severe first. */
  readonly harms: readonly Column[]
}

export function measureTotals(sim: Sim, world: World, firstFaultUs: number): Measured {
  const assessment = assessOutcome(sim, world)
  const { outageMs, p50Ms, estimates = {} } = assessment.outcome
  const cases = world.violations.map(({ row, atUs }) => ({ row, atUs, count: 1 }))
  const violations = { id: VIOLATION, title: 'violations', count: cases.length, cases }
  const topics = [violations, ...listTopics(assessment)].filter(({ count }) => count > 0)
  return {
    totals: {
      ...Object.fromEntries(topics.map(({ id, count }) => [id, count])),
      outageMs: outageMs ?? 0,
      p50Ms,
    },
    sinceFault: {
      ...Object.fromEntries(
        topics.map(({ id, cases }) => [
          id,
          sum(cases, (each) => (dateOf(each) >= firstFaultUs ? each.count : 0)),
        ]),
      ),
      outageMs: findLongestOutage(assessment.outages, firstFaultUs)?.durationMs ?? 0,
    },
    harms: topics.map(({ id, title }) => ({
      topic: id,
      title: id in estimates ? `${title} in the sample` : title,
    })),
  }
}

/** Shows the worst harms and the outage, and a total that a changed setting makes worse. `runs` starts with this run. */
export function chooseColumns(runs: readonly Measured[], rows: readonly RerunRow[]): Column[] {
  const own = runs[0]!.totals
  const harms = [...new Map(runs.flatMap((each) => each.harms).map((each) => [each.topic, each])).values()]
  const [worst = [], ...others] = harms.map((each) => [each])
  const isData = ([each]: readonly Column[]) => !isRequestHarm(each!.topic)
  const outage = runs.some(({ totals }) => totals.outageMs) ? [OUTAGE] : []
  const all = [worst, others.filter(isData), outage, others.filter((each) => !isData(each)), LATENCY].flat(2)
  const shown = all.slice(0, MAIN_COLUMNS)
  const changed = rows.find(({ change }) => 'settings' in change)?.totals
  const isCost = ({ topic }: Column) => (changed?.[topic] ?? 0) > MIN_COST_RATIO * (own[topic] ?? 0)
  const extra = shown.some(isCost) ? undefined : all.find(isCost)
  return extra ? [...shown, extra] : shown
}

/** Adds the table to an account, with each action's own row and the changes that lower each harm. */
export function withReruns(account: Account, reruns: RerunTable): Account {
  const addCauses = (line: Consequence) =>
    line.tone === 'harm' ? { ...line, causes: listCauses(reruns, line.topic) } : line
  return {
    ...account,
    actions: account.actions.map((action) => ({
      ...action,
      consequences: action.consequences.map(addCauses),
      ...findControl(reruns, action),
    })),
    ...(account.otherHarms && { otherHarms: account.otherHarms.map(addCauses) }),
    reruns,
  }
}

function listCauses({ totals, rows }: RerunTable, topic: string): Causes {
  const changes = rows
    .filter((row) => row.totals !== null && (row.totals[topic] ?? 0) < totals[topic]!)
    .map(({ change }) => change)
  const removals = changes.flatMap((change) => ('without' in change ? [change.without] : []))
  const singles = removals.filter(({ length }) => length === 1)
  const rules = changes.flatMap((change) => ('restoring' in change ? change.restoring : []))
  const settings = changes.flatMap((change) => ('settings' in change ? Object.keys(change.settings) : []))
  return {
    // Redundant faults show only in the rerun without any.
    actions: (singles.length > 0 ? singles : removals).flat(),
    ...(rules.length > 0 && { rules }),
    ...(settings.length > 0 && { settings }),
  }
}

function findControl(
  { untilUs, columns, totals, rows }: RerunTable,
  { id }: ActionAccount,
): Pick<ActionAccount, 'control'> {
  const without = rows.find(({ change }) => 'without' in change && change.without.join() === id)?.totals
  if (!without) return {}
  const compare = (column: Column) => ({
    ...column,
    count: totals[column.topic] ?? 0,
    without: without[column.topic] ?? 0,
  })
  return { control: { untilUs, totals: columns.map(compare) } }
}
