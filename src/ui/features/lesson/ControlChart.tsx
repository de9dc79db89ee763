// The curve of a lesson's slider: one measured run per point.

import { scaleLinear, scaleLog } from 'd3-scale'
import { type Metric, metricText } from '../../../kit/metrics/metric.ts'
import type { EndingCard } from '../../../lab/session/state.ts'
import { Dots, Line, LineChart } from '../../figures/charts/LineChart.tsx'
import { createValueAxis, type DataAxis } from '../../figures/charts/plot.ts'

interface Props {
  readonly control: EndingCard['control']
  readonly metrics: readonly Metric[]
  readonly selected: number
}

/** The axis is logarithmic if half of the points would otherwise crowd into this fraction of it. */
const CROWDED_SHARE = 0.2

export function ControlChart({ control, metrics, selected }: Props) {
  const points = control.options.map(({ value }, i) => ({ x: value!, y: metrics[i]?.amount ?? null }))
  const summary = metrics.map((metric, i) => `${control.options[i]!.label}: ${metricText(metric)}`).join(', ')
  return (
    <figure className="control-chart">
      <figcaption>
        <b>{metrics[0]?.title ?? 'Measuring…'}</b>
        <span className="data">{metrics[selected] && metricText(metrics[selected])}</span>
      </figcaption>
      <LineChart
        label={summary || 'No results yet'}
        x={createOptionAxis(control, selected)}
        y={createMetricAxis(metrics)}
      >
        <Line points={points} />
        <Dots points={points} radius={4} />
        <Dots points={[points[selected]!]} radius={8} style="selected" />
      </LineChart>
      <small>{`${control.label}${isLogarithmic(control) ? ' (log scale)' : ''}. Each point is one run.`}</small>
    </figure>
  )
}

function isLogarithmic({ options }: Props['control']): boolean {
  const middle = options[Math.floor((options.length - 1) / 2)]!.value!
  return options[0]!.value! > 0 && middle / options.at(-1)!.value! < CROWDED_SHARE
}

function createOptionAxis(control: Props['control'], selected: number): DataAxis {
  const ticks = control.options.map(({ label, value }, i) => ({
    value: value!,
    label,
    isSelected: i === selected,
  }))
  const last = ticks.at(-1)!
  return {
    scale: (isLogarithmic(control) ? scaleLog() : scaleLinear()).domain([ticks[0]!.value, last.value]),
    listTicks: () => [...new Set([ticks[selected]!, last, ...ticks])],
  }
}

function createMetricAxis(metrics: readonly Metric[]): DataAxis {
  const amounts = metrics.map(({ amount }) => amount ?? 0)
  const isWhole = amounts.every(Number.isInteger)
  const [first] = metrics
  return createValueAxis(amounts, (amount) =>
    first === undefined || (isWhole && !Number.isInteger(amount))
      ? null
      : metricText({ title: first.title, amount, unit: first.unit, isBroken: false }),
  )
}
