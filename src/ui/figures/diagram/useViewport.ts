// The visible span of the diagram. It is stored outside React, which is too slow for a hundred updates a second, and is
// reported to the parent once a gesture pauses.

import { useEffect, useMemo, useRef } from 'react'
import { clampSpan } from './panZoom.ts'
import type { Mode, Span } from './scale.ts'

export interface Viewport {
  readonly span: () => Span
  readonly whole: () => Span
  /**
   * Shows a new span immediately, and reports it to the parent once the viewport stops moving. Null shows the whole
   * run.
   */
  readonly move: (next: Span | null) => void
  /**
   * Applies a span from props. A pan or zoom that has not been reported to the parent yet takes precedence over this
   * span, unless the axis mode has changed.
   */
  readonly take: (next: Span | null, whole: Span, mode: Mode) => void
}

const REST_MS = 160

export function useViewport(
  start: Span | null,
  startWhole: Span,
  onMove: () => void,
  onRest: (span: Span | null) => void,
): Viewport {
  const state = useRef({
    span: start,
    whole: startWhole,
    mode: null as Mode | null,
    timer: 0,
    onMove,
    onRest,
  })
  state.current.onMove = onMove
  state.current.onRest = onRest
  useEffect(() => () => clearTimeout(state.current.timer), [])
  return useMemo(
    () => ({
      span: () => state.current.span ?? state.current.whole,
      whole: () => state.current.whole,
      move(next) {
        const now = state.current
        now.span = next
        now.onMove()
        clearTimeout(now.timer)
        now.timer = window.setTimeout(() => {
          now.timer = 0
          now.onRest(now.span)
        }, REST_MS)
      },
      take(next, whole, mode) {
        const now = state.current
        if (mode !== now.mode) {
          clearTimeout(now.timer)
          now.timer = 0
        }
        const wanted = now.timer === 0 ? next : now.span
        const span = wanted === null ? null : clampSpan(wanted, whole)
        const isUnchanged = mode === now.mode && isSameSpan(span ?? whole, now.span ?? now.whole)
        now.mode = mode
        now.whole = whole
        now.span = span
        // A span that was reported to the parent comes back unchanged through props. That span is already drawn, so
        // skip the redraw.
        if (!isUnchanged) now.onMove()
      },
    }),
    [],
  )
}

function isSameSpan(a: Span, b: Span): boolean {
  return a.from === b.from && a.to === b.to
}
