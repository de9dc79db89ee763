// A session and the commands that a user can run in it. The commands are plain methods, and they are the only entry
// points for the worker, the tests and the CLI.

import {
  interventionsOf,
  nodeProblem,
  type RunDocument,
  stockPlaceOf,
  withCanvas,
  withoutPlayhead,
} from '../../document/document.ts'
import type { LinkReadResult } from '../../document/links/link.ts'
import { type OwnStory, readStory } from '../../document/ownStory.ts'
import type { Command, Intervention } from '../../kit/engineTypes.ts'
import type { Sim } from '../../kit/system/sim.ts'
import { isSameJson } from '../../kit/util/sameJson.ts'
import {
  interventionsHere,
  interventionsProblem,
  normalizeCommand,
  problemWithStart,
  type StartChange,
} from '../run/document/checks.ts'
import { hasContrast } from '../run/document/contrast.ts'
import type { InterventionEdit } from '../run/document/interventionEdits.ts'
import { contrastRecipe, listRecipe, startRecipe, withoutLater } from '../run/document/recipes.ts'
import { isPair } from '../run/document/sandboxMarker.ts'
import { parseTriggerId } from '../run/document/trigger.ts'
import { commandTitleOf } from '../run/timeline/runInfo.ts'
import type { Target } from '../run/timeline/seek.ts'
import type { InputProblem } from '../run/words/inputProblem.ts'
import { toInputProblem } from '../run/words/inputProblem.ts'
import { applyLabels } from '../run/words/labels.ts'
import { Branches } from './branches.ts'
import { createBranchesFromLink, mergeLinkedBranches } from './branchLinks.ts'
import { type ComparisonTarget, createComparison } from './comparison.ts'
import { type LessonLength, measureLesson } from './lessonLength.ts'
import { resolveLinkPosition } from './linkPosition.ts'
import { questionBetween, SKIPPED, skipIfUnanswered, toPredictionChoice, UNANSWERED } from './prediction.ts'
import type { SandboxEdit } from './sandbox/picture.ts'
import type { TrialId } from './state.ts'
import type { StoredSession } from './storedSession.ts'
import { TopologyEditor } from './topologyEditor.ts'
import { identifyOrigin } from './work.ts'

const TRY_FIX = 'Try a fix'

/** Every public method can be called by name from the main thread. */
export class Session extends TopologyEditor {
  /** Restores an earlier session from `kept` if it is given. Otherwise starts with the link's run. */
  constructor(
    sims: readonly Sim[],
    reading: LinkReadResult,
    original: string,
    kept: StoredSession | null = null,
  ) {
    const place = stockPlaceOf(sims, reading.document)
    super(
      sims,
      place,
      kept === null ? createBranchesFromLink(reading, place) : new Branches(place, kept.tree),
    )
    this.origin = identifyOrigin(reading.document)
    this.retell()
    if (kept === null) this.arrive(reading, original)
    else this.goOn(kept, reading, original)
  }

  // Navigation.

  /** Moves the playhead. With `asksFirst`, it stops at an unanswered question instead of skipping over it. */
  seek(target: Target, asksFirst = false): void {
    const { recording, prediction, playhead: from } = this
    const there = recording.seek(target, from)
    const row = asksFirst ? questionBetween(prediction, recording, from, there) : null
    this.playhead = row === null ? there : recording.seek({ row }, there)
    // A busy run grows only here.
    if (recording.timeline.isBusy) this.recordings.makeRoom()
    this.stayBeforeCurtain()
    this.shown = null
  }

  /** Records the next slice of the run, unless the run has reached its target duration. */
  recordOn(): void {
    this.recording.recordOn()
    this.recordings.makeRoom()
    this.shown = null
  }

  setBrief(isBrief: boolean): void {
    this.isBrief = isBrief
    this.shown = null
  }

  /** Switches to one node's local view. Null restores the global view. */
  async seeAs(node: string | null): Promise<void> {
    const problem = node === null ? null : nodeProblem(this.recording.place.scenario, node)
    if (problem !== null) return this.refuse(problem, String(node))
    const { LocalView } = await import('../explain/localView/localView.ts')
    this.localView = node === null ? null : await LocalView.of(node, this.recording.place.sim)
    this.shown = null
  }

  // Editing.

  /** Adds an intervention at the playhead and moves the playhead onto it, so that its effect is visible. */
  inject(command: Command): Promise<void> | void {
    return this.injectAll(null, [command])
  }

  /**
   * Adds several interventions as one undoable action. The title defaults to that of the last command. It is
   * asynchronous only if a trigger fires later in the run, because that needs the system's sandbox code.
   */
  injectAll(title: string | null, commands: readonly Command[]): Promise<void> | void {
    const { recording, document } = this
    const { sim, scenario } = recording.place
    const world = this.world()
    const interventions =
      recording.fullAt(this.playhead) ?? interventionsHere(recording.place, document, world, commands)
    if (typeof interventions === 'string') return this.refuseAction(interventions)
    const last = interventions.at(-1)
    if (last === undefined) return
    const commandTitle = commandTitleOf(recording.place, last, [...interventionsOf(document, scenario), last])
    const save = ({ added, planned }: RunDocument): void => {
      this.edit(title ?? applyLabels({ sim, scenario }, commandTitle), (draft) => {
        Object.assign(draft, { added, planned })
      })
      this.standOn(last.id)
    }
    // Later moves refer to messages and timers that this move changes, so they stay behind in the old branch.
    const isMove = world.isManual || last.do.kind === 'manual'
    const base = isMove ? withoutLater(document, world) : document
    const edited = { ...base, added: [...base.added, ...structuredClone(interventions)] }
    if (!base.added.some(({ id, atUs }) => atUs > last.atUs && parseTriggerId(id))) return save(edited)
    return import('./sandbox/edits.ts')
      .then(({ rearmTriggers }) => rearmTriggers(recording.place, edited, last.atUs))
      .then(save)
  }

  async editSandbox(edit: SandboxEdit): Promise<void> {
    const { planEdit } = await import('./sandbox/edits.ts')
    const planned = await planEdit(edit, this.recording, this.playhead)
    if (typeof planned === 'string') return this.refuseAction(planned)
    if (isSameJson(planned.document, this.document)) return
    this.edit(planned.title, () => structuredClone(planned.document) as never)
    if (planned.focus !== undefined) this.standOn(planned.focus)
  }

  /** Disables, moves, copies, reorders or deletes interventions. The result is a branch. */
  async editInterventions(edit: InterventionEdit): Promise<void> {
    const { editInterventions } = await import('../run/document/interventionEdits.ts')
    const edited = editInterventions(this.document, this.recording.place, edit)
    if (typeof edited === 'string') return this.refuseAction(edited)
    if (isSameJson(edited.document, this.document)) return
    this.edit(edited.title, () => structuredClone(edited.document) as never, 'list')
  }

  /** Opens a row of the table of reruns up to `untilUs` as a branch. */
  async openRerun(index: number, untilUs: number): Promise<void> {
    const variant = (await this.explainer()).variant(this.recording, this.playheadAt(untilUs), index)
    if (variant === undefined) return this.refuseAction(`there is no rerun ${index}`)
    const title = applyLabels(this.recording.place, variant.title)
    this.branches.openRerun(title, this.playhead, structuredClone(variant.document))
    this.computeEdit()
    this.seek({ us: untilUs })
  }

  /**
   * Replaces the user-added interventions. If an entry has the id of one of the scenario's interventions, the
   * scenario's intervention is moved. `without` lists the scenario's interventions to omit.
   */
  setInterventions(given: readonly Intervention[], without: readonly string[] = []): void {
    const { place } = this.recording
    const list = given.map((each) => (each?.do ? { ...each, do: normalizeCommand(each.do) } : each))
    const problem = interventionsProblem(place, list)
    if (problem !== null) return this.refuse(problem, JSON.stringify(list))
    this.edit('Edit the interventions', listRecipe(place, list, without))
  }

  setSeed(seed: string): void {
    const isFit = seed.length > 0 && seed.length <= 100
    if (!isFit) return this.refuse('the seed must have 1 to 100 characters', seed)
    this.edit(`Take seed ${seed}`, (draft) => {
      draft.seed = seed
    })
  }

  setAtStart(change: StartChange): void {
    const { place } = this.recording
    const problem = problemWithStart(place, change.settings ?? {}, change.broken ?? [])
    if (problem !== null) return this.refuseAction(problem)
    this.edit('Change the start', startRecipe(place, change))
  }

  /**
   * Switches to the scenario's variant with the same seed and seeks to its opening. `false` switches back to the
   * original run.
   */
  contrast(isOn = true): void {
    this.openTrial(null)
    const { scenario } = this.recording.place
    const { contrast } = scenario
    if (contrast === undefined) return this.refuse('this scenario names nothing to change', scenario.id)
    if (isOn === hasContrast(this.document, scenario)) return
    if (!isOn && this.branches.lastTitle === contrast.say) return this.undo()
    this.edit(isOn ? contrast.say : 'Back to the original run', contrastRecipe(this.document, scenario, isOn))
    this.seek({ to: 'opening' })
    this.branches.arrivedAt(this.playhead)
  }

  lessonLength(): LessonLength {
    return measureLesson(stockPlaceOf(this.sims, this.document), this.recordings)
  }

  /** Replaces any open trial, so that all moves of a control together leave one branch and one undo step. */
  openTrial(id: TrialId | null): void {
    const { branches } = this
    const trial = id === null || branches.isHanded ? null : this.trials.get(id)
    if (id !== null && trial === null) return this.refuse(`this run has no trial ${id}`, String(id))
    const isLatestEdit = this.trial?.title === branches.lastTitle
    const before = (isLatestEdit && branches.takeBack()) || this.playhead
    if (trial === null) return this.returnTo(this.trial && before)
    branches.edit(trial.title, before, () => structuredClone(trial.recording.document) as never, 'list')
    const { row, atUs } = trial.telling.beats.at(id === 'followUp' ? 0 : -1)!
    this.recompute({ row, us: atUs })
    branches.arrivedAt(this.playhead)
  }

  /** Starts one of the scenario's practice tasks, or starts the open puzzle again. */
  async practise(task: string): Promise<void> {
    const { openPuzzle } = await import('./practice/practice.ts')
    const document = await openPuzzle(this.recording, task)
    if (document === null) return this.refuse(`${this.document.scenario} has no puzzle ${task}`, task)
    this.open({ document, problem: null }, task)
  }

  /** Replays the winning attack against one of the puzzle's fixes, in place of the fix that was tried before. */
  async tryFix(index: number): Promise<void> {
    const { replayAgainstFix } = await import('./practice/fix.ts')
    if (this.branches.lastTitle === TRY_FIX) this.returnTo(this.branches.takeBack())
    const replay = await replayAgainstFix(this.recording, index)
    if (replay === null) return this.refuseAction(`this run has no fix ${index}`)
    this.edit(TRY_FIX, () => structuredClone(replay.document) as never, 'list')
    this.recording.extendTo(replay.atUs)
    this.seek({ row: replay.row })
    this.branches.arrivedAt(this.playhead)
  }

  undo(): void {
    this.returnTo(this.branches.undo())
  }

  redo(): void {
    this.returnTo(this.branches.redo())
  }

  /** Shows another run side by side with the current one. Null ends the comparison. */
  compare(against: ComparisonTarget | null): void {
    this.shown = null
    const { branches, recordings, recording } = this
    const found = against === null ? null : createComparison(against, branches, recordings, recording.place)
    this.comparison = typeof found === 'string' ? null : found
    if (typeof found === 'string') this.refuseAction(found)
  }

  /** Starts a ready pair's comparison, and loads what any comparison needs. The host calls this before it publishes. */
  async prepareComparison(): Promise<void> {
    const { place } = this.recording
    if (this.comparison === null && isPair(place.scenario)) {
      const { loadSandbox, toTarget } = await import('./sandbox/controls.ts')
      this.compare(toTarget((await loadSandbox(place.sim)).pair!.sides[1]))
    }
    if (await this.comparison?.load(this.recording)) this.shown = null
  }

  /** Switches to another branch, at its last playhead position. */
  branch(id: string): void {
    const playhead = this.branches.go(id)
    if (playhead === null) return this.refuse(`there is no branch ${id}`, id)
    this.recompute(playhead)
  }

  renameBranch(id: string, name: string): void {
    this.shown = null
    const problem = this.branches.rename(id, name.trim())
    if (problem !== null) this.refuse(problem, name)
  }

  removeBranch(id: string): void {
    const isShown = this.branches.current.id === id
    const problem = this.branches.remove(id)
    if (problem !== null) return this.refuse(problem, id)
    this.shown = null
    if (isShown) this.recompute(this.branches.playhead)
  }

  predict(choice: number | 'skip'): void {
    // An interview candidate cannot change their answer, because answering revealed the rest of the run.
    if (this.branches.isHanded && this.prediction !== UNANSWERED) return
    this.prediction = toPredictionChoice(choice, this.recording)
    if (this.branches.isHanded && choice !== 'skip') this.branches.markAsDocument()
    this.retell()
  }

  keep(): void {
    this.branches.saveCurrent()
    this.branches.markAsDocument()
    this.shown = null
  }

  setPresenting(isPresenting: boolean): void {
    const { branches } = this
    if (isPresenting === Boolean(branches.whole.isPresenting)) return
    branches.setPresenting(isPresenting)
    if (!isPresenting && branches.current.isScratch && branches.whole.isDocument)
      this.branch(branches.saved.id)
    this.shown = null
  }

  /** Sets the story. With `isTyping`, consecutive edits with the same title form one undo step. */
  setStory(story: OwnStory | null, title = 'Change the story', isTyping = false): void {
    const { branches } = this
    if (branches.isHanded) return this.refuse('only its author can change this story', JSON.stringify(story))
    const read = story === null ? null : readStory(story)
    if (read?.ok === false) return this.refuse(read.error, JSON.stringify(story))
    branches.tell(read?.value ?? null, { title, isTyping })
    branches.markAsDocument()
    // Skip the question, so that it does not interrupt the author during editing.
    this.prediction = SKIPPED
    this.retell()
  }

  /** Replaces the story with one generated from the "What happened" summary, up to the playhead. */
  async saveAccountAsStory(): Promise<void> {
    const story = (await this.explainer()).story(this.recording, this.playhead)
    if (story === null)
      return this.refuseAction('nothing has happened yet: inject a fault or send a request first')
    this.setStory(story, 'Save what happened as a story')
  }

  rehearse(from: 'start' | 'playhead' = 'start'): void {
    // An author's playhead can be past the question, and would give the answer away.
    const isRewound = from === 'start' || Boolean(this.branches.story?.question)
    const isAhead = isRewound || this.playhead.row <= (this.recording.telling.predict?.row ?? -1)
    if (isAhead && !this.branches.isHanded) this.prediction = UNANSWERED
    this.seek(isRewound ? { to: 'opening' } : this.playhead)
  }

  /** Sets the error to display until it is dismissed. Null clears it. */
  report(trouble: InputProblem | null): void {
    this.trouble = trouble
    this.shown = null
  }

  /**
   * Opens another run of the same scenario, as an undoable edit. If the link includes branches, merges them into the
   * session and switches to the branch that the link points to.
   */
  open(reading: LinkReadResult, original: string): void {
    this.trouble = null
    this.prediction = reading.document.puzzle ? skipIfUnanswered(this.prediction) : UNANSWERED
    const document = withoutPlayhead(reading.document)
    const { versions } = this.branches.whole
    if (reading.family !== undefined) this.branch(mergeLinkedBranches(this.branches, reading.family).shown)
    else if (!isSameJson(document, withCanvas(this.document, this.branches.canvas))) {
      this.branches.startOver(this.playhead, document)
      this.computeEdit()
    }
    const { story = null } = reading.document
    const isStartedOver = reading.family === undefined && versions !== this.branches.whole.versions
    if (!isSameJson(story, this.branches.story))
      this.branches.tell(story, isStartedOver ? null : { title: 'Open another story' })
    this.retell()
    this.arrive(reading, original)
  }

  // Private helpers.

  private stayBeforeCurtain(): void {
    const { curtain, playhead } = this
    if (curtain !== null && playhead.row >= curtain.row)
      this.playhead = { row: curtain.row, us: curtain.atUs }
  }

  private arrive(reading: LinkReadResult, original: string): void {
    const arrival = resolveLinkPosition(this.recording, reading, this.playhead)
    this.playhead = arrival.playhead
    // The link's branches have already been merged into the session, so `mergeLinkedBranches` only looks them up here.
    if (reading.family !== undefined) this.compare(mergeLinkedBranches(this.branches, reading.family).against)
    this.shown = null
    const { handout } = reading.document
    if (handout === undefined && arrival.isPastQuestion) this.prediction = skipIfUnanswered(this.prediction)
    if (handout?.choice != null) {
      this.prediction = toPredictionChoice(handout.choice, this.recording)
      this.retell()
    }
    this.stayBeforeCurtain()
    if (arrival.reason !== null) this.refuse(arrival.reason, original)
  }

  /** Restores the playhead, prediction and comparison of a stored session. */
  private goOn(kept: StoredSession, reading: LinkReadResult, original: string): void {
    const { playhead, seenUs, prediction, against } = kept
    // The link may be older than the stored session's latest intervention, so check the link's fingerprint only if both
    // describe the same run.
    const isOfThis = isSameJson(withCanvas(withoutPlayhead(reading.document)), this.document)
    const reason = isOfThis ? resolveLinkPosition(this.recording, reading, playhead).reason : reading.problem
    this.prediction = prediction ?? UNANSWERED
    this.recompute(playhead)
    this.branches.stood({ ...this.playhead, us: seenUs })
    this.compare(against)
    if (reason !== null) this.refuse(reason, original)
  }

  protected refuseAction(reason: string): void {
    this.report({ ...toInputProblem(reason, ''), isTransient: true })
  }

  protected refuse(reason: string, original: string): void {
    this.report(toInputProblem(reason, original))
  }
}
