// Applies `--cluster`, `--design` and `--code` to a run document.

import { SYSTEMS } from '../app/systems.ts'
import type { Board } from '../design/canvas.ts'
import { designsOf } from '../design/support.ts'
import { type RunDocument, stockPlaceOf, withCanvas } from '../document/document.ts'
import {
  checkRunnableDesign,
  findRefusal,
  linePart,
  lineProblem,
  type Place,
  type TopologyPart,
} from '../document/line.ts'
import type { Notice } from '../kit/topology/grammar.ts'
import { LATEST_GRAMMAR } from '../kit/topology/grammar.ts'
import { applyRecipe, topologyRecipe } from '../lab/run/document/recipes.ts'
import { BadInput } from './badInput.ts'
import { type CodeFile, withCodeFile } from './codeInput.ts'
import {
  type DesignFile,
  type DesignInput,
  findRunProblem,
  formatSuggestion,
  importFile,
  loadDesignSupport,
  printGuesses,
  toDesignFile,
} from './designInput.ts'
import { printError } from './output.ts'
export interface TopologyOptions {
  readonly cluster?: string | undefined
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
  { cluster, design, code }: TopologyOptions,
): Promise<LoadedRun> {
  const { document } = run
  if (document.sim === 'code' && (cluster ?? design) !== undefined)
    throw new BadInput(
      `${document.scenario} has a fixed cluster: leave out --cluster and --design, and pass your class with --code`,
    )
  if (code !== undefined) return { ...run, document: withCodeFile(document, code) }
  if (design !== undefined) {
    if (cluster !== undefined) throw new BadInput('--design cannot be combined with --cluster')
    return withDesignFile(document, toDesignFile(design))
  }
  if (cluster === undefined) return run
  const place = stockPlaceOf(SYSTEMS.loaded(), document)
  if (designsOf(place.sim)) return withDesignFile(document, { file: '--cluster', text: cluster })
  return { document: withCluster(place, document, cluster), notices: [] }
}

export async function withDesignFile(document: RunDocument, source: DesignFile): Promise<LoadedRun> {
  const imported = await importFile(source)
  const { format, board, guesses, notices } = imported
  printGuesses(guesses)
  if (format !== 'design' && format !== 'json') printError((await loadDesignSupport()).print(board.design))
  const problem = await findRunProblem(source, imported)
  if (problem !== null) throw new BadInput(problem)
  return { document: withBoard(document, board, source.file), notices }
}

function withBoard(document: RunDocument, { design, canvas }: Board, origin: string): RunDocument {
  const checked = checkRunnableDesign(stockPlaceOf(SYSTEMS.loaded(), document), design)
  if (!checked.ok) throw new BadInput(`${origin}: ${checked.error}`)
  return withCanvas(replaceTopology(document, { design: checked.value }), canvas)
}

function withCluster(place: Place, document: RunDocument, line: string): RunDocument {
  const problem = lineProblem(place, line, LATEST_GRAMMAR)
  if (problem === null) return replaceTopology(document, linePart(place, line, LATEST_GRAMMAR))
  if (!place.scenario.isOwn) throw new BadInput(`--cluster: ${problem}; try ${place.sim.id}/own`)
  const refusal = findRefusal(place.sim, line, LATEST_GRAMMAR)
  throw new BadInput(`--cluster: ${problem}${formatSuggestion(refusal?.suggestion)}`)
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
