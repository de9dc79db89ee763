// What a sentence of a story says (who, what, which number), written down from its text alone. The condition that shows
// the sentence stands in the scenario; here it is checked that what it says is then so.

import type { NodeView, Operation } from '../../src/engine/observer.ts'
import type { Trace } from '../../src/engine/trace.ts'
import type { NarratedMoment, Story, StoryNote } from '../../src/kit/story/scenario.ts'

/** The run at the moment at which a sentence is told: just after the event. */
export interface Moment {
  readonly row: number
  readonly atUs: number
  /** What filled the placeholders. */
  readonly told: NarratedMoment
  /** The whole run, for what a sentence says of before and after. */
  readonly story: Story
  readonly trace: Trace
  /** What was noted in this event. */
  readonly notes: readonly StoryNote[]
  /** What clients had asked, and what they had been told by then. */
  readonly operations: readonly Operation[]
  node(id: string): NodeView
}

export type Fact = (moment: Moment) => boolean

/** By the sentence as it stands in the scenario. */
export type Facts = Readonly<Record<string, Fact>>

/** For what is so whatever happens: a definition, or advice. Not for anything that a rule switch or a setting changes. */
export const always: Fact = () => true
