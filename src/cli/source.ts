// Resolves a command-line argument (a scenario, link, saved run or design) to a run document. Loading a document also
// loads the one system that it uses, so functions that take a document can find that system in `SYSTEMS.loaded()`.

import { stat } from 'node:fs/promises'
import { SYSTEMS } from '../app/systems.ts'
import {
  findPlace,
  type Place,
  type RunDocument,
  scenarioOf,
  specOfRun,
  stockDocument,
  unknownScenario,
} from '../document/document.ts'
import { readRun } from '../document/links/link.ts'
import { markedAt, markOf } from '../document/links/marks.ts'
import { DESIGN_SCENARIO } from '../document/links/stockLink.ts'
import { createWorld, type World } from '../engine/world.ts'
import { quoted } from '../kit/util/result.ts'
import { reachesFingerprint } from '../lab/run/document/sharedMoment.ts'
import { BadInput } from './badInput.ts'
import { describeCappedSettings } from './cappedSettings.ts'
import { changesFrom, seedFrom } from './choices.ts'
import { isExerciseName, loadExercise, unknownExercise } from './codeInput.ts'
import { isDesignFile, mergeNotices, printNotices } from './designInput.ts'
import { textFrom } from './files.ts'
import { printError } from './output.ts'
import {
  applyTopologyOptions,
  type LoadedRun,
  noticesOf,
  type TopologyOptions,
  withDesignFile,
} from './topology.ts'

export interface ChangeOptions extends TopologyOptions {
  readonly seed?: string
  readonly set?: readonly string[]
  readonly switch?: readonly string[]
}

/**
 * Matches a file name such as "run.json": text that has a file extension and contains no "#" or "?". No scenario id has
 * an extension.
 */
const FILE_NAME = /^[^#?]*\.\w+$/

/** Loads a scenario, a link or a file, and applies the command-line options. */
export async function loadRun(name: string, options: ChangeOptions): Promise<LoadedRun> {
  const scenarioId = nameFor(name, options)
  const place = await loadPlace(scenarioId)
  if (place !== null) return withChanges({ document: stockDocument(place), notices: [] }, options)
  const isSaved = !isSystem(name) && (/[#?]/.test(name) || FILE_NAME.test(name) || (await isPath(name)))
  if (isSaved) return withChanges(await readSource(name), options)
  if (options.code !== undefined) throw unknownExercise(name)
  throw new BadInput(unknownScenario(await SYSTEMS.all(), scenarioId))
}

export async function loadRunDocument(name: string, options: ChangeOptions): Promise<RunDocument> {
  return (await loadRun(name, options)).document
}

/** Loads the system of a scenario. Returns null if there is no such scenario. */
async function loadPlace(name: string): Promise<Place | null> {
  if (isExerciseName(name)) return loadExercise(name)
  const [system = ''] = name.toLowerCase().split('/')
  return isSystem(system) ? findPlace(await SYSTEMS.of(name), name) : null
}

export function isSystem(name: string): boolean {
  return SYSTEMS.ids.includes(name)
}

/** Resolves the scenario name. With `--cluster` or `--design`, a system name such as "raft" resolves to "raft/own". */
export function nameFor(name: string, { cluster, design }: ChangeOptions): string {
  return (cluster ?? design) !== undefined && isSystem(name) ? `${name}/own` : name
}

export async function documentFrom(source: string): Promise<RunDocument> {
  const { document, notices } = await readSource(source)
  printNotices(notices)
  return document
}

export async function readSource(source: string): Promise<LoadedRun> {
  const isFromFile = await isPath(source)
  if (!isFromFile && isExerciseName(source))
    return { document: stockDocument(await loadExercise(source)), notices: [] }
  if (isFromFile && /\.m?[jt]s$/.test(source))
    throw new BadInput(`${source} is code: name its exercise first, as in code/broadcast --code ${source}`)
  if (!isFromFile && FILE_NAME.test(source)) throw new BadInput(`${source}: there is no such file`)
  const text = isFromFile ? await textFrom(source) : source
  if (text.trim() === '') throw new BadInput(`${quoted(source) || 'the link'} is empty`)
  if (isFromFile && isDesignFile(text))
    return withDesignFile(stockDocument((await loadPlace(DESIGN_SCENARIO))!), { file: source, text })
  const read = await readRun(text, await SYSTEMS.of(text))
  // On an error, read the run again with all systems loaded, so that the message for an unknown scenario can suggest
  // scenarios from every system.
  const { document, problem } =
    read.problem === null ? read : await readRun(text, await SYSTEMS.all().then(SYSTEMS.loaded))
  if (problem !== null) throw new BadInput(isFromFile ? `${source}: ${problem}` : problem)
  return { document, notices: [] }
}

/**
 * Whether the name is a file, or a directory that no scenario is named after. All errors are ignored, because `stat`
 * also fails for a link that is too long to be a file name.
 */
async function isPath(name: string): Promise<boolean> {
  const stats = await stat(name).catch(() => null)
  if (stats === null) return false
  return stats.isDirectory() ? (await loadPlace(name)) === null : stats.isFile()
}

/** Applies the command-line options to a document and prints any warnings. */
export async function withChanges(run: LoadedRun, options: ChangeOptions): Promise<LoadedRun> {
  const { draft, ...document } = run.document
  if (draft !== undefined && (options.design ?? options.cluster) === undefined)
    throw new BadInput('its design or cluster cannot run yet: finish it in the page, with “netsplit open”')
  const { seed, set = [], switch: rules = [] } = options
  const place = scenarioOf(SYSTEMS.loaded(), document)
  const { settings, broken } = changesFrom(place, set, rules)
  const { document: given, notices: importNotices } = await applyTopologyOptions(
    { ...run, document },
    options,
  )
  const changed = {
    ...given,
    seed: seedFrom(seed, document.seed),
    settings: { ...given.settings, ...settings },
    broken: [...new Set([...document.broken, ...broken])],
  }
  for (const warning of describeCappedSettings(scenarioOf(SYSTEMS.loaded(), changed), changed))
    printError(`warning: ${warning}`)
  const notices = mergeNotices(noticesOf(changed), importNotices)
  printNotices(notices)
  return { document: changed, notices }
}

export function specOf(document: RunDocument) {
  return specOfRun(scenarioOf(SYSTEMS.loaded(), document), document)
}

/** Whether the document was recorded from this run, which has `fingerprint` at the document's playhead. */
export function matchesRecording(document: RunDocument, fingerprint: string | null): boolean {
  if (document.fingerprint === null || document.fingerprint === fingerprint) return true
  return reachesFingerprint(createWorld(specOf(document)), document)
}

/**
 * Runs a fresh world to the document's playhead, or to the end of the scenario if there is no playhead. Returns the
 * intermediate fingerprints (marks) taken along the way.
 */
export function runToPlayhead(world: World, document: RunDocument): readonly string[] {
  const row = document.at?.row ?? null
  const untilUs = document.at?.us ?? scenarioOf(SYSTEMS.loaded(), document).scenario.durationUs
  const marks: string[] = []
  while ((row === null || world.row < row) && world.step(untilUs))
    if (world.rows === markedAt(marks.length)) marks.push(markOf(world.fingerprint()))
  if (row === null || world.row < row) world.advanceTo(untilUs)
  return marks
}
