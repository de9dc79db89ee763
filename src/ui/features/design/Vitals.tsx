// The strip below the canvas: charts of latency and errors, and a typical request.

import { max } from 'd3-array'
import { scaleLinear } from 'd3-scale'
import { use } from 'react'
import { describeOutage } from '../../../kit/outcome/text.ts'
import type { Vitals } from '../../../kit/pictures/requestPicture.ts'
import { formatDuration } from '../../base/format.ts'
import { Band, Line, LineChart } from '../../figures/charts/LineChart.tsx'
import { toPoints } from '../../figures/charts/plot.ts'
import { formatSpan } from '../../figures/flow/labels.ts'
import { Request } from '../../figures/request/Request.tsx'
import { useWorkspace } from '../../state/workspace.ts'
import { VitalsContext } from './board/live.tsx'

/** A chart's axis covers at least this many points, so that a young run grows into it. */
const MIN_POINTS = 100
const MIN_ERROR_AXIS = 0.05
const HIGH_ERROR_RATE = 0.01

export function VitalsStrip() {
  const vitals = use(VitalsContext)
  const { p99Us = [], errorRates = [], goalUs = 0, outage = null } = vitals ?? {}
  return (
    <section className="design-vitals" aria-label="Charts" translate="no">
      <Trend title="p99" values={p99Us} minTop={goalUs} limit={goalUs} format={formatSpan} />
      <Trend
        title="Errors"
        values={errorRates}
        minTop={MIN_ERROR_AXIS}
        limit={HIGH_ERROR_RATE}
        format={formatShare}
        outage={outage}
      />
      <TypicalRequest vitals={vitals} />
    </section>
  )
}

/** Rounding never hides a failure, or a success. */
function formatShare(share: number): string {
  if (share > 0 && share < 0.01) return '<1%'
  return `${share < 1 ? Math.min(99, Math.round(100 * share)) : 100}%`
}

interface TrendProps {
  readonly title: string
  readonly values: readonly (number | null)[]
  readonly minTop: number
  /** Higher values are shown in red. */
  readonly limit: number
  readonly format: (value: number) => string
  readonly outage?: Vitals['outage']
}

function Trend({ title, values, minTop, limit, format, outage }: TrendProps) {
  const latest = values.at(-1) ?? null
  const peak = max(values, (value) => value) ?? 0
  return (
    <figure data-high={(latest ?? 0) > limit || undefined}>
      <figcaption>
        {title} {outage && <small>{`${formatDuration(outage.durationMs * 1000)} outage`}</small>}{' '}
        <b>{latest === null ? '–' : format(latest)}</b>
      </figcaption>
      <LineChart
        label={`${title}, recent peak ${format(peak)}${outage ? `. ${describeOutage(outage)}` : ''}`}
        x={{ scale: scaleLinear().domain([0, Math.max(MIN_POINTS, values.length - 1)]) }}
        y={{ scale: scaleLinear().domain([0, Math.max(minTop, peak) || 1]) }}
      >
        {outage && <Band from={outage.points[0]} to={outage.points[1]} />}
        <Line points={toPoints(values, 0, 1)} />
      </LineChart>
    </figure>
  )
}

function TypicalRequest({ vitals }: { readonly vitals: Vitals | null }) {
  const { player } = useWorkspace()
  const request = vitals?.typical
  return (
    <figure data-high={request?.isHarmed || undefined}>
      <figcaption>
        {request?.isHarmed ? 'A typical request fails after' : 'A typical request'}{' '}
        <b>{request ? formatSpan(request.endedUs! - request.fromUs) : '–'}</b>
      </figcaption>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
      <div tabIndex={0}>
        {request && <Request request={request} atUs={vitals.atUs} onSeek={(row) => player.seek({ row })} />}
      </div>
    </figure>
  )
}
