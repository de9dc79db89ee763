// Metrics of the lock: time with two holders, lost updates, lock wait times, and how long the lock goes unused after
// its holder crashes.

import {
  count,
  duration,
  harm,
  latencyPercentile,
  type Metric,
  type ResponseTimes,
} from '../../../src/kit/index.ts'
import { type Truth, totalDurationUs } from '../observer/truth.ts'
import { outcome } from '../outcome.ts'
import type { PictureView } from '../system.ts'

export function metrics(view: PictureView): readonly Metric[] {
  const { truth, nowUs } = view
  const { overlap, idle, refused } = truth
  const waits = waitsIn(truth, nowUs)
  return [
    { ...count('double holders', overlap.count), insteadOf: 'stale reads' },
    {
      ...harm('updates lost', outcome(view).lostWrites!.count),
      kind: 'lostWrites',
      insteadOf: 'acknowledged writes lost',
    },
    totalDurationMetric('time with double holders', overlap.count, overlap, nowUs),
    count('stale requests rejected', refused),
    { ...latencyPercentile('lock wait p50', 0.5, waits), insteadOf: 'slowest write' },
    latencyPercentile('lock wait p99', 0.99, waits),
    totalDurationMetric('lock unused after a holder’s crash', idle.deaths, idle, nowUs),
  ]
}

/**
 * Reports the total duration of a condition that has occurred `times` times. The last occurrence may still be in
 * progress.
 */
function totalDurationMetric(
  title: string,
  times: number,
  stretch: Truth['overlap' | 'idle'],
  nowUs: number,
): Metric {
  const metric = duration(title, times === 0 ? null : totalDurationUs(stretch, nowUs))
  return stretch.sinceUs < 0 ? metric : { ...metric, isSoFar: true }
}

/**
 * Returns the lock wait times, including those of workers that are still waiting. A worker that crashed while waiting
 * is not counted.
 */
function waitsIn({ waits, open }: Truth, nowUs: number): ResponseTimes {
  const asking = open.filter(({ kind }) => kind === 'asks').map(({ fromUs }) => nowUs - fromUs)
  const inOrder = (times: readonly number[]) => [...times].sort((a, b) => a - b)
  return { tookUs: inOrder(waits), waitingUs: inOrder(asking), failedUs: [] }
}
