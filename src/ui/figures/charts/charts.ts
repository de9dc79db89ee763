// Pure geometry of the time-series charts: a shared axis, the playhead needle, and one row per chart.

import { scaleLinear } from 'd3-scale'
import type { TimeCharts } from '../../../kit/metrics/timeCharts.ts'
import type { AxisTick } from '../shared/Axis.tsx'
import type { FigureSizes } from '../shared/sizes.ts'
import { type AnnotationsInput, type AnnotationsView, placeAnnotations } from './annotations.ts'
import { placeTicks } from './plot.ts'
import { type ChartRow, chartRows } from './rows.ts'
import { type ValueView, valuesOf } from './values.ts'
import { type TimeWindow, ticksIn, windowOf } from './window.ts'

export interface ChartsInput extends AnnotationsInput {
  readonly here: TimeCharts
  readonly there: { readonly charts: TimeCharts; readonly name: string } | null
  /** The story's duration, which determines the visible time span. */
  readonly lastsUs: number
}

interface TitleView {
  readonly key: string
  readonly text: string
  readonly y: number
  readonly isStrong: boolean
}

/** The part of the layout that does not depend on the playhead. */
export interface ChartsLayout {
  readonly width: number
  /** The width reserved for titles left of the charts. */
  readonly gutter: number
  readonly pxPerUs: number
  readonly rows: readonly ChartRow[]
  readonly titles: readonly TitleView[]
  /** The height reserved for the title above each chart. */
  readonly headH: number
  readonly axisY: number
  readonly height: number
}

export interface ChartsMoment {
  readonly window: TimeWindow
  readonly needleX: number
  readonly above: AnnotationsView
  readonly values: readonly ValueView[]
  readonly ticks: readonly AxisTick[]
}

/** The gap in pixels between the playhead line and the value labels to its right. */
export const VALUE_GAP_PX = 12
export const GUTTER = 88
const ANNOTATIONS_HEIGHT = 18
/** Half the width of the label under the playhead. */
const NEEDLE_LABEL_EM = 2.25

/** The position of chart titles. With 'none', the chart is drawn as a scrub bar. */
export type Titles = 'beside' | 'above' | 'none'

/**
 * The row height when the chart is drawn as a scrub bar, as a fraction of the normal height. Three value labels must
 * still fit.
 */
const BAR_HEIGHT_RATIO = 0.62
const MIN_BAR = 1.25

export function layOutCharts(
  { here, there, lastsUs }: Pick<ChartsInput, 'here' | 'there' | 'lastsUs'>,
  width: number,
  titles: Titles,
  sizes: FigureSizes,
  rowH: number,
): ChartsLayout {
  const { fromUs, toUs } = windowOf(lastsUs, 0)
  const pxPerUs = width / (toUs - fromUs)
  const isBar = titles === 'none'
  const headH = titles === 'above' ? sizes.small * 1.5 : 0
  const rows = chartRows({
    here,
    there: there?.charts ?? null,
    x: scaleLinear([fromUs, toUs], [0, width]),
    width,
    top: ANNOTATIONS_HEIGHT,
    headH,
    rowH: isBar ? Math.max(rowH * BAR_HEIGHT_RATIO, sizes.small * MIN_BAR) : rowH,
  })
  const axisY = (rows.at(-1)?.plot.bottom ?? ANNOTATIONS_HEIGHT) + 3
  return {
    width,
    gutter: titles === 'beside' ? GUTTER : 0,
    pxPerUs,
    rows,
    headH,
    titles: rows.flatMap((row) => TITLES[titles](row, sizes)),
    axisY,
    height: axisY + (isBar ? 0 : sizes.small * 2.3),
  }
}

const TITLES: Readonly<Record<Titles, (row: ChartRow, sizes: FigureSizes) => readonly TitleView[]>> = {
  beside: titlesBeside,
  above: titlesAbove,
  none: () => [],
}

function titlesBeside({ chart, plot }: ChartRow, { small }: FigureSizes): readonly TitleView[] {
  const [top, baseY, bottom] = [plot.top, plot.y(0), plot.bottom]
  const { id, title, lines } = chart
  const down = lines.find(({ style }) => style === 'down')
  const own = lines.length > 1 ? lines.map((line) => line.title).join(', ') : null
  const middle = (top + bottom) / 2
  if (down !== undefined)
    return [
      { key: id, text: title, y: (top + baseY) / 2 - small * 0.3, isStrong: true },
      { key: `${id} unit`, text: 'requests/s', y: baseY, isStrong: false },
      { key: `${id} down`, text: down.title, y: (baseY + bottom) / 2 + small * 0.3, isStrong: true },
    ]
  if (own === null) return [{ key: id, text: title, y: middle, isStrong: true }]
  return [
    { key: id, text: title, y: middle - small * 0.65, isStrong: true },
    { key: `${id} lines`, text: own, y: middle + small * 0.65, isStrong: false },
  ]
}

function titlesAbove(
  { chart, plot: { top, bottom } }: ChartRow,
  { small }: FigureSizes,
): readonly TitleView[] {
  const { id, title, lines } = chart
  const down = lines.find(({ style }) => style === 'down')
  const head = { key: id, text: title, y: top - small * 0.7, isStrong: true }
  if (down === undefined) return [head]
  return [head, { key: `${id} down`, text: down.title, y: bottom - small * 0.5, isStrong: true }]
}

export function chartsMoment(input: ChartsInput, ground: ChartsLayout, sizes: FigureSizes): ChartsMoment {
  const { here, there, lastsUs, atUs } = input
  const { width, gutter, rows } = ground
  const window = windowOf(lastsUs, atUs)
  const x = scaleLinear([window.fromUs, window.toUs], [0, width])
  const needleX = x(atUs)
  const room = width - needleX - VALUE_GAP_PX
  const { small } = sizes
  const ticks = ticksIn(window, width / (small * 7)).map(({ us, label }) => ({ value: us, label }))
  const needle = [needleX - NEEDLE_LABEL_EM * small, needleX + NEEDLE_LABEL_EM * small] as const
  return {
    window,
    needleX,
    above: placeAnnotations(input, x, width, -gutter, sizes),
    values: rows.flatMap((row) => valuesOf(row, here.everyUs, there, atUs, room, sizes)),
    ticks: placeTicks(ticks, x, [small / 3, width - small / 3], small, [needle]),
  }
}
