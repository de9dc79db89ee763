// Faults that do harm only in the right order and at the right distance in time, which dice alone would hardly ever give
// them. A system that knows such plans offers them, and some random runs consist of one, from beginning to end.

import type { Command } from '../../engine/intervention.ts'
import type { NodeId } from '../../engine/process.ts'
import type { AnySystem, SettingsOf, SomeSettings, SystemTypes } from '../../engine/systemTypes.ts'
import type { ScenarioNode } from '../story/scenario.ts'
import type { Dice } from './random.ts'

/** What a plan is made for: who is there, with which settings, and the time it may take. */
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
  /** For faults: how long it lasts. Left out, until everything is healed. */
  readonly forUs?: number
}

export interface FaultPlan<S extends SystemTypes = AnySystem> {
  /** Settings under which the plan can do harm: a run of it has one of these, over what it drew singly. */
  readonly settings: readonly SomeSettings<S>[]
  /** Can it do harm to such a cluster? If not, another is drawn for its run. */
  readonly suits?: (topology: readonly ScenarioNode[]) => boolean
  /** In any order; none where there are too few nodes for the plan. */
  readonly steps: (dice: Dice, target: Target<S>) => readonly Step[]
}
