// The ending of a core lesson: a control that reruns the simulation, and the interview questions on its topic.

import type { AnySystem, SystemTypes } from '../../engine/systemTypes.ts'
import type { Beat, Change, Measure, Row, Story } from './scenario.ts'
import type { About } from './subject.ts'

export interface LessonEnding<S extends SystemTypes = AnySystem> {
  readonly control: LessonControl<S>
  /** What an interviewer would ask about the lesson's topic. */
  readonly question: string
  /** The model answer, in three sentences. */
  readonly answer: readonly [string, string, string]
  readonly followUp: FollowUp<S>
  /** Required if the lesson's figures are not typical of other seeds: says how those differ. */
  readonly seedNote?: string
}

/** Drawn as a slider with a curve if every option has a `value`, and otherwise as a switch. */
interface LessonControl<S extends SystemTypes> {
  /** The quantity that the learner changes: "Replication lag". */
  readonly label: string
  /** The caption, which says what to do and what to watch. */
  readonly prompt: string
  /** Each option's change applies to the unmodified lesson. Values ascend. */
  readonly options: readonly { readonly label: string; readonly value?: number; readonly change: Change<S> }[]
  /** The index of the option that is selected first. Default: 0. */
  readonly initial?: number
  /** The quantity that is compared across the options. */
  readonly measure: Measure<S>
  /** The moment that shows an option's effect, and a sentence about it. */
  readonly result: (story: Story<S>) => { readonly row: Row; readonly say: string; readonly about: About }
  /** Where "Replay" starts. Default: the lesson's opening. */
  readonly replayFrom?: (story: Story<S>) => Row
}

/** The interviewer's next question, answered by a changed run. */
interface FollowUp<S extends SystemTypes> {
  readonly question: string
  readonly change: Change<S>
  readonly steps: readonly Beat<S>[]
  /** Shown at the last step. */
  readonly answer: string
}
