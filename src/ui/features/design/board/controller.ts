// The whiteboard's own state: its arrangement, selection and the gesture in progress. A gesture only changes `preview`.
// The editor receives one edit when the gesture ends, so a drag is one undo step and never lays out the board again.

import type { Canvas } from '../../../../design/canvas.ts'
import type { StageItem } from '../../../base/selectable.ts'
import { createStore } from '../../../base/store.ts'
import { arrange, fitsBetterNarrow, NARROW_PX, toCanvas } from '../../../figures/board/arrange.ts'
import { type Arrangement, type Item, listItems } from '../../../figures/board/items.ts'
import type { LiveBoard } from '../../../figures/board/live.ts'
import { type Boxes, dropItems } from '../../../figures/board/moves.ts'
import type { Point, Size } from '../../../figures/shared/geometry.ts'
import type { Editor, EditorState } from '../editor.ts'

export interface BoardState {
  readonly arrangement: Arrangement
  readonly preview: Boxes | null
  /** The keys of the selected items, or of one arrow. */
  readonly selected: readonly string[]
  /** The key of the item whose text is being edited. */
  readonly editing: string | null
  /** The key of the item that last had the focus. */
  readonly focused: string | null
  /** What the next drag on the background does. By default, a mouse selects and a finger pans. */
  readonly tool: 'zone' | 'select' | null
  /** The component whose servers are shown in place of the board. */
  readonly zoomed: string | null
  /** Set while a fault tool is in hand. A press then goes to the tool, and nothing can be selected or moved. */
  readonly isBreaking: boolean
  /** The cards have been painted. Until then, nothing else is requested from the lab, so that they load first. */
  readonly isDrawn: boolean
  /** The calls of the running design. Those without a connection are drawn as implied. */
  readonly calls: LiveBoard['calls']
  /** Incremented to fit the viewport to the board. */
  readonly fitCount: number
}

/** Two components can call each other, so the key of an arrow has a direction. */
export function toKey(thing: StageItem): string {
  return thing.kind === 'link' ? `call ${thing.a} ${thing.b}` : `component ${thing.id}`
}

export function parseKey(key: string): StageItem | null {
  const [type, a = '', b = ''] = key.split(' ')
  if (type === 'call') return { kind: 'link', a, b }
  return type === 'component' ? { kind: 'node', id: a } : null
}

export class BoardController {
  readonly editor: Editor
  readonly store = createStore<BoardState>({
    arrangement: { cards: [], notes: [], frames: [] },
    preview: null,
    selected: [],
    editing: null,
    focused: null,
    tool: null,
    zoomed: null,
    isBreaking: false,
    isDrawn: false,
    calls: [],
    fitCount: 0,
  })
  isNarrow = false
  /** Converts a point in the window, by default the middle of the canvas, to the board. The canvas sets this. */
  locate: (client?: Point) => Point = () => ({ x: 0, y: 0 })
  /** Applies the fault tool to a component or a connection or, with the Select tool, opens its menu. The canvas sets this. */
  strike: (item: StageItem) => void = () => {}
  private board: EditorState['board'] = null
  private textRoom: Size | null = null
  private selection: StageItem | null = null

  constructor(editor: Editor) {
    this.editor = editor
    editor.store.subscribe(() => this.follow())
    this.follow()
  }

  /** Beside the text the canvas can have any shape, so the automatic layout runs whichever way fits it better. */
  setRoom(room: Size, isBesideText: boolean): void {
    this.textRoom = isBesideText ? room : null
    const isNarrow = this.chooseDirection() ?? room.width < NARROW_PX
    if (isNarrow === this.isNarrow) return
    this.isNarrow = isNarrow
    this.rearrange()
  }

  /** The properties panel shows a selection of exactly one component or arrow. */
  select(selected: readonly string[]): void {
    this.selection = selected.length === 1 ? parseKey(selected[0]!) : null
    this.store.set({ selected })
    this.editor.select(this.selection)
  }

  /** Returns true if the fault tool took the press. */
  pressWithTool(key: string): boolean {
    const [{ isBreaking }, item] = [this.store.get(), parseKey(key)]
    if (isBreaking && item !== null) this.strike(item)
    return isBreaking
  }

  zoomInto = (zoomed: string | null): void => this.store.set({ zoomed })

  selectAll = (): void => this.select(listItems(this.store.get().arrangement).map(({ key }) => key))

  listSelected(): Item[] {
    const { arrangement, selected } = this.store.get()
    return listItems(arrangement).filter(({ key }) => selected.includes(key))
  }

  fit = (): void => this.store.set({ fitCount: this.store.get().fitCount + 1 })

  /** Returns the canvas as it is drawn, with every position stored, so that an edit moves nothing else. */
  pin(): Canvas {
    return toCanvas(this.store.get().arrangement)
  }

  change(title: string, change: (arrangement: Arrangement) => Arrangement, isTyping = false): Promise<void> {
    return this.editor.editCanvas(title, () => toCanvas(change(this.store.get().arrangement)), isTyping)
  }

  endGesture = async (): Promise<void> => {
    const { preview } = this.store.get()
    if (preview === null) return
    await this.change('Move', (arrangement) => dropItems(arrangement, preview))
    if (this.store.get().preview === preview) this.store.set({ preview: null })
  }

  private follow(): void {
    const { board, selection } = this.editor.store.get()
    if (board !== this.board) {
      this.board = board
      this.isNarrow = this.chooseDirection() ?? this.isNarrow
      this.rearrange()
    }
    if (selection === this.selection) return
    this.selection = selection
    this.store.set({ selected: selection ? [toKey(selection)] : [] })
  }

  private chooseDirection(): boolean | null {
    return this.board && this.textRoom && fitsBetterNarrow(this.board, this.textRoom)
  }

  private rearrange(): void {
    if (this.board === null) return
    const old = this.store.get()
    const arrangement = arrange(this.board, this.isNarrow)
    // Notes and frames are identified by index, so adding or removing one invalidates their keys.
    const { cards, notes, frames } = arrangement
    const isStable =
      notes.length === old.arrangement.notes.length && frames.length === old.arrangement.frames.length
    const keys = (isStable ? listItems(arrangement) : cards).map(({ key }) => key)
    const isValid = (key: string) => key.startsWith('call ') || keys.includes(key)
    const editing = old.editing !== null && isValid(old.editing) ? old.editing : null
    const zoomed = cards.some(({ name }) => name === old.zoomed) ? old.zoomed : null
    this.store.set({ arrangement, editing, zoomed, selected: old.selected.filter(isValid) })
  }
}
