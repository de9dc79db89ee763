// Metrics up to the playhead: the metrics common to all systems, combined with the current system's own metrics.

import type { Operation } from '../../../kit/engineTypes.ts'
import { count, duration, harm, type Metric } from '../../../kit/metrics/metric.ts'
import {
  answeredMetric,
  errorRate,
  latencyPercentile,
  longestWait,
  maxLatency,
  responseTimesOf,
} from '../../../kit/metrics/responses.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { type LeaderPeriod, leaderlessUs } from '../timeline/leaderPeriods.ts'

export interface MetricsInput {
  readonly history: readonly Operation[]
  readonly wrong: ReturnType<Sim['wrong']>
  /** Leadership intervals; null if the system never has a leader. */
  readonly reigns: readonly LeaderPeriod[] | null
  /** The number of messages caused by client operations. */
  readonly caused: number
  readonly nowUs: number
}

/**
 * Merges the general metrics with the system's own metrics. A system metric replaces the general metric named by
 * `insteadOf` or, by default, the general metric with the same title.
 */
export function metricsOf(general: readonly Metric[], own: readonly Metric[]): readonly Metric[] {
  const titles = general.map(({ title }) => title)
  const titleReplaced = ({ insteadOf, title }: Metric) => insteadOf ?? title
  return [
    ...general.map((metric) => own.find((one) => titleReplaced(one) === metric.title) ?? metric),
    ...own.filter((one) => !titles.includes(titleReplaced(one))),
  ]
}

export function generalMetrics(
  { leadership, isAnswer }: Pick<Sim, 'leadership' | 'isAnswer'>,
  { history, wrong, reigns, caused, nowUs }: MetricsInput,
): readonly Metric[] {
  const reads = history.filter(({ f }) => f === 'read')
  const writes = responseTimesOf(
    history.filter(({ f }) => f !== 'read'),
    nowUs,
    isAnswer,
  )
  const broken = Object.keys(wrong).map((id) => history[Number(id)])
  const stale = broken.filter((operation) => operation?.f === 'read').length
  return [
    ...(leadership === undefined || reigns === null
      ? []
      : [duration(leadership.without, leaderlessUs(reigns, 0, nowUs))]),
    answeredMetric('writes answered', writes),
    harm('stale reads', stale, reads.filter(({ outcome }) => outcome === 'ok').length),
    { ...harm('acknowledged writes lost', broken.length - stale), kind: 'lostWrites' },
    maxLatency('slowest write', writes),
    count('messages per operation', history.length === 0 ? null : caused / history.length),
  ]
}

/**
 * Returns the error rate, longest wait and p99 latency over all operations. They are listed last, because
 * system-specific metrics matter more on a narrow page.
 */
export function serviceMetrics(
  { isAnswer }: Pick<Sim, 'isAnswer'>,
  { history, nowUs }: Pick<MetricsInput, 'history' | 'nowUs'>,
  own: readonly Metric[],
): readonly Metric[] {
  const all = responseTimesOf(history, nowUs, isAnswer)
  const hasP99 = own.some(({ kind }) => kind === 'p99')
  const general = [
    errorRate(all),
    longestWait(all),
    ...(hasP99 ? [] : [latencyPercentile('latency p99', 0.99, all)]),
  ]
  return general.filter(({ title }) => !own.some((metric) => metric.title === title))
}
