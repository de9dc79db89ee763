// Applies `--cluster`, `--grammar`, `--design` and `--code` to a run document.

import { SYSTEMS } from '../app/systems.ts'
import { type Board, EMPTY_CANVAS } from '../design/canvas.ts'
import { detectFormat } from '../design/import/detect.ts'
import { designsOf } from '../design/support.ts'
import { placeOf, type RunDocument, scenarioOf, stockPlaceOf, withCanvas } from '../document/document.ts'
import {
  checkRunnableDesign,
  findRefusal,
  linePart,
  lineProblem,
  type TopologyPart,
} from '../document/line.ts'
import type { Grammar, Notice } from '../kit/topology/grammar.ts'
import { applyRecipe, topologyRecipe } from '../lab/run/document/recipes.ts'
import { BadInput } from './badInput.ts'
import { grammarFrom } from './choices.ts'
import { type CodeFile, withCodeFile } from './codeInput.ts'
import {
  type DesignFile,
  type DesignInput,
  findRunProblem,
  importFile,
  loadDesignSupport,
  printGuesses,
  toDesignFile,
} from './designInput.ts'
export interface TopologyOptions {
  readonly cluster?: string | undefined
  readonly grammar?: string | undefined
  readonly design?: DesignInput | undefined
  readonly code?: CodeFile | undefined
}

export interface LoadedRun {
  readonly document: RunDocument
  /** The warnings and assumptions from reading the run's topology. */
  readonly notices: readonly Notice[]
}

export async function applyTopologyOptions(
  run: LoadedRun,
  { cluster, grammar, design, code }: TopologyOptions,
): Promise<LoadedRun> {
  const { document } = run
  if (document.sim === 'code' && (cluster ?? grammar ?? design) !== undefined)
    throw new BadInput(
      `${document.scenario} has a fixed cluster: leave out --cluster, --design and --grammar, and pass your class with --code`,
    )
  if (code !== undefined) return { ...run, document: withCodeFile(document, code) }
  if (design !== undefined) {
    if ((cluster ?? grammar) !== undefined)
      throw new BadInput('--design cannot be combined with --cluster or --grammar')
    return withDesignFile(document, toDesignFile(design))
  }
  if (cluster === undefined) {
    if (grammar !== undefined && scenarioOf(SYSTEMS.loaded(), document).scenario.design !== undefined)
      throw new BadInput('--grammar applies to text, but this run stores a design')
    return { ...run, document: withText(document, cluster, grammar) }
  }
  const imported = grammar === undefined ? await withImportedCluster(document, cluster) : null
  return imported ?? { document: withCanvas(withText(document, cluster, grammar)), notices: [] }
}

/** Text that grammar 2 reads correctly stays text, as released. Returns null if the scenario takes no design. */
async function withImportedCluster(document: RunDocument, text: string): Promise<LoadedRun | null> {
  const { sim, scenario } = stockPlaceOf(SYSTEMS.loaded(), document)
  const designs = designsOf(sim)
  if (designs === undefined || !scenario.isOwn) return null
  if (detectFormat(text) === 'design') return withDesignFile(document, { file: '--cluster', text })
  const reading = await designs.readCluster(text)
  if (!reading.ok) throw new BadInput(`--cluster: ${reading.error}`)
  const { design, notices } = reading.value
  if (design === null) return { document: withCanvas(withLine(document, text, 2)), notices }
  console.error(designs.print(design))
  return { document: withBoard(document, { design, canvas: EMPTY_CANVAS }, '--cluster'), notices }
}

export async function withDesignFile(document: RunDocument, source: DesignFile): Promise<LoadedRun> {
  const imported = await importFile(source)
  const { format, board, guesses, notices } = imported
  printGuesses(guesses)
  if (format !== 'design' && format !== 'json') console.error((await loadDesignSupport()).print(board.design))
  const problem = await findRunProblem(source, imported)
  if (problem !== null) throw new BadInput(problem)
  return { document: withBoard(document, board, source.file), notices }
}

function withBoard(document: RunDocument, { design, canvas }: Board, origin: string): RunDocument {
  const checked = checkRunnableDesign(stockPlaceOf(SYSTEMS.loaded(), document), design)
  if (!checked.ok) throw new BadInput(`${origin}: ${checked.error}`)
  return withCanvas(replaceTopology(document, { design: checked.value }), canvas)
}

/**
 * Applies `--cluster` and `--grammar`. Without `--cluster`, `--grammar` reparses the run's topology text or, if the run
 * has none, the scenario's.
 */
function withText(
  document: RunDocument,
  cluster: string | undefined,
  typed: string | undefined,
): RunDocument {
  const grammar = grammarFrom(typed)
  if (cluster !== undefined) return withLine(document, cluster, grammar)
  if (typed === undefined || grammar === (document.grammar ?? 1)) return document
  const { isOwn, line } = placeOf(
    stockPlaceOf(SYSTEMS.loaded(), document),
    grammar === 2 ? { grammar } : {},
  ).scenario
  return isOwn ? withLine(document, document.line ?? line!, grammar) : document
}

function withLine(document: RunDocument, line: string, grammar: Grammar): RunDocument {
  const place = stockPlaceOf(SYSTEMS.loaded(), document)
  const problem = lineProblem(place, line, grammar)
  const suggestion = problem === null ? undefined : findRefusal(place.sim, line, grammar)?.suggestion
  const hint = !place.scenario.isOwn
    ? `; try ${place.sim.id}/own`
    : suggestion
      ? `\nTry: ${suggestion.replaceAll('\n', '\n     ')}`
      : ''
  if (problem !== null) throw new BadInput(`--cluster: ${problem}${hint}`)
  return replaceTopology(document, linePart(place, line, grammar))
}

/** Interventions on nodes that no longer exist are dropped. */
function replaceTopology(document: RunDocument, part: TopologyPart): RunDocument {
  const recipe = topologyRecipe(stockPlaceOf(SYSTEMS.loaded(), document), part)
  // The run has changed, so the recorded row, fingerprint and marks no longer apply.
  const at = document.at === null ? null : { us: document.at.us, row: null }
  return { ...applyRecipe(document, recipe), at, fingerprint: null, marks: [] }
}

/** Returns the warnings and assumptions from compiling the document's custom topology. */
export function noticesOf(document: RunDocument): readonly Notice[] {
  const { line, grammar, design } = document
  if ((design ?? line) === undefined) return []
  const { sim } = stockPlaceOf(SYSTEMS.loaded(), document)
  const nodes = design ? designsOf(sim)?.nodesOf(design) : sim.nodesOf?.(line!, grammar)
  return (nodes?.ok && nodes.notices) || []
}
