// The state of the Design page. The design's text is the single source of truth: the canvas edits the parsed model and
// serializes it back to text. Runnable text is sent to the lab. Any other text is kept in the view state as a draft.

import type { Design } from '../../../design/design.ts'
import type { DesignEditResult } from '../../../design/edit.ts'
import { serializeDesign } from '../../../design/legacy/grammar2/serialize.ts'
import type { DesignModel } from '../../../design/model.ts'
import { LATEST_GRAMMAR } from '../../../kit/topology/grammar.ts'
import type { LineProblem } from '../../../lab/session/state.ts'
import type { StageItem } from '../../base/selectable.ts'
import { createStore } from '../../base/store.ts'
import type { Workspace } from '../../state/workspace.ts'

export interface EditorState {
  readonly text: string
  /** The model of `text`, or of the last text that could be parsed. */
  readonly model: DesignModel | null
  /** The parse error or, if the text parses, the reason why the design cannot run. */
  readonly problem: LineProblem | null
  readonly isParsed: boolean
  /** The selected component (kind 'node') or connection (kind 'link'). */
  readonly selection: StageItem | null
  readonly dropTarget: StageItem | null
  readonly isBusy: boolean
  readonly past: readonly Step[]
  readonly future: readonly Step[]
}

/** One undo step. The editor needs its own history, because the lab's history does not include drafts. */
interface Step {
  readonly draft: string | null
  readonly isInLab: boolean
}

export interface Edit {
  /** The undo label, such as "Add cache". */
  readonly title: string
  readonly apply: (design: Design) => DesignEditResult
  /** Returns the item to select in the edited design. */
  readonly select?: (design: Design, selection: StageItem | null) => StageItem | null
  /** Set for a rename, so that existing faults are moved to the renamed servers. */
  readonly isRename?: boolean
}

const NEEDS_UPGRADE = 'This design uses grammar 1. Upgrade it first'

export class Editor {
  readonly store = createStore<EditorState>({
    text: '',
    model: null,
    problem: null,
    isParsed: true,
    selection: null,
    dropTarget: null,
    isBusy: false,
    past: [],
    future: [],
  })
  private readonly workspace: Pick<Workspace, 'lab' | 'view' | 'player'>
  private queue: Promise<unknown> = Promise.resolve()
  /** The position in the session's edit history for which the undo and redo stacks (`past` and `future`) are valid. */
  private version: unknown

  constructor(workspace: Editor['workspace']) {
    this.workspace = workspace
  }

  /** Updates the editor with design changes that were made outside the editor. */
  sync(): Promise<unknown> {
    return this.enqueue(async () => {
      if (this.version !== this.findVersion()) this.store.set({ past: [], future: [] })
      this.store.set(await this.read(this.findText()))
    })
  }

  select = (selection: StageItem | null): void => this.store.set({ selection })

  /** Applies an edit. Resolves to an error message if it is rejected, otherwise null. */
  tryEdit({ title, apply, select, isRename }: Edit): Promise<string | null> {
    return this.enqueue(async () => {
      const { model } = this.store.get()
      if (model === null) return 'Correct the text first'
      if (await this.needsUpgrade()) return NEEDS_UPGRADE
      const edited = apply(model.design)
      if (!edited.ok) return edited.error
      const text = serializeDesign(edited.value)
      if (text === serializeDesign(model.design)) return null
      await this.commit(text, title, select && ((selection) => select(edited.value, selection)), isRename)
      return null
    })
  }

  async edit(edit: Edit): Promise<void> {
    this.report(await this.tryEdit(edit))
  }

  async write(text: string, title = 'Edit the text'): Promise<void> {
    const refusal = await this.enqueue(async () => {
      if (text.trim() === this.findText()) return null
      if (await this.needsUpgrade()) return NEEDS_UPGRADE
      await this.commit(text.trim(), title)
      return null
    })
    this.report(refusal)
  }

  /**
   * Checks that the design's text has the same meaning in the latest grammar, which the grader uses. If the meaning
   * differs, shows a notice and returns false.
   */
  async checkGrammar(): Promise<boolean> {
    const isOld = await this.enqueue(() => this.needsUpgrade())
    this.report(isOld ? NEEDS_UPGRADE : null)
    return !isOld
  }

  undo = (): Promise<void> => this.travel('past', 'future')
  redo = (): Promise<void> => this.travel('future', 'past')

  private report(refusal: string | null): void {
    if (refusal !== null) this.workspace.view.set({ notice: refusal })
  }

  /** Runs tasks one at a time, so that each edit starts from the result of the previous edit. */
  private enqueue<T>(task: () => Promise<T>): Promise<T> {
    const result = this.queue.then(task).finally(() => {
      this.version = this.findVersion()
      this.store.set({ isBusy: false })
    })
    this.queue = result.catch(() => {})
    return result
  }

  private findVersion(): unknown {
    const { tree } = this.workspace.lab.getState()
    return `${tree?.at} of ${tree?.versions.length}`
  }

  private findText(): string {
    return this.workspace.view.get().draft ?? this.workspace.lab.getState().line?.text ?? ''
  }

  /**
   * True if upgrading the grammar would change the design. An upgrade that changes nothing is applied silently with the
   * edit.
   */
  private async needsUpgrade(): Promise<boolean> {
    const { lab } = this.workspace
    if (lab.getState().line?.grammar === LATEST_GRAMMAR) return false
    const changes = await lab.previewUpgrade()
    return changes.ok && changes.value.length > 0
  }

  private async read(text: string): Promise<Partial<EditorState>> {
    const { lab } = this.workspace
    const reading = await lab.readDesign(text)
    if (reading === null) return {}
    if (reading.ok) return { text, model: reading.value, problem: reading.value.problem, isParsed: true }
    const running = this.store.get().model ? null : await lab.readDesign(lab.getState().line?.text ?? '')
    return { text, problem: reading, isParsed: false, ...(running?.ok && { model: running.value }) }
  }

  private async commit(
    text: string,
    title: string,
    reselect?: (old: StageItem | null) => StageItem | null,
    isRename = false,
  ) {
    const { lab, view, player } = this.workspace
    const { model: before, past } = this.store.get()
    const [{ draft }, version] = [view.get(), this.findVersion()]
    const reading = await this.read(text)
    const { selection } = this.store.get()
    this.store.set({ ...reading, selection: reselect ? reselect(selection) : selection, isBusy: true })
    const { problem, model } = this.store.get()
    if (problem === null && text !== lab.getState().line?.text) {
      player.pause()
      // Rewind first. After an edit the lab replays the run up to the playhead, which is slow if the playhead is far
      // into the run.
      await lab.seek({ to: 'opening' })
      const renamed = isRename ? pairServers(before!, model!) : {}
      await lab.setLine(text, { title, renamed, grammar: LATEST_GRAMMAR })
    }
    const isRunning = text === lab.getState().line?.text
    view.set({ draft: isRunning ? null : text })
    this.store.set({ past: [...past, { draft, isInLab: version !== this.findVersion() }], future: [] })
    this.resume()
  }

  private travel(from: 'past' | 'future', to: 'past' | 'future'): Promise<void> {
    return this.enqueue(async () => {
      const { lab, view, player } = this.workspace
      const { [from]: steps, [to]: others } = this.store.get()
      const { draft } = view.get()
      const isDiscarding = from === 'past' && draft !== null
      const canLabMove = from === 'past' ? lab.getState().canUndo : lab.getState().canRedo && draft === null
      if (steps.length === 0 && !isDiscarding && !canLabMove) return
      const step = steps.at(-1) ?? { draft: null, isInLab: !isDiscarding }
      player.pause()
      if (step.isInLab) await (from === 'past' ? lab.undo() : lab.redo())
      view.set({ draft: step.draft })
      const reading = await this.read(this.findText())
      this.store.set({ ...reading, [from]: steps.slice(0, -1), [to]: [...others, { ...step, draft }] })
      this.resume()
    })
  }

  private resume(): void {
    const { player } = this.workspace
    if (this.store.get().model?.problem === null) player.play()
    else player.pause()
  }
}

function pairServers(before: DesignModel, after: DesignModel): Record<string, string> {
  return Object.fromEntries(
    before.components.flatMap(({ nodes }, i) =>
      nodes.map((id, k) => [id, after.components[i]?.nodes[k] ?? id]),
    ),
  )
}
