// "Was it luck?" where a story opens, from the start of two new workers to the last future. A few futures of every story
// tell which is the slowest. Those under load are six times as long, so the slowest of the others is measured as well.

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { build } from 'vite'
import { SIMS } from '../../src/app/registry.ts'
import { stockDocument } from '../../src/document/document.ts'
import type { Scenario } from '../../src/kit/story/scenario.ts'
import type { Sim } from '../../src/kit/system/sim.ts'
import { FUTURES, HORIZON_US } from '../../src/lab/tools/batch/futures.ts'
import { Odds, type OddsJob } from '../../src/lab/tools/batch/odds.ts'
import { runFuturesInWorkers } from '../../src/lab/tools/batch/oddsClient.ts'
import type { WorkerWire } from '../../src/lab/tools/wire.ts'
import { isStory } from '../isStory.ts'
import * as running from '../sims/running.ts'
import { below, type Figure, told } from './measure.ts'

const GOAL_S = 1.5
const SAMPLES = 3
const SCRIPT = 'worker.mjs'

export async function measure(): Promise<readonly Figure[]> {
  const jobs = slowestFirst()
  const chosen = {
    'the slowest story': jobs[0]!,
    'the slowest not under load': jobs.find(({ document }) => !document.scenario.startsWith('load/'))!,
    'the median story': jobs[jobs.length >> 1]!,
  }
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-futures-'))
  try {
    await buildWorker(folder)
    const figures: Figure[] = []
    for (const [name, job] of Object.entries(chosen))
      figures.push(
        below(`${FUTURES} futures of ${name}, two cores`, await secondsFor(job, folder), GOAL_S, 's'),
        told('… which is', job.document.scenario),
      )
    return figures
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function slowestFirst(): readonly OddsJob[] {
  return SIMS.flatMap((sim) => sim.scenarios.filter(isStory).map((scenario) => atOpening(sim, scenario)))
    .map((job) => ({ job, ms: futureMs(job) }))
    .sort((a, b) => b.ms - a.ms)
    .map(({ job }) => job)
}

function atOpening(sim: Sim, scenario: Scenario): OddsJob {
  const { story, trace } = running.told(sim, scenario, scenario.seed)
  const row = Math.max(0, scenario.opensAt(story) ?? 0)
  const at = { row, us: trace.atUs(row) }
  return { document: { ...stockDocument({ sim, scenario }), at }, horizonUs: HORIZON_US }
}

/** The quickest of a few: the first waits for the compiler. */
function futureMs(job: OddsJob): number {
  const odds = new Odds(SIMS, job)
  const takenMs = Array.from({ length: SAMPLES }, (_, number) => {
    const beginMs = performance.now()
    odds.future(number)
    return performance.now() - beginMs
  })
  return Math.min(...takenMs)
}

/** Bundled as for the page, so that no time goes to translating TypeScript. */
async function buildWorker(outDir: string): Promise<void> {
  const output = { entryFileNames: SCRIPT, chunkFileNames: '[name]-[hash].mjs' }
  await build({
    configFile: false,
    logLevel: 'error',
    ssr: { noExternal: true },
    build: { ssr: 'tests/bench/futuresWorker.ts', outDir, rolldownOptions: { output } },
  })
}

function secondsFor(job: OddsJob, folder: string): Promise<number> {
  const beginMs = performance.now()
  return new Promise((resolve, reject) => {
    const take = (_: unknown, isDone: boolean) => isDone && resolve((performance.now() - beginMs) / 1000)
    runFuturesInWorkers([startWorker(folder), startWorker(folder)], job, FUTURES, take, reject)
  })
}

function startWorker(folder: string): WorkerWire {
  const worker = new Worker(join(folder, SCRIPT), { execArgv: [] })
  return {
    postMessage: (message) => worker.postMessage(message),
    addEventListener: (type, listener) => worker.on(type, (data) => listener({ data })),
    end: () => void worker.terminate(),
  }
}
