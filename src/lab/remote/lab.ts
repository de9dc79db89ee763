// The main thread's interface to a session: a state store and a set of commands. The run itself is in a worker, and
// every command resolves to a new state. This module does not depend on React.

import type { Canvas } from '../../design/canvas.ts'
import type { Design } from '../../design/design.ts'
import type { PageChoice } from '../../design/import/diagram.ts'
import type { Imported } from '../../design/import/imported.ts'
import type { DesignModel } from '../../design/model.ts'
import type { RunDocument } from '../../document/document.ts'
import type { OwnQuestion, OwnStory } from '../../document/ownStory.ts'
import type { ChallengeBrief } from '../../kit/challenge/brief.ts'
import type { PricedDesign } from '../../kit/challenge/score.ts'
import type { CodeProblem } from '../../kit/code/program.ts'
import type { Command, Intervention } from '../../kit/engineTypes.ts'
import type { WhyNotQuestion } from '../../kit/explain/question.ts'
import type { LoadPoint } from '../../kit/metrics/knee.ts'
import type { Metric } from '../../kit/metrics/metric.ts'
import type { RunOutcome } from '../../kit/outcome/outcome.ts'
import type { PlacementQuery, PlacingPicture } from '../../kit/pictures/placement.ts'
import type { RequestReport, RequestSelector, Vitals } from '../../kit/pictures/requestPicture.ts'
import type { TextReading } from '../../kit/topology/topology.ts'
import type { Account, Moment, RerunTable } from '../explain/account/picture.ts'
import type { ExportedFile, Format } from '../explain/export/format.ts'
import type { ImpactPicture } from '../explain/impact/picture.ts'
import type { TradeoffPicture } from '../explain/tradeoff.ts'
import type { Judgement } from '../explain/verdicts/judgement.ts'
import type { Chain, WhyQuery } from '../explain/why/why.ts'
import type { ChartsPicture } from '../run/charts/charts.ts'
import type { DiagramPart, LoadedRows } from '../run/diagram/part.ts'
import type { InterventionEdit } from '../run/document/interventionEdits.ts'
import type { FeedLine, MenuItem } from '../run/frame.ts'
import type { Target } from '../run/timeline/seek.ts'
import type { Step } from '../session/branches.ts'
import type { ComparisonTarget } from '../session/comparison.ts'
import type { LessonLength } from '../session/lessonLength.ts'
import type { OwnPuzzle, PracticePicture, PuzzleGoal, PuzzleLink } from '../session/practice/picture.ts'
import type { SandboxEdit, SandboxPicture } from '../session/sandbox/picture.ts'
import type {
  DesignEdit,
  GallerySection,
  LabState,
  LineEdit,
  LineProblem,
  LinkOptions,
  LoadEdit,
  OpenOptions,
  TrialId,
} from '../session/state.ts'
import type { ProbeResult, Script } from '../session/story/script.ts'
import type { DraftEdit } from '../session/tree.ts'
import type { Until } from '../session/until/until.ts'
import type { Work } from '../session/work.ts'
import type { UntilOptions, UntilResult } from './runUntil.ts'

export interface Lab {
  getState(): LabState
  subscribe(listener: () => void): () => void
  /** True while any call is pending. */
  isBusy(): boolean
  /** True while a command that edits the session is pending. */
  isEditing(): boolean
  /** Resolves once all calls made so far have completed. */
  settled(): Promise<void>
  /** Opens a link (`#/raft/two-leaders?seed=7`), a scenario id, or the text of a saved run. */
  open(text: string, options?: OpenOptions): Promise<LabState>
  /** Replaces a stopped or unresponsive worker and restores the session in the new worker. */
  startAgain(): Promise<LabState>
  /**
   * Moves the playhead. With `asksFirst`, a forward seek stops at a prediction question that has not been shown yet.
   */
  seek(target: Target, asksFirst?: boolean): Promise<LabState>
  /**
   * Adds an intervention at the playhead. If the current branch is the main branch, or the user has already viewed
   * later events, this creates a new branch and leaves the original run unchanged.
   */
  inject(command: Command): Promise<LabState>
  /** Adds several interventions as one undoable action, with a title such as "Take down dublin". */
  injectAll(title: string, commands: readonly Command[]): Promise<LabState>
  /** Opens a lesson as a sandbox, arms a trigger, replays with other settings, or drops or delays a message. */
  editSandbox(edit: SandboxEdit): Promise<LabState>
  /** The settings, requests and triggers that the sandbox offers at the playhead. */
  sandbox(): Promise<SandboxPicture>
  /** Disables, moves, copies, reorders or deletes interventions, including planned ones. The result is a branch. */
  editInterventions(edit: InterventionEdit): Promise<LabState>
  /**
   * Replaces the list of user-added interventions. If an entry has the id of a planned intervention, that planned
   * intervention is moved instead. Planned interventions listed in `without` are omitted.
   */
  setInterventions(list: readonly Intervention[], without?: readonly string[]): Promise<LabState>
  /**
   * Switches to another branch, at its last playhead position. This also works for a branch that was evicted from the
   * visible list. The main branch has the id 'main'.
   */
  branch(id: string): Promise<LabState>
  /** Shows another run side by side with the current one. Null ends the comparison. */
  compare(against: ComparisonTarget | null): Promise<LabState>
  renameBranch(id: string, name: string): Promise<LabState>
  removeBranch(id: string): Promise<LabState>
  undo(): Promise<LabState>
  redo(): Promise<LabState>
  setSeed(seed: string): Promise<LabState>
  /** Replaces the cluster or design with the one that `line` describes. A design is read as by `importDesign`. */
  setLine(line: string, edit?: LineEdit): Promise<LabState>
  /** Replaces the design, as one undoable action. A design that cannot run is refused. */
  setDesign(design: Design, edit?: DesignEdit): Promise<LabState>
  /** Sets the load at the playhead, within the range that `frame.flow.loads` gives. The design stays as it is. */
  setLoad(value: number, edit?: LoadEdit): Promise<LabState>
  /** Reruns an exercise with other code. Interventions and the playhead stay; a run without any starts over. */
  setCode(source: string): Promise<LabState>
  /** Finds the first problem that shows without running the code. */
  checkSource(source: string): Promise<CodeProblem | null>
  /** Replaces the drawing, as one undoable action. The run and the playhead stay as they are. */
  setCanvas(canvas: Canvas, step?: Step): Promise<LabState>
  /** Stores a design or cluster that cannot run, as one undoable action. `setDesign` and `setLine` discard it. */
  setDraft(draft: DraftEdit, step: Step): Promise<LabState>
  /** Makes the session the user's document, which opens at the current branch. */
  keep(): Promise<LabState>
  /** Describes the session as a document, even if it is not one yet. */
  describeWork(): Promise<Work>
  /** While presenting, faults and settings go to scratch branches. At the end, a document returns to its own branch. */
  setPresenting(isPresenting: boolean): Promise<LabState>
  /** Changes settings or rules from the start of the run. Use `inject({ kind: 'set' })` to change them mid-run. */
  setAtStart(change: {
    readonly settings?: Readonly<Record<string, number | boolean | string>>
    readonly broken?: readonly string[]
  }): Promise<LabState>
  /**
   * Switches to the scenario's variant with the same seed and seeks to the variant's opening event, as one undoable
   * action. `false` switches back.
   */
  contrast(isOn?: boolean): Promise<LabState>
  /** Reruns a core lesson with an option of its control, or as its follow-up experiment. Null returns to the lesson. */
  openTrial(id: TrialId | null): Promise<LabState>
  /** Measures an option of the lesson's control without showing it. Returns null for an unknown option. */
  measureTrial(option: number): Promise<Metric | null>
  /** Counts the steps of the unchanged lesson and of its variant. */
  lessonLength(): Promise<LessonLength>
  predict(choice: number | 'skip'): Promise<LabState>
  /**
   * Sets the run's story; null restores the scenario's own story. With `isTyping`, consecutive edits with the same
   * title form one undo step.
   */
  setStory(story: OwnStory | null, title?: string, isTyping?: boolean): Promise<LabState>
  /** Seeks to the story's opening event, unless `from` is 'playhead' and the user wrote no question. Resets a question that is ahead. */
  rehearse(from?: 'start' | 'playhead'): Promise<LabState>
  /** Computes a question's answer from the run, using the question's `probe`. Returns null if it has none. */
  probe(question: OwnQuestion): Promise<ProbeResult | null>
  /** Returns the story's steps, speaker notes and correct answer, for the presenter. */
  script(): Promise<Script>
  /** Returns the event list's lines for the trace rows in [from, to). */
  feed(from: number, to: number): Promise<readonly FeedLine[]>
  /** Returns the actions available at the playhead for a node, or the global actions if `node` is null. */
  menu(node: string | null, isCompared?: boolean): Promise<readonly MenuItem[]>
  /** Returns the causal chain behind an event, a message or a node's field, as of the playhead. */
  why(asked: WhyQuery): Promise<Chain>
  /**
   * Explains why expected events have not happened. Returns the explanations for `node` or, if no node is given, the
   * most relevant ones overall.
   */
  whyNot(node?: string | null): Promise<readonly WhyNotQuestion[]>
  /** Returns the story's practice tasks and the current run's progress on the active task. */
  practice(): Promise<PracticePicture>
  /** Starts a practice task in a new branch, with the playhead where the user should act. */
  practise(task: string): Promise<LabState>
  /** Replays the winning attack against one of the puzzle's fixes. */
  tryFix(index: number): Promise<LabState>
  /** The goals that a puzzle starting at the playhead can have. */
  puzzleGoals(): Promise<readonly PuzzleGoal[]>
  /** A link to the open puzzle without the player's moves, or to a new puzzle that starts at the playhead. */
  puzzleLink(own?: OwnPuzzle): Promise<PuzzleLink>
  /**
   * Computes key placement for a hypothetical cluster, scheme or change. Returns null if the system does not place
   * keys.
   */
  placing(ask: PlacementQuery): Promise<PlacingPicture | null>
  /**
   * Seeks to the next event (the previous one with `step: -1`) that matches any of the conditions, such as "commit" or
   * "n3 memory.role = leader". A forward search stops at an unanswered question. The run is extended as needed, by at
   * most one minute or 200,000 events. Any other command that moves the playhead or changes the run cancels the search.
   */
  runUntil(wish: Until | string | readonly (Until | string)[], options?: UntilOptions): Promise<UntilResult>
  /** Returns every operation up to the playhead, with the checkers' verdicts. */
  judge(): Promise<Judgement>
  /** Returns the state of one node, or of all nodes, as plain JSON. */
  state(node?: string): Promise<unknown>
  /** Measures a lesson and its variant. Null if it has none. */
  tradeoff(): Promise<TradeoffPicture | null>
  outcome(): Promise<RunOutcome>
  /** What happened up to the playhead. With `reruns`, the call also waits for the table of reruns. */
  account(options?: { readonly reruns?: boolean }): Promise<Account>
  /** The same for the second side of a comparison. Null if there is none. */
  comparedAccount(): Promise<Account | null>
  /** Runs one slice of the reruns. Resolves to their table once they have reached `untilUs`, and to null until then. */
  rerun(untilUs: number): Promise<RerunTable | null>
  /** Opens a row of that table as a branch. */
  openRerun(index: number, untilUs: number): Promise<LabState>
  /** The next or previous line of either side's account, or null if there is none nearby. */
  findKeyEvent(step: 1 | -1): Promise<Moment | null>
  /** Replaces the story with the "What happened" summary up to the playhead. This change can be undone. */
  saveAccountAsStory(): Promise<LabState>
  fingerprint(): Promise<string>
  /** A link to the run, at the playhead by default. */
  link(options?: LinkOptions): Promise<string>
  /** Exports the whole run as a file. `open` accepts files of the 'run' format. */
  export(format: Format): Promise<ExportedFile>
  /** Exports a run file for a candidate, without private notes and with the question unanswered. */
  candidateFile(): Promise<ExportedFile>
  /** Returns every message, timer, write and operation that a fault affected. Null if the id is not that of a fault. */
  receipt(fault: string): Promise<ImpactPicture | null>
  /**
   * Returns the run as columns for the space-time diagram. `have` describes the rows that the caller has already
   * loaded, and only later rows are returned. If `have` is null, the result starts at the first row.
   */
  diagram(have: LoadedRows | null): Promise<DiagramPart>
  /** Returns time series of the metrics for the run and for the comparison run. */
  charts(): Promise<ChartsPicture>
  /** Traces one request up to the playhead, or up to a later time that has been recorded. */
  request(which: RequestSelector, untilUs?: number, isCompared?: boolean): Promise<RequestReport>
  /** The recent latency and errors of a design, and a typical request. Null for other systems. */
  vitals(): Promise<Vitals | null>
  /** Validates design or cluster text. Returns null if `setLine` would accept it. */
  checkLine(line: string): Promise<LineProblem | null>
  /**
   * Describes a design, by default the running one, converted to version 3 if it is text. Returns null if the run has
   * no design.
   */
  describeDesign(design?: Design): Promise<DesignModel | null>
  /** Converts grammar 2 text to the stored design that has the same nodes, without the importer's corrections. */
  resolveDesign(text: string): Promise<TextReading<Design>>
  /** Reads design text, JSON, free text or a diagram. The run does not change. */
  importDesign(text: string, page?: PageChoice): Promise<TextReading<Imported>>
  /** Returns the brief of a challenge of the open system, by default the open one. */
  challenge(id?: string): Promise<ChallengeBrief | null>
  listChallenges(): Promise<readonly Pick<ChallengeBrief, 'id' | 'title'>[]>
  /**
   * Returns a design's cost in the open challenge, and the values that grading overrides. Returns null if the design
   * cannot be graded.
   */
  priceDesign(design: Design): Promise<PricedDesign | null>
  /**
   * Returns the request rates (req/s) at which the system can be load-tested. The list is empty if the system has no
   * fixed request rate.
   */
  loads(): Promise<readonly number[]>
  tryLoad(perS: number): Promise<LoadPoint>
  /** Returns the run document, including the playhead. Monte Carlo runs start from this document. */
  moment(): Promise<RunDocument>
  /** Both sides of a comparison, each at its first fault, so that their futures include what it causes. */
  comparedMoments(): Promise<readonly RunDocument[]>
  gallery(): Promise<readonly GallerySection[]>
  /**
   * Turns brief frames on or off. A brief frame omits the data that only the Inspect view shows, so the cost of
   * building the frame does not grow with the length of the run.
   */
  setBrief(isBrief: boolean): void
  /** Dismisses the current input error (`LabState.trouble`). */
  dismiss(): void
  /** Switches to one node's local view. Null restores the global view. */
  seeAs(node: string | null): Promise<LabState>
}
