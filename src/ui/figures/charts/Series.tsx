// A small scatter chart of durations over simulated time, with their percentiles.

import { max } from 'd3-array'
import { scaleLinear } from 'd3-scale'
import { use } from 'react'
import { percentile } from '../../../kit/metrics/metric.ts'
import { alarm } from '../glyphs/paths.ts'
import { px } from '../shared/geometry.ts'
import { useSizes } from '../shared/sizes.ts'
import { milliseconds, timeTicks } from '../shared/time.ts'
import { Cursor, Dots, Level, LineChart, PlotContext } from './LineChart.tsx'

interface SeriesPoint {
  readonly atUs: number
  readonly valueUs: number
  /** True if the point is a guarantee violation. It is drawn in red, on top of the others. */
  readonly isBroken: boolean
}

interface Props {
  readonly label: string
  readonly points: readonly SeriesPoint[]
  readonly toUs: number
  readonly atUs: number
}

const TICK_SPACING_EM = 8

export function Series({ label, points, toUs, atUs }: Props) {
  const listTicks = (lengthEm: number) =>
    timeTicks(0, toUs, lengthEm / TICK_SPACING_EM).map(({ us, label }) => ({ value: us, label }))
  return (
    <div className="series">
      <LineChart
        label={label}
        x={{ scale: scaleLinear().domain([0, toUs || 1]), listTicks }}
        y={{ scale: scaleLinear().domain([0, max(points, ({ valueUs }) => valueUs) || 1]) }}
      >
        <Percentiles points={points} />
        <Marks points={points} />
        <Cursor x={Math.min(atUs, toUs)} style="playhead" />
      </LineChart>
    </div>
  )
}

export function Marks({ points }: Pick<Props, 'points'>) {
  const { x, y } = use(PlotContext)
  const sound = points.filter(({ isBroken }) => !isBroken)
  return (
    <>
      <Dots points={sound.map(({ atUs, valueUs }) => ({ x: atUs, y: valueUs }))} radius={2.2} />
      {points.map(
        ({ atUs, valueUs, isBroken }, i) =>
          isBroken && (
            <path
              key={i}
              d={alarm(4.5)}
              transform={`translate(${px(x(atUs))} ${px(y(valueUs))})`}
              className="alarm"
            />
          ),
      )}
    </>
  )
}

/** Draws p99 and p50, or only p99 if their labels would overlap. */
export function Percentiles({ points }: Pick<Props, 'points'>) {
  const { y, width } = use(PlotContext)
  const { small } = useSizes()
  const values = points.map(({ valueUs }) => valueUs)
  if (values.length === 0) return null
  const [p99, p50] = [percentile(values, 0.99)!, percentile(values, 0.5)!]
  const levels = y(p50) - y(p99) < small * 1.3 ? { p99 } : { p99, p50 }
  return Object.entries(levels).map(([name, us]) => (
    <g key={name}>
      <Level y={us} style="percentile" />
      <text x={width} y={px(y(us))} dy="-.35em" className="mono end muted">
        {`${name} ${milliseconds(us, { tenths: us < 10_000 })}`}
      </text>
    </g>
  ))
}
