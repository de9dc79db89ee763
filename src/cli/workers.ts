// Starts a worker thread. A checkout runs the TypeScript source, and an installed package runs the built JavaScript.

import { isMainThread, Worker } from 'node:worker_threads'
import type { RunDocument } from '../document/document.ts'
import { withWatchdog } from './watchdog.ts'

/**
 * Starts the worker `name`, which is a file name without its extension. The file must be in this folder and be an entry
 * point of the Node build.
 */
export function startWorker(name: string, workerData?: unknown): Worker {
  const file = `${name}.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`
  const url = new URL(file, import.meta.url)
  return withWatchdog(() => new Worker(url, { workerData }))
}

export type WatchedCommand = 'run' | 'replay' | 'verify' | 'export'

/** Nothing can interrupt the main thread, so it does not run a user's code. */
export const needsWorker = ({ code }: RunDocument): boolean => isMainThread && code !== undefined

/** Starts a command again in a worker, and returns its exit code. */
export function runInWorker(command: WatchedCommand, source: string, options: object): Promise<number> {
  return new Promise((resolve, reject) => {
    const worker = startWorker('commandWorker', { command, source, options })
    const printed = Promise.all(
      [worker.stdout, worker.stderr].map((stream) => new Promise((end) => stream.once('end', end))),
    )
    worker.once('error', reject).once('exit', (status) => resolve(printed.then(() => status)))
  })
}
