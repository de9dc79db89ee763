// A scenario is data: a system, its topology, what happens to it, and the story told over it. One file serves
// the page, the command line and the tests; what its prose says of the run is claimed, and claims are tests.

import type { Command, Intervention } from '../engine/intervention.ts'
import type { Json, Scalar } from '../engine/json.ts'
import type { NodeView, Operation, Violation } from '../engine/observer.ts'
import type { Plan, Settings } from '../engine/process.ts'
import type { BoardPlace, ClusterNode } from './cluster/cluster.ts'

export interface ScenarioNode {
  readonly id: string
  /** Name of one of the sim's processes. */
  readonly process: string
  /** What its disk holds at the start; an empty disk when left out. */
  readonly disk?: Json
  /** Its own options, where its process has any. */
  readonly plan?: Plan
  readonly region?: string
  /** One way from its region to each of the others, by their names. */
  readonly distancesUs?: Readonly<Record<string, number>>
  /** Where somebody has put it. No run depends on it. */
  readonly place?: BoardPlace
  /** What a line of text says of it that a run keeps elsewhere, such as on a disk. */
  readonly written?: Partial<Pick<ClusterNode, 'region' | 'options'>>
}

/** A moment of a recorded run: the row of an event, -1 before the first. */
export type Row = number

/** One note as the story sees it. */
export interface StoryNote {
  readonly row: Row
  readonly atUs: number
  readonly node: string
  readonly code: string
  readonly params: readonly (string | number | boolean | null)[]
}

/** What beats, predictions and claims may ask of a finished run. Rows are null where nothing matches. */
export interface Story {
  readonly nodes: readonly NodeView[]
  /** As they were at the end. */
  readonly settings: Settings
  /** Was this rule in force from the first event to the last? */
  follows(rule: string): boolean
  readonly history: readonly Operation[]
  readonly violations: readonly Violation[]
  readonly notes: readonly StoryNote[]
  readonly endUs: number
  /** First note with the code (and, if given, accepted by `where`), at or after `fromUs`. */
  first(code: string, where?: (note: StoryNote) => boolean, fromUs?: number): StoryNote | null
  last(code: string, where?: (note: StoryNote) => boolean): StoryNote | null
  count(code: string, where?: (note: StoryNote) => boolean): number
  /** Row of the intervention with this id. */
  intervention(id: string): Row | null
  /** Row of the last event at or before this time. */
  at(us: number): Row
  /** A node just after this event. Costs a replay: ask once for a row, and not in a loop over all of them. */
  node(id: string, row: Row): NodeView
}

/** A moment that a sentence is told of. `node` and `params` fill its placeholders; a note of the run is such a moment. */
export interface ToldMoment {
  readonly row: Row
  readonly node?: string
  readonly params?: readonly Scalar[]
}

/** A sentence of the story, shown only in a run in which it is true. */
export interface Beat {
  /** Waits on a meaning, not on a clock time. null: the sentence is not true of this run, or not yet, and is left out. */
  readonly at: (story: Story) => ToldMoment | Row | null
  /** `{node}`, `{0}`, `{1:ms}` come from the moment, as in the words of a system. */
  readonly say: string
  /** Told only where something was changed: the run as it stands does not come to it. */
  readonly isForChangedRuns?: true
}

export interface PredictionOption {
  readonly text: string
  /** Shown to whoever chose it. A function where the reason depends on the run. */
  readonly feedback: string | ((story: Story) => string)
}

export interface Prediction {
  /** Asked when the playhead reaches this moment; the future is hidden until it is answered or skipped. */
  readonly at: (story: Story) => ToldMoment | Row | null
  readonly question: string
  readonly options: readonly PredictionOption[]
  /** Index of the right option, read off the run; null if none is right in it, and then nothing is asked. */
  readonly answer: (story: Story) => number | null
}

export interface Change {
  readonly settings?: Settings
  readonly rules?: readonly string[]
  /** Ids of planned interventions to leave out. */
  readonly without?: readonly string[]
  readonly add?: readonly Intervention[]
}

export interface Claim {
  readonly text: string
  readonly holds: (story: Story) => boolean
  /** Chance can spoil it: it holds on the scenario's own seed, and on nine of ten others. */
  readonly isUsual?: true
}

/** A system to be designed: what it could grow by, what could be broken, and what could be asked. */
export interface Design {
  readonly grows: readonly { readonly why: string; readonly line: string }[]
  readonly breaks: readonly { readonly title: string; readonly do: Command }[]
  readonly asks: readonly { readonly question: string; readonly answer: string }[]
}

export interface Scenario {
  /** "raft/leader-dies": the sim, then a name that reads well in a link. */
  readonly id: string
  readonly sim: string
  /** Another story has taken its place. Links still open it, but nobody is led to it. */
  readonly isRetired?: true
  /** No full story, but a short run that shows what this rule switch breaks. */
  readonly showsRule?: string
  /** A question a person would ask. */
  readonly title: string
  /** Under the title in the gallery: one or two short sentences. */
  readonly blurb: string
  /** What to try to find out; shown beside the stage. */
  readonly question: string
  /** What the story teaches, in the field's terms. Told at its end, and only if nothing was changed in the run. */
  readonly learnt?: string
  readonly minutes: number
  readonly after?: string
  readonly seed: string
  /** What it was with the first dice, if it was another: links from then that name no seed mean this one. */
  readonly seedOfDice1?: string
  readonly topology: readonly ScenarioNode[]
  /** The same as one line of text, where its system is built from such lines. */
  readonly line?: string
  /** People put their own line in the place of it. */
  readonly isOwn?: true
  readonly design?: Design
  readonly settings: Settings
  readonly rules: readonly string[]
  readonly interventions: readonly Intervention[]
  /** How much is run at first; playing on past it runs more. */
  readonly durationUs: number
  /** Where it opens, paused. */
  readonly opensAt: (story: Story) => Row | null
  /** The one obvious thing to press: its label, and what it does at the playhead. 'next' steps to the next beat. */
  readonly press: {
    readonly label: string
    readonly does: 'next' | ((nodes: readonly NodeView[]) => Command)
    /** Is the label true of this run? Else the button says "Next". */
    readonly when?: (story: Story) => boolean
  }
  readonly beats: readonly Beat[]
  readonly predict?: Prediction
  /** The same seed with one thing changed, and what is then so. */
  readonly contrast?: { readonly say: string; readonly change: Change; readonly claims: readonly Claim[] }
  /** Checked on the scenario's seed and on others. */
  readonly claims: readonly Claim[]
}

/** A scenario is checked by its type and by its tests; this marks the value as one. */
export function scenario(definition: Scenario): Scenario {
  return definition
}
