// What stands above the charts: what was broken and how long, and whether service came back afterwards. Pure.

import type { ScaleLinear } from 'd3-scale'
import type { RunInfo } from '../../../lab/run/frame.ts'
import type { FigureSizes } from '../shared/sizes.ts'
import { textWidth } from '../shared/textWidth.ts'
import { seconds } from './window.ts'

export interface AboveInput {
  readonly faultSpans: RunInfo['faultSpans']
  /** By when service must be back after the last heal; null where nobody says so. */
  readonly withinUs: number | null
  /** When it was found not to be; null if it was not. */
  readonly brokenUs: number | null
  readonly atUs: number
}

export interface AboveView {
  readonly faults: readonly {
    readonly key: string
    readonly x: number
    readonly y: number
    readonly w: number
    readonly h: number
  }[]
  readonly labels: readonly { readonly text: string; readonly x: number; readonly isEnd: boolean }[]
  /** Time given to come back. */
  readonly grace: {
    readonly x1: number
    readonly x2: number
    readonly text: string | null
    readonly textW: number
  } | null
  readonly brokenX: number | null
  /** Where a fault begins or ends, through all charts. */
  readonly guides: readonly number[]
}

const HEIGHT = 9

/** `leftX`: so far to the left there is room for names. */
export function placeAbove(
  input: AboveInput,
  x: ScaleLinear<number, number>,
  width: number,
  leftX: number,
  sizes: FigureSizes,
): AboveView {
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
  // A name that stands behind its span is not struck out.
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

/** Spans that overlap in time share the height. */
function rowsOf(spans: RunInfo['faultSpans']): readonly number[] {
  const until: number[] = []
  return spans.map(({ fromUs, untilUs }) => {
    const free = until.findIndex((us) => us <= fromUs)
    const row = free >= 0 ? free : until.length
    until[row] = untilUs ?? Number.POSITIVE_INFINITY
    return row
  })
}

/** Before its span, or else behind it; left out where another one stands. */
function labelsOf(
  faults: readonly { readonly title: string; readonly x: number; readonly w: number }[],
  leftX: number,
  end: number,
  { small }: FigureSizes,
): AboveView['labels'] {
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

/** From the last heal on, unless something is broken again. */
function graceOf(
  { withinUs, brokenUs, atUs }: AboveInput,
  spans: RunInfo['faultSpans'],
  left: (us: number) => number,
  { small }: FigureSizes,
): AboveView['grace'] {
  const healedUs = Math.max(...spans.map(({ untilUs }) => untilUs ?? Number.POSITIVE_INFINITY))
  if (withinUs === null || spans.length === 0 || healedUs >= atUs) return null
  const untilUs = brokenUs !== null && brokenUs > healedUs ? brokenUs : healedUs + withinUs
  const x1 = left(healedUs)
  const x2 = left(Math.min(atUs, untilUs))
  const text = `${seconds(withinUs)} to recover`
  const textW = textWidth(text, small) + 12
  return x2 <= x1 ? null : { x1, x2, text: x2 - x1 > textW + 24 ? text : null, textW }
}
