// A family of generated questions. A seed picks the variables, the learner predicts, and the run gives the answer.

import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import type { RandomSource } from '../chaos/random.ts'
import type { RunOutcome } from '../outcome/outcome.ts'
import type { Unused } from '../pictures/unused.ts'
import type { Change, Story } from './scenario.ts'

export interface Family<Variables = unknown, S extends SystemTypes = AnySystem> {
  /** The system's id and a name: "quorum/availability". The system's catalog lists it. */
  readonly id: string
  /** Links name it. Increase it whenever a seed would give another question or run. */
  readonly version: number
  draw(random: RandomSource): Variables
  build(variables: Variables): QuestionSetup<S>
  /** Whether the run is what the question says it is. Other draws are discarded. */
  premise(story: Story<S>, variables: Variables): boolean
  /** It never receives the variables, so the answer can only come from the run. */
  measure(story: Story<S>, outcome: RunOutcome): Measurement
}

export interface QuestionSetup<S extends SystemTypes = AnySystem> extends Unused {
  readonly scenario: string
  /** Cluster text or design text, which replaces the scenario's nodes. */
  readonly topology?: string
  readonly change: Change<S>
  /** The stage is paused at this time while the learner predicts. */
  readonly askMs: number
  readonly endMs: number
  /** The settings and faults that the answer depends on. */
  readonly given: string
  /** What is about to happen, in order, if one sentence cannot say it. */
  readonly script?: readonly string[]
  readonly question: string
  readonly options: readonly string[]
  /** How to work out the answer from these variables. Shown after the run. */
  readonly reason: string
}

export interface Measurement {
  /** One of the options. */
  readonly answer: string
  /** What happened, with the run's own figures. */
  readonly says: string
  /** The time at which the stage shows the answer best. Default: the end. */
  readonly atUs?: number
}
