// The palette. The user drags an entry onto the canvas, or presses it to attach it to the selected item.

import { Archive, Cloud, DoorOpen, SquareDashed, StickyNote } from 'lucide-react'
import { type PointerEvent, type ReactNode, useRef, useState } from 'react'
import { type Kind, kindSpecOf } from '../../../design/kinds.ts'
import { isSameStageItem, type StageItem } from '../../base/selectable.ts'
import { NEW_FRAME } from '../../figures/board/arrange.ts'
import { listItems } from '../../figures/board/items.ts'
import { centerOn, findFreeSpot, frameAround } from '../../figures/board/space.ts'
import { KindIcon } from '../../figures/flow/KindIcon.tsx'
import { distance, type Point } from '../../figures/shared/geometry.ts'
import { addFrame, addNote, addStencil, type Stencil } from './board/commands.ts'
import { type BoardController, parseKey } from './board/controller.ts'
import { useBoard } from './board/useBoard.ts'
import { useEditorPart } from './useEditor.ts'

interface Entry {
  readonly title: string
  readonly icon: ReactNode
  readonly adds: Stencil | 'zone' | 'note'
}

const ICON = { size: 20, className: 'kind-icon', 'aria-hidden': true }

function toEntry(kind: Kind): Entry {
  return { title: kindSpecOf(kind).title, icon: <KindIcon kind={kind} size={ICON.size} />, adds: { kind } }
}

const ENTRIES: readonly Entry[] = [
  { title: 'Gateway', icon: <DoorOpen {...ICON} />, adds: { kind: 'service', product: 'gateway' } },
  ...(['balancer', 'service', 'cache', 'store'] as const).map(toEntry),
  { title: 'Object store', icon: <Archive {...ICON} />, adds: { kind: 'store', product: 'object-store' } },
  toEntry('queue'),
  { ...toEntry('log'), title: 'Kafka', adds: { kind: 'log', product: 'kafka' } },
  ...(['cdn', 'limiter'] as const).map(toEntry),
  { title: 'Provider', icon: <Cloud {...ICON} />, adds: { kind: 'service', product: 'provider' } },
  toEntry('users'),
  { title: 'Zone', icon: <SquareDashed {...ICON} />, adds: 'zone' },
  { title: 'Note', icon: <StickyNote {...ICON} />, adds: 'note' },
]
const DRAG_THRESHOLD_PX = 6

export function Palette() {
  const hint = useEditorPart(({ selection }) => describePress(selection))
  return (
    <section className="design-palette" aria-labelledby="design-palette">
      <h2 id="design-palette">Drag to add</h2>
      {ENTRIES.map((entry) => (
        <Item key={entry.title} {...entry} />
      ))}
      <p className="muted">{hint}</p>
    </section>
  )
}

function describePress(selection: StageItem | null): string {
  if (selection === null) return 'Drop on a connection to insert, or on a component to connect.'
  return selection.kind === 'link'
    ? `Or press one to insert it between ${selection.a} and ${selection.b}.`
    : `Or press one to add it at ${selection.id}.`
}

function addByDrop(
  board: BoardController,
  adds: Entry['adds'],
  target: StageItem | null,
  at: Point,
): Promise<void> {
  if (adds === 'zone') return addFrame(board, centerOn(NEW_FRAME, at))
  return adds === 'note' ? addNote(board, at) : addStencil(board, adds, target, at)
}

/** A zone goes around a selection of several items. Otherwise it is drawn next, which a keyboard cannot do. */
async function addByPress(board: BoardController, adds: Entry['adds'], isKeyboard: boolean): Promise<void> {
  if (adds === 'note') return addNote(board)
  if (adds !== 'zone') return addStencil(board, adds, board.editor.store.get().selection)
  const { arrangement, tool } = board.store.get()
  const selected = board.listSelected()
  if (selected.length > (isKeyboard ? 0 : 1)) return addFrame(board, frameAround(selected))
  if (isKeyboard)
    return addFrame(board, findFreeSpot(centerOn(NEW_FRAME, board.locate()), listItems(arrangement)))
  board.select([])
  board.store.set({ tool: tool === 'zone' ? null : 'zone' })
}

function Item({ title, icon, adds }: Entry) {
  const board = useBoard()
  const { editor } = board
  const [at, setAt] = useState<Point | null>(null)
  const press = useRef<{ from: Point; isDrag: boolean } | null>(null)
  const cancel = () => {
    setAt(null)
    editor.store.set({ dropTarget: null })
  }
  const onPointerDown = (event: PointerEvent) => {
    if (event.button !== 0) return
    event.currentTarget.setPointerCapture(event.pointerId)
    press.current = { from: { x: event.clientX, y: event.clientY }, isDrag: false }
  }
  const onPointerMove = ({ clientX: x, clientY: y, currentTarget, pointerId }: PointerEvent) => {
    if (press.current === null || !currentTarget.hasPointerCapture(pointerId)) return
    press.current.isDrag ||= distance(press.current.from, { x, y }) > DRAG_THRESHOLD_PX
    if (!press.current.isDrag) return
    setAt({ x, y })
    const target = typeof adds === 'string' ? null : findDrop(x, y).target
    if (!isSameStageItem(target, editor.store.get().dropTarget)) editor.store.set({ dropTarget: target })
  }
  const onPointerUp = ({ clientX, clientY }: PointerEvent) => {
    const { isOnCanvas, target } = findDrop(clientX, clientY)
    if (press.current?.isDrag && isOnCanvas)
      void addByDrop(board, adds, target, board.locate({ x: clientX, y: clientY }))
    cancel()
  }
  return (
    <button
      type="button"
      className="btn"
      aria-label={`Add: ${title}`}
      title={title}
      {...{ onPointerDown, onPointerMove, onPointerUp }}
      onPointerCancel={cancel}
      onClick={({ detail }) => {
        // A mouse drag also ends with a click, which must be ignored. Keyboard clicks have `detail === 0`.
        if (detail === 0 || !press.current?.isDrag) void addByPress(board, adds, detail === 0)
        press.current = null
      }}
    >
      {icon}
      <span className="design-palette-title">{title}</span>
      {at !== null && (
        <span className="design-dragged" style={{ left: at.x, top: at.y }}>
          {icon}
        </span>
      )}
    </button>
  )
}

function findDrop(x: number, y: number): { isOnCanvas: boolean; target: StageItem | null } {
  const element = document.elementFromPoint(x, y)
  return {
    isOnCanvas: Boolean(element?.closest('.board')),
    target: parseKey(element?.closest('[data-key]')?.getAttribute('data-key') ?? ''),
  }
}
