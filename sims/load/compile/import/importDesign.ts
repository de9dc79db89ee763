// Imports a design from text in any supported format. The page and the command line both start here.

import type { Board } from '../../../../src/design/canvas.ts'
import { parseBoardJson } from '../../../../src/design/import/boardJson.ts'
import { importDesignText } from '../../../../src/design/import/designText.ts'
import { detectFormat, type Format, MAX_IMPORT_LENGTH } from '../../../../src/design/import/detect.ts'
import { findPage, type PageChoice } from '../../../../src/design/import/diagram.ts'
import { parseDrawio } from '../../../../src/design/import/drawio.ts'
import { parseExcalidraw } from '../../../../src/design/import/excalidraw.ts'
import { type Imported, NO_GUESSES } from '../../../../src/design/import/imported.ts'
import { interpretDiagram } from '../../../../src/design/import/interpret.ts'
import { parseMermaid } from '../../../../src/design/import/mermaid.ts'
import { reviseDesign } from '../../../../src/design/import/reviseDesign.ts'
import { labelOf, type Notice, note, type Result, type TextReading } from '../../../../src/design/index.ts'
import { compileDesign } from '../compile.ts'
import { describeLookup } from '../notes.ts'
import type { Wire } from '../wiring.ts'
import { importFreeText } from './freeText.ts'
import { estimateLoads } from './loads.ts'

const READERS = { mermaid: parseMermaid, excalidraw: parseExcalidraw, drawio: parseDrawio }
const MAX_FIXES = 5

export function importDesign(text: string, page?: PageChoice): TextReading<Imported> {
  const result = read(text, page)
  if (!result.ok) return { from: 0, to: 0, ...result }
  return { ok: true, value: { ...result.value, loads: estimateLoads(result.value.board.design) } }
}

function read(text: string, page?: PageChoice): Result<Imported> {
  if (text.length > MAX_IMPORT_LENGTH)
    return { ok: false, error: `This is too large to import: the limit is ${MAX_IMPORT_LENGTH / 1e6} MB` }
  const format = detectFormat(text)
  if (format === 'design') return importDesignText(text, page)
  // The readers of formats with pages check the choice themselves.
  const found = findPage([], format === 'mermaid' || format === 'drawio' ? 0 : (page ?? 0))
  if (!found.ok) return found
  if (format === 'json') return fromBoard(format, parseBoardJson(text))
  if (format === 'text') return fromFreeText(text)
  return fromDiagram(format, text, page)
}

function fromBoard(format: Format, board: Result<Board>): Result<Imported> {
  if (!board.ok) return board
  const { design, canvas } = board.value
  return { ok: true, value: { format, board: { design, canvas }, guesses: NO_GUESSES, notices: [] } }
}

function fromFreeText(text: string): Result<Imported> {
  if (text.includes('\0') || text.trimStart().startsWith('<'))
    return {
      ok: false,
      error:
        'This is not Mermaid, Excalidraw, draw.io or a design as text. Import a diagram’s source file, not its picture',
    }
  const reading = importFreeText(text)
  if (!reading.ok) return reading
  const { design, inferred, notices } = reading.value
  const revised = reviseDesign(design, inferred)
  return {
    ok: true,
    value: verify({ ...revised, format: 'text', notices: [...notices, ...revised.notices] }, 0),
  }
}

function fromDiagram(format: keyof typeof READERS, text: string, page?: PageChoice): Result<Imported> {
  const diagram = READERS[format](text, page)
  if (!diagram.ok) return diagram
  const { nodes, pages } = diagram.value
  // An empty page of several is not an error, because the dialog lets the user choose another.
  if (nodes.length === 0 && pages.length < 2)
    return { ok: false, error: 'The diagram has no shapes with text or arrows' }
  const imported = interpretDiagram(diagram.value)
  if (!imported.ok) return imported
  // Without flows, a fix could remove an arrow that the audit has already passed.
  return {
    ok: true,
    value: verify({ ...imported.value, format }, imported.value.board.design.flows ? MAX_FIXES : 0),
  }
}

/** No arrow shows which call a cache hit skips. */
function explainCaches(wires: readonly Wire[]): Notice[] {
  return wires.flatMap((wire) => {
    if (wire.role === 'lookup') return note(describeLookup(wire, wires))
    const isBypass = wire.uses?.some(
      ({ role, from, connections }) => role === 'fallback' && connections[0]!.from === from.name,
    )
    return isBypass
      ? note(
          `${labelOf(wire.from)} reaches ${labelOf(wire.targets[0]!)} through a cache, and directly only while that is down.`,
        )
      : []
  })
}

/** Applies up to `fixes` of the compiler's own fixes. */
function verify(imported: Imported, fixes: number): Imported {
  const { board } = imported
  const { nodes, wired } = compileDesign(board.design)
  if (nodes.ok) return { ...imported, notices: [...explainCaches(wired.wires), ...imported.notices] }
  if (nodes.fix === undefined || fixes === 0) return imported
  const fixed = note(`Fixed so that the design runs: ${nodes.error}.`)
  return verify(
    { ...imported, board: { ...board, design: nodes.fix }, notices: [...imported.notices, fixed] },
    fixes - 1,
  )
}
