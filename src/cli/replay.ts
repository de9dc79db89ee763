// The `replay` command: runs a link or a saved file up to its playhead and compares the resulting fingerprint with the
// recorded fingerprint. If they differ, the intermediate fingerprints (marks) show where the runs diverged.

import { SYSTEMS } from '../app/systems.ts'
import { scenarioOf } from '../document/document.ts'
import { divergenceText } from '../document/links/marks.ts'
import { createWorld } from '../engine/world.ts'
import { measureOutcome } from '../kit/outcome/measure.ts'
import { printLine } from './output.ts'
import { accountOf, printAccount, printReport, reportOf } from './report.ts'
import { matchesRecording, nameFor, readSource, runToPlayhead, specOf, withChanges } from './source.ts'
import type { TopologyOptions } from './topology.ts'
import { needsWorker, runInWorker } from './workers.ts'

export async function replay(
  source: string,
  options: TopologyOptions & { readonly json?: boolean; readonly reruns?: boolean },
): Promise<number> {
  const { document } = await withChanges(await readSource(nameFor(source, options)), options)
  if (needsWorker(document)) return runInWorker('replay', source, options)
  const { sim, scenario } = scenarioOf(SYSTEMS.loaded(), document)
  const world = createWorld(specOf(document))
  const marks = runToPlayhead(world, document)

  const report = reportOf(sim, scenario, document.seed, world)
  const expected = document.fingerprint
  const isSame = matchesRecording(document, report.fingerprint)
  if (options.json) {
    const account = await accountOf({ sim, scenario }, document, world, options)
    printLine(JSON.stringify({ ...report, account, expected, same: isSame }))
  } else {
    await printAccount({ sim, scenario }, document, world, options)
    printReport(report, measureOutcome(sim, world))
    if (!isSame) printLine(`  differs: the link was made where the fingerprint was ${expected}`)
    if (!isSame && document.marks.length > 0)
      printLine(`  ${divergenceText(document.marks, marks, report.events)}`)
  }
  return isSame && report.violations.length === 0 ? 0 : 1
}
