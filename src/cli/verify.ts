// The `verify` command: checks that a run is reproducible by executing it in several ways and comparing fingerprints.

import { SYSTEMS } from '../app/systems.ts'
import { scenarioOf } from '../document/document.ts'
import { REPLAY_CHECKS, runUninterrupted } from '../lab/tools/batch/replayChecks.ts'
import { printLine } from './output.ts'
import { reportOf } from './report.ts'
import { loadRunDocument, specOf } from './source.ts'
import type { TopologyOptions } from './topology.ts'
import { needsWorker, runInWorker } from './workers.ts'

export interface VerifyOptions extends TopologyOptions {
  readonly seed?: string
  readonly json?: boolean
}

export async function verify(name: string, options: VerifyOptions): Promise<number> {
  const document = await loadRunDocument(name, options)
  if (needsWorker(document)) return runInWorker('verify', name, options)
  const { sim, scenario } = scenarioOf(SYSTEMS.loaded(), document)
  const { seed, at } = document
  const spec = specOf(document)
  const endUs = Math.max(scenario.durationUs, at?.us ?? 0)
  const first = runUninterrupted(spec, endUs)
  const fingerprint = first.fingerprint()
  const ways = Object.entries(REPLAY_CHECKS).map(([way, go]) => ({
    way,
    fingerprint: go(spec, endUs).fingerprint(),
  }))
  const isSame = ways.every((one) => one.fingerprint === fingerprint)
  if (options.json) printLine(JSON.stringify({ ...reportOf(sim, scenario, seed, first), same: isSame, ways }))
  else {
    printLine(`${scenario.id}, seed ${seed}: ${first.rows} events, fingerprint ${fingerprint}`)
    for (const one of ways)
      printLine(`  ${one.fingerprint === fingerprint ? 'same' : `DIFFERS ${one.fingerprint}`}  ${one.way}`)
  }
  return isSame ? 0 : 1
}
