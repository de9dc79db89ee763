// Turns clicks, long presses, right clicks and keys on the stage into a selection or a context menu.

import {
  type KeyboardEvent,
  type MouseEvent,
  type PointerEvent,
  type RefObject,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import type { MenuPlace, StageItem } from '../../base/selectable.ts'
import { isArrow, nearestNode, type Stop, stopAfterArrowKey } from './roving.ts'

const LONG_PRESS_MS = 500
const DRAG_THRESHOLD_PX = 8

export interface GestureHandlers {
  readonly onSelect?: ((thing: StageItem | null) => void) | undefined
  readonly onMenu?: ((thing: StageItem, at: MenuPlace) => void) | undefined
}

export interface ThingProps {
  readonly 'data-key': string
  readonly tabIndex: number
  readonly onClick: (event: MouseEvent) => void
  readonly onContextMenu: (event: MouseEvent<Element>) => void
  readonly onPointerDown: (event: PointerEvent<Element>) => void
  readonly onPointerMove: (event: PointerEvent) => void
  readonly onPointerUp: () => void
  readonly onPointerCancel: () => void
  readonly onKeyDown: (event: KeyboardEvent<Element>) => void
  readonly onFocus: () => void
  readonly onBlur: () => void
}

/** Returns a function that maps the key of a stage item to its event handlers. */
export function useStageGestures(
  box: RefObject<HTMLElement | null>,
  stops: readonly Stop[],
  handlers: GestureHandlers,
): (key: string) => ThingProps {
  const [current, setCurrent] = useState<string | null>(null)
  const press = useRef<{ timer: number; x: number; y: number } | null>(null)
  const wasLong = useRef(false)
  const focused = useRef<Stop | null>(null)
  // True when focus comes from a pointer. Arrow keys then control playback instead of moving the focus.
  const isPointing = useRef(false)
  const currentKey = stops.some((stop) => stop.key === current) ? current : (stops[0]?.key ?? null)

  const endPress = () => {
    if (press.current) clearTimeout(press.current.timer)
    press.current = null
  }
  const openAt = (thing: StageItem, element: Element, x: number, y: number) => {
    const rect = element.getBoundingClientRect()
    const isKey = x === 0 && y === 0
    handlers.onMenu?.(
      thing,
      isKey ? { x: rect.left + rect.width / 2, y: rect.top + rect.height / 2 } : { x, y },
    )
  }
  const focusStop = (stop: Stop) => {
    setCurrent(stop.key)
    box.current?.querySelector<SVGElement>(`[data-key="${stop.key}"]`)?.focus()
  }
  // If the focused message is delivered, its element disappears and the focus is lost. Move the focus to the nearest
  // node, so that the keyboard keeps working.
  useLayoutEffect(() => {
    const had = focused.current
    if (had === null || stops.some(({ key }) => key === had.key)) return
    focused.current = null
    isPointing.current = isPointed(box.current)
    const next = nearestNode(had.at, stops)
    if (next !== null) focusStop(next)
  })

  return (key) => {
    const stop = stops.find((each) => each.key === key)
    const thing = stop?.thing
    return {
      'data-key': key,
      tabIndex: key === currentKey ? 0 : -1,
      onFocus: () => {
        box.current?.toggleAttribute('data-pointed', isPointing.current)
        isPointing.current = false
        focused.current = stop ?? null
        setCurrent(key)
      },
      onBlur: () => {
        focused.current = null
      },
      onClick: (event) => {
        event.stopPropagation()
        isPointing.current = false
        if (thing && !wasLong.current) handlers.onSelect?.(thing)
        wasLong.current = false
      },
      onContextMenu: (event) => {
        event.preventDefault()
        event.stopPropagation()
        endPress()
        if (thing && !wasLong.current) openAt(thing, event.currentTarget, event.clientX, event.clientY)
      },
      onPointerDown: (event) => {
        isPointing.current = true
        box.current?.toggleAttribute('data-pointed', true)
        wasLong.current = false
        if (!thing || event.pointerType === 'mouse') return
        const { clientX: x, clientY: y, currentTarget } = event
        endPress()
        const timer = window.setTimeout(() => {
          wasLong.current = true
          openAt(thing, currentTarget, x, y)
        }, LONG_PRESS_MS)
        press.current = { timer, x, y }
      },
      onPointerMove: (event) => {
        const held = press.current
        if (held && Math.hypot(event.clientX - held.x, event.clientY - held.y) > DRAG_THRESHOLD_PX) endPress()
      },
      onPointerUp: endPress,
      onPointerCancel: endPress,
      onKeyDown: (event) => {
        if (!stop || event.ctrlKey || event.metaKey || event.altKey) return
        // If a tool is active, Escape only cancels the tool.
        if (event.key === 'Escape' && !event.currentTarget.closest('[data-tool]:not([data-tool=select])'))
          return (event.currentTarget as SVGElement).blur()
        const isMenu = event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)
        if (isMenu) openAt(stop.thing, event.currentTarget, 0, 0)
        else if (event.key === 'Enter') handlers.onSelect?.(stop.thing)
        else if (isArrow(event.key) && !isPointed(box.current))
          focusStop(stopAfterArrowKey(event.key, stop, stops, { all: event.shiftKey }))
        else return
        event.preventDefault()
        event.stopPropagation()
      },
    }
  }
}

function isPointed(box: HTMLElement | null): boolean {
  return box?.hasAttribute('data-pointed') === true
}
