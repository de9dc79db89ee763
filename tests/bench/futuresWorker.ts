// One core of the benchmark of futures: the page's own code for it, on a thread of Node.

import { parentPort } from 'node:worker_threads'
import { SYSTEMS } from '../../src/app/systems.ts'
import { serveOdds } from '../../src/lab/tools/batch/oddsWorker.ts'
import type { Wire } from '../../src/lab/tools/wire.ts'

serveOdds(SYSTEMS, parentPort as unknown as Wire)
