// The store's metrics: balance, key movement, misses, query fan-out and latency.

import {
  answeredMetric,
  count,
  harm,
  latencyPercentile,
  type Metric,
  type Operation,
  type ResponseTimes,
  responseTimesOf,
  share,
} from '../../../src/kit/index.ts'
import { isDone } from '../../../src/kit/outcome/requests.ts'
import { totalOf } from '../observer/observer.ts'
import type { CacheMemory } from '../protocol/cache.ts'
import { listPartialWrites } from '../protocol/pairs.ts'
import { perSecond, recentCountOf } from '../protocol/rateCounter.ts'
import type { PictureView } from '../system.ts'
import { balanceMetrics, lossMetrics, spreadMetrics, transferMetrics } from './balanceMetrics.ts'
import { viewIn } from './picture.ts'
import { previousLayoutOf } from './ringPicture.ts'

/**
 * The time window for latency metrics. The window is short, so that a latency spike is visible while the spike lasts.
 */
const LATENCY_WINDOW_US = 500_000
const LATENCY_WINDOW_LABEL = 'last 500 ms'

export function metrics(view: PictureView): readonly Metric[] {
  return [writesAnswered(view), ...pairs(view), ...hits(view), ...placementMetrics(view)]
}

function pairs({ nodes, history }: PictureView): readonly Metric[] {
  return history.some(({ f }) => f === 'both')
    ? [harm('partial writes', listPartialWrites(nodes, history).length)]
    : []
}

/** The metrics are ordered by importance, because a narrow screen shows only the first few inline. */
function placementMetrics(all: PictureView): readonly Metric[] {
  const view = viewIn(all)
  if (view === null) return [...queries(all), ...latencies(all)]
  const change = { before: previousLayoutOf(all, view), now: view.now }
  return [
    ...balanceMetrics(all, change),
    ...queries(all),
    ...latencies(all),
    ...lossMetrics(all, view),
    ...transferMetrics(all, change),
    ...misses(all),
    ...spreadMetrics(view.now),
  ]
}

/** Counts only single-key and two-key writes, not queries. */
function writesAnswered({ history, nowUs }: PictureView): Metric {
  const writes = history.filter(({ f }) => f === 'write' || f === 'both')
  return answeredMetric('writes answered', responseTimesOf(writes, nowUs))
}

/** The overall and recent cache hit ratios, and the load on the database. */
function hits({ nodes, nowUs, truth }: PictureView): readonly Metric[] {
  if (nodes.every(({ process }) => process !== 'cache')) return []
  const caches = nodes.flatMap(({ process, memory }) =>
    process === 'cache' && memory !== null ? [memory] : [],
  )
  const sum = (of: (memory: CacheMemory) => number) => caches.reduce((total, memory) => total + of(memory), 0)
  const ratio = (found: number, of: number) => (of === 0 ? null : found / of)
  const database = nodes.find((node) => node.process === 'database')?.memory ?? null
  return [
    { ...share('hit ratio', ratio(totalOf(truth, 'hits'), totalOf(truth, 'reads'))), kind: 'hitRate' },
    share(
      'recent hit ratio',
      ratio(
        sum(({ hitPace }) => recentCountOf(hitPace, nowUs)),
        sum(({ readPace }) => recentCountOf(readPace, nowUs)),
      ),
    ),
    count('database load (req/s)', database === null ? null : perSecond(database.pace, nowUs)),
  ]
}

/**
 * Counts reads that returned "not found". These are all wrong, because every key that is read exists from the start.
 */
function misses({ nodes, history }: PictureView): readonly Metric[] {
  if (nodes.every(({ process }) => process !== 'store')) return []
  const missed = history.filter((one) => one.f === 'read' && isDone(one) && one.result === null)
  return [count('reads that found nothing', missed.length)]
}

function queries(view: PictureView): readonly Metric[] {
  const shards = view.nodes
    .filter((node) => node.process === 'client')
    .map(({ memory }) => memory?.shards ?? 0)
  const asked = Math.max(0, ...shards)
  if (asked === 0) return []
  return [
    count('shards per query', asked),
    latencyPercentile(
      `query p99, ${LATENCY_WINDOW_LABEL}`,
      0.99,
      recentAnswers(view, ({ f }) => f === 'query'),
    ),
  ]
}

function latencies(view: PictureView): readonly Metric[] {
  const answers = recentAnswers(view, () => true)
  return [
    latencyPercentile(`latency p50, ${LATENCY_WINDOW_LABEL}`, 0.5, answers),
    latencyPercentile(`latency p99, ${LATENCY_WINDOW_LABEL}`, 0.99, answers),
  ]
}

/** Response times of the matching operations that ended within the latency window or are still pending. */
function recentAnswers(
  { history, nowUs }: PictureView,
  isMeant: (operation: Operation) => boolean,
): ResponseTimes {
  const isLate = ({ completedUs }: Operation) =>
    completedUs === null || completedUs > nowUs - LATENCY_WINDOW_US
  return responseTimesOf(
    history.filter((operation) => isMeant(operation) && isLate(operation)),
    nowUs,
  )
}
