// Pure layout of the labels that show each line's value at the playhead.

import type { TimeChart, TimeCharts, TimeLine } from '../../../kit/metrics/timeCharts.ts'
import type { FigureSizes } from '../shared/sizes.ts'
import { dataWidth, textWidth } from '../shared/textWidth.ts'
import { formatCount, milliseconds } from '../shared/time.ts'
import { type ChartRow, toHeight } from './rows.ts'

export interface ValueView {
  readonly key: string
  /** The formatted value, e.g. "1,119 ms". */
  readonly value: string
  readonly says: string
  readonly style: TimeLine['style'] | 'other'
  readonly y: number
  readonly w: number
}

export function valueText(value: number, unit: TimeChart['unit']): string {
  switch (unit) {
    case 'perS':
      return `${value > 0 && value < 9.5 ? Math.round(value * 10) / 10 : formatCount(value)}/s`
    case 'us':
      return milliseconds(value, { tenths: value < 10_000 })
    case 'share':
      return `${Math.round(value * 100)} %`
    case 'count':
      return formatCount(value)
  }
}

/** Returns the latest sample taken at or before `us`, or null if there is no such sample or the sample has no value. */
export function valueAt({ values }: TimeLine, everyUs: number, us: number): number | null {
  return values[Math.floor(us / everyUs) - 1] ?? null
}

interface ComparedCharts {
  readonly charts: TimeCharts
  readonly name: string
}

/**
 * Returns the value labels for one chart. The comparison run gets only one label, for the main line of its first chart.
 */
export function valuesOf(
  row: ChartRow,
  everyUs: number,
  other: ComparedCharts | null,
  atUs: number,
  room: number,
  sizes: FigureSizes,
): readonly ValueView[] {
  const { chart, plot } = row
  const view = (line: TimeLine, value: number | null, style: ValueView['style'], says: readonly string[]) => {
    if (value === null) return []
    const text = valueText(value, chart.unit)
    const rest = room - dataWidth(text, sizes.small) - 6
    const fits = says.find((one) => textWidth(one, sizes.small) <= rest) ?? ''
    const y = plot.y(toHeight(line, value))
    const w = room - rest + textWidth(fits, sizes.small)
    return [{ key: `${style} ${line.id}`, value: text, says: fits, style, y, w }]
  }
  const own = chart.lines.flatMap((line) =>
    view(line, valueAt(line, everyUs, atUs), line.style, [line.says ?? line.title, line.title]),
  )
  const main = other?.charts.charts[0]?.id === chart.id ? other.charts.charts[0] : null
  const line = main?.lines.find(({ style }) => style === 'strong')
  if (other === null || line === undefined) return spread(own, row, sizes)
  const there = view(line, valueAt(line, other.charts.everyUs, atUs), 'other', [
    `${line.title}, ${other.name}`,
    `${line.title}, other run`,
    'other',
  ])
  return spread([...own, ...there], row, sizes)
}

/** Shifts labels vertically so that they stay near their lines without overlapping. */
function spread(
  values: readonly ValueView[],
  { plot }: ChartRow,
  { small }: FigureSizes,
): readonly ValueView[] {
  const pitch = small * 1.2
  const placed = values.map((value) => ({ ...value })).sort((a, b) => a.y - b.y)
  let min = plot.top
  for (const value of placed) {
    value.y = Math.max(value.y, min)
    min = value.y + pitch
  }
  // Keep labels clear of the chart's bottom line.
  let max = plot.bottom - small * 0.45
  for (const value of placed.slice().reverse()) {
    value.y = Math.min(value.y, max)
    max = value.y - pitch
  }
  return placed
}
