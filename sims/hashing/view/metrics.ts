// What the store is measured by: balance and movement, misses, what queries ask, and how long answers take.

import {
  type Answers,
  answered,
  answersTo,
  count,
  harm,
  isDone,
  type Metric,
  type Operation,
  share,
  within,
} from '../../../src/kit/index.ts'
import { totalOf } from '../observer/observer.ts'
import type { CacheMemory } from '../protocol/cache.ts'
import { lately, perSecond } from '../protocol/pace.ts'
import { halfDone } from '../protocol/pairs.ts'
import type { PictureView } from '../system.ts'
import { balanceMetrics, lossMetrics, spreadMetrics, transferMetrics } from './balanceMetrics.ts'
import { viewIn } from './picture.ts'
import { beforeOf } from './ringPicture.ts'

/** Operations of the last so many µs: a hump should be seen while it lasts. */
const LATELY_US = 500_000
const LATELY = 'last 500 ms'

export function metrics(view: PictureView): readonly Metric[] {
  return [writesAnswered(view), ...pairs(view), ...hits(view), ...placementMetrics(view)]
}

function pairs({ nodes, history }: PictureView): readonly Metric[] {
  return history.some(({ f }) => f === 'both')
    ? [harm('partial writes', halfDone(nodes, history).length)]
    : []
}

/** What matters most first: on a narrow page the rest is told elsewhere. */
function placementMetrics(all: PictureView): readonly Metric[] {
  const view = viewIn(all)
  if (view === null) return [...queries(all), ...latencies(all)]
  const change = { before: beforeOf(all, view), now: view.now }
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

/** A query over many keys writes nothing. */
function writesAnswered({ history, nowUs }: PictureView): Metric {
  const writes = history.filter(({ f }) => f === 'write' || f === 'both')
  return answered('writes answered', answersTo(writes, nowUs))
}

/** What caches had, in all and lately, and what the database behind them is asked. */
function hits({ nodes, nowUs, truth }: PictureView): readonly Metric[] {
  if (nodes.every(({ process }) => process !== 'cache')) return []
  const caches = nodes.flatMap(({ process, memory }) =>
    process === 'cache' && memory !== null ? [memory] : [],
  )
  const sum = (of: (memory: CacheMemory) => number) => caches.reduce((total, memory) => total + of(memory), 0)
  const ratio = (found: number, of: number) => (of === 0 ? null : found / of)
  const database = nodes.find((node) => node.process === 'database')?.memory ?? null
  return [
    share('hit ratio', ratio(totalOf(truth, 'hits'), totalOf(truth, 'reads'))),
    share(
      'recent hit ratio',
      ratio(
        sum(({ hitPace }) => lately(hitPace, nowUs)),
        sum(({ readPace }) => lately(readPace, nowUs)),
      ),
    ),
    count('database load (req/s)', database === null ? null : perSecond(database.pace, nowUs)),
  ]
}

/** Reads that were told there is nothing, where everything that is read has been there from the start. */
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
    within(
      `query p99, ${LATELY}`,
      0.99,
      answeredLately(view, ({ f }) => f === 'query'),
    ),
  ]
}

function latencies(view: PictureView): readonly Metric[] {
  const answers = answeredLately(view, () => true)
  return [within(`latency p50, ${LATELY}`, 0.5, answers), within(`latency p99, ${LATELY}`, 0.99, answers)]
}

/** Of operations that ended lately, or still wait. */
function answeredLately(
  { history, nowUs }: PictureView,
  isMeant: (operation: Operation) => boolean,
): Answers {
  const isLate = ({ completedUs }: Operation) => completedUs === null || completedUs > nowUs - LATELY_US
  return answersTo(
    history.filter((operation) => isMeant(operation) && isLate(operation)),
    nowUs,
  )
}
