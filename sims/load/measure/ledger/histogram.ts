// A latency histogram with 32 buckets per doubling, so a percentile is within 1.6% of the exact value.

const BUCKETS = 32

export function addLatency(counts: number[], us: number): void {
  let bucket = 0
  let scaled = us
  for (; scaled >= 2 * BUCKETS; scaled /= 2) bucket += BUCKETS
  bucket += Math.floor(scaled)
  while (counts.length <= bucket) counts.push(0)
  counts[bucket]!++
}

/** The nearest-rank percentile, or null if the histogram is empty. */
export function latencyAtUs(counts: readonly number[], share: number): number | null {
  let rank = Math.ceil(share * counts.reduce((sum, count) => sum + count, 0))
  if (rank === 0) return null
  for (const [bucket, count] of counts.entries()) {
    rank -= count
    if (rank <= 0) return midpointUs(bucket)
  }
  return null
}

function midpointUs(bucket: number): number {
  let [widthUs, scaled] = [1, bucket]
  for (; scaled >= 2 * BUCKETS; scaled -= BUCKETS) widthUs *= 2
  return Math.floor((scaled + 0.5) * widthUs)
}
