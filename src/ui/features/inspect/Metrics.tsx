// Shows the run's metrics up to the playhead.

import { metricText } from '../../../kit/metrics/metric.ts'
import { useLab } from '../../state/workspace.ts'
import { sortMetricsByRelevance } from '../panels/metricOrder.ts'

export function Metrics() {
  const { frame, scenario } = useLab()
  return (
    <dl className="metrics" aria-label="Consequences">
      {sortMetricsByRelevance(frame.metrics, scenario).map((metric) => (
        <div key={metric.title}>
          <dt>{metric.title}</dt>
          <dd className={metric.isBroken ? 'data broken' : 'data'}>{metricText(metric)}</dd>
        </div>
      ))}
    </dl>
  )
}
