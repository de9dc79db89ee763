// Charts of what clients observed over time: successes, failures and latency.

import type { Operation } from '../../../kit/engineTypes.ts'
import { percentile } from '../../../kit/metrics/metric.ts'
import type { TimeChart, TimeCharts, TimeLine } from '../../../kit/metrics/timeCharts.ts'
import { S } from '../../../kit/util/time.ts'

const POINTS = 120
/** Each point aggregates this many preceding intervals, because a single interval has too few requests. */
const WINDOW = 10

interface Point {
  readonly answered: number
  readonly failed: number
  /** The latencies of successful requests, plus the time that each pending request has waited so far. */
  readonly waitsUs: readonly number[]
}

export function clientCharts(history: readonly Operation[], untilUs: number): TimeCharts {
  const everyUs = Math.max(1, Math.ceil(untilUs / POINTS))
  const points = Array.from({ length: Math.floor(untilUs / everyUs) }, (_, i) =>
    pointAt(history, (i + 1) * everyUs, WINDOW * everyUs),
  )
  const line = (
    id: string,
    title: string,
    style: TimeLine['style'],
    value: (point: Point) => number | null,
  ): TimeLine => ({ id, title, style, values: points.map(value) })
  const perS = (count: number) => (count * S) / (WINDOW * everyUs)
  const answers: TimeChart = {
    id: 'answers',
    title: 'answered',
    unit: 'perS',
    lines: [
      line('ok', 'answered', 'strong', ({ answered }) => perS(answered)),
      line('failed', 'failed', 'down', ({ failed }) => perS(failed)),
    ],
    goal: null,
  }
  const wait: TimeChart = {
    id: 'wait',
    title: 'latency',
    unit: 'us',
    lines: [
      line('p50', 'p50', 'plain', ({ waitsUs }) => percentile(waitsUs, 0.5)),
      line('longest', 'max', 'strong', ({ waitsUs }) => percentile(waitsUs, 1)),
    ],
    goal: null,
  }
  return { everyUs, charts: history.length === 0 ? [] : [answers, wait] }
}

function pointAt(history: readonly Operation[], us: number, windowUs: number): Point {
  const waitsUs: number[] = []
  let answered = 0
  let failed = 0
  for (const { invokedUs, completedUs, outcome } of history) {
    if (invokedUs > us) break
    if (completedUs === null || completedUs > us) waitsUs.push(us - invokedUs)
    else if (completedUs > us - windowUs) {
      if (outcome === 'ok') {
        answered++
        waitsUs.push(completedUs - invokedUs)
      } else failed++
    }
  }
  return { answered, failed, waitsUs }
}
