// A scenario is data: a system, its topology, what happens to it, and the story told over it. One file serves
// the page, the command line and the tests; what its prose says of the run is claimed, and claims are tests.

import type { Command, Intervention } from '../../engine/intervention.ts'
import type { Json, Scalar } from '../../engine/json.ts'
import type { NodeOf, Operation, Violation } from '../../engine/observer.ts'
import type { Plan, Settings } from '../../engine/process.ts'
import type {
  AnySystem,
  GuaranteeId,
  IfTyped,
  NoteCode,
  ProcessName,
  RuleId,
  SettingsOf,
  SomeSettings,
  SystemTypes,
} from '../../engine/systemTypes.ts'
import type { BoardPlace, ClusterNode } from '../cluster/cluster.ts'
import type { NamedNote } from '../system/notes.ts'
import type { Grammar } from '../topology/grammar.ts'
import type { Tradeoff } from './tradeoff.ts'

export interface ScenarioNode {
  readonly id: string
  /** Name of one of the sim's processes. */
  readonly process: string
  /** Shown on the stage in place of the id: "Alice", "Payment". No run depends on it. */
  readonly label?: string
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

type Fields = Readonly<Record<string, Scalar | undefined>>

/** One note as the story sees it. Stories read `fields`; `params` holds the same values as the trace has them. */
export type StoryNote<S extends SystemTypes = AnySystem, Code extends NoteCode<S> = NoteCode<S>> = {
  readonly row: Row
  readonly atUs: number
  readonly node: string
  readonly params: readonly Scalar[]
} & IfTyped<S, NamedNote<S['notes'], Code>, { readonly code: string; readonly fields: Fields }>

export type StoryViolation<S extends SystemTypes = AnySystem> = Violation &
  {
    [Id in GuaranteeId<S>]: { readonly invariant: Id; readonly fields: S['guarantees'][Id]['fields'] }
  }[GuaranteeId<S>]

type Where<S extends SystemTypes, Code extends NoteCode<S>> = NoInfer<(note: StoryNote<S, Code>) => boolean>

/** What beats, predictions and claims may ask of a finished run. Rows are null where nothing matches. */
export interface Story<S extends SystemTypes = AnySystem> {
  readonly nodes: readonly NodeOf<S>[]
  /** As they were at the end. */
  readonly settings: SettingsOf<S>
  /** Was this rule in force from the first event to the last? */
  follows(rule: RuleId<S>): boolean
  readonly history: readonly Operation[]
  /** The observer's state at the end. */
  readonly truth: S['truth']
  readonly violations: readonly StoryViolation<S>[]
  readonly notes: readonly StoryNote<S>[]
  readonly endUs: number
  /** First note with the code (and, if given, accepted by `where`), at or after `fromUs`. */
  first<Code extends NoteCode<S>>(
    code: Code,
    where?: Where<S, Code>,
    fromUs?: number,
  ): StoryNote<S, Code> | null
  last<Code extends NoteCode<S>>(code: Code, where?: Where<S, Code>): StoryNote<S, Code> | null
  count<Code extends NoteCode<S>>(code: Code, where?: Where<S, Code>): number
  /** Row of the intervention with this id. */
  intervention(id: string): Row | null
  /** Row of the last event at or before this time. */
  at(us: number): Row
  /** A node just after this event, which must run `process` if that is given. Costs a replay, so avoid it in loops. */
  node<P extends ProcessName<S> = ProcessName<S>>(id: string, row: Row, process?: P): NodeOf<S, P>
}

/** A moment that a sentence is told of. `node` and `fields` fill its placeholders; a note of the run is such a moment. */
export interface ToldMoment {
  readonly row: Row
  readonly node?: string
  readonly fields?: Fields
  /** Values that the story computed itself, for `{0}`, `{1}` and so on. */
  readonly params?: readonly Scalar[]
}

/** What the lesson view shows next to the stage, for a step that is about it. `log` is the system's table. */
export type StepFigure = 'log' | 'chart' | 'sequence'

/** A sentence of the story, shown only in a run in which it is true. */
export interface Beat<S extends SystemTypes = AnySystem> {
  /** Waits on a meaning, not on a clock time. null: the sentence is not true of this run, or not yet, and is left out. */
  readonly at: (story: Story<S>) => ToldMoment | Row | null
  /** `{node}`, `{token}`, `{ttlUs:ms}` come from the moment, as in the words of a system. */
  readonly say: string
  readonly show?: StepFigure
  /** Told only where something was changed: the run as it stands does not come to it. */
  readonly isForChangedRuns?: true
  /** The prediction is marked right or wrong here. Default: the step from which its `answer` no longer changes. */
  readonly showsAnswer?: true
}

export interface PredictionOption<S extends SystemTypes = AnySystem> {
  readonly text: string
  /** Shown to whoever chose it. A function where the reason depends on the run. */
  readonly feedback: string | ((story: Story<S>) => string)
}

export interface Prediction<S extends SystemTypes = AnySystem> {
  /** Asked when the playhead reaches this moment; the future is hidden until it is answered or skipped. */
  readonly at: (story: Story<S>) => ToldMoment | Row | null
  readonly question: string
  readonly options: readonly PredictionOption<S>[]
  /** Index of the right option, read off the run; null if none is right in it, and then nothing is asked. */
  readonly answer: (story: Story<S>) => number | null
}

export interface Change<S extends SystemTypes = AnySystem> {
  readonly settings?: Settings
  readonly rules?: readonly RuleId<S>[]
  /** Ids of planned interventions to leave out. */
  readonly without?: readonly string[]
  readonly add?: readonly Intervention[]
}

export interface Claim<S extends SystemTypes = AnySystem> {
  readonly text: string
  readonly holds: (story: Story<S>) => boolean
  /** Chance can spoil it: it holds on the scenario's own seed, and on nine of ten others. */
  readonly isUsual?: true
}

/** An interview prompt's follow-up questions. */
export interface Design {
  readonly asks: readonly { readonly question: string; readonly answer: string }[]
}

export interface Scenario<S extends SystemTypes = AnySystem> {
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
  /** The grammar of `line`; 1 when left out. */
  readonly grammar?: Grammar
  /** What it was before it was corrected. Links and files that name no grammar still open that. */
  readonly inGrammar1?: Partial<Pick<Scenario, 'line' | 'topology' | 'interventions' | 'durationUs'>>
  /** People put their own line in the place of it. */
  readonly isOwn?: true
  readonly design?: Design
  readonly settings: SomeSettings<S>
  readonly rules: readonly RuleId<S>[]
  readonly interventions: readonly Intervention[]
  /** How much is run at first; playing on past it runs more. */
  readonly durationUs: number
  /** Where it opens, paused. */
  readonly opensAt: (story: Story<S>) => Row | null
  /** The one obvious thing to press: its label, and what it does at the playhead. 'next' steps to the next beat. */
  readonly press: {
    readonly label: string
    readonly does: 'next' | ((nodes: readonly NodeOf<S>[]) => Command)
    /** Is the label true of this run? Else the button says "Next". */
    readonly when?: (story: Story<S>) => boolean
  }
  readonly beats: readonly Beat<S>[]
  readonly predict?: Prediction<S>
  /** The same seed with one thing changed, and what is then so. */
  readonly contrast?: {
    readonly say: string
    readonly change: Change<S>
    readonly claims: readonly Claim<S>[]
    /** It breaks other guarantees than the one its rule switch names, so the switch must not link to it. */
    readonly isRuleExample?: false
    readonly tradeoff?: Tradeoff<Story<S>>
  }
  /** Checked on the scenario's seed and on others. */
  readonly claims: readonly Claim<S>[]
}
