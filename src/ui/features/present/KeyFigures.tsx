// The strip below the stage in the audience window: the worst client-visible failure so far, a few key metrics, and the
// time.

import { type Metric, metricText, P99_TITLE } from '../../../kit/metrics/metric.ts'
import { formatSimTime } from '../../base/format.ts'
import { useLab } from '../../state/workspace.ts'
import { findWorstHarm } from '../lesson/harm.ts'
import { ResultMark } from '../panels/Result.tsx'

/**
 * The kinds of metric to show, each as a list of title patterns in order of preference. One metric of each kind is
 * shown, if the system measures it.
 */
const KINDS = [[P99_TITLE], [/^errors /, /^error/], [/writes lost/, /\blost\b/], [/^hit ratio/]]

function chooseMetrics(metrics: readonly Metric[]): Metric[] {
  return KINDS.flatMap((titles) => {
    const found = titles.flatMap((pattern) => metrics.filter(({ title }) => pattern.test(title)))
    return found.find(({ isBroken }) => isBroken) ?? found[0] ?? []
  })
}

export function KeyFigures() {
  const state = useLab()
  const harm = findWorstHarm(state)
  return (
    <section className="audience-figures" aria-label="Consequences">
      {harm !== null && (
        <p className="result" data-good={false}>
          <ResultMark isGood={false} />
          <b>{harm}</b>
        </p>
      )}
      {chooseMetrics(state.frame.metrics).map((metric) => (
        <p key={metric.title}>
          {metric.title} <b className={metric.isBroken ? 'data broken' : 'data'}>{metricText(metric)}</b>
        </p>
      ))}
      <p>
        time <b className="data">{formatSimTime(state.frame.atUs)}</b>
      </p>
    </section>
  )
}
