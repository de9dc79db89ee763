// The format of an interviewer's guide.

import type { InterviewGuide, RubricRow, Topic } from '../../../../../src/kit/challenge/brief.ts'
import type { Requirement } from '../../challenge.ts'

export interface Guide {
  /** Replaces the task for a candidate, so it must leave the requirements open. */
  readonly prompt: string
  /** Who sends the traffic, such as "200 million daily users". A small model has none. */
  readonly audience?: string
  /** By the id of the requirement that stays hidden until the candidate asks. */
  readonly clarifications: Readonly<Record<string, Clarification>>
  readonly followUps: readonly FollowUp[]
  readonly formerEstimates?: NonNullable<InterviewGuide['formerEstimates']>
  readonly rubric: readonly RubricRow[]
}

export interface Clarification extends Topic {
  readonly question: string
  readonly answer: string
  /** Adds the drill's description to the answer, for figures that the design must be sized for. */
  readonly quotesDrill?: true
}

export interface FollowUp {
  readonly question: string
  readonly expected: string
  /** Defaults to the lesson of the graded requirement. */
  readonly lesson?: string
  /** The id of a graded requirement, or a drill that Grade does not run. */
  readonly test: string | Omit<Requirement, 'goal'>
}
