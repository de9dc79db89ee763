// Collects request latencies from a long run, and estimates the error of statistics computed from them.

import type { TableRow, World } from '../../../../src/kit/index.ts'
import type { UsersMemory } from '../../model/users/users.ts'
import { memoryOf } from './bench.ts'

/**
 * The latencies of the first `count` requests, in the order in which the requests ended. `seen` is called after every
 * event.
 */
export function timesOf(world: World, count: number, seen: () => void = () => {}): readonly number[] {
  const times: number[] = []
  let before = 0
  while (times.length < count && world.step()) {
    const users = memoryOf<UsersMemory | null>(world, 'users')
    seen()
    if (users === null || users.inTime + users.failed === times.length) continue
    times.push(users.waitedUs - before)
    before = users.waitedUs
  }
  return times
}

// The number of batches for the batch means method. Long batches of a run are nearly independent, whereas individual
// requests are not.

const BATCHES = 20

/**
 * Computes `figure` over the whole run, with a tolerance of three standard errors estimated by the batch means method.
 */
export function batchEstimate(
  values: readonly number[],
  figure: (batch: readonly number[]) => number,
): Pick<TableRow, 'measured' | 'allowed'> {
  const size = Math.floor(values.length / BATCHES)
  // The first batch is dropped as warm-up, because it begins with empty queues.
  const figures = Array.from({ length: BATCHES - 1 }, (_, i) =>
    figure(values.slice((i + 1) * size, (i + 2) * size)),
  )
  const middle = mean(figures)
  const spread = figures.reduce((sum, one) => sum + (one - middle) * (one - middle), 0) / (figures.length - 1)
  return { measured: figure(values.slice(size)), allowed: 3 * Math.sqrt(spread / figures.length) }
}

export function mean(values: readonly number[]): number {
  return values.reduce((sum, one) => sum + one, 0) / values.length
}

export function quantile(values: readonly number[], share: number): number {
  return [...values].sort((a, b) => a - b)[Math.floor(share * values.length)]!
}
