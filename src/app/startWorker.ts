// Starts the page's workers and reports when one dies. Browsers fire no event when they kill a worker, so each worker
// holds a Web Lock, and the main thread treats the release of that lock as the worker's death.

import type { WorkerWire } from '../lab/tools/wire.ts'
import { newWorker } from './newWorker.ts'
import { ALIVE, type Task } from './tasks.ts'

export function startWorker(task: Task): WorkerWire {
  const name = `${task} ${Date.now()} ${Math.random()}`
  const worker = newWorker(name)
  return {
    postMessage: (message, options) => worker.postMessage(message, options),
    addEventListener(type, listener) {
      worker.addEventListener(type, (event) => {
        if (event.data !== ALIVE) listener(event)
      })
    },
    onEnd(tell) {
      worker.addEventListener('error', ({ message }) => tell(message ? brokenText(message) : NOT_LOADED))
      worker.addEventListener('message', ({ data }) => {
        if (data === ALIVE) void navigator.locks.request(name, () => tell(ENDED))
      })
    },
    end: () => worker.terminate(),
  }
}

const NOT_LOADED = 'A script of the lab could not be loaded. Check the connection and try again.'
const ENDED = 'The browser has ended the worker that computes the run, often because memory ran out.'

function brokenText(message: string): string {
  return `The worker that computes the run has stopped: ${message.replace(/^Uncaught /, '')}.`
}
