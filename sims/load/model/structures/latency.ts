// A latency histogram in which each bucket is one seventh wider than the previous one. Counts are cumulative over time,
// so the percentiles for any interval can be computed by subtracting two small snapshots.

import { firstWhere } from '../../../../src/kit/index.ts'

const FIRST_US = 100
const BUCKET_GROWTH = 8 / 7
const BUCKET_COUNT = 110

/** The upper bound of each bucket in µs, up to four minutes. */
const bounds: readonly number[] = boundsOf()

function boundsOf(): number[] {
  const list = [FIRST_US]
  while (list.length < BUCKET_COUNT) list.push(list.at(-1)! * BUCKET_GROWTH)
  return list.map(Math.floor)
}

export function noLatencies(): number[] {
  return new Array(BUCKET_COUNT).fill(0)
}

export function latencyBucketOf(us: number): number {
  return firstWhere(BUCKET_COUNT - 1, (i) => bounds[i]! >= us)
}

/** Returns the latency at quantile `share`, with a relative error of at most 1/7, or null if the histogram is empty. */
export function percentileUs(counts: ArrayLike<number>, share: number): number | null {
  let all = 0
  for (let i = 0; i < counts.length; i++) all += counts[i]!
  if (all === 0) return null
  let left = share * all
  for (let i = 0; i < counts.length; i++) {
    const count = counts[i]!
    if (count > 0 && left <= count) {
      const from = i === 0 ? 0 : bounds[i - 1]!
      return Math.floor(from + ((bounds[i]! - from) * left) / count)
    }
    left -= count
  }
  return bounds[BUCKET_COUNT - 1]!
}
