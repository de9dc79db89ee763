// The worker that holds the run, so that the page never waits for it. Under the name "futures" the same script runs
// one core's share of futures: what is loaded once need not be loaded again. A spare one holds the same run once more.
// Under the name "search" it looks for failures.

import { serveLab } from '../lab/remote/worker.ts'
import { serveOdds } from '../lab/tools/batch/oddsWorker.ts'
import { serveSearch } from '../lab/tools/pool/searchWorker.ts'
import type { Wire } from '../lab/tools/wire.ts'
import { SYSTEMS } from './systems.ts'
import { ALIVE } from './tasks.ts'

const wire = self as unknown as Wire
const serve = self.name.startsWith('futures')
  ? serveOdds
  : self.name.startsWith('search')
    ? serveSearch
    : serveLab
serve(SYSTEMS, wire)

// The lock is free when this worker has ended, however that came.
navigator.locks
  ?.request(self.name, () => {
    wire.postMessage(ALIVE)
    return new Promise(() => {})
  })
  // Where locks are not allowed the page hears of errors only.
  .catch(() => {})

// The page hears of errors, not of promises that nobody waits for.
self.addEventListener('unhandledrejection', ({ reason }) => {
  throw reason
})
