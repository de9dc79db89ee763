// The functions that a system provides so that its designs can be edited and reported on.

import type { Intervention, Reconfiguration } from '../kit/engineTypes.ts'
import type { Command, Plan, ScenarioNode } from '../kit/index.ts'
import type { Load } from '../kit/pictures/flowPicture.ts'
import type { Scenario } from '../kit/story/scenario.ts'
import type { Sim } from '../kit/system/sim.ts'
import type { NodesReading, TextReading } from '../kit/topology/topology.ts'
import type { Result } from '../kit/util/result.ts'
import type { Design } from './design.ts'
import type { PageChoice } from './import/diagram.ts'
import type { Imported } from './import/imported.ts'
import type { ComponentTotal, DesignModel } from './model.ts'

/** A node of a running design. `plan` is `ownPlan` with the active faults applied. */
export interface LiveNode {
  readonly id: string
  readonly process: string
  readonly plan: Plan
  readonly ownPlan: Plan
}

export type PlannedNode = Pick<ScenarioNode, 'id' | 'process' | 'plan'>
export type RunStart = Pick<Scenario, 'topology' | 'design'>

export interface DesignSupport {
  /** Validates untrusted data. The other functions expect a valid design, which need not be runnable. */
  readonly check: (data: unknown) => Result<Design>
  readonly describe: (design: Design) => DesignModel
  readonly nodesOf: (design: Design) => NodesReading
  /** Prints the explicit text, without a canvas. */
  readonly print: (design: Design) => string
  /** Loads the frozen grammars, which `resolve` and the system's own `nodesOf` need. */
  readonly loadGrammars: () => Promise<void>
  /** Converts stored text to version 3. Grammar 2 keeps its nodes. Grammar 1 is read as grammar 2, so they may change. */
  readonly resolve: (text: string) => TextReading<Design>
  /** Reads design text, JSON, free text or a diagram. The readers load on first use. */
  readonly importDesign: (text: string, page?: PageChoice) => Promise<TextReading<Imported>>
  measureLoads(nodes: readonly LiveNode[], slice: number): readonly Load[]
  /** Returns the command that brings the load of a flow, or of all, to `value`. A string is an error message. */
  planLoad(nodes: readonly LiveNode[], slice: number, value: number, flow: string | null): Command | string
  /** Returns null if the edit needs a restart. `earlier` lists the changes that the run has had since its `start`. */
  planReconfiguration(
    start: Design,
    earlier: readonly Reconfiguration[],
    edited: Design,
  ): Omit<Reconfiguration, 'name'> | null
  /** The number of real requests behind each simulated one. The run's highest load decides it. */
  sampleOfRun(start: RunStart, interventions: readonly Intervention[]): number
  /** The nodes of `start`, with the run's sample factor. */
  nodesOfRun(start: RunStart, interventions: readonly Intervention[]): Scenario['topology']
  /** Says what a node stands for, such as "80 of 800 servers". Null if it is a single real server. */
  describeStandIn(nodes: readonly PlannedNode[], id: string): string | null
  /** Lists the request totals of each component. `truth` is the observer's state. */
  listComponents(scenario: Scenario, truth: unknown): readonly ComponentTotal[]
}

export function designsOf({ designs }: Pick<Sim, 'designs'>): DesignSupport | undefined {
  return designs as DesignSupport | undefined
}

/** Reads the stored design of a scenario or a submission, whose own types cannot name it. */
export function designOf({ design }: { readonly design?: object }): Design | undefined {
  return design as Design | undefined
}

/** The nodes of the scenario's latest design. A run that was changed live started with others. */
export function designedNodesOf({ sim, scenario }: { sim: Sim; scenario: Scenario }): Scenario['topology'] {
  const design = scenario.isOwn ? designOf(scenario) : undefined
  const nodes = design && designsOf(sim)!.nodesOf(design)
  return nodes?.ok ? nodes.value : scenario.topology
}

const resolvedDesigns = new WeakMap<Scenario, Design | null>()

/** The scenario's design, converted to version 3 if it is text. Null if it has none, or if its text cannot be converted. */
export function resolveRunningDesign({ sim, scenario }: { sim: Sim; scenario: Scenario }): Design | null {
  const { line } = scenario
  if (scenario.design !== undefined || line === undefined) return designOf(scenario) ?? null
  if (!resolvedDesigns.has(scenario)) {
    const resolved = designsOf(sim)?.resolve(line)
    resolvedDesigns.set(scenario, resolved?.ok ? resolved.value : null)
  }
  return resolvedDesigns.get(scenario) ?? null
}
