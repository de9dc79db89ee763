// The worker threads that search for failures and grade designs.

import { availableParallelism } from 'node:os'
import type { Worker } from 'node:worker_threads'
import { connectRunner } from '../lab/tools/pool/requestSearch.ts'
import { BadSearchRequest, type Runner } from '../lab/tools/pool/tasks.ts'
import type { Wire } from '../lab/tools/wire.ts'
import { BadInput } from './badInput.ts'
import { CodeStuck } from './watchdog.ts'
import { startWorker } from './workers.ts'

/** More workers would not help: most searches end within a second, before additional workers would have started. */
const MAX_WORKERS = 8

export async function withRunners<T>(work: (runners: readonly Runner[]) => Promise<T>): Promise<T> {
  const workers = Array.from({ length: Math.min(MAX_WORKERS, availableParallelism()) }, () =>
    startWorker('breakWorker'),
  )
  const stuck = new Promise<never>((_, reject) => {
    for (const worker of workers) worker.on('error', (error) => error instanceof CodeStuck && reject(error))
  })
  try {
    return await Promise.race([stuck, work(workers.map(toWire).map(connectRunner))])
  } catch (error) {
    throw error instanceof BadSearchRequest ? new BadInput(error.message) : error
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()))
  }
}

function toWire(worker: Worker): Wire {
  return {
    postMessage: (message) => worker.postMessage(message),
    addEventListener: (_, listener) => worker.on('message', (data) => listener({ data })),
    onEnd: (tell) => worker.on('error', (error) => tell(String(error))),
  }
}
