// Main-thread client for Monte Carlo runs. It distributes the runs over one worker per core and collects the results.

import type { WorkerWire } from '../wire.ts'
import type { Future } from './futures.ts'
import type { OddsJob } from './odds.ts'

/**
 * The Monte Carlo runs assigned to one worker: run numbers `first`, `first + stride` and so on, up to but excluding
 * `count`.
 */
export interface OddsShare extends OddsJob {
  readonly first: number
  readonly stride: number
  readonly count: number
}

/**
 * Distributes `count` Monte Carlo runs over the workers. Calls `take` as results arrive, and `fail` if a worker dies.
 * Returns a function that terminates the workers immediately.
 */
export function runFuturesInWorkers(
  workers: readonly WorkerWire[],
  job: OddsJob,
  count: number,
  take: (futures: readonly Future[], isDone: boolean) => void,
  fail: (why: string) => void,
): () => void {
  let left = workers.length
  const stop = () => {
    left = 0
    for (const worker of workers) worker.end()
  }
  for (const [first, worker] of workers.entries()) {
    worker.addEventListener('message', ({ data }) => {
      if (data === null) left--
      take((data ?? []) as readonly Future[], left === 0)
      if (left === 0) stop()
    })
    worker.onEnd?.((why) => {
      if (left === 0) return
      stop()
      fail(why)
    })
    worker.postMessage({ ...job, first, stride: workers.length, count } satisfies OddsShare)
  }
  return stop
}
