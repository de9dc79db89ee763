// Entry point of all workers, which keep simulation off the main thread. The worker's name selects its role: "futures"
// simulates one core's share of the Monte Carlo runs, "search" looks for failures, and a worker with any other name
// simulates a single run. All roles share one script so that it is downloaded only once.

import { serveLab } from '../lab/remote/worker.ts'
import { serveOdds } from '../lab/tools/batch/oddsWorker.ts'
import { serveSearch } from '../lab/tools/pool/searchWorker.ts'
import type { Wire } from '../lab/tools/wire.ts'
import { SYSTEMS } from './systems.ts'
import { ALIVE } from './tasks.ts'
import { reportCodeProgress } from './watchdog.ts'

const wire = self as unknown as Wire
const serve = self.name.startsWith('futures')
  ? serveOdds
  : self.name.startsWith('search')
    ? serveSearch
    : serveLab
serve(SYSTEMS, wire)
reportCodeProgress(wire)

// Hold a lock for the worker's lifetime. The browser releases it when the worker terminates for any reason.
navigator.locks
  ?.request(self.name, () => {
    wire.postMessage(ALIVE)
    return new Promise(() => {})
  })
  // If Web Locks are unavailable, the main thread is still notified of errors, but not when the worker is killed.
  .catch(() => {})

// Rethrow unhandled rejections, because only error events reach the main thread.
self.addEventListener('unhandledrejection', ({ reason }) => {
  throw reason
})
