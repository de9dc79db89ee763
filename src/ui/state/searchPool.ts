// A pool of workers for the tasks of `src/lab/tools/search`, separate from the worker that holds the run. The caller
// that starts a pool must terminate it.

import { connectRunner } from '../../lab/tools/pool/requestSearch.ts'
import type { Runner } from '../../lab/tools/pool/tasks.ts'
import type { Workspace } from './workspace.ts'

/** The pool size is capped, because each worker loads its own copy of the system. */
const MAX_WORKERS = 8

export interface SearchPool {
  readonly runners: readonly Runner[]
  /** Terminates the workers at once. Unfinished tasks fail or never settle, so ignore their results. */
  readonly end: () => void
}

/** Starts a worker pool. The default size is one worker per core, up to `MAX_WORKERS`. */
export function startSearchPool(
  { startSearchWorker }: Pick<Workspace, 'startSearchWorker'>,
  size = Math.min(MAX_WORKERS, navigator.hardwareConcurrency || 2),
): SearchPool {
  const workers = Array.from({ length: size }, startSearchWorker)
  return {
    runners: workers.map(connectRunner),
    end() {
      for (const worker of workers) worker.end()
    },
  }
}
