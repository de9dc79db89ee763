// Geometry of the lanes: each node's roles over time with gaps for crashes and pauses, and each client's operations as
// bars.

import type { LanePicture } from '../../../kit/pictures/picture.ts'
import { STYLES } from '../../../lab/run/diagram/part.ts'
import type { FigureSizes } from '../shared/sizes.ts'
import { dataWidth } from '../shared/textWidth.ts'
import type { LaneRow, Layout } from './layout.ts'
import type { Model } from './model.ts'
import type { Scale } from './scale.ts'

export interface StretchView {
  readonly style: LanePicture['style']
  readonly hue: number
  readonly x1: number
  readonly x2: number
  readonly y: number
  /** Whether this segment of the lane starts inside the viewport. `row` is the event that starts the segment. */
  readonly begins: boolean
  readonly row: number
}

export interface BarView {
  readonly operation: number
  readonly x1: number
  readonly x2: number
  readonly y: number
  readonly isOpen: boolean
  readonly isBroken: boolean
  /** True if several closely spaced operations are merged into this bar, which then has no labels. */
  readonly isSeveral: boolean
  readonly begins: boolean
  readonly ends: boolean
  readonly label: BarText | null
  readonly answer: BarText | null
}

export interface BarText {
  readonly text: string
  readonly x: number
  readonly y: number
}

export function stretchesOf(model: Model, scale: Scale, layout: Layout): readonly StretchView[] {
  return layout.lanes.flatMap((row) => laneStretches(model, scale, row))
}

/**
 * Returns a lane's stretches (periods in one state). Those narrower than half a pixel are skipped, except crashes and
 * pauses, which are always drawn.
 */
function laneStretches({ columns, stretchesOf: places }: Model, scale: Scale, row: LaneRow): StretchView[] {
  const { stretches } = columns.circumstances
  const views: StretchView[] = []
  let drawnTo = Number.NEGATIVE_INFINITY
  for (const i of places[row.lane]!) {
    const [fromRow, untilRow] = [stretches.fromRow[i]!, stretches.untilRow[i]!]
    const from = scale.x(fromRow)
    if (from > scale.width) break
    const until = untilRow < 0 ? scale.xAt(columns.rowCount - 1, columns.knownUs) : scale.x(untilRow)
    const style = STYLES[stretches.style[i]!]!
    const isGap = style === 'down' || style === 'paused'
    if (until < 0 || (until < drawnTo + 0.5 && !isGap)) continue
    const x1 = Math.max(0, from)
    const x2 = Math.min(scale.width, isGap ? Math.max(until, from + 1) : until)
    drawnTo = Math.max(drawnTo, x2)
    views.push({
      style,
      hue: stretches.hue[i]!,
      x1,
      x2,
      y: row.y,
      begins: from > 0 && fromRow > 0,
      row: fromRow,
    })
  }
  return views
}

export function barsOf(model: Model, scale: Scale, layout: Layout, sizes: FigureSizes): readonly BarView[] {
  return layout.lanes.flatMap((row) => addBarLabels(laneBars(model, scale, row), model, scale, sizes))
}

/** Bars shorter than this are indistinguishable and may be merged. */
const MIN_DISTINCT_BAR_PX = 2

type Bar = Omit<BarView, 'label' | 'answer'>

/**
 * Returns a client's operation bars. Short adjacent bars are merged, except for pending operations and those with an
 * incorrect result.
 */
function laneBars({ columns, operationsOf }: Model, scale: Scale, row: LaneRow): Bar[] {
  const { operations, rowCount, knownUs } = columns
  const firstRow = scale.rowFrom(0)
  // Mutable for speed: with tens of thousands of operations, most only extend the previous bar.
  const bars: { -readonly [K in keyof Bar]: Bar[K] }[] = []
  for (const operation of operationsOf[row.lane]!) {
    const answeredRow = operations.answeredRow[operation]!
    if (answeredRow >= 0 && answeredRow < firstRow) continue
    const from = scale.x(operations.askedRow[operation]!)
    if (from > scale.width) break
    const isOpen = answeredRow < 0
    const until = isOpen ? scale.xAt(rowCount - 1, knownUs) : scale.x(answeredRow)
    const isBroken = operations.isBroken[operation] === 1
    if (until < 0) continue
    const last = bars.at(-1)
    const isPlain = !isBroken && !isOpen && last?.isBroken === false && !last.isOpen
    if (isPlain && from < last.x2 + 1 && until - from < MIN_DISTINCT_BAR_PX) {
      last.x2 = Math.max(last.x2, Math.min(scale.width, until))
      last.isSeveral = true
      continue
    }
    bars.push({
      operation,
      x1: Math.max(0, from),
      x2: Math.min(scale.width, until),
      y: row.y,
      isOpen,
      isBroken,
      isSeveral: false,
      begins: from >= 0,
      ends: !isOpen && until <= scale.width,
    })
  }
  return bars
}

/**
 * Adds labels where they fit: the request before or inside the operation's bar, and the reply after the bar. An
 * incorrect reply that does not fit goes above the bar.
 */
function addBarLabels(bars: readonly Bar[], { columns }: Model, scale: Scale, sizes: FigureSizes): BarView[] {
  let taken = 0
  return bars.map((bar, i) => {
    const room = bars[i + 1]?.x1 ?? scale.width
    const question = columns.words.label[bar.operation]!
    const needs = dataWidth(question, sizes.small)
    const isBefore = !bar.isSeveral && bar.x1 - needs - 7 > taken + 4
    const isInside = !bar.isSeveral && !isBefore && bar.x2 - bar.x1 > needs + 24
    const label = isBefore ? bar.x1 - needs - 7 : bar.x1 + 10
    const told = columns.words.answer[bar.operation]!
    const answer = bar.x2 + 7
    const hasAnswer = bar.ends && !bar.isSeveral && answer + dataWidth(told, sizes.small) <= room - 4
    taken = hasAnswer ? answer + dataWidth(told, sizes.small) : bar.x2
    const above = bar.isBroken && bar.ends ? { text: told, x: bar.x1, y: bar.y - sizes.small * 1.1 } : null
    return {
      ...bar,
      label: isBefore || isInside ? { text: question, x: label, y: bar.y } : null,
      answer: hasAnswer ? { text: told, x: answer, y: bar.y } : above,
    }
  })
}
