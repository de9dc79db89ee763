// A chart of one metric during an incident. Hovering shows the value at that time.

import { useState } from 'react'
import { formatThousands } from '../../../kit/util/result.ts'
import type { Solution, Timings } from '../../../lab/tools/diagnose/incident.ts'
import { Band, Cursor, Line, LineChart, PointerArea } from '../../figures/charts/LineChart.tsx'
import { createTimeAxis, createValueScale, type DataAxis, toPoints } from '../../figures/charts/plot.ts'
import type { Metric } from './metrics.ts'

interface Props {
  readonly metric: Metric
  /** True if the debrief is pointing at this chart. */
  readonly isCited: boolean
  readonly intervalMs: number
  /** The time range of the fault. Null until the user has answered. */
  readonly fault: Pick<Solution, 'fromMs' | 'untilMs'> | null
  /** Called with the time that the user pressed on the chart. */
  readonly onPick: (ms: number) => void
}

/** Minimum upper bound of the y axis, by unit. Without it, a healthy node's jitter would fill the chart. */
const MIN_TOP = { '/s': 4, ' ms': 10, '%': 100, '': 10 }

export function Chart({ metric, isCited, intervalMs, fault, onPick }: Props) {
  const { title, unit, values, others, withFix } = metric
  const [pointed, setPointed] = useState<number | null>(null)
  const place = (series: Timings) => toPoints(series, intervalMs / 2, intervalMs)
  const format = (value: number | null) => (value === null ? 'no data' : `${value}${unit}`)
  const indexAt = (ms: number) => Math.max(0, Math.min(values.length - 1, Math.floor(ms / intervalMs)))
  const pick = (ms: number) => {
    setPointed(indexAt(ms))
    onPick(indexAt(ms) * intervalMs)
  }
  return (
    <figure className="incident-chart" data-cited={isCited}>
      <figcaption>
        {title} <span className="muted">{pointed === null ? unit.trim() : format(values[pointed]!)}</span>
      </figcaption>
      <LineChart
        label={`${title}, every ${intervalMs} ms: ${values.map(format).join(', ')}`}
        x={createTimeAxis(0, values.length * intervalMs, (ms) => `${ms / 1000} s`)}
        y={createMetricAxis(metric)}
      >
        {fault && <Band from={fault.fromMs} to={fault.untilMs} />}
        {pointed !== null && <Cursor x={(pointed + 0.5) * intervalMs} style="grid" />}
        {others.map((series, i) => (
          <Line key={i} points={place(series)} style="other" />
        ))}
        <Line points={place(values)} />
        {withFix && <Line points={place(withFix)} style="rerun" />}
        <PointerArea onPoint={(ms) => setPointed(ms === null ? null : indexAt(ms))} onPick={pick} />
      </LineChart>
    </figure>
  )
}

/** The chart is short, so only the ends of its axis are labeled. */
function createMetricAxis({ unit, values, others, withFix = [] }: Metric): DataAxis {
  const all = [values, withFix, ...others].flat().map(Number)
  const scale = createValueScale(all.some((value) => value < 0) ? all : [MIN_TOP[unit], ...all])
  return { scale, listTicks: () => scale.domain().map((value) => ({ value, label: formatThousands(value) })) }
}
