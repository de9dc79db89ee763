// Fault plans are scripted sequences of faults. They target bugs that need a specific order and timing, which random
// faults would almost never produce. If a system offers plans, some chaos runs use a plan instead of random faults.

import type { Command } from '../../engine/intervention.ts'
import type { NodeId } from '../../engine/process.ts'
import type { AnySystem, SettingsOf, SomeSettings, SystemTypes } from '../../engine/systemTypes.ts'
import type { ScenarioNode } from '../story/scenario.ts'
import type { RandomSource } from './random.ts'

/** The nodes, settings and time window for which a plan is generated. */
export interface Target<S extends SystemTypes = AnySystem> {
  readonly servers: readonly NodeId[]
  readonly clients: readonly NodeId[]
  readonly settings: SettingsOf<S>
  readonly fromUs: number
  readonly untilUs: number
}

export interface Step {
  readonly atUs: number
  readonly do: Command
  /** The duration of a fault. If omitted, the fault lasts until the final heal. */
  readonly forUs?: number
}

export interface FaultPlan<S extends SystemTypes = AnySystem> {
  /**
   * The combinations of settings under which the plan can cause a failure. A run that uses the plan picks one
   * combination, which overrides the randomly picked settings.
   */
  readonly settings: readonly SomeSettings<S>[]
  /**
   * Returns true if the plan can cause a failure in this cluster. If it returns false, another cluster is picked for
   * the run.
   */
  readonly suits?: (topology: readonly ScenarioNode[]) => boolean
  /** Returns the steps in any order, or none if there are too few nodes for the plan. */
  readonly steps: (dice: RandomSource, target: Target<S>) => readonly Step[]
}
