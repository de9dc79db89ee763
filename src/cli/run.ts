// The `run` command: runs a scenario and prints its story, metrics and fingerprint.

import { SYSTEMS } from '../app/systems.ts'
import { designsOf } from '../design/support.ts'
import { interventionsOf, scenarioOf } from '../document/document.ts'
import { DESIGN_SCENARIO } from '../document/links/stockLink.ts'
import { Trace } from '../engine/trace.ts'
import { createWorld } from '../engine/world.ts'
import { measureOutcome } from '../kit/outcome/measure.ts'
import { sentencesOf } from '../kit/story/narration.ts'
import { storyOf } from '../kit/story/story.ts'
import { milliseconds } from '../kit/system/words.ts'
import { eventsOf } from '../lab/explain/export/events.ts'
import { createInterventionLookup } from '../lab/run/words/narrate.ts'
import { untilUs } from './choices.ts'
import { printLine } from './output.ts'
import { accountOf, printAccount, printEvents, printReport, reportOf } from './report.ts'
import { loadRun, specOf } from './source.ts'
import type { TopologyOptions } from './topology.ts'
import { needsWorker, runInWorker } from './workers.ts'

export interface RunOptions extends TopologyOptions {
  readonly seed?: string
  readonly until?: string
  readonly set: readonly string[]
  readonly switch: readonly string[]
  readonly incident?: readonly string[]
  readonly events?: boolean
  readonly json?: boolean
  readonly reruns?: boolean
}

/** Runs to the end and returns the exit code. Unlike `replay`, it does not stop at a link's playhead. */
export async function run(name: string, options: RunOptions): Promise<number> {
  const { document: loaded, notices } = await loadRun(name, options)
  if (needsWorker(loaded)) return runInWorker('run', name, options)
  const { sim, scenario } = scenarioOf(SYSTEMS.loaded(), loaded)
  const endUs = untilUs(options.until, Math.max(scenario.durationUs, loaded.at?.us ?? 0))
  const document = options.incident?.length
    ? await (await import('./incidents.ts')).addIncidents(loaded, options.incident, endUs)
    : loaded
  const trace = new Trace(scenario.topology.map(({ id }) => id))
  // The one step of a user's own design only points at the page's charts.
  const tellsStory = !options.json && scenario.id !== DESIGN_SCENARIO
  const world = createWorld(specOf(document), { trace: tellsStory || options.events ? trace : null })
  world.advanceTo(endUs)

  const report = reportOf(sim, scenario, document.seed, world)
  if (options.json) {
    const interventionOf = createInterventionLookup(
      interventionsOf(document, scenario),
      scenario.interventions,
    )
    const narrated = { sim, trace, interventionOf, landmarkOf: () => null }
    const components = designsOf(sim)?.listComponents(scenario, world.truth)
    printLine(
      JSON.stringify({
        ...report,
        account: await accountOf({ sim, scenario }, document, world, options),
        components,
        ...((document.grammar ?? scenario.design) && { notices }),
        ...(options.events && { trace: eventsOf(narrated) }),
      }),
    )
  } else {
    if (options.events) printEvents(sim, trace)
    for (const { row, text } of tellsStory ? sentencesOf(scenario, storyOf(world, trace, endUs)) : [])
      printLine(`${milliseconds(row < 0 ? 0 : trace.atUs(row)).padStart(9)} ms  ${text}`)
    await printAccount({ sim, scenario }, document, world, options)
    printReport(report, measureOutcome(sim, world))
  }
  return report.violations.length > 0 ? 1 : 0
}
