// Metrics for the load system. Rates and latencies cover the last second, and all other metrics cover the run so far.

import { count, duration, harm, type Incidents, type Metric, share } from '../../../src/kit/index.ts'
import { longestWait } from '../../../src/kit/metrics/responses.ts'
import { S } from '../../../src/kit/util/time.ts'
import { gaugeOffsetsOf, gauges } from '../measure/gauges.ts'
import { oldestPendingUs } from '../measure/ledger/traffic.ts'
import { outcome } from '../measure/outcome.ts'
import type { PictureView } from '../system.ts'
import { pointOf } from './charts.ts'

export function metrics(view: PictureView): readonly Metric[] {
  const all = [...recentMetrics(view), ...runMetrics(view)]
  if (view.truth.samplePeriods.length === 0) return all
  return all.map((metric) => (metric.estimate === undefined ? { ...metric, isEstimate: true } : metric))
}

/**
 * Computes the metrics for the last second from the gauges. These metrics replace the generic ones, which would be
 * based on a history that holds only a sample of requests.
 */
function recentMetrics(view: PictureView): readonly Metric[] {
  const now = gauges(view.nodes, view.nowUs)
  const { values: before = now.map(() => 0), overUs = Math.max(1, view.nowUs) } = view.lately ?? {}
  const { inTime, failed, p50, p99, waiting } = pointOf(
    before,
    now,
    overUs / S,
    gaugeOffsetsOf(view.nodes),
    view.nodes,
  )
  return [
    { ...count('goodput (req/s)', Math.round(inTime)), insteadOf: 'writes answered' },
    { ...count('errors (req/s)', Math.round(failed)), kind: 'errors', insteadOf: 'stale reads' },
    {
      ...duration('p99 latency', p99),
      kind: 'p99',
      insteadOf: 'acknowledged writes lost',
    },
    { ...duration('p50 latency', p50), insteadOf: 'slowest write' },
    { ...count('longest queue', Math.max(0, ...waiting)), insteadOf: 'messages per operation' },
  ]
}

function runMetrics(view: PictureView): readonly Metric[] {
  const { traffic, lostWrites, duplicateWrites, staleReads } = outcome(view)
  const { succeeded, errors, pending } = traffic!
  const finished = succeeded + errors.count
  const oldestUs = oldestPendingUs(view.truth.ledger.tally)
  return [
    count('requests so far', finished + pending),
    { ...share('error rate', finished === 0 ? null : errors.count / finished), kind: 'errors' },
    longestWait({ tookUs: [], failedUs: [], waitingUs: oldestUs === null ? [] : [view.nowUs - oldestUs] }),
    ...ifMeasured('writes lost', lostWrites).map((lost): Metric => ({ ...lost, kind: 'lostWrites' })),
    ...ifMeasured('duplicate writes', duplicateWrites),
    ...ifMeasured('stale cache reads', staleReads),
  ]
}

function ifMeasured(title: string, incidents: Incidents | undefined): readonly Metric[] {
  if (incidents === undefined) return []
  const { count, estimate } = incidents
  return [{ ...harm(title, count), ...(estimate !== undefined && { estimate }) }]
}
