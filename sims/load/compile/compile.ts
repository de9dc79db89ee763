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
import { findStructuralProblem } from './problems.ts'
import { chooseSample } from './sampleFactor.ts'
import { chooseLayouts, simulatedDesignOf } from './sampleLayout.ts'
import { markSampled } from './sampleNodes.ts'
import { findSizeProblem } from './sizeProblems.ts'
import { describeSlice, findIndivisible, sliceDesign } from './slice.ts'
import { findWarnings } from './warnings.ts'
import { wireDesign } from './wiring.ts'

export interface Compiled {
  /** The design before it is scaled down by the slice factor. */
  readonly wired: Wired
  readonly sliceLabel: string | null
  /** One request in this many is simulated. */
  readonly sample: number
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
  const sample = chooseSample(design)
  return {
    wired,
    sliceLabel,
    sample,
    notices: [...findWarnings(wired, estimates), ...findNotes(wired, estimates), ...explainSlice(sliceLabel)],
    nodes: compileNodes(wired, sample),
  }
}

function compileNodes(wired: Wired, sample: number): Compiled['nodes'] {
  const { design } = wired
  const problem =
    findMissingPart(wired) ??
    findStructuralProblem(wired) ??
    findOperationProblem(design) ??
    findIndivisible(design)
  if (problem !== null) return toRefusal(problem)
  const layouts = chooseLayouts(wired, sample)
  const simulated = layouts === null ? sliceDesign(wired) : simulatedDesignOf(design, layouts)
  const excess = findSizeProblem(design, simulated, sample)
  if (excess !== null) return toRefusal(excess)
  const running = wire(simulated)
  const nodes = buildNodes(running)
  return { ok: true, value: layouts === null ? nodes : markSampled(nodes, layouts, sample, running) }
}

/** A fix is offered only if it can be stored. */
function toRefusal({ fix, ...problem }: Problem): DesignProblem {
  return { ok: false, ...problem, from: 0, to: 0, ...(fix && checkDesign(fix).ok && { fix }) }
}

export function nodesOfDesign(design: Design): NodesReading {
  const { nodes, notices } = compileDesign(design)
  return nodes.ok ? { ...nodes, notices } : nodes
}

function explainSlice(label: string | null): Notice[] {
  const caveat =
    'Counts are not multiplied. Hit rates, hot keys and the share of capacity lost in a crash differ at full size. Remove the slice, and the design runs at its real size.'
  return label === null ? [] : [note(`${label}. ${caveat}`)]
}
