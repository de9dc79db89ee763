// The functions that a system provides so that its designs can be edited and reported on.

import type { Scenario, ScenarioNode } from '../kit/story/scenario.ts'
import type { Sim } from '../kit/system/sim.ts'
import type { TextReading } from '../kit/topology/topology.ts'
import type { ComponentTotal, DesignModel } from './model.ts'

export interface DesignSupport {
  readonly read: (text: string) => TextReading<DesignModel>
  /** Lists the request totals of each component. `truth` is the observer's state. */
  listComponents(scenario: Scenario, truth: unknown): readonly ComponentTotal[]
  /**
   * Lists the behavioral differences between the nodes built with grammar 1 (`before`) and with grammar 2 (`after`).
   */
  readonly describeUpgrade: (
    before: readonly ScenarioNode[],
    after: readonly ScenarioNode[],
  ) => readonly string[]
}

export function designsOf({ designs }: Pick<Sim, 'designs'>): DesignSupport | undefined {
  return designs as DesignSupport | undefined
}
