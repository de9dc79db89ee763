// The page's end of the futures: hands them out to one worker for each core and gathers what comes back.

import type { WorkerWire } from '../wire.ts'
import type { Future } from './futures.ts'
import type { OddsJob } from './odds.ts'

/** Every `stride`th future from `first` on, below `count`. */
export interface OddsShare extends OddsJob {
  readonly first: number
  readonly stride: number
  readonly count: number
}

/**
 * Hands the futures to all workers; gives them as they come, or says why there will be no more. Stopping ends the workers
 * at once.
 */
export function askOdds(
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
