// How long requests take in a long run, and how far the figure that comes of it may be off.

import type { TableRow, World } from '../../../src/kit/index.ts'
import type { UsersMemory } from '../protocol/components/users.ts'
import { memoryOf } from './bench.ts'

/** How long so many requests took, in the order in which they ended. `seen` is called after every event. */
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

// Batch means: long stretches of a run hardly depend on each other, single requests do.

const BATCHES = 20

/** The figure of the whole run, and from how it spreads over its stretches how far it may be off. */
export function batched(
  values: readonly number[],
  figure: (batch: readonly number[]) => number,
): Pick<TableRow, 'measured' | 'allowed'> {
  const size = Math.floor(values.length / BATCHES)
  // The first stretch begins with empty queues.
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

/** The value that this share of them does not exceed. */
export function quantile(values: readonly number[], share: number): number {
  return [...values].sort((a, b) => a - b)[Math.floor(share * values.length)]!
}
