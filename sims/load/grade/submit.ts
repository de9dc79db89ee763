// Compiles a submitted design under a challenge's conditions.

import type { Submission, TextReading } from '../../../src/design/index.ts'
import { checkDesign } from '../../../src/design/schema.ts'
import { isDesignText } from '../../../src/design/text/detect.ts'
import { parseBoard } from '../../../src/design/text/parse.ts'
import { printDesign } from '../../../src/design/text/print.ts'
import { compileDesign } from '../compile/compile.ts'
import type { Wired } from '../compile/defaults.ts'
import { frozenGrammars } from '../grammars.ts'
import type { Challenge } from './challenge.ts'
import { applyConditions } from './conditions.ts'

export interface Submitted extends Pick<Submission, 'line' | 'design' | 'overrides'> {
  readonly wired: Wired
}

/** Takes design text, or the grammar 2 text of a stored run once the frozen grammars have loaded. */
export function submitText(challenge: Challenge, text: string): TextReading<Submitted> {
  if (isDesignText(text)) {
    const board = parseBoard(text)
    return board.ok ? submitDesign(challenge, board.value.design) : board
  }
  const design = frozenGrammars().resolveText(text)
  return design.ok ? submitDesign(challenge, design.value) : design
}

export function submitDesign(challenge: Challenge, data: unknown): TextReading<Submitted> {
  const checked = checkDesign(data)
  if (!checked.ok) return { ...checked, from: 0, to: 0 }
  const written = compileDesign(checked.value)
  if (!written.nodes.ok) return written.nodes
  const conditioned = applyConditions(challenge, written.wired)
  if (!conditioned.ok) return { ...conditioned, from: 0, to: 0 }
  // The scorecard's links store this design, so it must pass the same check as any link.
  const stored = checkDesign(conditioned.value.design)
  if (!stored.ok) return { ...stored, from: 0, to: 0 }
  const design = stored.value
  const { wired, nodes } = compileDesign(design)
  const { overrides } = conditioned.value
  return nodes.ok ? { ok: true, value: { line: printDesign(design), design, overrides, wired } } : nodes
}
