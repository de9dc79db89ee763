// A lesson's chart: one quantity over time, drawn up to the playhead, with faults shaded.

import type { TimeChart } from '../../../kit/metrics/timeCharts.ts'
import type { StepDetails } from '../../../kit/story/scenario.ts'
import { Band, Level, Line, LineChart } from './LineChart.tsx'
import { createTimeAxis, createValueAxis, toPoints } from './plot.ts'
import { valueAt, valueText } from './values.ts'
import { seconds } from './window.ts'
import './lessonChart.css'

interface Props {
  readonly chart: TimeChart
  readonly limit: StepDetails['chartLimit']
  readonly axisMax: StepDetails['chartMax']
  readonly everyUs: number
  readonly fromUs: number
  readonly toUs: number
  readonly atUs: number
  readonly faults: readonly { readonly fromUs: number; readonly untilUs: number | null }[]
}

export function LessonChart({ chart, limit, axisMax = 0, everyUs, fromUs, toUs, atUs, faults }: Props) {
  const lines = chart.lines.map(({ id, style, values }) => ({
    id,
    style,
    points: toPoints(values, everyUs, everyUs).filter(({ x }) => x >= fromUs),
  }))
  const values = lines.flatMap(({ points }) => points.map(({ y }) => y))
  return (
    <figure className="lesson-chart">
      <figcaption>
        <b>{chart.title}</b>
        {chart.lines.map((each) => {
          // The latest sample can differ from the stage's figures, so it is printed only to be compared with a limit.
          const value = limit && each.style === 'strong' ? valueAt(each, everyUs, atUs) : null
          return (
            <span key={each.id} data-line={each.style}>
              {each.title}{' '}
              {value !== null && <span className="data">{valueText(value, chart.unit)} now</span>}
            </span>
          )
        })}
        {limit && <span data-line="limit">{limit.label}</span>}
        {faults.length > 0 && <span data-line="fault">fault</span>}
      </figcaption>
      <LineChart
        label={`${chart.title} over time, up to ${seconds(atUs)}`}
        x={createTimeAxis(fromUs, toUs, seconds)}
        y={createValueAxis([axisMax, limit?.value ?? 1, ...values], (value) => formatTick(value, chart.unit))}
      >
        {faults.map((fault, i) => (
          <Band key={i} from={fault.fromUs} to={Math.min(atUs, fault.untilUs ?? atUs)} />
        ))}
        {lines.map(({ id, style, points }) => (
          <Line key={id} style={style} points={points.filter(({ x }) => x <= atUs)} />
        ))}
        {limit && <Level y={limit.value} style="limit" />}
      </LineChart>
    </figure>
  )
}

function formatTick(value: number, unit: TimeChart['unit']): string | null {
  if (value === 0) return '0'
  return unit === 'share' || Number.isInteger(value) ? valueText(value, unit) : null
}
