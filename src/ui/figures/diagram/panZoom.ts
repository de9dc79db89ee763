// Pan and zoom arithmetic on the visible span. Results stay within the run, and zooming stops at MIN_SPAN.

import type { Model } from './model.ts'
import type { Mode, Scale, Span } from './scale.ts'

/** The shortest visible span, in microseconds or in events. */
export const MIN_SPAN: Readonly<Record<Mode, number>> = { time: 20, event: 6 }

/** Pans right by the fraction `share` of the viewport's width. */
export function panSpan(span: Span, share: number, whole: Span): Span {
  return clampSpan({ from: span.from + lengthOf(span) * share, to: span.to + lengthOf(span) * share }, whole)
}

/** Zooms around the point at fraction `at` of the width. A `factor` below 1 zooms in. */
export function zoomSpan(span: Span, factor: number, at: number, whole: Span, mode: Mode): Span {
  const length = Math.min(lengthOf(whole), Math.max(MIN_SPAN[mode], lengthOf(span) * factor))
  const fixed = span.from + lengthOf(span) * at
  return clampSpan({ from: fixed - length * at, to: fixed + length * (1 - at) }, whole)
}

/** Pans so that the axis position `place` appears at fraction `at` of the viewport's width. */
export function alignSpan(span: Span, place: number, at: number, whole: Span): Span {
  const length = lengthOf(span)
  return clampSpan({ from: place - length * at, to: place + length * (1 - at) }, whole)
}

export function lengthOf({ from, to }: Span): number {
  return to - from
}

/** Shifts the span, and shortens it if necessary, so that it lies within `whole`. */
export function clampSpan(span: Span, whole: Span): Span {
  const length = Math.min(lengthOf(span), lengthOf(whole))
  const from = Math.min(Math.max(span.from, whole.from), whole.to - length)
  return { from, to: from + length }
}

/** Converts the visible span to another axis mode, so that it covers the same events. */
export function convertSpan({ columns, slots }: Model, scale: Scale, mode: Mode): Span {
  if (scale.mode === mode) return scale.span
  if (mode === 'time')
    return { from: scale.usAt(0), to: Math.max(scale.usAt(0) + 1, scale.usAt(scale.width)) }
  const [first, end] = [scale.rowFrom(0), scale.rowFrom(scale.width)]
  const slotOf = (row: number) => (row < columns.rowCount ? slots.slotOf[row]! : slots.count)
  return { from: slotOf(first), to: Math.max(slotOf(first) + MIN_SPAN.event, slotOf(end)) }
}
