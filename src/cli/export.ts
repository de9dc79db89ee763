// The `export` command: writes a whole run in another tool's format, to standard output or to a file.

import { writeFileSync } from 'node:fs'
import { SYSTEMS } from '../app/systems.ts'
import { interventionsOf, type RunDocument, scenarioOf } from '../document/document.ts'
import { MAX_RUN_TIME_US } from '../document/schema.ts'
import { Trace } from '../engine/trace.ts'
import { createWorld } from '../engine/world.ts'
import { quoted } from '../kit/util/result.ts'
import { exportRun } from '../lab/explain/export/exportRun.ts'
import { formatNamed } from '../lab/explain/export/format.ts'
import type { ExportSource } from '../lab/run/recording/exportSource.ts'
import { createInterventionLookup } from '../lab/run/words/narrate.ts'
import { BadInput, unwrapInput } from './badInput.ts'
import { untilUs } from './choices.ts'
import { describeFileError } from './files.ts'
import { printError, writeOutput } from './output.ts'
import { matchesRecording, nameFor, readSource, runToPlayhead, specOf, withChanges } from './source.ts'
import type { LoadedRun, TopologyOptions } from './topology.ts'
import { needsWorker, runInWorker } from './workers.ts'

export interface ExportOptions extends TopologyOptions {
  readonly as: string
  readonly seed?: string
  readonly until?: string
  readonly set: readonly string[]
  readonly switch: readonly string[]
  readonly out?: string
}

export async function exportTo(source: string, options: ExportOptions): Promise<number> {
  const format = unwrapInput(formatNamed(options.as))
  const loaded = await readSource(nameFor(source, options))
  const given = loaded.document
  const changed = await applyExportOptions(loaded, options)
  if (needsWorker(changed)) return runInWorker('export', source, options)
  const document = withRecomputedFingerprint(changed)
  const { text } = exportRun(recordForExport(document, options), format)
  if (options.out === undefined) writeOutput(text)
  else write(options.out, text)
  if (!divergesFromLink(given, document, options)) return 0
  printError(`differs: the link was made where the fingerprint was ${given.fingerprint}`)
  return 1
}

/** Applies the command-line options. `--until` also moves the playhead to that time. */
async function applyExportOptions(given: LoadedRun, options: ExportOptions): Promise<RunDocument> {
  const { document } = await withChanges(given, options)
  const { until } = options
  const at = until === undefined ? document.at : { us: endUsOf(document, until), row: null }
  return { ...document, at }
}

/** The end time of the export: `--until` if given, and otherwise the later of the scenario's end and the playhead. */
function endUsOf(document: RunDocument, until: string | undefined): number {
  const { durationUs } = scenarioOf(SYSTEMS.loaded(), document).scenario
  const endUs = untilUs(until, Math.max(durationUs, document.at?.us ?? 0))
  if (endUs > MAX_RUN_TIME_US) throw new BadInput(`--until ${quoted(until)}: it must be at most 600s`)
  return endUs
}

/** Returns the document with its final and intermediate fingerprints (marks) recomputed up to the playhead. */
function withRecomputedFingerprint(document: RunDocument): RunDocument {
  if (document.at === null) return { ...document, fingerprint: null, marks: [] }
  const world = createWorld(specOf(document))
  const marks = runToPlayhead(world, document)
  return { ...document, fingerprint: world.fingerprint(), marks }
}

function recordForExport(document: RunDocument, { until }: ExportOptions): ExportSource {
  const { sim, scenario } = scenarioOf(SYSTEMS.loaded(), document)
  const interventions = interventionsOf(document, scenario)
  const endUs = endUsOf(document, until)
  const trace = new Trace(scenario.topology.map(({ id }) => id))
  const world = createWorld(specOf(document), { trace })
  world.advanceTo(endUs)
  const interventionOf = createInterventionLookup(interventions, scenario.interventions)
  const narrated = { sim, trace, interventionOf, landmarkOf: () => null }
  const samplePeriods = sim.outcome?.(world).samplePeriods
  return { document, narrated, history: world.history, interventions, endUs, samplePeriods }
}

/**
 * True if the run's fingerprint differs from the link's fingerprint even though no option changed the run. Such a
 * mismatch means that a different version of Netsplit created the link.
 */
function divergesFromLink(given: RunDocument, document: RunDocument, options: ExportOptions): boolean {
  const { cluster, design, code, seed, until, set, switch: rules } = options
  const isAsGiven =
    (cluster ?? design ?? code ?? seed ?? until) === undefined && set.length === 0 && rules.length === 0
  return isAsGiven && !matchesRecording(given, document.fingerprint)
}

function write(file: string, text: string): void {
  try {
    writeFileSync(file, text)
  } catch (error) {
    throw new BadInput(`--out ${quoted(file)}: it cannot be written: ${describeFileError(error)}`)
  }
}
