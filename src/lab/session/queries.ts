// Read-only queries on a session, evaluated on the current run at the playhead. Checkers, exporters and similar modules
// are loaded on first use.

import {
  type Place,
  type RunDocument,
  stockPlaceOf,
  withCanvas,
  withDraft,
  withStory,
} from '../../document/document.ts'
import type { LinkBranchTree } from '../../document/links/branchTree.ts'
import { writeLink } from '../../document/links/link.ts'
import { type Handout, type OwnQuestion, withoutNotes } from '../../document/ownStory.ts'
import type { WhyNotQuestion } from '../../kit/explain/question.ts'
import type { LoadPoint } from '../../kit/metrics/knee.ts'
import type { Metric } from '../../kit/metrics/metric.ts'
import { measureOutcome } from '../../kit/outcome/measure.ts'
import type { RunOutcome } from '../../kit/outcome/outcome.ts'
import type { PlacementQuery, PlacingPicture } from '../../kit/pictures/placement.ts'
import type {
  RequestQueryContext,
  RequestReport,
  RequestSelector,
  Vitals,
} from '../../kit/pictures/requestPicture.ts'
import type { Sim } from '../../kit/system/sim.ts'
import { formatThousands } from '../../kit/util/result.ts'
import type { Account, Moment, RerunTable } from '../explain/account/picture.ts'
import type { ExportedFile, Format } from '../explain/export/format.ts'
import type { ImpactPicture } from '../explain/impact/picture.ts'
import type { LocalView } from '../explain/localView/localView.ts'
import { measureTradeoff, type TradeoffPicture } from '../explain/tradeoff.ts'
import type { Judgement } from '../explain/verdicts/judgement.ts'
import type { Chain, WhyQuery } from '../explain/why/why.ts'
import type { ChartsPicture } from '../run/charts/charts.ts'
import type { DiagramPart, LoadedRows } from '../run/diagram/part.ts'
import { findOwnActions } from '../run/document/experiment.ts'
import { withRestart } from '../run/document/recipes.ts'
import { stateOf } from '../run/frame/inspect.ts'
import { menuFor } from '../run/frame/menu.ts'
import type { FeedLine, MenuItem, RunInfo } from '../run/frame.ts'
import type { Recording } from '../run/recording/recording.ts'
import type { Playhead } from '../run/timeline/seek.ts'
import { MAX_ROWS } from '../run/timeline/timeline.ts'
import type { InputProblem } from '../run/words/inputProblem.ts'
import { applyLabels } from '../run/words/labels.ts'
import type { Branches } from './branches.ts'
import { collectLinkedBranches } from './branchLinks.ts'
import { cardsOf } from './cards.ts'
import type { Comparison } from './comparison.ts'
import { composeLabState } from './compose.ts'
import type { Explainer } from './explainer.ts'
import type { OwnPuzzle, PracticePicture, PuzzleGoal, PuzzleLink } from './practice/picture.ts'
import { horizonOf, UNANSWERED } from './prediction.ts'
import { Recordings } from './recordings.ts'
import { redactChain, redactState } from './redaction.ts'
import type { SandboxPicture } from './sandbox/picture.ts'
import type { LabState, LinkOptions } from './state.ts'
import type { ProbeResult, Script } from './story/script.ts'
import { type Trial, Trials } from './trials.ts'
import type { Search, SliceResult } from './until/search.ts'
import { describeWork, type Work } from './work.ts'

/** Maximum number of general "why not" questions to return when there are none about the selected node. */
const MAX_GENERAL_QUESTIONS = 3

/** A slice of the reruns takes a few milliseconds, so that no click waits for it. */
const RERUN_SLICE_EVENTS = 2_000

/** Every public method can be called by name from the main thread. */
export class SessionQueries {
  protected readonly sims: readonly Sim[]
  protected readonly branches: Branches
  protected readonly recordings: Recordings
  protected readonly trials: Trials
  protected trial: Trial | null = null
  protected recording: Recording
  protected playhead: Playhead = { row: -1, us: 0 }
  protected prediction = UNANSWERED
  protected comparison: Comparison | null = null
  trouble: InputProblem | null = null
  /** The selected node's local view, or null for the global view. */
  protected localView: LocalView | null = null
  protected isBrief = false
  /** The cached state last returned to the page. Null if something has changed since. */
  protected shown: LabState | null = null
  protected cards: ReturnType<typeof cardsOf>
  /** See `LabState`. The host sets the id. */
  id = 0
  protected origin = ''
  private work: { readonly value: Work; readonly of: readonly unknown[] } | null = null
  private loadedExplainer: Explainer | null = null

  protected constructor(sims: readonly Sim[], place: Place, branches: Branches) {
    this.sims = sims
    this.branches = branches
    this.recordings = new Recordings(place)
    this.recording = this.recordings.of(this.document)
    this.trials = new Trials(place)
    this.cards = cardsOf(place)
  }

  get document(): RunDocument {
    return this.branches.document
  }

  get state(): LabState {
    if (this.shown !== null) return this.shown
    const { recording, branches, playhead, comparison, prediction, trouble, cards, localView, curtain } = this
    const parts = { recording, branches, playhead, comparison, prediction, trouble, cards, localView }
    const identity = { session: this.id, origin: this.origin, work: this.work?.value ?? null }
    const whole = composeLabState({
      ...parts,
      identity,
      isBrief: this.isBrief,
      trial: this.trial?.id ?? null,
    })
    this.shown = curtain === null ? whole : redactState(whole, curtain, recording)
    return this.shown
  }

  /**
   * If the run was shared with a candidate or an audience and its question is still unanswered, returns that question;
   * otherwise null. All events after the question must stay hidden.
   */
  get curtain(): RunInfo['predict'] {
    return this.branches.isHanded && this.prediction === UNANSWERED ? this.recording.telling.predict : null
  }

  async probe(question: OwnQuestion): Promise<ProbeResult | null> {
    const { probeResultOf } = await import('./story/script.ts')
    // Evaluating the question may extend the recording, so invalidate the cached state.
    this.shown = null
    return probeResultOf(this.recording, question)
  }

  async script(): Promise<Script> {
    const { scriptOf } = await import('./story/script.ts')
    return scriptOf(this.recording, this.branches.story)
  }

  feed(from: number, to: number): readonly FeedLine[] {
    return this.withLabels(this.recording.feed(from, Math.min(to, (this.curtain?.row ?? to) + 1)))
  }

  menu(node: string | null, isCompared = false): readonly MenuItem[] {
    const other = isCompared ? this.otherSide() : null
    const world = other ? other.recording.world(other.playheadAt(this.playhead)) : this.world()
    return this.withLabels(menuFor(this.recording.place.sim, world, node))
  }

  /** Returns the causal chain of an event, a message or a field's value at the playhead. */
  async why(asked: WhyQuery): Promise<Chain> {
    const chain = (await this.explainer()).why(this.recording, asked, this.playhead)
    return this.withLabels(this.curtain === null ? chain : redactChain(this.curtain, chain))
  }

  /**
   * Explains why expected events have not happened. Returns the "why not" questions about `node`, or else the most
   * relevant questions about the whole run.
   */
  async whyNot(node: string | null = null): Promise<readonly WhyNotQuestion[]> {
    const whyNot = await this.recording.place.sim.whyNot()
    const requests = await this.recording.place.sim.requests?.()
    const slow = requests?.whySlow(this.requestContext()) ?? null
    const others = whyNot(this.recording.view(this.playhead))
    const questions = slow === null ? others : [slow, ...others]
    const ofNode = questions.filter(({ about }) => about.node === node)
    return this.withLabels(ofNode.length > 0 ? ofNode : questions.slice(0, MAX_GENERAL_QUESTIONS))
  }

  /** Traces one request up to the playhead, or up to a later time that the user has already seen. */
  async request(which: RequestSelector, untilUs?: number, isCompared = false): Promise<RequestReport> {
    const [explainer, playhead] = [await this.explainer(), this.playheadAt(untilUs)]
    const other = isCompared ? this.otherSide() : null
    return other
      ? explainer.request(other.recording, which, other.playheadAt(playhead))
      : explainer.request(this.recording, which, playhead)
  }

  async vitals(): Promise<Vitals | null> {
    return (await this.explainer()).vitals(this.recording, this.playhead)
  }

  /** Computes key placement for a hypothetical cluster or scheme. Returns null if the system does not place keys. */
  async placing(ask: PlacementQuery): Promise<PlacingPicture | null> {
    const placing = await this.recording.place.sim.placing?.()
    return placing?.(this.recording.view(this.playhead), ask) ?? null
  }

  /** Runs one bounded slice of a run-until search, forward or backward. The playhead does not move. */
  async searchSlice(search: Search): Promise<SliceResult> {
    const { searchSlice } = await import('./until/search.ts')
    const { recording, comparison, branches, prediction, playhead } = this
    if (this.curtain !== null && search.step === 1)
      return { kind: 'problem', says: 'answer the question first' }
    // The search may record more of the run, so invalidate the cached state.
    this.shown = null
    const partingRow = () => comparison?.partsAt(recording, branches)
    return this.withLabels(
      searchSlice(recording, { partingRow, isAsked: prediction === UNANSWERED }, search, playhead.row),
    )
  }

  /** Returns every operation up to the playhead, with the checkers' verdicts. */
  async judge(): Promise<Judgement> {
    const { judgementOf } = await import('../explain/verdicts/judgement.ts')
    return judgementOf(this.recording.place.sim, this.world())
  }

  /** Returns the story's practice tasks and the current run's progress on the active task. */
  async practice(): Promise<PracticePicture> {
    const [{ practiceOf }, { listLineage }] = await Promise.all([
      import('./practice/practice.ts'),
      import('./lineage.ts'),
    ])
    return practiceOf(this.recording, listLineage(this.branches.whole))
  }

  async puzzleGoals(): Promise<readonly PuzzleGoal[]> {
    const { listGoals } = await import('./practice/ownPuzzle.ts')
    return listGoals(this.recording.place.sim, this.world())
  }

  async puzzleLink(own?: OwnPuzzle): Promise<PuzzleLink> {
    const { createSharedPuzzle } = await import('./practice/practice.ts')
    const puzzle = await createSharedPuzzle(this.recording, this.playhead, own)
    if (!puzzle.ok) return puzzle
    const { codeOf } = await import('./practice/ownPuzzle.ts')
    const { own: shared } = puzzle.value.puzzle!
    return {
      ok: true,
      value: await writeLink(puzzle.value, this.sims),
      ...(shared && { code: codeOf(shared) }),
    }
  }

  /**
   * Lists everything that a fault affected. Returns null if the intervention is not a fault or has not happened yet.
   */
  async receipt(id: string): Promise<ImpactPicture | null> {
    const { impactOf } = await import('../explain/impact/impact.ts')
    return this.withLabels(impactOf(this.recording.timeline, this.known(), id))
  }

  /**
   * Returns the request rates (req/s) at which the system can be load-tested. Empty if the system does not model load.
   */
  async loads(): Promise<readonly number[]> {
    const { loadsFor } = await import('../explain/knee.ts')
    return loadsFor(this.recording.place)
  }

  async tryLoad(perS: number): Promise<LoadPoint> {
    const { tryLoad } = await import('../explain/knee.ts')
    return this.withLabels(tryLoad(this.recording.place, this.document, perS))
  }

  /** Returns the full state of one node, or of all nodes keyed by name. Null for an unknown node. */
  nodeState(node?: string): unknown {
    return stateOf(this.recording.place.sim, this.world(), node)
  }

  tradeoff(): TradeoffPicture | null {
    return measureTradeoff(this.recording)
  }

  async comparedMoments(): Promise<readonly RunDocument[]> {
    const { findFirstFaultUs } = await import('./sandbox/sides.ts')
    const runs = this.comparison ? [this.recording, this.comparison.recording] : []
    return runs.map((run) => ({
      ...run.document,
      at: { us: findFirstFaultUs(run, this.playhead) ?? this.playhead.us, row: null },
    }))
  }

  measureTrial(option: number): Metric | null {
    return this.trials.get(option)?.metric ?? null
  }

  async sandbox(): Promise<SandboxPicture> {
    const { describeSandbox, loadSandbox } = await import('./sandbox/controls.ts')
    const { describeActions } = await import('./sandbox/actions.ts')
    const { place } = this.recording
    const sandbox = await loadSandbox(place.sim)
    const actions = describeActions(this.recording)
    const picture = describeSandbox(sandbox, place, this.world().settings, actions)
    // Manual moves name their messages and times, so they would miss under other settings.
    const hasMoves = actions.some(({ kind }) => kind === 'manual')
    return this.withLabels(hasMoves ? { ...picture, alternatives: [] } : picture)
  }

  outcome(): RunOutcome {
    return measureOutcome(this.recording.place.sim, this.world()).outcome
  }

  async account({ reruns = false } = {}): Promise<Account> {
    return (await this.explainer()).account(this.recording, this.playhead, reruns && this.curtain === null)
  }

  async comparedAccount(): Promise<Account | null> {
    const other = this.otherSide()
    return other && (await other.explainer()).account(other.recording, other.playheadAt(this.playhead))
  }

  /** Runs one slice of the account's reruns. Returns their table once they have reached `untilUs`, and null until then. */
  async rerun(untilUs: number): Promise<RerunTable | null> {
    return (await this.explainer()).rerun(this.recording, this.playheadAt(untilUs), RERUN_SLICE_EVENTS)
  }

  async findKeyEvent(step: 1 | -1): Promise<Moment | null> {
    const explainer = await this.explainer()
    const otherUs = await this.otherSide()?.findKeyEventUs(this.playhead, step)
    // Looking ahead may extend the recording.
    this.shown = null
    const line = explainer.findLine(this.recording, this.playhead, step, this.curtain?.atUs)
    if (otherUs === undefined || (line !== null && step * line.atUs <= step * otherUs))
      return line && { row: line.row, atUs: line.atUs }
    return { row: this.recording.seek({ us: otherUs }, this.playhead).row, atUs: otherUs }
  }

  /**
   * Adds the user's own actions and their consequences to the steps of a lesson. The worker host calls this method
   * before publishing the state.
   */
  async explainExperiment(): Promise<void> {
    const { recording } = this
    if (recording.hasExperiment || this.trial || this.branches.isHanded || this.branches.story) return
    const { place, document, telling, timeline, chronicle } = recording
    const own = findOwnActions({
      place,
      document,
      telling,
      trace: timeline.trace,
      interventionRows: chronicle.interventionRows,
    })
    if (own === null) return
    recording.setExperiment((await this.explainer()).experiment(recording, own))
    this.shown = null
  }

  describeWork(): Promise<Work> {
    return describeWork(stockPlaceOf(this.sims, this.document), this.branches, this.handout)
  }

  /** Brings `LabState.work` up to date. The host calls this method before publishing the state. */
  async updateWork(): Promise<void> {
    const { versions, at, isDocument } = this.branches.whole
    const of = [versions[at], this.handout?.choice]
    if (!isDocument || this.work?.of.every((part, index) => part === of[index])) return
    this.work = { value: await this.describeWork(), of }
    this.shown = null
  }

  fingerprint(): string {
    return this.world().fingerprint()
  }

  /** Returns a link to the run that includes its ancestor branches. `see` lists the visible views. */
  link({ at, see = [], for: reader, withComparison }: LinkOptions = {}): Promise<string> {
    const write = (document: RunDocument, family: LinkBranchTree | null = null) =>
      writeLink(this.withDraft(document), this.sims, { family, see })
    if (reader === 'interviewer')
      return write({
        ...withRestart(stockPlaceOf(this.sims, this.document), this.drawnDocument()),
        added: [],
        disabled: [],
      })
    const { recording, branches } = this
    const family = collectLinkedBranches(
      branches,
      this.comparison?.isReadyPair === false ? this.comparison.against : null,
    )
    if (reader === 'audience')
      return write(this.audienceDocument(at ?? 'start'), withComparison ? family : null)
    const atStart = { ...this.withWhatIsTold(), marks: recording.marks(recording.timeline.rows) }
    return write(at === 'start' ? atStart : this.moment(), family)
  }

  async candidateFile(): Promise<ExportedFile> {
    const recorded = this.recording.recorded(this.withDraft(this.audienceDocument('start')))
    const { exportRun } = await import('../explain/export/exportRun.ts')
    const { name, text } = exportRun(recorded, 'run')
    return { name: `candidate-${name}`, text }
  }

  /** Returns the document for an audience: no notes, no branches, and the question unanswered. */
  private audienceDocument(at: 'start' | 'playhead'): RunDocument {
    const { story } = this.branches
    const atStart = { ...this.drawnDocument(), marks: this.recording.marks(this.recording.timeline.rows) }
    const run = at === 'start' ? atStart : { ...atStart, at: this.moment().at }
    return withStory(run, story && withoutNotes(story), { choice: null })
  }

  async export(format: Format): Promise<ExportedFile> {
    const recorded = this.recording.recorded(this.withDraft(this.moment()))
    if ((format === 'jsonl' || format === 'shiviz') && this.recording.timeline.rows > MAX_ROWS)
      throw new Error(`a file of events holds at most ${formatThousands(MAX_ROWS)} of them`)
    const { exportRun } = await import('../explain/export/exportRun.ts')
    return exportRun(recorded, format)
  }

  /**
   * Returns the run in columnar form for the space-time diagram. The result starts after the rows already loaded
   * (`have`) and ends at the last event that may be shown.
   */
  async diagram(have: LoadedRows | null): Promise<DiagramPart> {
    const { diagramPart } = await import('../run/diagram/diagramPart.ts')
    const { recording } = this
    const known = this.known()
    // The page holds every row of the diagram.
    const end = known.rows > MAX_ROWS && { rows: MAX_ROWS, us: recording.timeline.trace.atUs(MAX_ROWS - 1) }
    const part = diagramPart({ ...known, ...end }, have)
    return { ...part, circumstances: this.withLabels(part.circumstances) }
  }

  /** Returns time series for the run and the comparison run, up to the last time that may be shown. */
  async charts(): Promise<ChartsPicture> {
    const { chartsPicture } = await import('../run/charts/charts.ts')
    const { recording, comparison } = this
    const { us } = horizonOf(this.prediction, recording, this.playhead)
    return chartsPicture(recording, comparison?.recording ?? null, us)
  }

  /** Returns the document with the playhead and its fingerprint, as stored in links and files. */
  moment(): RunDocument {
    const { row, us } = this.playhead
    const isAfterAll = this.recording.timeline.trace.rowAt(us) === row
    const at = { us, row: isAfterAll ? null : row }
    const marks = this.recording.marks(row + 1)
    return { ...this.withWhatIsTold(), at, fingerprint: this.fingerprint(), marks }
  }

  private get handout(): Handout | null {
    const { skipped, chosen } = this.prediction
    return this.branches.isHanded ? { choice: skipped ? 'skip' : chosen } : null
  }

  private withWhatIsTold(): RunDocument {
    return withStory(this.drawnDocument(), this.branches.story, this.handout)
  }

  private withDraft(document: RunDocument): RunDocument {
    return withDraft(document, this.branches.draft?.content ?? null)
  }

  private drawnDocument(): RunDocument {
    return withCanvas(this.document, this.branches.canvas)
  }

  /** The comparison, unless it would give away the answer to an open question. */
  private otherSide(): Comparison | null {
    if (this.comparison === null || this.curtain !== null) return null
    this.comparison.keepUp(this.recording, this.branches)
    return this.comparison
  }

  private withLabels<T>(value: T): T {
    return applyLabels(this.recording.place, value)
  }

  private requestContext(): RequestQueryContext {
    const { recording, playhead } = this
    return { trace: recording.timeline.trace, row: playhead.row, view: recording.view(playhead) }
  }

  protected async explainer(): Promise<Explainer> {
    this.loadedExplainer ??= await (await import('./explainer.ts')).Explainer.load(this.recording)
    return this.loadedExplainer
  }

  /** The playhead, or a later moment of the part of the run that may be shown. */
  protected playheadAt(untilUs = 0): Playhead {
    const { recording, playhead, curtain } = this
    const us = Math.min(untilUs, recording.timeline.endUs)
    return us <= playhead.us || curtain !== null ? playhead : { row: recording.timeline.trace.rowAt(us), us }
  }

  protected world() {
    return this.recording.world(this.playhead)
  }

  /** Returns the part of the run that may be shown to the user. */
  protected known() {
    return this.recording.known(horizonOf(this.prediction, this.recording, this.playhead))
  }
}
