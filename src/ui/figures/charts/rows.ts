// Pure layout of the stacked charts: one plot per row. It does not depend on the playhead, so playback traces no line
// again.

import { scaleLinear } from 'd3-scale'
import type { TimeChart, TimeCharts, TimeLine } from '../../../kit/metrics/timeCharts.ts'
import { type DataPoint, type Plot, toPoints } from './plot.ts'

interface LineView {
  readonly key: string
  readonly style: TimeLine['style'] | 'other'
  readonly points: readonly DataPoint[]
}

export interface ChartRow {
  readonly chart: TimeChart
  /** Its x scale is that of the window before it scrolls. */
  readonly plot: Plot
  readonly lines: readonly LineView[]
}

/** Chart heights as multiples of the page's row height, which depends on the window size and user preferences. */
const ROWS = { twoWays: 3.5, us: 1.9, other: 1.2 } as const
const GAP = 0.35
/** Top margin in pixels, so that a line's stroke is not clipped at its peak. */
const MARGIN = 2

export interface RowsInput {
  readonly here: TimeCharts
  readonly there: TimeCharts | null
  readonly x: Plot['x']
  readonly width: number
  readonly top: number
  /** The height reserved above each chart for its title, or 0 if no title goes there. */
  readonly headH: number
  readonly rowH: number
}

export function chartRows({ here, there, x, width, top, headH, rowH }: RowsInput): readonly ChartRow[] {
  let y = top
  return here.charts.map((chart) => {
    const other = there?.charts.find(({ id }) => id === chart.id) ?? null
    const isTwoWays = chart.lines.some(({ style }) => style === 'down')
    const height = rowH * (isTwoWays ? ROWS.twoWays : chart.unit === 'us' ? ROWS.us : ROWS.other)
    const from = y + headH
    y = from + height + rowH * GAP
    const baseY = from + (isTwoWays ? height / 2 : height)
    const max = Math.max(chart.goal?.value ?? 0, maxValueOf(chart), other === null ? 0 : maxValueOf(other))
    const scale = scaleLinear([0, max || 1], [baseY, from + MARGIN])
    // For the comparison run, omit the secondary (`plain`) lines.
    const others = (other?.lines ?? [])
      .filter(({ style }) => style !== 'plain')
      .map((line): LineView => ({ key: `other ${line.id}`, style: 'other', points: pointsOf(line, there!) }))
    const own = chart.lines.map((line) => ({ key: line.id, style: line.style, points: pointsOf(line, here) }))
    return {
      chart,
      plot: { x, y: scale, width, top: from, bottom: from + height },
      lines: [...others, ...own],
    }
  })
}

/** A `down` line is drawn below the zero line. */
export function toHeight({ style }: TimeLine, value: number): number {
  return style === 'down' ? -value : value
}

function pointsOf(line: TimeLine, { everyUs }: TimeCharts): DataPoint[] {
  const heights = line.values.map((value) => value && toHeight(line, value))
  return toPoints(heights, everyUs, everyUs)
}

function maxValueOf({ lines }: TimeChart): number {
  return lines.reduce((max, { values }) => values.reduce<number>((m, v) => Math.max(m, v ?? 0), max), 0)
}
