// The line chart. It fills its box with two axes, and its children draw the data: lines, dots, levels, bands and a
// cursor. They take positions in the units of the data.

import { createContext, memo, type PointerEvent, type ReactNode, use, useRef } from 'react'
import type { TimeLine } from '../../../kit/metrics/timeCharts.ts'
import { Axis } from '../shared/Axis.tsx'
import { px } from '../shared/geometry.ts'
import { useSizes } from '../shared/sizes.ts'
import { useBox } from '../shared/useBox.ts'
import { type DataAxis, type DataPoint, LABEL_GAP_EM, layOutChart, type Plot, tracePath } from './plot.ts'
import './lineChart.css'

/** The looks of a line, as `lineChart.css` defines them. */
export type LineStyle =
  TimeLine['style'] | 'other' | 'rerun' | 'selected' | 'limit' | 'percentile' | 'zero' | 'grid'

/** A figure that stacks several plots on one axis provides each of them itself. */
export const PlotContext = createContext<Plot>(null!)

interface Props {
  /** What a screen reader says in place of the chart. */
  readonly label: string
  readonly x: DataAxis
  readonly y: DataAxis
  readonly children: ReactNode
}

export function LineChart({ label, x, y, children }: Props) {
  const box = useRef<HTMLDivElement>(null)
  const size = useBox(box)
  const { small } = useSizes()
  const { plot, left, xTicks, yTicks } = layOutChart(x, y, size, small)
  return (
    <div ref={box} className="line-chart" role="img" aria-label={label}>
      {size.width > 0 && (
        <svg className="fig" width={size.width} height={size.height} aria-hidden="true">
          <g transform={`translate(${px(left)} 0)`}>
            <PlotContext value={plot}>
              {yTicks.map(({ value, label }) => (
                <g key={value}>
                  <Level y={value} style="grid" />
                  <text x={-LABEL_GAP_EM * small} y={px(plot.y(value))} dy=".35em" className="mono end muted">
                    {label}
                  </text>
                </g>
              ))}
              <Axis width={plot.width} y={plot.bottom} ticks={xTicks} />
              {children}
            </PlotContext>
          </g>
        </svg>
      )}
    </div>
  )
}

interface SeriesProps {
  readonly points: readonly DataPoint[]
  readonly style?: LineStyle
}

/** Memoized, so that playback does not trace a line again while its points and its plot stay the same. */
export const Line = memo(function Line({ points, style = 'strong' }: SeriesProps) {
  return <path d={tracePath(points, use(PlotContext))} data-line={style} />
})

/** One path draws all dots, as round caps of empty segments. */
export function Dots({ points, style = 'strong', radius }: SeriesProps & { readonly radius: number }) {
  const { x, y } = use(PlotContext)
  const dots = points.map((point) => (point.y === null ? '' : `M${px(x(point.x))} ${px(y(point.y))}h0`))
  return (
    <path d={dots.join('')} data-line={style} strokeLinecap="round" style={{ strokeWidth: 2 * radius }} />
  )
}

/** A horizontal line across the plot. */
export function Level({ y, style }: { readonly y: number; readonly style: LineStyle }) {
  const plot = use(PlotContext)
  return <path d={`M0 ${px(plot.y(y))}H${px(plot.width)}`} data-line={style} />
}

/** A vertical line through the plot: the playhead, or the sample under the pointer. */
export function Cursor({ x, style }: { readonly x: number; readonly style: 'playhead' | 'grid' }) {
  const plot = use(PlotContext)
  return <path d={`M${px(plot.x(x))} ${px(plot.top)}V${px(plot.bottom)}`} data-line={style} />
}

/** Shades a range of x, as far as it lies in the plot. */
export function Band({ from, to }: { readonly from: number; readonly to: number }) {
  const { x, width, top, bottom } = use(PlotContext)
  const [left, right] = [Math.max(0, x(from)), Math.min(width, x(to))]
  return (
    <rect className="chart-band" x={left} width={Math.max(0, right - left)} y={top} height={bottom - top} />
  )
}

interface PointerProps {
  /** Called with null when the pointer leaves. */
  readonly onPoint: (x: number | null) => void
  readonly onPick: (x: number) => void
}

/** Reports the x under the pointer. It must be the last child, so that it covers the others. */
export function PointerArea({ onPoint, onPick }: PointerProps) {
  const { x, width } = use(PlotContext)
  const locate = ({ clientX, currentTarget }: PointerEvent) =>
    x.invert(clientX - currentTarget.getBoundingClientRect().x)
  return (
    <rect
      className="hit"
      width={width}
      height="100%"
      onPointerMove={(event) => onPoint(locate(event))}
      onPointerUp={(event) => onPick(locate(event))}
      onPointerLeave={() => onPoint(null)}
    />
  )
}
