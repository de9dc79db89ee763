// Consequences as numbers, up to the playhead: those that every system has, and those of the one on show.

import type { Operation } from '../../../kit/engineTypes.ts'
import { count, duration, harm, type Metric, P99_TITLE } from '../../../kit/metrics/metric.ts'
import {
  answered,
  answersTo,
  errorRate,
  longestWait,
  slowest,
  within,
} from '../../../kit/metrics/responses.ts'
import type { Sim } from '../../../kit/system/sim.ts'
import { leaderlessUs, type Reign } from '../timeline/reigns.ts'

/** What a run has come to. */
export interface Outcome {
  readonly history: readonly Operation[]
  readonly wrong: ReturnType<Sim['wrong']>
  /** null where nobody ever leads. */
  readonly reigns: readonly Reign[] | null
  /** Messages that operations caused. */
  readonly caused: number
  readonly nowUs: number
}

/** One of the system's own takes the place of a general one with its title, or with the title that it names. */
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
  { history, wrong, reigns, caused, nowUs }: Outcome,
): readonly Metric[] {
  const reads = history.filter(({ f }) => f === 'read')
  const writes = answersTo(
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
    answered('writes answered', writes),
    harm('stale reads', stale, reads.filter(({ outcome }) => outcome === 'ok').length),
    harm('acknowledged writes lost', broken.length - stale),
    slowest('slowest write', writes),
    count('messages per operation', history.length === 0 ? null : caused / history.length),
  ]
}

/** Of all operations. They come last: on a narrow page what the system is about matters more. */
export function serviceMetrics(
  { isAnswer }: Pick<Sim, 'isAnswer'>,
  { history, nowUs }: Pick<Outcome, 'history' | 'nowUs'>,
  own: readonly Metric[],
): readonly Metric[] {
  const all = answersTo(history, nowUs, isAnswer)
  const hasP99 = own.some(({ title }) => P99_TITLE.test(title))
  const general = [errorRate(all), longestWait(all), ...(hasP99 ? [] : [within('latency p99', 0.99, all)])]
  return general.filter(({ title }) => !own.some((metric) => metric.title === title))
}
