// Worker thread entry point for failure searches and grading.

import { parentPort } from 'node:worker_threads'
import { SYSTEMS } from '../app/systems.ts'
import { serveSearch } from '../lab/tools/pool/searchWorker.ts'
import { reportPulse } from './watchdog.ts'

reportPulse()
serveSearch(SYSTEMS, {
  postMessage: (message) => parentPort?.postMessage(message),
  addEventListener: (_, listener) => parentPort?.on('message', (data) => listener({ data })),
})
