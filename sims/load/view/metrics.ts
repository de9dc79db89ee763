// Metrics for the load system. Rates and latencies cover the last second, and all other metrics cover the run so far.

import { count, duration, harm, type Incidents, type Metric, share } from '../../../src/kit/index.ts'
import { longestWait } from '../../../src/kit/metrics/responses.ts'
import { boxBetween, gaugeOffsetsOf, gauges, usersBetween } from '../measure/gauges.ts'
import { oldestPendingUs } from '../measure/ledger/traffic.ts'
import { outcome } from '../measure/outcome.ts'
import { percentileUs } from '../model/structures/latency.ts'
import type { PictureView } from '../system.ts'

export function metrics(view: PictureView): readonly Metric[] {
  return [...recentMetrics(view), ...runMetrics(view)]
}

/**
 * Computes the metrics for the last second from the gauges. These metrics replace the generic ones, which would be
 * based on a history that holds only a sample of requests.
 */
function recentMetrics(view: PictureView): readonly Metric[] {
  const now = gauges(view.nodes, view.nowUs)
  const { values: before = now.map(() => 0), overUs = Math.max(1, view.nowUs) } = view.lately ?? {}
  const { users, boxes } = gaugeOffsetsOf(view.nodes)
  const all = users.map(({ at }) => usersBetween(before, now, at))
  const sum = (of: (one: (typeof all)[number]) => number) => all.reduce((total, one) => total + of(one), 0)
  const latencies = all[0]?.latencies.map((_, i) => sum((one) => one.latencies[i]!)) ?? []
  const perS = (field: 'inTime' | 'failed') => Math.round(sum((one) => one[field]) / (overUs / 1_000_000))
  const waiting = boxes.map(({ at }) => boxBetween(before, now, at).waiting)
  return [
    { ...count('goodput (req/s)', perS('inTime')), insteadOf: 'writes answered' },
    { ...count('errors (req/s)', perS('failed')), kind: 'errors', insteadOf: 'stale reads' },
    {
      ...duration('p99 latency', percentileUs(latencies, 0.99)),
      kind: 'p99',
      insteadOf: 'acknowledged writes lost',
    },
    { ...duration('p50 latency', percentileUs(latencies, 0.5)), insteadOf: 'slowest write' },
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
  return incidents === undefined ? [] : [harm(title, incidents.count)]
}
