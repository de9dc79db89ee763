// Builds the designs of built-in scenarios from design text. Their nodes are part of every stored run of the scenario.

import type { Design } from '../../../src/design/design.ts'
import type { CallPlan } from '../../../src/design/plan.ts'
import { CALL_TEMPLATE } from '../../../src/design/planTemplates.ts'
import { HEADER } from '../../../src/design/text/detect.ts'
import { parseBoard } from '../../../src/design/text/parse.ts'
import { printDesign } from '../../../src/design/text/print.ts'
import { type Json, once, type ScenarioNode } from '../../../src/kit/index.ts'
import type { Scenario } from '../system.ts'
import { buildNodes } from './nodes.ts'
import { chooseLayouts, simulatedDesignOf } from './sampleLayout.ts'
import { markSampled } from './sampleNodes.ts'
import { wireDesign } from './wiring.ts'

type Nodes = readonly ScenarioNode[]
type Parser = (statements: string) => Design

export interface ScenarioFields extends Omit<Scenario, 'topology'> {
  /** Sets what a design has no option for. */
  readonly adjustNodes?: (nodes: Nodes) => Nodes
}

/**
 * Lessons, questions and challenges have the small default capacities of version 4, so that every request of an overload
 * can be drawn. Released runs depend on them.
 */
export const BUILT_IN_HEADER = 'design 4'

/** `statements` is design text without its header. Throws if it is invalid. */
export function parseStatements(statements: string, header: string = HEADER): Design {
  const parsed = parseBoard(`${header}\n${statements}`)
  if (!parsed.ok) throw new Error(`assertion failed: ${statements}: ${parsed.error}`)
  return parsed.value.design
}

/** A design that states a sample is at a real product's size, and has the default capacities of new components. */
export function parseBuiltIn(statements: string): Design {
  const design = parseStatements(statements, BUILT_IN_HEADER)
  return design.sample === undefined ? design : parseStatements(statements)
}

/** The complete text of a built-in design, as users see it. */
export function designText(statements: string): string {
  return printDesign(parseBuiltIn(statements))
}

/** Skips the compiler's checks, which would slow down loading the system. A test runs them. */
function buildUnchecked(design: Design): Nodes {
  const wired = { design, wires: wireDesign(design) }
  const sample = design.sample ?? 1
  const layouts = chooseLayouts(wired, sample)
  if (layouts === null) return buildNodes(wired)
  const simulated = simulatedDesignOf(design, layouts)
  const running = { design: simulated, wires: wireDesign(simulated) }
  return markSampled(buildNodes(running), layouts, sample, running)
}

export function nodesFromText(statements: string): Nodes {
  return buildUnchecked(parseBuiltIn(statements))
}

/** Completes a scenario that runs this design. It is built on first use, because building them all delays every start. */
export function withDesign(
  statements: string,
  { adjustNodes, ...fields }: ScenarioFields,
  parse: Parser = parseBuiltIn,
): Scenario {
  const design = once(() => parse(statements))
  const line = once(() => printDesign(design()))
  const nodes = once(() => adjustNodes?.(buildUnchecked(design())) ?? buildUnchecked(design()))
  return {
    ...fields,
    grammar: 2,
    get design() {
      return design()
    },
    get line() {
      return line()
    },
    get topology() {
      return nodes()
    },
  }
}

/** Both designs are parsed on first use. */
export function revisionOf(
  formerStatements: string,
  statements: string,
  parse: Parser = parseBuiltIn,
): NonNullable<Scenario['revision']> {
  const [former, current] = [once(() => parseBuiltIn(formerStatements)), once(() => parse(statements))]
  return {
    get former() {
      return former()
    },
    get current() {
      return current()
    },
  }
}

/** Completes a scenario that users start their own design from, so it has the default capacities of new components. */
export function withExample(formerStatements: string, statements: string, fields: ScenarioFields): Scenario {
  const revision = revisionOf(formerStatements, statements, parseStatements)
  return withDesign(statements, { ...fields, revision }, parseStatements)
}

/** Requests fail while a cache is down, instead of going to its origin. */
export function withoutCacheFallback(nodes: Nodes): Nodes {
  const { checkUs, fall, panic } = CALL_TEMPLATE
  return nodes.map((node) => {
    const calls = Object.entries(node.plan!.calls as unknown as Record<string, CallPlan>)
      .filter(([, call]) => call.onlyIfDown === undefined)
      .map(([callee, { cache, ...call }]) => [callee, cache ? { ...call, checkUs, fall, panic } : call])
    return { ...node, plan: { ...node.plan, calls: Object.fromEntries(calls) as Json } }
  })
}

/** Databases skip a redelivered job by its id, without deduplicating other requests. */
export function withJobDeduplication(nodes: Nodes): Nodes {
  return nodes.map(({ plan: { dedupe: _, ...plan } = {}, ...node }) => ({ ...node, plan }))
}
