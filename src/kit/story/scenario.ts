// A scenario is data: a system, its topology, its interventions and its narration. The page, the command line and the
// tests all use the same definition. tests/stories checks what the narration says about the run.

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
import type { Metric } from '../metrics/metric.ts'
import type { RunOutcome } from '../outcome/outcome.ts'
import type { Unused } from '../pictures/unused.ts'
import type { NamedNote } from '../system/notes.ts'
import type { Grammar } from '../topology/grammar.ts'
import type { LessonEnding } from './ending.ts'
import type { About } from './subject.ts'
import type { Tradeoff } from './tradeoff.ts'

export interface ScenarioNode {
  readonly id: string
  /** The name of the system's process that this node runs. */
  readonly process: string
  /**
   * A display name that replaces the id on the stage, such as "Alice" or "Payment". It does not affect the simulation.
   */
  readonly label?: string
  /** The initial disk contents. Default: an empty disk. */
  readonly disk?: Json
  /** The node does not exist until a `reconfigure` command adds it. */
  readonly joinsLater?: true
  /** Per-node options, if the process has any. */
  readonly plan?: Plan
  readonly region?: string
  /** One-way latency from this node's region to each other region, by region name. */
  readonly distancesUs?: Readonly<Record<string, number>>
  /** The position where the user placed the node on the board. It does not affect the simulation. */
  readonly place?: BoardPlace
  /**
   * The node's region and options, as written in the cluster text. The simulation does not read this field, and gets
   * the same information from elsewhere, for example from the node's disk.
   */
  readonly written?: Partial<Pick<ClusterNode, 'region' | 'options'>>
}

/** A position in a recorded run: the trace row of an event, or -1 before the first event. */
export type Row = number

type Fields = Readonly<Record<string, Scalar | undefined>>

/**
 * A note in the form that stories use. Stories read the named `fields`; `params` holds the same values by position, as
 * in the trace.
 */
export type StoryNote<S extends SystemTypes = AnySystem, Code extends NoteCode<S> = NoteCode<S>> = {
  readonly row: Row
  readonly atUs: number
  readonly node: string
  readonly params: readonly Scalar[]
} & IfTyped<S, NamedNote<S['notes'], Code>, { readonly code: string; readonly fields: Fields }>

type StoryViolation<S extends SystemTypes = AnySystem> = Violation &
  {
    [Id in GuaranteeId<S>]: { readonly invariant: Id; readonly fields: S['guarantees'][Id]['fields'] }
  }[GuaranteeId<S>]

type Where<S extends SystemTypes, Code extends NoteCode<S>> = NoInfer<(note: StoryNote<S, Code>) => boolean>

/**
 * The query interface over a finished run, used by steps, predictions and claims. Lookups return null if nothing
 * matches.
 */
export interface Story<S extends SystemTypes = AnySystem> {
  readonly nodes: readonly NodeOf<S>[]
  readonly settings: SettingsOf<S>
  /** True if the rule was enabled for the entire run. */
  follows(rule: RuleId<S>): boolean
  readonly history: readonly Operation[]
  /** The observer's state at the end of the run. */
  readonly truth: S['truth']
  readonly violations: readonly StoryViolation<S>[]
  readonly notes: readonly StoryNote<S>[]
  readonly endUs: number
  /**
   * Returns the first note with this code at or after `fromUs`. If the predicate `where` is given, the note must also
   * match that predicate.
   */
  first<Code extends NoteCode<S>>(
    code: Code,
    where?: Where<S, Code>,
    fromUs?: number,
  ): StoryNote<S, Code> | null
  last<Code extends NoteCode<S>>(code: Code, where?: Where<S, Code>): StoryNote<S, Code> | null
  count<Code extends NoteCode<S>>(code: Code, where?: Where<S, Code>): number
  intervention(id: string): Row | null
  /** Row of the last event at or before this time. */
  at(us: number): Row
  /**
   * Returns a node's state just after the event at `row`. If `process` is given, the node must run that process. This
   * method replays the run, so avoid calling it in loops.
   */
  node<P extends ProcessName<S> = ProcessName<S>>(id: string, row: Row, process?: P): NodeOf<S, P>
}

/**
 * The moment that a caption describes. `node` and `fields` fill the caption's placeholders. Any `StoryNote` can be used
 * as a `NarratedMoment`.
 */
export interface NarratedMoment {
  readonly row: Row
  readonly node?: string
  readonly fields?: Fields
  /** Values that the story computed itself, for `{0}`, `{1}` and so on. */
  readonly params?: readonly Scalar[]
}

/**
 * The figure that the lesson view shows next to the stage for a step. `log` selects the system's table of stored data.
 */
export type StepFigure = 'log' | 'chart' | 'sequence'

/** The quantity that a step's chart shows over time. */
export type StepChart = 'requests' | 'latency' | 'queue' | 'hits' | 'servers' | 'lag'

/** What a step has besides its caption. */
export interface StepDetails {
  /** What the stage highlights. */
  readonly about?: About
  /**
   * Draws only the messages in `about`, instead of all important ones since the previous step. Default: the scenario's
   * value.
   */
  readonly hidesOtherMessages?: boolean
  /** The reason behind the step, in two or three sentences. Placeholders work as in the caption. */
  readonly why?: string
  /** A citation for `why`: "Raft paper, §5.4.1". */
  readonly source?: string
  readonly show?: StepFigure
  /** Applies if `show` is 'chart'. Default: 'requests'. */
  readonly chart?: StepChart
  /** A configured limit, drawn as a line across the chart. */
  readonly chartLimit?: { readonly value: number; readonly label: string }
  /** The chart's axis reaches at least this value, so that two runs can share a scale. */
  readonly chartMax?: number
  /** How long the animation to this step takes in real time, if the motion itself is the point. */
  readonly playMs?: number
}

/** One step of a story. Its caption is shown only in runs where it applies. */
export interface Beat<S extends SystemTypes = AnySystem> extends StepDetails {
  /**
   * Locates the step by what happens in the run, not by a fixed time. Returns null if the step does not occur in this
   * run or has not occurred yet, in which case the step is omitted.
   */
  readonly at: (story: Story<S>) => NarratedMoment | Row | null
  /**
   * The caption template. Placeholders such as `{node}`, `{token}` and `{ttlUs:ms}` are filled from the moment, as in a
   * system's note templates.
   */
  readonly say: string
  /** True if this story step occurs only in a modified run, and never in the unmodified scenario. */
  readonly isForChangedRuns?: true
  /**
   * Set on the step that reveals whether the user's prediction was right. By default, this is the step at which the
   * correct answer becomes final.
   */
  readonly showsAnswer?: true
}

interface PredictionOption<S extends SystemTypes = AnySystem> {
  readonly text: string
  /** Shown to a user who chose this option. Use a function if the explanation depends on the run. */
  readonly feedback: string | ((story: Story<S>) => string)
}

export interface Prediction<S extends SystemTypes = AnySystem> {
  /**
   * The question appears when the playhead reaches this moment. Later events are hidden until the question is answered
   * or skipped.
   */
  readonly at: (story: Story<S>) => NarratedMoment | Row | null
  readonly question: string
  readonly options: readonly PredictionOption<S>[]
  /**
   * Returns the index of the correct option for this run. Returns null if no option is correct, in which case the
   * question is not shown.
   */
  readonly answer: (story: Story<S>) => number | null
}

export interface Change<S extends SystemTypes = AnySystem> {
  readonly settings?: Settings
  readonly rules?: readonly RuleId<S>[]
  /** Ids of planned interventions to leave out. */
  readonly without?: readonly string[]
  readonly add?: readonly Intervention[]
}

/** A quantity by which a lesson compares runs: a row of its trade-off table, or the result of its control. */
export type Measure<S extends SystemTypes = AnySystem> = (story: Story<S>, outcome: RunOutcome) => Metric

/** A claim about a variant is also one of its steps, shown at the event that makes the claim true. */
export interface Claim<S extends SystemTypes = AnySystem> extends StepDetails {
  readonly text: string
  readonly holds: (story: Story<S>) => boolean
  /** The claim is probabilistic: it holds on the scenario's own seed, and on nine out of ten other seeds. */
  readonly isUsual?: true
}

/** The follow-up questions for a system design interview prompt. */
export interface Interview {
  /** The challenge that replaces a retired one, which still opens but is not graded. */
  readonly successor?: { readonly id: string; readonly title: string }
  readonly asks: readonly { readonly question: string; readonly answer: string }[]
}

export interface Scenario<S extends SystemTypes = AnySystem> extends Unused {
  /** The system's id followed by a name that reads well in a link: "raft/two-leaders". */
  readonly id: string
  readonly sim: string
  /** The scenario has been superseded. Existing links still open it, but it is no longer listed. */
  readonly isRetired?: true
  /**
   * Set if the scenario is a short demonstration of one rule switch rather than a full story. The value is the id of
   * that switch.
   */
  readonly showsRule?: string
  /** The title, phrased as a natural question. */
  readonly title: string
  /** One or two short sentences, shown under the title in the gallery. */
  readonly blurb: string
  /** The question for the user to investigate, shown beside the stage. */
  readonly question: string
  /** The takeaway, in standard terminology. Shown at the end of the story, and only if the run was not modified. */
  readonly learnt?: string
  readonly minutes: number
  readonly after?: string
  readonly seed: string
  /**
   * The seed that the scenario had under random stream version 1, if that seed differs from `seed`. Links that use
   * version 1 default to this older seed.
   */
  readonly seedOfDice1?: string
  readonly topology: readonly ScenarioNode[]
  /** The topology as text, for systems that can be built from text. */
  readonly line?: string
  /** The grammar version of `line`. Defaults to 1. */
  readonly grammar?: Grammar
  /** The scenario's earlier topology, which links and files without a grammar version still run. */
  readonly lineInGrammar1?: string
  /**
   * Set if the scenario's design has changed since a release. A document without a design runs the former one, so a
   * new document stores the current one.
   */
  readonly revision?: { readonly former: object; readonly current: object }
  /** If true, the user can replace `line` with their own design or cluster text. */
  readonly isOwn?: true
  /**
   * The stored design that `topology` was compiled from. If it is set, `line` is only its printed form. The type belongs
   * to the design layer, so read it with `designOf`.
   */
  readonly design?: object
  readonly interview?: Interview
  readonly settings: SomeSettings<S>
  readonly rules: readonly RuleId<S>[]
  readonly interventions: readonly Intervention[]
  /** The initial duration of the run. Playing past the end extends the run. */
  readonly durationUs: number
  /** Returns the row at which the scenario opens, paused. */
  readonly opensAt: (story: Story<S>) => Row | null
  /**
   * The primary button: its label, and the command that it injects at the playhead. If `does` is 'next', the button
   * advances to the next step instead.
   */
  readonly press: {
    readonly label: string
    readonly does: 'next' | ((nodes: readonly NodeOf<S>[]) => Command)
    /** Returns whether `label` applies to this run. If not, the button says "Next". */
    readonly when?: (story: Story<S>) => boolean
  }
  /** The default for every step, including those of the variant and the follow-up. */
  readonly hidesOtherMessages?: true
  readonly beats: readonly Beat<S>[]
  readonly predict?: Prediction<S>
  /** The scenario's variant: a run with the same seed and one change, and the claims that hold for that run. */
  readonly contrast?: StepDetails & {
    readonly say: string
    readonly change: Change<S>
    readonly claims: readonly Claim<S>[]
    /**
     * Set to false if the variant violates other guarantees besides the one that its disabled rule protects. The rule's
     * toggle then does not link to this scenario as an example.
     */
    readonly isRuleExample?: false
    readonly tradeoff?: Tradeoff<S>
  }
  readonly ending?: LessonEnding<S>
}
