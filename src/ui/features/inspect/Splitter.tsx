// The top edge of the drawer, after the window splitter of the ARIA practices. Dragging, the arrows, Home and End
// resize it. Enter or a double click restores its default height.

import { type KeyboardEvent, type RefObject, useRef } from 'react'
import { useDrag } from '../../base/useDrag.ts'
import { useBox } from '../../figures/shared/useBox.ts'
import { useWorkspace } from '../../state/workspace.ts'

const MIN_PX = 120
/** As in shell.css. */
const MAX_SHARE = 0.8
const STEP_PX = 24

export function Splitter({ drawer }: { readonly drawer: RefObject<HTMLElement | null> }) {
  const { prefs } = useWorkspace()
  const bar = useRef<HTMLDivElement>(null)
  const origin = useRef({ y: 0, height: 0 })
  const { height } = useBox(drawer)
  const maxPx = Math.round(Math.max(height, (drawer.current?.parentElement?.clientHeight ?? 0) * MAX_SHARE))
  const resize = (px: number) => prefs.set({ drawerPx: Math.round(Math.max(MIN_PX, Math.min(maxPx, px))) })
  const onKeyDown = (event: KeyboardEvent) => {
    const now = drawer.current!.clientHeight
    const wanted = { ArrowUp: now + STEP_PX, ArrowDown: now - STEP_PX, Home: MIN_PX, End: maxPx }[event.key]
    if (wanted !== undefined) resize(wanted)
    else if (event.key === 'Enter') prefs.set({ drawerPx: null })
    else return
    event.preventDefault()
  }
  useDrag(bar, {
    container: document.body,
    start({ y }) {
      origin.current = { y, height: drawer.current!.clientHeight }
    },
    move: ({ y }) => y !== origin.current.y && resize(origin.current.height + origin.current.y - y),
  })
  return (
    // biome-ignore lint/a11y/useSemanticElements: an <hr> cannot be moved
    <div
      ref={bar}
      className="splitter"
      role="separator"
      tabIndex={0}
      aria-label="Height of Inspect"
      aria-orientation="horizontal"
      aria-controls="drawer"
      aria-valuenow={height}
      aria-valuemin={Math.min(height, MIN_PX)}
      aria-valuemax={maxPx}
      aria-valuetext={`${height} pixels`}
      title="Drag, or use the arrow keys; double-click resets"
      onKeyDown={onKeyDown}
      onDoubleClick={() => prefs.set({ drawerPx: null })}
    />
  )
}
