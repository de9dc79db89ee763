// The drawer's resize handle, following the ARIA window splitter pattern. Dragging, the arrow keys, Home and End resize
// the drawer. Enter or a double click restores the default height.

import { type KeyboardEvent, type RefObject, useEffect, useRef, useState } from 'react'
import { useDrag } from '../../base/useDrag.ts'
import { useWorkspace } from '../../state/workspace.ts'

const MIN_PX = 120
/**
 * The maximum height, matching shell.css: a fraction of the window height, minus room for the header and the playback
 * bar.
 */
const MAX_HEIGHT = { share: 0.8, lessPx: 200 }
const STEP_PX = 24

/** Tracks the element's height. A layout effect would not work, because it runs before the parent's ref is set. */
function useHeight(ref: RefObject<HTMLElement | null>): number {
  const [height, setHeight] = useState(MIN_PX)
  useEffect(() => {
    const element = ref.current!
    const observer = new ResizeObserver(() => setHeight(element.offsetHeight))
    observer.observe(element)
    return () => observer.disconnect()
  }, [ref])
  return height
}

export function Splitter({ drawer }: { readonly drawer: RefObject<HTMLElement | null> }) {
  const { prefs } = useWorkspace()
  const bar = useRef<HTMLDivElement>(null)
  const origin = useRef({ y: 0, height: 0 })
  const height = useHeight(drawer)
  const maxPx = Math.round(Math.max(height, innerHeight * MAX_HEIGHT.share - MAX_HEIGHT.lessPx))
  const resize = (px: number) => prefs.set({ drawerPx: Math.round(Math.max(MIN_PX, Math.min(maxPx, px))) })
  const onKeyDown = (event: KeyboardEvent) => {
    // Prefer the stored height: the rendered height lags behind during key repeat.
    const now = Math.min(maxPx, prefs.get().drawerPx ?? height)
    const wanted = { ArrowUp: now + STEP_PX, ArrowDown: now - STEP_PX, Home: MIN_PX, End: maxPx }[event.key]
    if (wanted !== undefined) resize(wanted)
    else if (event.key === 'Enter') prefs.set({ drawerPx: null })
    else return
    event.preventDefault()
  }
  useDrag(bar, {
    container: document.body,
    start({ y }) {
      origin.current = { y, height: drawer.current!.offsetHeight }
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
