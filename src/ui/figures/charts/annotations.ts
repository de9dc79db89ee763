// Pure layout of the annotations above the charts: fault spans, the recovery deadline, and the marker for a missed
// deadline.

import type { ScaleLinear } from 'd3-scale'
import type { RunInfo } from '../../../lab/run/frame.ts'
import type { FigureSizes } from '../shared/sizes.ts'
import { textWidth } from '../shared/textWidth.ts'
import { seconds } from './window.ts'

export interface AnnotationsInput {
  readonly faultSpans: RunInfo['faultSpans']
  /** The time allowed for recovery after the last heal, or null if there is no deadline. */
  readonly withinUs: number | null
  /** The time at which the recovery guarantee was violated, or null if it was not. */
  readonly brokenUs: number | null
  readonly atUs: number
}

export interface AnnotationsView {
  readonly faults: readonly {
    readonly key: string
    readonly x: number
    readonly y: number
    readonly w: number
    readonly h: number
  }[]
  readonly labels: readonly { readonly text: string; readonly x: number; readonly isEnd: boolean }[]
  readonly grace: {
    readonly x1: number
    readonly x2: number
    readonly text: string | null
    readonly textW: number
  } | null
  readonly brokenX: number | null
  /** The x positions of vertical guides at the start and end of each fault. */
  readonly guides: readonly number[]
}

const HEIGHT = 9

/** `leftX` is the leftmost x that a label may use. */
export function placeAnnotations(
  input: AnnotationsInput,
  x: ScaleLinear<number, number>,
  width: number,
  leftX: number,
  sizes: FigureSizes,
): AnnotationsView {
  const { atUs, brokenUs } = input
  const left = (us: number) => Math.max(0, x(us))
  const end = left(atUs)
  const spans = input.faultSpans.filter(({ fromUs }) => fromUs <= atUs)
  const rows = rowsOf(spans)
  const h = HEIGHT / Math.max(1, ...rows.map((row) => row + 1))
  const faults = spans.flatMap(({ title, fromUs, untilUs }, i) => {
    const x1 = left(fromUs)
    const w = Math.min(end, untilUs === null ? end : left(untilUs)) - x1
    return w <= 0 && x(fromUs) < 0
      ? []
      : [{ key: `${title} ${fromUs}`, title, x: x1, y: rows[i]! * h, w: Math.max(2, w), h }]
  })
  const brokenX = brokenUs === null || brokenUs > atUs || x(brokenUs) < 0 ? null : x(brokenUs)
  const labels = labelsOf(faults, leftX, brokenX === null ? end : brokenX - 10, sizes)
  // A fault's label may be placed after its span. Start the grace period line after such labels, so that it does not
  // cross the text.
  const named = Math.max(
    0,
    ...labels.map(({ text, x: at, isEnd }) => (isEnd ? 0 : at + textWidth(text, sizes.small))),
  )
  return {
    faults,
    labels,
    grace: graceOf(input, spans, (us) => Math.max(left(us), named), sizes),
    brokenX,
    guides: faults
      .flatMap((fault) => [fault.x, fault.x + fault.w])
      .filter((at) => at > 0 && at < Math.min(end, width)),
  }
}

function rowsOf(spans: RunInfo['faultSpans']): readonly number[] {
  const until: number[] = []
  return spans.map(({ fromUs, untilUs }) => {
    const free = until.findIndex((us) => us <= fromUs)
    const row = free >= 0 ? free : until.length
    until[row] = untilUs ?? Number.POSITIVE_INFINITY
    return row
  })
}

/** Places each label before its fault's span, or else after the span. Omits the label if neither position is free. */
function labelsOf(
  faults: readonly { readonly title: string; readonly x: number; readonly w: number }[],
  leftX: number,
  end: number,
  { small }: FigureSizes,
): AnnotationsView['labels'] {
  const taken = faults.map((fault) => ({ from: fault.x, to: fault.x + fault.w }))
  return faults.flatMap((fault) => {
    const needs = textWidth(fault.title, small) + 8
    const isFree = (from: number) =>
      from >= leftX && taken.every((one) => one.to <= from || one.from >= from + needs)
    const before = fault.x - needs
    const behind = fault.x + fault.w
    const from = isFree(before) ? before : behind + needs <= end && isFree(behind) ? behind : null
    if (from === null) return []
    taken.push({ from, to: from + needs })
    return [{ text: fault.title, x: from === before ? fault.x - 8 : behind + 8, isEnd: from === before }]
  })
}

/**
 * Returns the grace period that starts at the last heal, or null if there is no deadline or a fault is still active.
 */
function graceOf(
  { withinUs, brokenUs, atUs }: AnnotationsInput,
  spans: RunInfo['faultSpans'],
  left: (us: number) => number,
  { small }: FigureSizes,
): AnnotationsView['grace'] {
  const healedUs = Math.max(...spans.map(({ untilUs }) => untilUs ?? Number.POSITIVE_INFINITY))
  if (withinUs === null || spans.length === 0 || healedUs >= atUs) return null
  const untilUs = brokenUs !== null && brokenUs > healedUs ? brokenUs : healedUs + withinUs
  const x1 = left(healedUs)
  const x2 = left(Math.min(atUs, untilUs))
  const text = `${seconds(withinUs)} to recover`
  const textW = textWidth(text, small) + 12
  return x2 <= x1 ? null : { x1, x2, text: x2 - x1 > textW + 24 ? text : null, textW }
}
