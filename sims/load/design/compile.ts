// Compiles design text in grammar 2 into runnable nodes, along with warnings and notes.

import {
  completeDesign,
  type Design,
  type NodesReading,
  type Notice,
  note,
  nounOf,
  type ParsedDesign,
  parseDesign,
  type Refusal,
  serializeDesign,
  type TextReading,
} from '../../../src/design/index.ts'
import type { ScenarioNode } from '../../../src/kit/index.ts'
import { once } from '../../../src/kit/util/once.ts'
import type { Wired } from './defaults.ts'
import { Estimates } from './demand.ts'
import { buildNodes } from './nodes.ts'
import { findNotes } from './notes.ts'
import type { Problem } from './problem.ts'
import { findSizeProblem, findStructuralProblem } from './problems.ts'
import { describeSlice, findIndivisible, sliceDesign } from './slice.ts'
import { findWarnings } from './warnings.ts'
import { wireDesign } from './wiring.ts'

export interface Compiled {
  readonly parsed: ParsedDesign
  /** The design with its missing parts filled in, before it is scaled down by the slice factor. */
  readonly wired: Wired
  readonly sliceLabel: string | null
  readonly notices: readonly Notice[]
  readonly nodes: TextReading<readonly ScenarioNode[]>
}

function wire(design: Design): Wired {
  return { design, wires: wireDesign(design) }
}

/**
 * Compiles a design. The result is a failure only if the text cannot be parsed. If the design parses but cannot run,
 * the problem is reported in `nodes`.
 */
export function compile(text: string): TextReading<Compiled> {
  const reading = parseDesign(text)
  if (!reading.ok) return reading
  const parsed = reading.value
  const completed = completeDesign(parsed.design)
  const wired = wire(completed.design)
  const estimates = new Estimates(wired)
  const sliceLabel = wired.design.slice === 1 ? null : describeSlice(wired.design, estimates)
  const notices = [
    ...findWarnings(wired, estimates),
    ...findNotes(wired, estimates),
    ...parsed.notices,
    ...completed.notices,
    ...explainKinds(parsed),
    ...explainSlice(sliceLabel),
  ]
  const problem = findProblem(wired, estimates)
  return {
    ok: true,
    value: {
      parsed,
      wired,
      sliceLabel,
      notices: ['warning', 'note'].flatMap((severity) =>
        notices.filter((notice) => notice.severity === severity),
      ),
      nodes:
        problem === null
          ? { ok: true, value: buildNodes(wire(sliceDesign(wired))) }
          : refuse(problem, parsed, text),
    },
  }
}

export function compileNodes(text: string): NodesReading {
  const compiled = compile(text)
  if (!compiled.ok) return compiled
  const { nodes, notices } = compiled.value
  return nodes.ok ? { ...nodes, notices } : nodes
}

/** Compiles a built-in scenario's design. Throws if the text is invalid. */
export function designNodes(text: string): readonly ScenarioNode[] {
  const nodes = compileNodes(text)
  if (!nodes.ok) throw new Error(`assertion failed: ${text}: ${nodes.error}`)
  return nodes.value
}

/**
 * Defers `designNodes` until a scenario's topology is first read. The first compilation of any design is slow because
 * of the parser's regular expressions, so no design is compiled while the system loads.
 */
export function lazyDesignNodes(text: string): () => readonly ScenarioNode[] {
  return once(() => designNodes(text))
}

function findProblem(wired: Wired, estimates: Estimates): Problem | null {
  return (
    findStructuralProblem(wired) ??
    findIndivisible(wired, estimates) ??
    findSizeProblem(wired, sliceDesign(wired), estimates)
  )
}

const MAX_FIXES = 5

/** Builds the error for a problem. A suggested fix is included only if the fixed design can run. */
function refuse({ error, component = '', fix }: Problem, { spans }: ParsedDesign, text: string): Refusal {
  const refusal: Refusal = { ok: false, error, ...(spans.get(component) ?? { from: 0, to: text.length }) }
  for (let design = fix, fixes = 0; design !== undefined && fixes < MAX_FIXES; fixes++) {
    const wired = wire(design)
    const next = findProblem(wired, new Estimates(wired))
    const suggestion = serializeDesign(design)
    if (next === null) return parseDesign(suggestion).ok ? { ...refusal, suggestion } : refusal
    design = next.fix
  }
  return refusal
}

function explainKinds({ design, inferred }: ParsedDesign): Notice[] {
  const kinds = design.components
    .filter(({ name, kind }) => inferred.includes(name) && name !== kind)
    .map(({ name, kind }) => `${name} (${nounOf(kind)})`)
  return kinds.length === 0 ? [] : [note(`Inferred kinds: ${kinds.join(', ')}.`)]
}

function explainSlice(label: string | null): Notice[] {
  const caveat =
    'Counts are not multiplied. Hit rates, hot keys and the share of capacity lost in a crash differ at full size.'
  return label === null ? [] : [note(`${label}. ${caveat}`)]
}
