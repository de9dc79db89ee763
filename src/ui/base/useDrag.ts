// Connects d3-drag to a React element, for the mouse or one finger.

import { type D3DragEvent, drag } from 'd3-drag'
import { select } from 'd3-selection'
import { type RefObject, useEffect, useRef } from 'react'

interface Drag {
  readonly x: number
  readonly y: number
  readonly sourceEvent: MouseEvent | TouchEvent
}

export interface DragHandlers {
  readonly accepts?: (target: Element) => boolean
  /**
   * The reference element for coordinates. It defaults to the dragged element. If that element moves during the drag,
   * pass a stationary element instead.
   */
  readonly container?: HTMLElement
  readonly start: (event: Drag) => void
  readonly move: (event: Drag) => void
  readonly end?: (isCanceled: boolean) => void
}

type D3Drag = D3DragEvent<HTMLElement, unknown, unknown>

/** The element needs `touch-action: none`, or `pan-y` to let a vertical swipe scroll the page. */
export function useDrag(ref: RefObject<HTMLElement | null>, handlers: DragHandlers): void {
  const latest = useRef(handlers)
  latest.current = handlers
  useEffect(() => {
    const element = ref.current
    if (element === null) return
    const behavior = drag<HTMLElement, unknown>()
      .container(latest.current.container ?? element)
      .touchable(true)
      .clickDistance(4)
      .filter(({ button, target }) => !button && latest.current.accepts?.(target) !== false)
      .subject(({ identifier, active, x, y }: D3Drag) =>
        identifier !== 'mouse' && active > 0 ? null : { x, y },
      )
      .on('start', (event: D3Drag) => {
        if (event.identifier !== 'mouse') followTouch(element, event.sourceEvent)
        latest.current.start(event)
      })
      .on('drag', (event: D3Drag) => element.isConnected && latest.current.move(event))
      .on('end', ({ sourceEvent }: D3Drag) =>
        latest.current.end?.(sourceEvent.type === 'touchcancel' || !element.isConnected),
      )
    const selection = select(element).call(behavior).style('touch-action', null)
    return () => void selection.on('.drag', null)
  }, [ref])
}

/**
 * Forwards touch events from the touched child to D3, because they stop bubbling if React removes that child. Swipes
 * that scroll the page are not forwarded, because D3 would cancel the scrolling.
 */
function followTouch(element: HTMLElement, start: TouchEvent): void {
  const forward = (event: Event) =>
    select(element)
      .on(`${event.type}.drag`)
      ?.call(element, event as CustomEvent, undefined)
  const from = start.changedTouches[0]!
  let isScrolling = getComputedStyle(element).touchAction === 'none' ? false : null
  const onMove = (event: TouchEvent) => {
    const to = event.changedTouches[0]!
    isScrolling ??= Math.abs(to.clientY - from.clientY) > Math.abs(to.clientX - from.clientX)
    if (isScrolling) event.stopImmediatePropagation()
    else forward(event)
  }
  const target = select(start.target as Element)
  target.on('touchmove.follow', onMove, { capture: true, passive: false })
  target.on(
    'touchend.follow touchcancel.follow',
    (event: TouchEvent) => {
      if (event.targetTouches.length === 0) target.on('.follow', null)
      forward(event)
    },
    true,
  )
}
