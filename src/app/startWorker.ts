// Starts the page's workers and reports when one dies. Browsers fire no event when they kill a worker, so each worker
// holds a Web Lock, and the main thread treats the release of that lock as the worker's death.

import { CODE_STUCK } from '../kit/code/pulse.ts'
import type { WorkerWire } from '../lab/tools/wire.ts'
import { newWorker } from './newWorker.ts'
import { ALIVE, type Task } from './tasks.ts'
import { watchCodeProgress } from './watchdog.ts'

export function startWorker(task: Task): WorkerWire {
  const name = `${task} ${Date.now()} ${Math.random()}`
  const worker = newWorker(name)
  const listeners: ((why: string) => void)[] = []
  let isStuck = false
  const end = () => {
    stopWatching()
    worker.terminate()
  }
  const stopWatching = watchCodeProgress(worker, () => {
    isStuck = true
    end()
    for (const tell of listeners) tell(CODE_STUCK)
  })
  return {
    postMessage: (message, options) => worker.postMessage(message, options),
    addEventListener(type, listener) {
      worker.addEventListener(type, (event) => {
        // Replies are objects. Strings are heartbeats.
        if (typeof event.data !== 'string') listener(event)
      })
    },
    onEnd(tell) {
      listeners.push(tell)
      worker.addEventListener('error', ({ message }) => tell(message ? brokenText(message) : NOT_LOADED))
      worker.addEventListener('message', ({ data }) => {
        if (data === ALIVE) void navigator.locks.request(name, () => isStuck || tell(ENDED))
      })
    },
    end,
  }
}

const NOT_LOADED = 'A script of the lab could not be loaded. Check the connection and try again.'
const ENDED = 'The browser has ended the worker that computes the run, often because memory ran out.'

function brokenText(message: string): string {
  return `The worker that computes the run has stopped: ${message.replace(/^Uncaught /, '')}.`
}
