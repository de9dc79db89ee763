// Measures one side of a comparison from its first fault onward, so that start-up and earlier traffic do not skew it.

import type { World } from '../../../engine/world.ts'
import { count, duration, type Metric, percentile, share } from '../../../kit/metrics/metric.ts'
import { type Assessment, assessOutcome, type MeasuredOutcome } from '../../../kit/outcome/measure.ts'
import { DATA_HARMS } from '../../../kit/outcome/outcome.ts'
import { errorFraction, groupByStatus, requestStatus } from '../../../kit/outcome/requests.ts'
import { detailMetrics, harmTitle } from '../../../kit/outcome/text.ts'
import type { ComparisonRules } from '../../../kit/sandbox/sandbox.ts'
import { storyOf } from '../../../kit/story/story.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import type { Playhead } from '../../run/timeline/seek.ts'
import type { Timeline } from '../../run/timeline/timeline.ts'

export interface Figure extends Metric {
  readonly id: string
  /** True if any amount harms clients. */
  readonly isHarm?: boolean
}

export function measureFigures(
  sim: Sim,
  rules: ComparisonRules,
  timeline: Timeline,
  fromUs: number,
  playhead: Playhead,
): Figure[] {
  const { trace } = timeline
  const start = timeline.at(trace.rowAt(fromUs - 1), Math.max(0, fromUs - 1), 'firstFault')
  const end = timeline.at(playhead.row, playhead.us)
  const [before, after] = [assessOutcome(sim, start), assessOutcome(sim, end)]
  const latencies = rules.latenciesBetween?.(start.truth, end.truth)
  const countNotes = (note: string) =>
    storyOf(end, trace, playhead.us).count(note, ({ row, atUs }) => atUs >= fromUs && row <= playhead.row)
  return [
    ...measureHarms(before, after, sim.outcome?.(end).lossUnit),
    ...(rules.counters ?? []).map(({ note, title }) => ({ id: note, ...count(title, countNotes(note)) })),
    ...measureDetails(before, after, rules),
    ...Object.entries(rules.measure?.(start, end) ?? {}).map(([id, metric]) => ({ id, ...metric })),
    ...(latencies ? subtractTraffic(before, after, latencies) : measureHistory(sim, end, fromUs)),
    measureOutage(after, fromUs),
  ]
}

function measureHarms(before: MeasuredOutcome, after: MeasuredOutcome, lossUnit?: string): Figure[] {
  return DATA_HARMS.flatMap((id) => {
    const total = after.outcome[id]
    const title = id === 'lostWrites' && lossUnit ? `${lossUnit}s with lost updates` : harmTitle(after, id)
    if (total === null) return []
    const metric = count(title, increase(before.outcome[id], total))
    return { id, isHarm: true, ...metric, ...estimateIncrease(before, after, id) }
  })
}

function estimateIncrease(
  before: MeasuredOutcome,
  after: MeasuredOutcome,
  id: string,
): Pick<Metric, 'estimate'> {
  const estimate = after.outcome.estimates?.[id]
  if (estimate === undefined) return {}
  const { estimates, details } = before.outcome
  const counted = DATA_HARMS.find((kind) => kind === id)
  return {
    estimate: increase(
      estimates?.[id] ?? (counted ? before.outcome[counted] : details[id]) ?? null,
      estimate,
    ),
  }
}

function measureDetails(
  before: MeasuredOutcome,
  after: MeasuredOutcome,
  { levels = [] }: ComparisonRules,
): Figure[] {
  const details = after.details.filter(({ value }) => value !== null)
  return detailMetrics({ ...after, details }).map((metric, i) => {
    const { id, value, harm } = details[i]!
    if (metric.unit !== 'count' || levels.includes(id)) return { id, ...metric }
    return {
      id,
      isHarm: harm !== undefined,
      ...metric,
      amount: increase(before.outcome.details[id] ?? null, value!),
      ...estimateIncrease(before, after, id),
    }
  })
}

function measureHistory(sim: Sim, world: World, fromUs: number): Figure[] {
  const recent = world.history.filter(
    ({ completedUs, abandonedUs }) => (completedUs ?? abandonedUs ?? Infinity) > fromUs,
  )
  // A request that a fault delayed can end in a valid refusal, such as a register that was already set.
  const listAnswersUs = (f?: string) =>
    recent.flatMap((each) =>
      (f ?? each.f) === each.f && requestStatus(each, sim.isAnswer) === 'answered'
        ? each.completedUs! - each.invokedUs
        : [],
    )
  const answersUs = listAnswersUs()
  const latencies = { p50Us: percentile(answersUs, 0.5), p99Us: percentile(answersUs, 0.99) }
  return [
    ...serviceFigures(
      answersUs.length,
      groupByStatus(recent, sim.isAnswer).failed.length,
      latencies,
      sim.isAnswer ? 'successes and declines' : 'successes',
    ),
    ...['read', 'write'].map((f) => latencyOfKind(f, percentile(listAnswersUs(f), 0.5))),
  ]
}

type Latencies = ReturnType<NonNullable<ComparisonRules['latenciesBetween']>>

function subtractTraffic(
  { outcome: before }: MeasuredOutcome,
  { outcome: after }: MeasuredOutcome,
  latencies: Latencies,
): Figure[] {
  return [
    ...serviceFigures(after.succeeded - before.succeeded, after.failed - before.failed, latencies),
    latencyOfKind('write', latencies.writeP50Us),
  ]
}

function serviceFigures(
  succeeded: number,
  failed: number,
  { p50Us, p99Us }: Pick<Latencies, 'p50Us' | 'p99Us'>,
  noun = 'successes',
): Figure[] {
  return [
    {
      id: 'errorRate',
      isHarm: true,
      ...share('error rate', errorFraction(succeeded, failed)),
      none: 'no request finished',
    },
    { id: 'p50Ms', ...duration(`p50 of ${noun}`, p50Us), none: 'no successes' },
    { id: 'p99Ms', ...duration(`p99 of ${noun}`, p99Us), none: 'no successes' },
  ]
}

/** A setting that affects only reads or only writes can leave the median of all requests unchanged. */
function latencyOfKind(kind: string, us: number | null): Figure {
  const metric = duration(`p50 of successful ${kind}s`, us)
  return { id: `${kind}P50Ms`, ...metric, none: 'no successes' }
}

/** An outage that had begun by `fromUs` counts only from then. */
function measureOutage({ outages }: Assessment, fromUs: number): Figure {
  const lengthsUs = outages.map(({ atMs, durationMs }) =>
    Math.round(durationMs * 1000 - Math.max(0, fromUs - atMs * 1000)),
  )
  return { id: 'outageMs', ...duration('longest outage', Math.max(0, ...lengthsUs)) }
}

/** A cumulative count can decrease, as when a write that seemed lost reappears, so the result is clamped to 0. */
function increase(before: number | null, after: number): number {
  return Math.max(0, after - (before ?? 0))
}
