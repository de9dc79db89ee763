// Pans and zooms the diagram with d3-zoom: drag, wheel and pinch. Shift-wheel and horizontal scrolling pan.

import { scaleLinear } from 'd3-scale'
import { type Selection, select } from 'd3-selection'
import { type D3ZoomEvent, zoom, zoomIdentity } from 'd3-zoom'
import { type RefObject, useEffect } from 'react'
import { lengthOf, MIN_SPAN, panSpan } from './panZoom.ts'
import type { Mode } from './scale.ts'
import type { Viewport } from './useViewport.ts'

const CLICK_TOLERANCE_PX = 4
/** Indexed by `WheelEvent.deltaMode`: pixels, lines, pages. */
const WHEEL_UNIT_PX = [1, 16, 400]
const WHEEL_PX_PER_DOUBLING = 315
/** A touchpad pinch arrives as Ctrl-wheel with small deltas. */
const PINCH_PX_PER_DOUBLING = 58

export function useZoom(
  ref: RefObject<HTMLElement | null>,
  viewport: Viewport,
  mode: Mode,
  leftPx: number,
  widthPx: number,
): void {
  useEffect(() => {
    if (ref.current === null) return
    const selection = select(ref.current)
    const extent: [[number, number], [number, number]] = [
      [leftPx, 0],
      [leftPx + widthPx, 0],
    ]
    const wholeScale = () =>
      scaleLinear([viewport.whole().from, viewport.whole().to], [leftPx, leftPx + widthPx])
    let synced = zoomIdentity
    const behavior = zoom<HTMLElement, unknown>()
      .extent(extent)
      .translateExtent(extent)
      .touchable(true)
      .clickDistance(CLICK_TOLERANCE_PX)
      .filter((event) => !event.button && !(event.type === 'wheel' && isSideways(event)))
      .wheelDelta(
        ({ deltaY, deltaMode, ctrlKey }) =>
          (-deltaY * WHEEL_UNIT_PX[deltaMode]!) / (ctrlKey ? PINCH_PX_PER_DOUBLING : WHEEL_PX_PER_DOUBLING),
      )
      .on('zoom', ({ transform }: D3ZoomEvent<HTMLElement, unknown>) => {
        if (transform === synced) return
        const [from, to] = transform.rescaleX(wholeScale()).domain()
        viewport.move(transform.k === 1 ? null : { from: from!, to: to! })
      })
    // Copies the current viewport to D3 before each gesture, because keys, links and playback also move the viewport.
    const sync = () => {
      const [span, length] = [viewport.span(), lengthOf(viewport.whole())]
      synced = zoomIdentity
        .translate(leftPx, 0)
        .scale(length / lengthOf(span))
        .translate(-wholeScale()(span.from), 0)
      behavior.scaleExtent([1, Math.max(1, length / MIN_SPAN[mode])]).transform(selection, synced)
    }
    const scroll = (event: WheelEvent) => {
      event.preventDefault()
      const px = (event.deltaX || event.deltaY) * WHEEL_UNIT_PX[event.deltaMode]!
      if (isSideways(event)) viewport.move(panSpan(viewport.span(), px / widthPx, viewport.whole()))
      sync()
    }
    selection
      .on('pointerdown.sync', sync)
      .on('wheel.sync', scroll, { passive: false })
      .call(protectTaps)
      .call(behavior)
      .on('dblclick.zoom', null)
    return () => void selection.on('.zoom .sync .tap', null)
  }, [ref, viewport, mode, leftPx, widthPx])
}

/**
 * Hides small finger movements from D3. D3 cancels every touchmove event, which can suppress the click of a slightly
 * unsteady tap.
 */
function protectTaps(selection: Selection<HTMLElement, unknown, null, undefined>): void {
  let tapX: number | null = null
  selection.on('touchstart.tap touchmove.tap', (event: TouchEvent) => {
    const x = event.touches[0]!.clientX
    if (event.type === 'touchstart') tapX = event.touches.length === 1 ? x : null
    else if (tapX !== null && Math.abs(x - tapX) <= CLICK_TOLERANCE_PX) event.stopImmediatePropagation()
    else tapX = null
  })
}

function isSideways({ shiftKey, deltaX, deltaY }: WheelEvent): boolean {
  return shiftKey || Math.abs(deltaX) > Math.abs(deltaY)
}
