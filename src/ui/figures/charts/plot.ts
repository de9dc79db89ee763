// Pure geometry of the line chart: its scales, its axis labels and the paths of its lines.

import { extent } from 'd3-array'
import { type ScaleContinuousNumeric, scaleLinear } from 'd3-scale'
import { line } from 'd3-shape'
import type { AxisTick } from '../shared/Axis.tsx'
import type { Size } from '../shared/geometry.ts'
import { dataWidth } from '../shared/textWidth.ts'

type Scale = ScaleContinuousNumeric<number, number>

/** In the units of the data. A null `y` leaves a gap in a line. */
export interface DataPoint {
  readonly x: number
  readonly y: number | null
}

export interface DataTick {
  readonly value: number
  /** Null for a minor tick. */
  readonly label: string | null
  readonly isSelected?: boolean
}

export interface DataAxis {
  /** Only the domain is used. */
  readonly scale: Scale
  /** Where labels collide, the earlier one stays. An axis without ticks takes no room. */
  readonly listTicks?: (lengthEm: number) => readonly DataTick[]
}

/** The area that the data is drawn in, in pixels. Its left edge is at x = 0. */
export interface Plot {
  readonly x: Scale
  readonly y: Scale
  readonly width: number
  readonly top: number
  readonly bottom: number
}

export interface ChartLayout {
  readonly plot: Plot
  /** The width of the vertical axis's labels. */
  readonly left: number
  readonly xTicks: readonly AxisTick[]
  readonly yTicks: readonly DataTick[]
}

const MARGIN_EM = { top: 0.75, right: 0.75, bottom: 2 }
/** Keeps a line's stroke inside a chart that has no labels. */
const BARE_MARGIN_PX = 2
export const LABEL_GAP_EM = 0.75
/** Clearly wider than the space inside a label such as "2 s". */
const MIN_TICK_GAP_EM = 1.25
const SHORT_AXIS_EM = 10

/** Covers zero and all of `values`, and ends at round numbers. */
export function createValueScale(values: readonly (number | null)[]): Scale {
  const [min, max] = extent([0, ...values], (value) => value) as [number, number]
  return scaleLinear()
    .domain([min, min === max ? 1 : max])
    .nice(4)
}

/** `format` returns null for a value that needs no tick, such as half a request. */
export function createValueAxis(
  values: readonly (number | null)[],
  format: (value: number) => string | null,
): DataAxis {
  const scale = createValueScale(values)
  const listTicks = (lengthEm: number) =>
    scale
      .ticks(lengthEm < SHORT_AXIS_EM ? 2 : 4)
      .map((value) => ({ value, label: format(value) }))
      .filter(({ label }) => label !== null)
  return { scale, listTicks }
}

export function createTimeAxis(from: number, to: number, format: (time: number) => string): DataAxis {
  const scale = scaleLinear().domain([from, to])
  return { scale, listTicks: () => scale.ticks(4).map((value) => ({ value, label: format(value) })) }
}

export function layOutChart(xAxis: DataAxis, yAxis: DataAxis, size: Size, fontPx: number): ChartLayout {
  const top = xAxis.listTicks ? MARGIN_EM.top * fontPx : BARE_MARGIN_PX
  const bottom = size.height - (xAxis.listTicks ? MARGIN_EM.bottom * fontPx : BARE_MARGIN_PX)
  const yTicks = yAxis.listTicks?.((bottom - top) / fontPx) ?? []
  const left = Math.max(
    0,
    ...yTicks.map(({ label }) => dataWidth(label ?? '', fontPx) + LABEL_GAP_EM * fontPx),
  )
  const width = Math.max(1, size.width - left - (yAxis.listTicks ? MARGIN_EM.right * fontPx : 0))
  const x = xAxis.scale.copy().range([0, width])
  const y = yAxis.scale.copy().range([bottom, top])
  const xTicks = placeTicks(xAxis.listTicks?.(width / fontPx) ?? [], x, [-left, size.width - left], fontPx)
  return { plot: { x, y, width, top, bottom }, left, xTicks, yTicks }
}

/** A horizontal extent in pixels. */
type Span = readonly [from: number, to: number]

/** Moves labels inward until they are inside `bounds`, and drops those that touch an earlier one or a `reserved` span. */
export function placeTicks(
  ticks: readonly DataTick[],
  x: Scale,
  bounds: Span,
  fontPx: number,
  reserved: readonly Span[] = [],
): AxisTick[] {
  const taken = [...reserved]
  return ticks.map(({ value, label, isSelected = false }) => {
    const at = x(value)
    if (label === null) return { x: at, label }
    const half = dataWidth(label, fontPx) / 2
    const middle = Math.min(Math.max(at, bounds[0] + half), bounds[1] - half)
    const reach = half + MIN_TICK_GAP_EM * fontPx
    if (taken.some(([from, to]) => from < middle + reach && middle - reach < to))
      return { x: at, label: null }
    taken.push([middle - half, middle + half])
    return { x: at, label, labelDx: middle - at, isSelected }
  })
}

/** Places evenly spaced samples, the first of them at `firstX`. */
export function toPoints(values: readonly (number | null)[], firstX: number, step: number): DataPoint[] {
  return values.map((y, i) => ({ x: firstX + i * step, y }))
}

/** Missing values leave a gap. An isolated value is drawn as a dash. */
export function tracePath(points: readonly DataPoint[], { x, y }: Plot): string {
  const trace = line<DataPoint>(
    (point) => x(point.x),
    (point) => y(point.y!),
  )
    .defined((point) => point.y !== null)
    .digits(2)
  // D3 ends an isolated point with Z, which draws nothing.
  return (trace(points) ?? '').replaceAll('Z', 'm-2,0h4')
}
