// Facts are what the tests assert about a lesson's run. The lesson decides when a sentence is shown, and its fact checks,
// from the nodes' state and the trace, that the sentence is then true.

import type { NodeView, Operation } from '../../src/engine/observer.ts'
import type { Trace } from '../../src/engine/trace.ts'
import type { NarratedMoment, Story, StoryNote } from '../../src/kit/story/scenario.ts'

/** The run just after one event. */
export interface Moment {
  readonly row: number
  readonly atUs: number
  /** What filled the sentence's placeholders. */
  readonly told: NarratedMoment
  /** The whole run, for sentences about earlier or later events. */
  readonly story: Story
  readonly trace: Trace
  /** The notes of this event. */
  readonly notes: readonly StoryNote[]
  /** The clients' requests so far, and the replies that they had received by then. */
  readonly operations: readonly Operation[]
  node(id: string): NodeView
}

export interface Fact {
  (moment: Moment): boolean
  readonly isRequired?: true
  readonly isUsual?: true
}

/** A sentence's fact must hold in every run that shows the sentence, even with another setting, rule or seed. */
export interface LessonFacts {
  /** For the primary button's label, if it says something about the run. */
  readonly press?: Fact
  /** One for each of the lesson's `beats`, in order. */
  readonly steps: readonly Fact[]
  readonly question?: Fact
  /** One for each of the question's options. */
  readonly feedback?: readonly Fact[]
  /** For `learnt`, unless it is a general statement. */
  readonly takeaway?: Fact
  /** One for each step of the follow-up experiment. */
  readonly followUp?: readonly Fact[]
  /** What holds at the end of the unchanged run on every seed, by its description. */
  readonly atEnd?: Readonly<Record<string, Fact>>
}

/** By lesson id. Every `*.facts.ts` file in this folder exports these as `facts`. */
export type Facts = Readonly<Record<string, LessonFacts>>

/** For a definition or advice. Not for anything that a rule switch or a setting changes. */
export const always: Fact = () => true

/** Marks a step that the unchanged run must show on every seed. */
export function required(fact: Fact): Fact {
  return Object.assign((moment: Moment) => fact(moment), fact, { isRequired: true } as const)
}

/** Lets a required step or a fact of `atEnd` fail on one seed in ten, but not on the lesson's own. */
export function usually(fact: Fact): Fact {
  return Object.assign((moment: Moment) => fact(moment), fact, { isUsual: true } as const)
}

export const guaranteesHold: Fact = ({ story }) => story.violations.length === 0

export function violates(guarantee: string): Fact {
  return ({ story }) => story.violations.some(({ invariant }) => invariant === guarantee)
}
