// The interface that a system implements to support design grading. The lab creates the runs, and the system injects
// faults and takes measurements.

import type { Intervention } from '../../engine/intervention.ts'
import type { World } from '../../engine/world.ts'
import type { HarmStep } from '../outcome/outcome.ts'
import type { TextReading } from '../topology/topology.ts'
import type { Result } from '../util/result.ts'
import type { ChallengeBrief } from './brief.ts'
import type { Cost, RequirementScore } from './score.ts'

export interface Grader {
  readonly brief: ChallengeBrief
  /** Takes a design, design text, or stored text in grammar 2, for which the system's frozen grammars must be loaded. */
  prepare(design: string | object): TextReading<Submission>
  /** A grader whose only drill is this follow-up of the interviewer's guide. */
  forFollowUp?(id: string): Grader | undefined
}

/** A design that has been prepared for grading, with the challenge's overrides applied. */
export interface Submission {
  /** The printed form of `design`. */
  readonly line: string
  readonly design: object
  readonly overrides: readonly string[]
  readonly cost: Cost
  readonly trials: readonly Trial[]
  /** Scores the requirements. `results` has one entry per trial, in the order of `trials`. */
  score(results: readonly TrialResult[]): readonly ScoredRequirement[]
}

/** One run of a drill with one seed. */
export interface Trial {
  readonly title: string
  readonly seed: string
  /** Runs the test scenario (drill). `world` must be a fresh run of the submitted design with this seed. */
  run(world: World): Result<TrialResult>
}

export interface TrialResult {
  readonly interventions: readonly Intervention[]
  /** The time of the drill's first fault, or the end of the warm-up if it has none. */
  readonly startUs: number
  /** One measurement for each numeric limit in the requirement that this trial tests. */
  readonly measurements: readonly (Measurement & { readonly method: string })[]
}

export interface Measurement {
  /** Null if there was nothing to measure, which fails the requirement. */
  readonly value: number | null
  /** The simulated time that best illustrates this measurement. `explanation` says what happens at that time. */
  readonly atUs: number
  readonly explanation: string | null
  readonly component: string | null
  /** For a broken invariant, what the requests behind its first violation did. */
  readonly steps?: readonly HarmStep[]
}

export interface ScoredRequirement extends RequirementScore {
  readonly worst: { readonly trial: number; readonly atUs: number } | null
}
