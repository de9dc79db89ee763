// The palette of components that can be added. The user drags a component onto the canvas, or clicks a component to
// attach it to the selected item.

import { type PointerEvent, useRef, useState } from 'react'
import { type Kind, kindSpecOf } from '../../../design/kinds.ts'
import { isSameStageItem, type StageItem } from '../../base/selectable.ts'
import { KindIcon } from '../../figures/flow/KindIcon.tsx'
import { parseEditorKey } from '../../figures/flow/scene.ts'
import { distance, type Point } from '../../figures/shared/geometry.ts'
import { addAt } from './edits.ts'
import { useEditor, useEditorPart } from './useEditor.ts'

const KINDS: readonly Kind[] = [
  'balancer',
  'service',
  'cache',
  'store',
  'queue',
  'log',
  'cdn',
  'limiter',
  'users',
]
const DRAG_THRESHOLD_PX = 6

export function Palette() {
  const hint = useEditorPart(({ selection }) => describePress(selection))
  return (
    <section className="design-palette" aria-labelledby="design-palette">
      <h2 id="design-palette">Drag to add</h2>
      {KINDS.map((kind) => (
        <Item key={kind} kind={kind} />
      ))}
      <p className="quiet">{hint}</p>
    </section>
  )
}

function describePress(selection: StageItem | null): string {
  if (selection === null) return 'Drop on a connection to insert, or on a component to connect.'
  return selection.kind === 'link'
    ? `Or press one to insert it between ${selection.a} and ${selection.b}.`
    : `Or press one to add it at ${selection.id}.`
}

function Item({ kind }: { readonly kind: Kind }) {
  const editor = useEditor()
  const [at, setAt] = useState<Point | null>(null)
  const press = useRef<{ from: Point; isDrag: boolean } | null>(null)
  const { title } = kindSpecOf(kind)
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
    const { target } = findDrop(x, y)
    if (!isSameStageItem(target, editor.store.get().dropTarget)) editor.store.set({ dropTarget: target })
  }
  const onPointerUp = ({ clientX, clientY }: PointerEvent) => {
    const { isOnCanvas, target } = findDrop(clientX, clientY)
    if (press.current?.isDrag && isOnCanvas) void editor.edit(addAt(kind, target))
    cancel()
  }
  return (
    <button
      type="button"
      className="btn"
      aria-label={`Add: ${title}`}
      {...{ onPointerDown, onPointerMove, onPointerUp }}
      onPointerCancel={cancel}
      onClick={({ detail }) => {
        // A mouse drag also ends with a click, which must be ignored. Keyboard clicks have `detail === 0`.
        if (detail === 0 || !press.current?.isDrag)
          void editor.edit(addAt(kind, editor.store.get().selection))
        press.current = null
      }}
    >
      <KindIcon kind={kind} />
      {title}
      {at !== null && (
        <span className="design-dragged" style={{ left: at.x, top: at.y }}>
          <KindIcon kind={kind} />
        </span>
      )}
    </button>
  )
}

function findDrop(x: number, y: number): { isOnCanvas: boolean; target: StageItem | null } {
  const element = document.elementFromPoint(x, y)
  return {
    isOnCanvas: Boolean(element?.closest('.design-canvas')),
    target: parseEditorKey(element?.closest('[data-key]')?.getAttribute('data-key') ?? ''),
  }
}
