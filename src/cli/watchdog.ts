// Ends a worker whose user code is stuck. The interpreter counts loop iterations, but not time in a built-in function.

import { getEnvironmentData, setEnvironmentData, type Worker } from 'node:worker_threads'
import { CODE_STUCK, codePulse } from '../kit/code/pulse.ts'

export class CodeStuck extends Error {}

const PULSE_KEY = 'netsplit pulse'
/** The cells of the memory that a worker shares with its parent. */
const [CALLS, IS_INSIDE] = [0, 1]
const SAMPLE_MS = 250
/** Code is stuck if it is running at this many samples in a row, and finishes fewer than `MIN_CALLS` calls meanwhile. */
const MAX_SAMPLES = 20
const MIN_CALLS = 50

/** Call it in a worker, before it runs any user code. */
export function reportPulse(): void {
  const pulse = getEnvironmentData(PULSE_KEY) as Int32Array
  codePulse.enter = () => {
    Atomics.add(pulse, CALLS, 1)
    Atomics.store(pulse, IS_INSIDE, 1)
  }
  codePulse.leave = () => void Atomics.store(pulse, IS_INSIDE, 0)
}

/** Starts a worker. If its code gets stuck, the worker emits a `CodeStuck` error and is terminated. */
export function withWatchdog(start: () => Worker): Worker {
  const pulse = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT))
  setEnvironmentData(PULSE_KEY, pulse)
  const worker = start()
  let [samples, callsBefore] = [0, 0]
  const timer = setInterval(() => {
    const calls = Atomics.load(pulse, CALLS)
    if (!Atomics.load(pulse, IS_INSIDE) || Math.abs(calls - callsBefore) >= MIN_CALLS)
      [samples, callsBefore] = [0, calls]
    else if (++samples === MAX_SAMPLES) {
      worker.emit('error', new CodeStuck(CODE_STUCK))
      void worker.terminate()
    }
  }, SAMPLE_MS).unref()
  return worker.once('exit', () => clearInterval(timer))
}
