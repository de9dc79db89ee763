// Detects a worker that is stuck in a user's code. The interpreter's own limit misses time spent inside built-ins.

import { codePulse } from '../kit/code/pulse.ts'
import type { Wire } from '../lab/tools/wire.ts'

const BUSY = 'running code'
const IDLE = 'left code'
/** Ordinary code makes this many calls in about 20 ms. */
const CALLS_PER_REPORT = 200
const TICK_MS = 500
/** Ticks are counted instead of elapsed time, so that a suspended laptop does not look like a stuck worker. */
const MAX_SILENT_TICKS = 10

/** Runs in the worker. */
export function reportCodeProgress(wire: Wire): void {
  let calls = 0
  const leave = () => {
    calls = 0
    wire.postMessage(IDLE)
  }
  codePulse.enter = () => {
    if (calls === 0) setTimeout(leave)
    if (calls++ % CALLS_PER_REPORT === 0) wire.postMessage(BUSY)
  }
}

/** Runs in the page. Returns a function to call when the worker has ended. */
export function watchCodeProgress(worker: Worker, onStuck: () => void): () => void {
  let timer: ReturnType<typeof setInterval> | undefined
  let silentTicks = 0
  const stop = () => clearInterval(timer)
  worker.addEventListener('message', ({ data }) => {
    silentTicks = 0
    if (data === BUSY || data === IDLE) stop()
    if (data === BUSY) timer = setInterval(() => ++silentTicks === MAX_SILENT_TICKS && onStuck(), TICK_MS)
  })
  return stop
}
