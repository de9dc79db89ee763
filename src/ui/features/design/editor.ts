// The state of the Design page: a board and its undo history. A board that can run is stored in the lab. Any other board
// is kept in the view state as a draft, while the lab keeps the last design that ran.

import type { Board, Canvas } from '../../../design/canvas.ts'
import { checkCanvas } from '../../../design/canvasSchema.ts'
import { carryCanvas } from '../../../design/carryCanvas.ts'
import type { Design } from '../../../design/design.ts'
import type { DesignEditResult } from '../../../design/edit.ts'
import { addFlow } from '../../../design/flowEdits.ts'
import type { DesignModel } from '../../../design/model.ts'
import { checkDesign } from '../../../design/schema.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import { openImport } from '../../actions/openImport.ts'
import type { StageItem } from '../../base/selectable.ts'
import { createStore } from '../../base/store.ts'
import type { Workspace } from '../../state/workspace.ts'
import {
  carryFlow,
  carrySelection,
  chainRenames,
  findRenames,
  pairServers,
  type Renames,
} from './carryOver.ts'
import { readDraft, writeDraft } from './draft.ts'
import { addStep, connectTo } from './edits.ts'
import { WORKLOAD_NOTICE, withNeededWorkload } from './workload.ts'

export interface EditorState {
  /** The board and its model are null until the design has loaded. */
  readonly board: Board | null
  readonly model: DesignModel | null
  /** Why the link's draft cannot be read. The board is then the running design. */
  readonly draftError: string | null
  /** The run uses grammar 1 text, whose behavior would change if it were converted to `board`. */
  readonly needsReview: boolean
  /** The selected component (kind 'node') or connection (kind 'link'). */
  readonly selection: StageItem | null
  readonly selectedFlow: string | null
  /** Pressing or drawing a connection adds a step to the selected flow. */
  readonly isRecording: boolean
  readonly dropTarget: StageItem | null
  readonly isBusy: boolean
  /** Asks the Text panel to open at its first error. The panel resets it. */
  readonly revealsTextError: boolean
  readonly past: readonly Step[]
  readonly future: readonly Step[]
}

/** One undo step. The lab's history restores the design and its faults, but includes neither drafts nor the canvas. */
interface Step {
  readonly draft: string | null
  /** The lab's canvas. Null leaves it to the lab. */
  readonly canvas: Canvas | null
  readonly renames: Renames
  readonly isUnrelated: boolean
  readonly isInLab: boolean
}

export interface Edit {
  /** The undo label, such as "Add cache". */
  readonly title: string
  /** `flow` names the flow that was selected when the edit was made, even if a pending edit has renamed it since. */
  readonly apply: (design: Design, flow: string) => DesignEditResult
  /** Returns the item to select in the edited design. */
  readonly select?: (design: Design, selection: StageItem | null) => StageItem | null
  /** Changes the canvas in the same undo step. Renames and deletions have already been applied to it. */
  readonly canvas?: (canvas: Canvas, design: Design) => Canvas
}

const NEEDS_REVIEW = 'This design is in an older format. Review the conversion first'
const FAULTS_REMOVED = 'The new design runs without your earlier faults. Undo restores both'
const LAB_STEP: Step = { draft: null, canvas: null, renames: new Map(), isUnrelated: false, isInLab: true }

export class Editor {
  readonly store = createStore<EditorState>({
    board: null,
    model: null,
    draftError: null,
    needsReview: false,
    selection: null,
    selectedFlow: null,
    isRecording: false,
    dropTarget: null,
    isBusy: false,
    revealsTextError: false,
    past: [],
    future: [],
  })
  /** Set by the Text panel. Applies what was typed, and resolves to the line of the first error, or null. */
  flushText = async (): Promise<number | null> => null
  private readonly workspace: Pick<Workspace, 'lab' | 'view' | 'player'>
  private queue: Promise<unknown> | null = null
  /** What the lab and the view held after the editor's last task, to detect changes made elsewhere. */
  private seen: ReturnType<Editor['observe']> | null = null
  /** The renames in the draft, which the lab's faults have yet to follow. */
  private renames: Renames = new Map()
  /** The draft replaces the whole design, so the lab's faults are dropped once it runs. */
  private isUnrelated = false

  constructor(workspace: Editor['workspace']) {
    this.workspace = workspace
  }

  /** Waits for pending edits, and picks up changes that were made outside the editor. */
  sync(): Promise<void> {
    return this.enqueue(async () => {})
  }

  select = (selection: StageItem | null): void => this.store.set({ selection })

  selectFlow = (selectedFlow: string | null, isRecording = false): void =>
    this.store.set({ selectedFlow, isRecording, selection: null })

  /** Adds a flow from a users component, and starts recording its steps. */
  startFlow(from: string): Promise<void> {
    return this.edit({ title: 'Add a flow', apply: (design) => addFlow(design, from) })
  }

  pressConnection = async (from: string, to: string): Promise<void> =>
    this.store.get().isRecording
      ? this.edit(addStep(from, to))
      : this.select({ kind: 'link', a: from, b: to })

  connect = (from: string, to: string): Promise<void> =>
    this.edit(this.store.get().isRecording ? addStep(from, to, true) : connectTo(from, to))

  /** Applies an edit. Resolves to an error message if it is rejected, otherwise null. */
  tryEdit({ title, apply, select, canvas }: Edit): Promise<string | null> {
    const { board: shown, selectedFlow } = this.store.get()
    return this.enqueue(async () => {
      const { board } = this.store.get()
      if (board === null) return this.askForReview()
      const edited = apply(board.design, carryFlow(selectedFlow, (shown ?? board).design, board.design) ?? '')
      if (!edited.ok) return edited.error
      const design = withNeededWorkload(board.design, edited.value)
      const isChanged = !isSameJson(design, board.design)
      if (isChanged && this.store.get().needsReview) return this.askForReview()
      if (design !== edited.value) this.report(WORKLOAD_NOTICE)
      const carried = carryCanvas(board.canvas, design, findRenames(board.design, design))
      const next = { design, canvas: canvas?.(carried, design) ?? carried }
      if (isChanged) return this.commit(next, title, select)
      if (select) this.select(select(design, this.store.get().selection))
      return this.commitCanvas(next.canvas)
    })
  }

  async edit(edit: Edit): Promise<void> {
    this.report(await this.tryEdit(edit))
  }

  /** Changes the drawing without touching the run. */
  editCanvas(title: string, canvas: (canvas: Canvas) => Canvas): Promise<void> {
    return this.edit({ title, canvas, apply: (value) => ({ ok: true, value }) })
  }

  /** Replaces the whole board. The run restarts only if the design differs. An unrelated design inherits no faults. */
  async replace(board: Board, title: string, isUnrelated = false): Promise<void> {
    const refusal = await this.enqueue(async () => {
      const isSame = isSameJson(board.design, this.store.get().board?.design) && !this.store.get().needsReview
      return isSame ? this.commitCanvas(board.canvas) : this.commit(board, title, undefined, isUnrelated)
    })
    this.report(refusal)
  }

  /** Resolves to false, and points to the error, if the board is out of date because the typed text does not parse. */
  async checkText(): Promise<boolean> {
    const line = await this.flushText()
    if (line === null) return true
    this.report(`The text has an error on line ${line}. Fix it or revert the text first`)
    this.store.set({ revealsTextError: true })
    return false
  }

  /** Returns the board to grade, after pending edits. Null if it cannot run or must be converted first. */
  async submit(): Promise<Board | null> {
    if (!(await this.checkText())) return null
    await this.sync()
    const { board, model, needsReview } = this.store.get()
    if (needsReview) this.report(await this.askForReview())
    return needsReview || model?.problem !== null ? null : board
  }

  undo = (): Promise<void> => this.travel('past', 'future')
  redo = (): Promise<void> => this.travel('future', 'past')

  private report(notice: string | null): void {
    if (notice !== null) this.workspace.view.set({ notice })
  }

  /** Opens the import preview, which lists what the conversion changes. */
  private async askForReview(): Promise<string> {
    const { lab } = this.workspace
    const changes = await lab.previewUpgrade()
    openImport(lab.getState().line?.text, changes.ok ? changes.value : [])
    return NEEDS_REVIEW
  }

  /** Runs tasks one at a time. An idle editor starts at once, so that a dropped box is never drawn at its old place. */
  private enqueue<T>(task: () => Promise<T>): Promise<T> {
    const run = async () => {
      try {
        while (!isSameJson(this.seen, this.observe())) await this.catchUp()
        return await task()
      } finally {
        this.store.set({ isBusy: false })
      }
    }
    const result = this.queue?.then(run) ?? run()
    const release = () => {
      if (this.queue === tail) this.queue = null
    }
    const tail = result.then(release, release)
    this.queue = tail
    return result
  }

  private observe() {
    const { tree, line, board } = this.workspace.lab.getState()
    const { draft } = this.workspace.view.get()
    return { at: tree?.at ?? 0, versions: tree?.versions.length, text: line?.text, board, draft }
  }

  /** Edits made elsewhere, such as faults in the sandbox, join the undo stack. An undo made elsewhere invalidates it. */
  private async catchUp(): Promise<void> {
    const [before, now] = [this.seen, this.observe()]
    if (before !== null && (now.at !== before.at || now.versions !== before.versions)) {
      const added = Array.from({ length: now.at - before.at }, () => ({ ...LAB_STEP, draft: before.draft }))
      this.store.set({ past: added.length > 0 ? [...this.store.get().past, ...added] : [], future: [] })
    }
    await this.load()
    // A draft from an earlier release may be able to run now.
    const { board, model, draftError } = this.store.get()
    if (before === null && now.draft !== null && draftError === null && model?.problem === null)
      await this.commit(board!, 'Run the draft')
  }

  private async load(): Promise<void> {
    const { lab } = this.workspace
    this.seen = this.observe()
    const { draft, board } = this.seen
    const reading = draft === null ? null : await readDraft(lab, draft)
    const drafted = reading?.ok ? reading.value : undefined
    const model = await lab.describeDesign(drafted?.design)
    const changes = drafted ? null : await lab.previewUpgrade()
    if (model === null) this.store.set({ board: null, model })
    else this.show(model, (drafted ?? board).canvas)
    this.store.set({
      draftError: reading?.ok === false ? reading.error : null,
      needsReview: changes?.ok === true && changes.value.length > 0,
    })
  }

  /** Shows a board. The selection follows a renamed component or flow, and a new, empty flow starts recording. */
  private show(described: DesignModel, canvas: Canvas, select?: Edit['select']): void {
    const old = this.store.get()
    const model = isSameJson(described, old.model) ? old.model! : described
    const { design } = model
    const before = old.board?.design ?? design
    const selection = carrySelection(old.selection, before, design)
    const added = design.flows?.slice(before.flows?.length).find(({ hops }) => hops.length === 0)
    const selectedFlow = added?.name ?? carryFlow(old.selectedFlow, before, design)
    this.store.set({
      board: { design, canvas },
      model,
      selection: select ? select(design, selection) : selection,
      selectedFlow,
      isRecording: added !== undefined || (old.isRecording && selectedFlow !== null),
    })
  }

  private async commitCanvas(canvas: Canvas): Promise<string | null> {
    const { lab, view } = this.workspace
    const { board, model } = this.store.get()
    if (isSameJson(canvas, board!.canvas)) return null
    const checked = checkCanvas(canvas)
    if (!checked.ok) return checked.error
    const next = { ...board!, canvas }
    this.store.set({ board: next })
    await this.record(async () => {
      if (view.get().draft !== null && model!.problem !== null) view.set({ draft: await writeDraft(next) })
      else await lab.setCanvas(canvas)
    })
    return null
  }

  private async commit(
    board: Board,
    title: string,
    select?: Edit['select'],
    isUnrelated = false,
  ): Promise<string | null> {
    const { lab, view } = this.workspace
    // A board over the format's limits could not be read back from its link.
    for (const checked of [checkDesign(board.design), checkCanvas(board.canvas)])
      if (!checked.ok) return checked.error
    const model = await lab.describeDesign(board.design)
    if (model === null) return 'This run has no design to edit'
    const renames = findRenames(this.store.get().board?.design ?? board.design, board.design)
    this.store.set({ isBusy: true, draftError: null, needsReview: false })
    this.show(model, board.canvas, select)
    await this.record(async () => {
      this.renames = chainRenames(this.renames, renames)
      this.isUnrelated = isUnrelated || (this.isUnrelated && view.get().draft !== null)
      const isRunning = model.problem === null && (await this.run(model, board.canvas, title))
      if (isRunning) this.renames = new Map()
      view.set({ draft: isRunning ? null : await writeDraft(board) })
    })
    this.resume()
    return null
  }

  /** Resolves to false if the lab refuses the design. */
  private async run(model: DesignModel, canvas: Canvas, title: string): Promise<boolean> {
    const { isUnrelated } = this
    const { lab, player } = this.workspace
    player.pause()
    const running = this.renames.size > 0 ? await lab.describeDesign() : null
    const renamed = running === null ? {} : pairServers(running, model, this.renames)
    // After an edit the lab replays the run up to the playhead, which is slow if the playhead is far into the run.
    const before = await lab.seek({ to: 'opening' })
    const { board, run } = await lab.setDesign(model.design, { title, renamed, canvas, isUnrelated })
    if (isUnrelated && run.interventions.length < before.run.interventions.length) this.report(FAULTS_REMOVED)
    return isSameJson(board.design, model.design)
  }

  private capture(): Omit<Step, 'isInLab'> {
    const { draft, board } = this.observe()
    return { draft, canvas: board.canvas, renames: this.renames, isUnrelated: this.isUnrelated }
  }

  private async record(change: () => Promise<void>): Promise<void> {
    const [step, before] = [this.capture(), this.observe()]
    await change()
    this.seen = this.observe()
    const isInLab = before.at !== this.seen.at || !isSameJson(before.board.design, this.seen.board.design)
    this.store.set({ past: [...this.store.get().past, { ...step, isInLab }], future: [] })
  }

  private travel(from: 'past' | 'future', to: 'past' | 'future'): Promise<void> {
    return this.enqueue(async () => {
      const { lab, view, player } = this.workspace
      const { [from]: steps, [to]: others, model } = this.store.get()
      const current = this.capture()
      const isDiscarding = from === 'past' && current.draft !== null
      const canLabMove =
        from === 'past' ? lab.getState().canUndo : lab.getState().canRedo && current.draft === null
      if (steps.length === 0 && !isDiscarding && !canLabMove) return
      const step = steps.at(-1) ?? { ...LAB_STEP, isInLab: !isDiscarding }
      const { draft, canvas, renames, isUnrelated, isInLab } = step
      if (isInLab) {
        player.pause()
        await (from === 'past' ? lab.undo() : lab.redo())
      }
      if (canvas !== null) await lab.setCanvas(canvas)
      view.set({ draft })
      this.renames = renames
      this.isUnrelated = isUnrelated
      await this.load()
      this.store.set({ [from]: steps.slice(0, -1), [to]: [...others, { ...current, isInLab }] })
      if (isInLab || model !== this.store.get().model) this.resume()
    })
  }

  private resume(): void {
    const { player } = this.workspace
    if (this.store.get().model?.problem === null) player.play()
    else player.pause()
  }
}
