// The page's side of a session: one store to read and a handful of verbs. The run itself lives in a worker;
// every verb is answered by a new state. No React here.

import type { DesignModel } from '../../design/model.ts'
import type { RunDocument } from '../../document/document.ts'
import type { OwnQuestion, OwnStory } from '../../document/ownStory.ts'
import type { ChallengeBrief } from '../../kit/challenge/brief.ts'
import type { PricedDesign } from '../../kit/challenge/score.ts'
import type { Command, Intervention } from '../../kit/engineTypes.ts'
import type { WhyNotQuestion } from '../../kit/explain/question.ts'
import type { LoadPoint } from '../../kit/metrics/knee.ts'
import type { RunOutcome } from '../../kit/outcome/outcome.ts'
import type { PlacingAsk, PlacingPicture } from '../../kit/pictures/placement.ts'
import type { RequestReport, WhichRequest } from '../../kit/pictures/requestPicture.ts'
import type { TextReading } from '../../kit/topology/topology.ts'
import type { Result } from '../../kit/util/result.ts'
import type { Account } from '../explain/account/picture.ts'
import type { ExportedFile, Format } from '../explain/export/format.ts'
import type { ImpactPicture } from '../explain/impact/picture.ts'
import type { TradeoffPicture } from '../explain/tradeoff.ts'
import type { Judgement } from '../explain/verdicts/judgement.ts'
import type { Asked, Chain } from '../explain/why/why.ts'
import type { ChartsPicture } from '../run/charts/charts.ts'
import type { DiagramPart, Have } from '../run/diagram/part.ts'
import type { InterventionEdit } from '../run/document/interventionEdits.ts'
import type { FeedLine, MenuItem } from '../run/frame.ts'
import type { Target } from '../run/timeline/seek.ts'
import type { Against } from '../session/comparison.ts'
import type { Kept } from '../session/kept.ts'
import type { PracticePicture } from '../session/practice/picture.ts'
import type { LinkOptions } from '../session/queries.ts'
import type { SandboxEdit, SandboxPicture } from '../session/sandbox/picture.ts'
import type { GallerySection, LabState, LineEdit, LineProblem } from '../session/state.ts'
import type { ProbeResult, Script } from '../session/story/script.ts'
import type { Until } from '../session/until/until.ts'
import type { Reached, UntilOptions } from './runUntil.ts'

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
  /** A link to the run, at the playhead by default. */
  link(options?: LinkOptions): Promise<string>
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
