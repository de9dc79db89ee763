// The state of the Design page. Every edit goes to the lab, which holds the undo history. A board that cannot run is
// stored there as a draft, beside the last design that ran.

import type { Board, Canvas } from '../../../design/canvas.ts'
import { checkCanvas } from '../../../design/canvasSchema.ts'
import { carryCanvas } from '../../../design/carryCanvas.ts'
import type { Design } from '../../../design/design.ts'
import type { DesignEditResult } from '../../../design/edit.ts'
import { addFlow } from '../../../design/flowEdits.ts'
import type { DesignModel } from '../../../design/model.ts'
import { checkDesign } from '../../../design/schema.ts'
import type { Result } from '../../../kit/util/result.ts'
import { isSameJson } from '../../../kit/util/sameJson.ts'
import type { Step } from '../../../lab/session/branches.ts'
import type { DesignEdit } from '../../../lab/session/state.ts'
import { openImport } from '../../actions/openImport.ts'
import type { StageItem } from '../../base/selectable.ts'
import { createStore } from '../../base/store.ts'
import { announceConversion } from '../../state/conversion.ts'
import { trackEdit } from '../../state/pendingEdits.ts'
import { setUnparsedText } from '../../state/work/autosave.ts'
import type { Workspace } from '../../state/workspace.ts'
import {
  carryFlow,
  carrySelection,
  chainRenames,
  findRenames,
  pairServers,
  type Renames,
} from './carryOver.ts'
import { addStep, connectTo } from './edits.ts'
import { describeLostSteps } from './lostSteps.ts'
import { WORKLOAD_NOTICE, withNeededWorkload } from './workload.ts'

export interface EditorState {
  /** The board and its model are null until the design has loaded. */
  readonly board: Board | null
  readonly model: DesignModel | null
  /** Why the link's draft cannot be read. The board is then the running design. */
  readonly draftError: string | null
  /** The selected component (kind 'node') or connection (kind 'link'). */
  readonly selection: StageItem | null
  readonly selectedFlow: string | null
  /** Pressing or drawing a connection adds a step to the selected flow. */
  readonly isRecording: boolean
  readonly dropTarget: StageItem | null
  /** Asks the Text panel to open at its first error. The panel resets it. */
  readonly revealsTextError: boolean
}

export interface Edit {
  /** The undo label, such as "Add cache". */
  readonly title: string
  /** Joins the previous undo step if that has the same title. Only for changes of the canvas. */
  readonly isTyping?: boolean
  /** `flow` names the flow that was selected when the edit was made, even if a pending edit has renamed it since. */
  readonly apply: (design: Design, flow: string) => DesignEditResult
  /** Returns the item to select in the edited design. */
  readonly select?: (design: Design, selection: StageItem | null) => StageItem | null
  /** Changes the canvas in the same undo step. Renames and deletions have already been applied to it. */
  readonly canvas?: (canvas: Canvas, design: Design) => Canvas
}

const NOT_CONVERTIBLE = 'This design is in an older format that cannot be converted. Correct its text first'
const CLOSED = 'Another document has been opened'
const FAULTS_REMOVED = 'The new design runs without your earlier faults. Undo restores both'

export class Editor {
  readonly store = createStore<EditorState>({
    board: null,
    model: null,
    draftError: null,
    selection: null,
    selectedFlow: null,
    isRecording: false,
    dropTarget: null,
    revealsTextError: false,
  })
  /** Set by the Text panel. Applies what was typed, and resolves to the line of the first error, or null. */
  flushText = async (): Promise<number | null> => null
  private readonly workspace: Pick<Workspace, 'lab' | 'view' | 'player'>
  private queue: Promise<unknown> | null = null
  private readonly session: number
  /** What the lab held after the editor's last task, to detect changes made elsewhere. */
  private seen: ReturnType<Editor['observe']> | null = null

  constructor(workspace: Editor['workspace']) {
    this.workspace = workspace
    this.session = workspace.lab.getState().session
  }

  /** False once the lab has opened another run, which this editor must not touch. */
  get isOpen(): boolean {
    return this.workspace.lab.getState().session === this.session
  }

  /** The Text panel's content while it has not been applied. It is saved with the document. */
  get unparsedText(): string | null {
    return this.workspace.view.get().unparsedText
  }

  set unparsedText(unparsedText: string | null) {
    if (this.isOpen) setUnparsedText(this.workspace, unparsedText)
  }

  /** Waits for pending edits, and picks up changes that were made outside the editor. */
  async sync(): Promise<void> {
    await this.enqueue(async () => null)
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
  tryEdit({ title, isTyping = false, apply, select, canvas }: Edit): Promise<string | null> {
    const { board: shown, selectedFlow } = this.store.get()
    return this.enqueueEdit(async () => {
      const { board } = this.store.get()
      if (board === null) return this.showText()
      const edited = apply(board.design, carryFlow(selectedFlow, (shown ?? board).design, board.design) ?? '')
      if (!edited.ok) return edited.error
      const design = withNeededWorkload(board.design, edited.value)
      const isChanged = !isSameJson(design, board.design)
      if (design !== edited.value) this.report(WORKLOAD_NOTICE)
      this.report(describeLostSteps(board.design, design))
      const carried = carryCanvas(board.canvas, design, findRenames(board.design, design))
      const next = { design, canvas: canvas?.(carried, design) ?? carried }
      if (isChanged) return this.commit(next, title, select)
      if (select) this.select(select(design, this.store.get().selection))
      return this.commitCanvas(next.canvas, { title, isTyping })
    })
  }

  async edit(edit: Edit): Promise<void> {
    this.report(await this.tryEdit(edit))
  }

  /** Changes the drawing without touching the run. */
  editCanvas(title: string, canvas: (canvas: Canvas) => Canvas, isTyping = false): Promise<void> {
    return this.edit({ title, isTyping, canvas, apply: (value) => ({ ok: true, value }) })
  }

  /** Replaces the whole board. The run restarts only if the design differs. An unrelated design inherits no faults. */
  async replace(board: Board, title: string, isUnrelated = false): Promise<void> {
    const refusal = await this.enqueueEdit(async () => {
      const isSame = isSameJson(board.design, this.store.get().board?.design) && !this.isOutdated
      return isSame
        ? this.commitCanvas(board.canvas, { title })
        : this.commit(board, title, undefined, isUnrelated)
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

  /** Returns the board to grade, after pending edits. Null if it cannot run. */
  async submit(): Promise<Board | null> {
    if (!(await this.checkText())) return null
    await this.sync()
    const { board, model } = this.store.get()
    if (board === null || model?.problem !== null) return null
    // The run on screen must be the one that is graded.
    if (this.isOutdated) await this.replace(board, 'Convert the design')
    return board
  }

  undo = (): Promise<void> => this.travel('undo')
  redo = (): Promise<void> => this.travel('redo')

  private report(notice: string | null): void {
    if (notice !== null && this.isOpen) this.workspace.view.set({ notice })
  }

  private get isOutdated(): boolean {
    return this.workspace.lab.getState().line?.isOutdated === true
  }

  private showText(): string {
    openImport(this.workspace.lab.getState().line?.text, { isEdit: true })
    return NOT_CONVERTIBLE
  }

  private enqueueEdit(task: () => Promise<string | null>): Promise<string | null> {
    return trackEdit(this.enqueue(task))
  }

  /** Runs tasks one at a time. An idle editor starts at once, so that a dropped box is never drawn at its old place. */
  private enqueue(task: () => Promise<string | null>): Promise<string | null> {
    const run = async () => {
      while (this.isOpen && !isSameJson(this.seen, this.observe())) await this.catchUp()
      return this.isOpen ? task() : CLOSED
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
    const { line, board, draft } = this.workspace.lab.getState()
    return { text: line?.text, board, draft: draft?.content ?? null }
  }

  private async catchUp(): Promise<void> {
    const isFirst = this.seen === null
    await this.load()
    // A draft from an earlier release may be able to run now.
    const { board, model, draftError } = this.store.get()
    if (isFirst && this.seen!.draft !== null && draftError === null && model?.problem === null)
      await this.commit(board!, 'Run the draft')
  }

  private async load(): Promise<void> {
    const { lab } = this.workspace
    this.seen = this.observe()
    const { draft, board } = this.seen
    const reading = typeof draft === 'string' ? await this.readTextDraft(draft) : null
    const drafted = typeof draft === 'string' ? (reading!.ok ? reading!.value : null) : draft
    const model = await lab.describeDesign(drafted?.design)
    if (model === null) this.store.set({ board: null, model })
    else this.show(model, (drafted ?? board).canvas)
    this.store.set({ draftError: reading?.ok === false ? reading.error : null })
  }

  /** Uses the frozen reader, without the importer's corrections, so that the text keeps its meaning. */
  private async readTextDraft(text: string): Promise<Result<Board>> {
    const { lab } = this.workspace
    const design = await lab.resolveDesign(text)
    return design.ok
      ? { ok: true, value: { design: design.value, canvas: lab.getState().board.canvas } }
      : design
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

  private async commitCanvas(canvas: Canvas, step: Step): Promise<string | null> {
    const { lab } = this.workspace
    const { board, model } = this.store.get()
    if (isSameJson(canvas, board!.canvas)) return null
    const checked = checkCanvas(canvas)
    if (!checked.ok) return checked.error
    const content = { ...board!, canvas }
    this.store.set({ board: content })
    const { draft } = lab.getState()
    await (draft && model!.problem ? lab.setDraft({ ...draft, content }, step) : lab.setCanvas(canvas, step))
    this.seen = this.observe()
    return null
  }

  private async commit(
    board: Board,
    title: string,
    select?: Edit['select'],
    isReplaced = false,
  ): Promise<string | null> {
    const { lab } = this.workspace
    // A board over the format's limits could not be read back from its link.
    for (const checked of [checkDesign(board.design), checkCanvas(board.canvas)])
      if (!checked.ok) return checked.error
    const model = await lab.describeDesign(board.design)
    if (model === null || !this.isOpen) return 'This run has no design to edit'
    const { draft } = lab.getState()
    const renames = chainRenames(
      new Map(Object.entries(draft?.renamed ?? {})),
      findRenames(this.store.get().board?.design ?? board.design, board.design),
    )
    const isUnrelated = isReplaced || draft?.isUnrelated === true
    this.store.set({ draftError: null })
    this.show(model, board.canvas, select)
    if (
      model.problem !== null ||
      !(await this.run(model, renames, { title, canvas: board.canvas, isUnrelated }))
    )
      await lab.setDraft({ content: board, renamed: Object.fromEntries(renames), isUnrelated }, { title })
    this.seen = this.observe()
    this.resume()
    return null
  }

  /** Resolves to false if the lab refuses the design. */
  private async run(model: DesignModel, renames: Renames, edit: DesignEdit): Promise<boolean> {
    const { lab, player } = this.workspace
    const running = renames.size > 0 ? await lab.describeDesign() : null
    const renamed = running === null ? {} : pairServers(running, model, renames)
    const before = lab.getState()
    announceConversion(this.workspace)
    const { board, run } = await player.suspendFor(() =>
      lab.setDesign(model.design, { ...edit, renamed, isLive: true }),
    )
    if (edit.isUnrelated && run.interventions.length < before.run.interventions.length)
      this.report(FAULTS_REMOVED)
    return isSameJson(board.design, model.design)
  }

  private async travel(direction: 'undo' | 'redo'): Promise<void> {
    await this.enqueueEdit(async () => {
      const { lab, player } = this.workspace
      const { versions, at } = lab.getState().tree!
      const { model } = this.store.get()
      const changesRun = versions[direction === 'undo' ? at : at + 1]?.of != null
      if (changesRun) player.pause()
      await lab[direction]()
      await this.load()
      if (changesRun || model !== this.store.get().model) this.resume()
      return null
    })
  }

  private resume(): void {
    const { player } = this.workspace
    if (this.store.get().model?.problem === null) player.play()
    else player.pause()
  }
}
