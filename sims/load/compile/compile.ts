// Compiles a design into runnable nodes, along with warnings and notes.

import {
  type Design,
  type DesignProblem,
  type NodesReading,
  type Notice,
  note,
} from '../../../src/design/index.ts'
import { checkDesign } from '../../../src/design/schema.ts'
import type { ScenarioNode } from '../../../src/kit/index.ts'
import type { Wired } from './defaults.ts'
import { Estimates } from './demand.ts'
import { findMissingPart } from './missing.ts'
import { buildNodes } from './nodes.ts'
import { findNotes } from './notes.ts'
import { findOperationProblem } from './operationProblems.ts'
import type { Problem } from './problem.ts'
import { findSizeProblem, findStructuralProblem } from './problems.ts'
import { describeSlice, findIndivisible, keepSpread, sliceDesign } from './slice.ts'
import { findWarnings } from './warnings.ts'
import { wireDesign } from './wiring.ts'

export interface Compiled {
  /** The design before it is scaled down by the slice factor. */
  readonly wired: Wired
  readonly sliceLabel: string | null
  readonly notices: readonly Notice[]
  readonly nodes: { readonly ok: true; readonly value: readonly ScenarioNode[] } | DesignProblem
}

function wire(design: Design): Wired {
  return { design, wires: wireDesign(design) }
}

/** If the design cannot run, the problem is reported in `nodes`. */
export function compileDesign(design: Design): Compiled {
  const wired = wire(design)
  const estimates = new Estimates(wired)
  const sliceLabel = wired.design.slice === 1 ? null : describeSlice(wired.design, estimates)
  const problem = findProblem(wired, estimates)
  return {
    wired,
    sliceLabel,
    notices: [...findWarnings(wired, estimates), ...findNotes(wired, estimates), ...explainSlice(sliceLabel)],
    nodes:
      problem === null
        ? { ok: true, value: buildNodes(wire(sliceDesign(wired))) }
        : toRefusal(problem, wired),
  }
}

/** A fix is offered only if it can be stored: resizing for an extreme load can exceed the format's limits. */
function toRefusal({ fix: edited, ...problem }: Problem, wired: Wired): DesignProblem {
  const fix = edited && keepSpread(edited, wired)
  return { ok: false, ...problem, from: 0, to: 0, ...(fix && checkDesign(fix).ok && { fix }) }
}

export function nodesOfDesign(design: Design): NodesReading {
  const { nodes, notices } = compileDesign(design)
  return nodes.ok ? { ...nodes, notices } : nodes
}

function findProblem(wired: Wired, estimates: Estimates): Problem | null {
  return (
    findMissingPart(wired) ??
    findStructuralProblem(wired) ??
    findOperationProblem(wired.design) ??
    findIndivisible(wired, estimates) ??
    findSizeProblem(wired, sliceDesign(wired), estimates)
  )
}

function explainSlice(label: string | null): Notice[] {
  const caveat =
    'Counts are not multiplied. Hit rates, hot keys and the share of capacity lost in a crash differ at full size.'
  return label === null ? [] : [note(`${label}. ${caveat}`)]
}
