// The state that a session publishes to the page after every call.

import type { Board, Canvas } from '../../design/canvas.ts'
import type { Design } from '../../design/design.ts'
import type { OwnStory, StoryMoment } from '../../document/ownStory.ts'
import type { DiceVersion } from '../../engine/dice.ts'
import type { ClusterKit } from '../../kit/cluster/cluster.ts'
import type { Command } from '../../kit/engineTypes.ts'
import type { Legend } from '../../kit/pictures/nodeParts.ts'
import type { Interview } from '../../kit/story/scenario.ts'
import type { RuleSwitch, SettingSpec } from '../../kit/system/sim.ts'
import type { Grammar } from '../../kit/topology/grammar.ts'
import type { SeenPicture } from '../explain/localView/picture.ts'
import type { Frame, RunInfo } from '../run/frame.ts'
import type { InputProblem } from '../run/words/inputProblem.ts'
import type { BranchPicture, EvictedBranchPicture } from './branches.ts'
import type { CodePicture, Handler } from './code.ts'
import type { ComparisonPicture, ComparisonTarget } from './comparison.ts'
import type { StoredSession } from './storedSession.ts'
import type { DraftEdit, Tree } from './tree.ts'
import type { MarkUntil } from './until/until.ts'
import type { Work } from './work.ts'

/** Scenario metadata shown in the gallery and the top bar. */
export interface ScenarioCard {
  readonly id: string
  readonly sim: string
  readonly title: string
  readonly blurb: string
  readonly question: string
  readonly minutes: number
  readonly after: string | null
  readonly contrast: string | null
  /** The display names of the original run and of its variant, such as "Sync" and "Async". */
  readonly sides?: readonly string[]
  /** The protocol rules that the scenario or its variant turns on or off. */
  readonly switches?: readonly string[]
  /**
   * Set if the scenario is a short demonstration of what breaks without one protocol rule, rather than a full lesson.
   * Identifies the switch that disables the rule.
   */
  readonly showsRule?: string
  /** For a system design scenario: suggested extensions, faults and questions. */
  readonly design: Interview | null
  /**
   * The scenario's variant, in a form that can be compared side by side with the default run. Null if the variant
   * changes more than the initial configuration.
   */
  readonly beside: ComparisonTarget | null
  /** The open scenario's cluster as editable text. Null in the gallery and for systems without a cluster editor. */
  readonly line: string | null
  /** Set for the open scenario if it is a core lesson. */
  readonly ending?: EndingCard
  readonly isRetired?: true
}

/** The texts of a `LessonEnding`. */
export interface EndingCard {
  readonly control: {
    readonly label: string
    readonly prompt: string
    readonly initial: number
    readonly options: readonly { readonly label: string; readonly value?: number }[]
  }
  readonly question: string
  readonly answer: readonly string[]
  readonly followUp: { readonly question: string; readonly answer: string }
}

/** The index of an option of the lesson's control, or the lesson's follow-up experiment. */
export type TrialId = number | 'followUp'

export interface SimCard {
  readonly id: string
  readonly title: string
  readonly blurb: string
  readonly sheet: {
    readonly simulated: readonly string[]
    readonly simplified: readonly string[]
    readonly absent: readonly string[]
  }
  readonly settings: readonly SettingSpec[]
  readonly rules: readonly RuleSwitch[]
  readonly alignable: { readonly timer: string; readonly title: string } | null
  /** Duration of each Monte Carlo run, or null for the default. */
  readonly futureUs: number | null
  readonly legend: Legend | null
  /** The building blocks for a user-defined cluster. Null for systems without a cluster editor. */
  readonly kit: ClusterKit | null
  /** System-specific events that a run-until search can target. */
  readonly marks: readonly MarkUntil[]
}

export interface GallerySection {
  readonly sim: SimCard
  readonly scenarios: readonly ScenarioCard[]
}

export interface LabState {
  readonly status: 'loading' | 'ready'
  /** Changes when another session replaces this one. A restarted worker keeps it. */
  readonly session: number
  /** Identifies the run that the session was opened with. */
  readonly origin: string
  /** The user's document. Null until they edit a design, cluster or story, or change a candidate's run. */
  readonly work: Work | null
  readonly scenario: ScenarioCard
  readonly sim: SimCard
  /**
   * The text of the current cluster or design, whether the user may edit it, and its grammar version. Null if the
   * system has no text form. For a stored design, this is the explicit text without the canvas.
   */
  readonly line: {
    readonly text: string
    readonly isOwn: boolean
    readonly grammar: Grammar
    /** The first edit converts the text from grammar 1, which changes the run. */
    readonly isOutdated: boolean
  } | null
  /** The stored design and how it is drawn. The design is null if the run's topology comes from text. */
  readonly board: { readonly design: Design | null; readonly canvas: Canvas }
  /** An edit of the design or cluster that cannot run yet, or null. */
  readonly draft: DraftEdit | null
  /** Null unless the run is a code exercise. */
  readonly code: CodePicture | null
  /** The method of the user's code that handled the event at the playhead. */
  readonly handler: Handler | null
  /**
   * The editable user-written story. Null if there is none, or if the run was shared with a candidate or an audience.
   */
  readonly story: OwnStory | null
  /** The playhead position, in the same format as the position of a story step. */
  readonly here: StoryMoment
  /** True if the current story was written by the user rather than supplied by the scenario. */
  readonly isOwnStory: boolean
  /** True if no lesson script is running, because the scenario has none or the user has exited it. */
  readonly isSandbox: boolean
  /**
   * True if the run was shared with a candidate or an audience. Events after the story's question stay hidden until the
   * question is answered.
   */
  readonly isHanded: boolean
  readonly seed: string
  readonly dice: DiceVersion
  readonly run: RunInfo
  readonly frame: Frame
  /** One node's local view of this moment, or null while the global view is shown. */
  readonly seen: SeenPicture | null
  readonly trouble: InputProblem | null
  /** The primary action at this point: its button label and its effect. */
  readonly press: { readonly label: string; readonly does: 'next' | Command } | null
  /** True if the run is the scenario's variant (`contrast`). */
  readonly isContrast: boolean
  /** The trial that the run is, or null. */
  readonly trial: TrialId | null
  /** The story step that contains the playhead: 1-based, or 0 before the first step. */
  readonly beat: number
  /** The story's caption if the playhead is exactly on a step or at the story's opening, otherwise null. */
  readonly say: string | null
  readonly canUndo: boolean
  readonly canRedo: boolean
  /** Title of the last undoable action: "Crash n1". */
  readonly lastAction: string | null
  /** All runs of this session, starting with the main branch. */
  readonly branches: readonly BranchPicture[]
  /** Branches evicted from `branches` to make room for newer branches, most recent first. */
  readonly aside: readonly EvictedBranchPicture[]
  /** The session's branches and history, in the form stored outside the worker. Null until a run is open. */
  readonly tree: Tree | null
  /** Id of the practice task that the current run belongs to, or null outside practice. */
  readonly task: string | null
  /** The reason the worker stopped, or null while it is running. */
  readonly stopped: string | null
  /** True if the current call has been running long enough to show a notice. */
  readonly isSlow: boolean
  /** The comparison run at the same moment, or null if there is none. */
  readonly compare: ComparisonPicture | null
  readonly prediction: {
    readonly chosen: number | null
    readonly skipped: boolean
    readonly feedback: string | null
    readonly answer: number | null
    /**
     * The row of the step that reveals the answer. Set only for a built-in story, once the user has chosen an option.
     */
    readonly answerRow?: number
  } | null
}

/** An error message and the range of the text that it refers to. */
export interface LineProblem {
  readonly error: string
  readonly from: number
  readonly to: number
  /** The full text with the suggested correction applied. */
  readonly suggestion?: string
}

/** Optional details about an edit to the text of a cluster or design. */
export interface LineEdit {
  /** The undo label, such as "Add n4". */
  readonly title?: string
  /** Maps old node names to new ones, so that interventions follow a renamed node. */
  readonly renamed?: Readonly<Record<string, string>>
  /** The new system is unrelated to the old one, so the user's interventions are dropped. */
  readonly isUnrelated?: boolean
}

export interface DesignEdit extends LineEdit {
  /** Replaces the canvas in the same undo step. By default, the canvas is kept. */
  readonly canvas?: Canvas
  /**
   * Applies the edit to the running design at the playhead, if an operator could make it. Any other edit restarts the
   * run from its opening.
   */
  readonly isLive?: boolean
}

export interface LoadEdit {
  /** The name of the one flow to change. By default, all change in proportion. */
  readonly flow?: string | null
  /** Joins the undo step of the previous change of the load, as the moves of one drag do. */
  readonly isContinued?: boolean
}

export interface OpenOptions {
  /** Restores an earlier session of the same scenario. */
  readonly kept?: StoredSession | null
  /** Starts a new session, even if the open one has the same scenario. */
  readonly isApart?: boolean
  /** The run is the user's document from the start. */
  readonly isDocument?: boolean
  /** The link comes from My work. It is refused if it is damaged. */
  readonly isStored?: boolean
  /** Runs the latest design and load from the start, instead of replaying their live changes. */
  readonly foldsLiveChanges?: boolean
  /** Replaces the run's design, and drops its interventions. A design that cannot run becomes a draft. */
  readonly board?: Board
  /** Unless this is set, any code in the run must first pass the lab's `CodeGate`. */
  readonly isTrusted?: boolean
}

export interface LinkOptions {
  readonly at?: 'start' | 'playhead'
  /** The views that are open on the page. */
  readonly see?: readonly string[]
  /**
   * If set to 'audience', the link omits notes and branches, leaves the question unanswered, and by default opens at
   * the start. 'interviewer' opens a candidate's design and canvas as an ordinary challenge, without their faults.
   */
  readonly for?: 'audience' | 'interviewer'
  /** Keeps the open comparison in an audience's link, with the branches that it needs. */
  readonly withComparison?: boolean
}
