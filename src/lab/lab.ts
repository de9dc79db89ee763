// The page's side of a session: one store to read and a handful of verbs. The run itself lives in a worker;
// every verb is answered by a new state. No React here.

import type { RunDocument } from '../document/document.ts'
import type { OwnQuestion, OwnStory, StoryMoment } from '../document/ownStory.ts'
import type { DiceVersion } from '../engine/dice.ts'
import type { ChallengeBrief } from '../kit/challenge/brief.ts'
import type { PricedDesign } from '../kit/challenge/score.ts'
import type { ClusterKit } from '../kit/cluster/cluster.ts'
import type { DesignModel } from '../kit/design/model.ts'
import type { Command, Intervention } from '../kit/engineTypes.ts'
import type { WhyNotQuestion } from '../kit/explain/question.ts'
import type { LoadPoint } from '../kit/metrics/knee.ts'
import type { RunOutcome } from '../kit/outcome/outcome.ts'
import type { Legend } from '../kit/pictures/nodeParts.ts'
import type { PlacingAsk, PlacingPicture } from '../kit/pictures/placement.ts'
import type { RequestReport, WhichRequest } from '../kit/pictures/requestPicture.ts'
import type { Design } from '../kit/story/scenario.ts'
import type { RuleSwitch, SettingSpec } from '../kit/system/sim.ts'
import type { Grammar } from '../kit/topology/grammar.ts'
import type { TextReading } from '../kit/topology/topology.ts'
import type { Result } from '../kit/util/result.ts'
import type { Account } from './account/picture.ts'
import type { ChartsPicture } from './charts/charts.ts'
import type { DiagramPart, Have } from './diagram/part.ts'
import type { InterventionEdit } from './document/interventionEdits.ts'
import type { ExportedFile, Format } from './export/format.ts'
import type { FeedLine, Frame, MenuItem, RunInfo } from './frame.ts'
import type { ImpactPicture } from './impact/picture.ts'
import type { SeenPicture } from './localView/picture.ts'
import type { PracticePicture } from './practice/picture.ts'
import type { SandboxEdit, SandboxPicture } from './sandbox/picture.ts'
import type { AsidePicture, BranchPicture } from './session/branches.ts'
import type { Against, ComparisonPicture } from './session/comparison.ts'
import type { Kept } from './session/kept.ts'
import type { TradeoffPicture } from './session/tradeoff.ts'
import type { Tree } from './session/tree.ts'
import type { ProbeResult, Script } from './story/script.ts'
import type { Reached, UntilOptions } from './until/runUntil.ts'
import type { MarkUntil, Until } from './until/until.ts'
import type { Judgement } from './verdicts/judgement.ts'
import type { Asked, Chain } from './why/why.ts'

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

/** Bad input: what is wrong in one sentence, and the text as it came, for copying. */
export interface Trouble {
  readonly sentence: string
  readonly original: string
  /** Nothing was opened: what was there stays. */
  readonly isKept?: true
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

/** Where the playhead should go. */
export type Target =
  | { readonly row: number }
  | { readonly us: number }
  | { readonly by: 'event' | 'landmark' | 'beat'; readonly step: 1 | -1 }
  | { readonly to: 'start' | 'end' | 'opening' }

export interface Lab {
  getState(): LabState
  subscribe(listener: () => void): () => void
  /** Something asked is not answered yet. */
  isBusy(): boolean
  /** When all that was asked so far is answered. */
  settled(): Promise<void>
  /**
   * Opens a link (`#/raft/two-leaders?seed=7`), a scenario id, or the text of a saved run. With what was `kept` of an
   * earlier session with that scenario, all of it is there again. A run that is opened `isApart` shares its branches and
   * undo history with neither the run before it nor the one after it.
   */
  open(text: string, kept?: Kept | null, isApart?: boolean): Promise<LabState>
  /** Puts another worker in the place of one that has ended or is at something for too long: all is as it was before. */
  startAgain(): Promise<LabState>
  /** `asksFirst`: on the way past a question that was not asked yet, it stops there. */
  seek(target: Target, asksFirst?: boolean): Promise<LabState>
  /**
   * Adds an intervention at the playhead. On the main line, and where the future was already seen, it goes on in a
   * branch of its own, and the run it left stays as it was.
   */
  inject(command: Command): Promise<LabState>
  /** Several at once, undone as one: “Take down dublin”. */
  injectAll(title: string, commands: readonly Command[]): Promise<LabState>
  /** Opens a lesson as a sandbox, arms a trigger, replays with other settings, or drops or delays a message. */
  editSandbox(edit: SandboxEdit): Promise<LabState>
  /** The settings, requests and triggers that the sandbox offers at the playhead. */
  sandbox(): Promise<SandboxPicture>
  /** Disables, moves, copies, reorders or deletes interventions, planned ones too. What comes of it is a branch. */
  editInterventions(edit: InterventionEdit): Promise<LabState>
  /**
   * Replaces the list of hand-made interventions (edited, removed). One with the id of a planned intervention moves
   * that one; planned ones named in `without` are left out.
   */
  setInterventions(list: readonly Intervention[], without?: readonly string[]): Promise<LabState>
  /** Shows another branch, where it was left, also one that was set aside; 'main' is the main line. */
  branch(id: string): Promise<LabState>
  /** Puts another run beside this one, or puts it away. */
  compare(against: Against | null): Promise<LabState>
  renameBranch(id: string, name: string): Promise<LabState>
  removeBranch(id: string): Promise<LabState>
  undo(): Promise<LabState>
  redo(): Promise<LabState>
  setSeed(seed: string): Promise<LabState>
  /** Another system, as a line of text, in the place of the one on show. */
  setLine(line: string, edit?: LineEdit): Promise<LabState>
  /** Before the run began, as against `inject({ kind: 'set' })` in its middle. */
  setAtStart(change: {
    readonly settings?: Readonly<Record<string, number | boolean | string>>
    readonly broken?: readonly string[]
  }): Promise<LabState>
  /** The same seed with the scenario's one thing changed, from its opening, as one undoable action; `false` takes it back. */
  contrast(isOn?: boolean): Promise<LabState>
  predict(choice: number | 'skip'): Promise<LabState>
  /** Tells this story over the run; null for the scenario's. `isTyping`: edits with one title in a row are undone as one. */
  setStory(story: OwnStory | null, title?: string, isTyping?: boolean): Promise<LabState>
  /** Goes to the opening of the story, with its question open again. */
  rehearse(): Promise<LabState>
  /** What the run says to a question; null if it has no probe. */
  probe(question: OwnQuestion): Promise<ProbeResult | null>
  /** Steps, notes and the right answer, for the speaker. */
  script(): Promise<Script>
  /** Lines of the feed for the rows in [from, to). */
  feed(from: number, to: number): Promise<readonly FeedLine[]>
  /** What a person may do to a node, or to nothing in particular (null), at the playhead. */
  menu(node: string | null): Promise<readonly MenuItem[]>
  /** The chain of causes behind an event, a message or a field of a node, as it was at the playhead. */
  why(asked: Asked): Promise<Chain>
  /** What did not happen here and why: about a node, or, without one, what matters most. */
  whyNot(node?: string | null): Promise<readonly WhyNotQuestion[]>
  /** What can be practised on this story, and how far the run on show has come with it. */
  practice(): Promise<PracticePicture>
  /** Sets a task: its run begins where there is something to do, in a branch of its own. */
  practise(task: string): Promise<LabState>
  /** What another cluster, or another scheme, would make of keys and a change; null where nothing is placed. */
  placing(ask: PlacingAsk): Promise<PlacingPicture | null>
  /**
   * Goes to the next event, or with `step: -1` the last one, that answers a wish, or the first that answers one of
   * several: "commit", "n3 memory.role = leader". On the way on it stops at an open question. The run is recorded as
   * far as that takes, at most a minute or 200,000 events on. Any other move calls it off.
   */
  runUntil(wish: Until | string | readonly (Until | string)[], options?: UntilOptions): Promise<Reached>
  /** Every operation up to the playhead, and the verdicts on them. */
  judge(): Promise<Judgement>
  /** State of one node, or of all, as plain JSON. */
  state(node?: string): Promise<unknown>
  /** A lesson and its variant, or a sandbox under two settings, side by side; null if there is no other side. */
  tradeoff(alternative?: number): Promise<TradeoffPicture | null>
  outcome(): Promise<RunOutcome>
  /** Each action with its consequences. It looks ahead of the playhead, so that Next can go to the following line. */
  account(): Promise<Account>
  /** Replaces the story with the account up to the playhead. It can be undone. */
  saveAccountAsStory(): Promise<LabState>
  fingerprint(): Promise<string>
  /**
   * `see` is what the page shows, as it stands in the link. `for` the audience it has no notes and no branches, its
   * question is open, and it begins at the start unless `at` says otherwise.
   */
  link(options?: {
    readonly at?: 'start' | 'playhead'
    readonly see?: readonly string[]
    readonly for?: 'audience'
  }): Promise<string>
  /** The whole run as a file; `open` takes the text of a 'run'. */
  export(format: Format): Promise<ExportedFile>
  /** The run file for a candidate: no private notes, and the question open. */
  candidateFile(): Promise<ExportedFile>
  /** What a fault touched, by its id: every message, timer, write and operation. Null for what is no fault. */
  receipt(fault: string): Promise<ImpactPicture | null>
  /** The run in columns for the space-time diagram: the part behind what the page has, null for all of it. */
  diagram(have: Have | null): Promise<DiagramPart>
  /** What was measured over the time of the run, and of the one beside it. */
  charts(): Promise<ChartsPicture>
  /**
   * One request on its way through the boxes, and where the time of all goes: 'typical', 'slowest' or 'refused' of the last
   * second, 'next' for the one that has just begun, or any by its number. Null where requests cannot be followed.
   */
  request(which: WhichRequest): Promise<RequestReport | null>
  /** What is wrong with a system as text; null if `setLine` would take it. */
  checkLine(line: string): Promise<LineProblem | null>
  /** Any text in grammar 2 as components and calls with all their options. Null for a system that has no designs. */
  readDesign(text: string): Promise<TextReading<DesignModel> | null>
  /** The challenge of the open scenario, if it has one. */
  challenge(): Promise<ChallengeBrief | null>
  /** What a design costs in that challenge, and what grading replaces in it. Null if it cannot be graded. */
  priceDesign(text: string): Promise<PricedDesign | null>
  /** What would change if the line on show were read with grammar 2, one sentence each. */
  previewUpgrade(): Promise<Result<readonly string[]>>
  /** Requests a second at which the system can be tried; none where it is under no load. */
  loads(): Promise<readonly number[]>
  tryLoad(perS: number): Promise<LoadPoint>
  /** The document with the playhead: what futures begin from. */
  moment(): Promise<RunDocument>
  /** Everything that can be opened. */
  gallery(): Promise<readonly GallerySection[]>
  /** While set, frames leave out what only Inspect shows, so that their cost does not grow with the run. */
  setBrief(isBrief: boolean): void
  /** Dismisses the trouble. */
  dismiss(): void
  /** Shows what one node knows, and nothing else; null shows everything. */
  seeAs(node: string | null): Promise<LabState>
}
