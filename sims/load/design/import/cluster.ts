// Decides how the command line runs the text of `--cluster`. Text that grammar 2 reads correctly keeps its document.

import { detectFormat } from '../../../../src/design/import/detect.ts'
import {
  type Design,
  distanceBetween,
  note,
  type TextReading,
  warning,
} from '../../../../src/design/index.ts'
import type { ClusterReading } from '../../../../src/design/support.ts'
import { BETWEEN_ZONES_US } from '../../../../src/kit/topology/regionText.ts'
import { compileDesign } from '../compile.ts'
import { describeProduct } from '../productNotes.ts'
import { wireDesign } from '../wiring.ts'
import { removeBrokers } from './brokers.ts'
import { type FreeText, importFreeText } from './freeText.ts'
import { importDesign } from './importDesign.ts'
import { checkMermaid, type MermaidCheck } from './mermaidCheck.ts'
import { rewriteText } from './rewrites.ts'

const ADVICE = 'Use --grammar 2 for the old result.'
const UNCHANGED: TextReading<ClusterReading> = { ok: true, value: { design: null, notices: [] } }

export function readCluster(text: string): TextReading<ClusterReading> {
  const imported = importFreeText(text, ADVICE)
  if (detectFormat(text) !== 'mermaid') return imported.ok ? toReading(imported.value, text) : UNCHANGED
  if (!imported.ok || !canRun(imported.value.design)) {
    const diagram = importDiagram(text)
    return diagram.ok ? diagram : UNCHANGED
  }
  const check = checkMermaid(rewriteText(text).text)
  if (check.isMisread) return importDiagram(text)
  const reading = toReading(withNestedZones(imported.value, check), text)
  if (!reading.ok || !check.hasDottedArrows) return reading
  const dotted = note('A dotted arrow is read like a solid one. Use --design for asynchronous connections.')
  return { ok: true, value: { ...reading.value, notices: [...reading.value.notices, dotted] } }
}

function canRun(design: Design): boolean {
  return compileDesign(design).nodes.ok
}

function toReading({ design, notices, isCorrected }: FreeText, text: string): TextReading<ClusterReading> {
  if (!isCorrected) {
    const wired = { design, wires: wireDesign(design) }
    const notes = design.components.flatMap((each) =>
      describeProduct(each, wired).map((line) => note(line, each.name)),
    )
    return { ok: true, value: { design: null, notices: notes } }
  }
  const { nodes } = compileDesign(design)
  if (nodes.ok) return { ok: true, value: { design, notices } }
  // Grammar 2 gives the better error, with a position and a fix, unless it misreads the text.
  return rewriteText(text).text === text ? UNCHANGED : nodes
}

function withNestedZones(imported: FreeText, { nestedZones }: MermaidCheck): FreeText {
  if (nestedZones.length === 0) return imported
  const { design, notices } = imported
  const near = nestedZones.map((between) => ({ between, us: BETWEEN_ZONES_US }))
  const others = design.distances.filter(({ between }) => distanceBetween(near, ...between) === undefined)
  const change = `A zone drawn inside a region is ${BETWEEN_ZONES_US / 1_000} ms from it, instead of being a distant region.`
  return {
    ...imported,
    design: { ...design, distances: [...others, ...near] },
    notices: [warning(`${change} ${ADVICE}`), ...notices],
    isCorrected: true,
  }
}

function importDiagram(text: string): TextReading<ClusterReading> {
  const imported = importDesign(text)
  if (!imported.ok) return imported
  const design = removeBrokers(imported.value.board.design)
  const { nodes } = compileDesign(design)
  if (!nodes.ok) return nodes
  const change =
    'Grammar 2 refuses or misreads this flowchart, so it was imported as a diagram, as with --design.'
  const { notices } = imported.value
  return { ok: true, value: { design, notices: [warning(`${change} ${ADVICE}`), ...notices] } }
}
