// The state that a session publishes to the page after every call.

import type { OwnStory, StoryMoment } from '../../document/ownStory.ts'
import type { DiceVersion } from '../../engine/dice.ts'
import type { ClusterKit } from '../../kit/cluster/cluster.ts'
import type { Command } from '../../kit/engineTypes.ts'
import type { Legend } from '../../kit/pictures/nodeParts.ts'
import type { Design } from '../../kit/story/scenario.ts'
import type { RuleSwitch, SettingSpec } from '../../kit/system/sim.ts'
import type { Grammar } from '../../kit/topology/grammar.ts'
import type { SeenPicture } from '../explain/localView/picture.ts'
import type { Frame, RunInfo } from '../run/frame.ts'
import type { Trouble } from '../run/words/trouble.ts'
import type { AsidePicture, BranchPicture } from './branches.ts'
import type { Against, ComparisonPicture } from './comparison.ts'
import type { Tree } from './tree.ts'
import type { MarkUntil } from './until/until.ts'

/** What the gallery and the bar show of a scenario. */
export interface ScenarioCard {
  readonly id: string
  readonly sim: string
  readonly title: string
  readonly blurb: string
  readonly question: string
  readonly minutes: number
  readonly after: string | null
  readonly contrast: string | null
  /** The names of the story's run and of its variant: "Sync", "Async". */
  readonly sides?: readonly string[]
  /** Rule switches that it throws, itself or as its contrast. */
  readonly switches?: readonly string[]
  /** No full story, but a short run that shows what this rule switch breaks. */
  readonly showsRule?: string
  /** What a system to be designed could grow by, how it could be broken, and what could be asked. */
  readonly design: Design | null
  /** The run with the contrast, as one to put beside the stock run; null if more than the start is changed. */
  readonly beside: Against | null
  /** The cluster of the open scenario as a line to build on; null in the gallery, and where there is no board. */
  readonly line: string | null
}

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
  /** How long its futures are, where that is not as for all others. */
  readonly futureUs: number | null
  readonly legend: Legend | null
  /** What a cluster of one’s own is built from; null where there is no board. */
  readonly kit: ClusterKit | null
  /** Marks of its runs that one can go on to. */
  readonly marks: readonly MarkUntil[]
}

export interface GallerySection {
  readonly sim: SimCard
  readonly scenarios: readonly ScenarioCard[]
}

export interface LabState {
  readonly status: 'loading' | 'ready'
  readonly scenario: ScenarioCard
  readonly sim: SimCard
  /** The system on show as text, whether people may write another, and in which grammar; null where it has no such text. */
  readonly line: { readonly text: string; readonly isOwn: boolean; readonly grammar: Grammar } | null
  /** The story of one's own as its author edits it; null without one, and for whoever was handed the run. */
  readonly story: OwnStory | null
  /** The playhead, as a story names it. */
  readonly here: StoryMoment
  /** What is told was written in the page, not in the scenario. */
  readonly isOwnStory: boolean
  /** No script is running: the scenario has none, or the user has left it. */
  readonly isSandbox: boolean
  /** The run is a candidate's or an audience's: while its question is open, nothing behind it is shown. */
  readonly isHanded: boolean
  readonly seed: string
  readonly dice: DiceVersion
  readonly run: RunInfo
  readonly frame: Frame
  /** What one node knows of this moment; null while everything is shown. */
  readonly seen: SeenPicture | null
  readonly trouble: Trouble | null
  /** The one obvious thing to press here, with what it does. */
  readonly press: { readonly label: string; readonly does: 'next' | Command } | null
  /** The run has the one thing changed that its scenario names in `contrast`. */
  readonly isContrast: boolean
  /** Beat the playhead is in: 1-based, 0 before the first. */
  readonly beat: number
  /** The story's sentence at the playhead, when it stands exactly on a beat, or where the story opens. */
  readonly say: string | null
  readonly canUndo: boolean
  readonly canRedo: boolean
  /** What the last undoable action was: "Crash n1". */
  readonly lastAction: string | null
  /** Every run of this session, the main line first. */
  readonly branches: readonly BranchPicture[]
  /** Runs that made room for newer ones in that list, the latest first. */
  readonly aside: readonly AsidePicture[]
  /** All that was done in this session, as it is kept outside the worker; null before anything is open. */
  readonly tree: Tree | null
  /** The task that the run on show is for; null while nothing is practised. */
  readonly task: string | null
  /** Why nothing is answered any more: the worker has ended. Null while it lives. */
  readonly stopped: string | null
  /** The lab has been at one question for so long that people wonder. */
  readonly isSlow: boolean
  /** The run beside this one, at the same moment. */
  readonly compare: ComparisonPicture | null
  readonly prediction: {
    readonly chosen: number | null
    readonly skipped: boolean
    readonly feedback: string | null
    readonly answer: number | null
    /** The step at which the run shows the answer. Set once an option of a built-in story is chosen. */
    readonly answerRow?: number
  } | null
}

/** A sentence, and the place in the text that it speaks of. */
export interface LineProblem {
  readonly error: string
  readonly from: number
  readonly to: number
  /** The whole text, corrected. */
  readonly suggestion?: string
}

/** What was done to a line, where more is known of it than the new text. */
export interface LineEdit {
  /** For undo: "Add n4". */
  readonly title?: string
  /** New names by old ones: what was done to a node follows it. */
  readonly renamed?: Readonly<Record<string, string>>
  /** Left out: that of `LabState.line`. Setting the same text with grammar 2 is the upgrade. */
  readonly grammar?: Grammar
}
