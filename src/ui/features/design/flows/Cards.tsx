// A card for each request flow, with its rate and live results.

import type { CSSProperties } from 'react'
import { type Design, type Flow, findComponent } from '../../../../design/design.ts'
import type { DesignModel } from '../../../../design/model.ts'
import { FLOW_DEFAULTS } from '../../../../design/options/flows.ts'
import { type FlowStats, hasNoResponses } from '../../../../kit/pictures/flowPicture.ts'
import { formatEstimate } from '../../../../kit/util/estimate.ts'
import type { Frame } from '../../../../lab/run/frame.ts'
import { flowColor } from '../../../base/flowColor.ts'
import { formatDuration, formatGroupedInteger } from '../../../base/format.ts'
import { formatCount } from '../../../figures/shared/time.ts'
import { listInvariants } from '../../sandbox/invariants.ts'
import { useEditor } from '../useEditor.ts'
import { useSampledFrame } from '../useSampledFrame.ts'

export function flowStyle(index: number): CSSProperties {
  return { '--flow-color': flowColor(index) } as CSSProperties
}

export function Cards({
  model: { design, problem },
  selected,
}: {
  readonly model: DesignModel
  readonly selected: number
}) {
  const editor = useEditor()
  const frame = useSampledFrame()
  const live = frame.flow?.flows
  return (
    <ul className="request-flows">
      {design.flows!.map((flow, index) => {
        const stats = problem === null && flow.hops.length > 0 && live?.find(({ name }) => name === flow.name)
        return (
          <li key={flow.name} style={flowStyle(index)}>
            <button
              type="button"
              className="request-flow"
              aria-pressed={index === selected}
              onClick={() => editor.selectFlow(index === selected ? null : flow.name)}
            >
              <b>{flow.name}</b> <code>{formatRate(design, flow)}</code>{' '}
              {stats ? (
                <FlowResult stats={stats} />
              ) : (
                <small>
                  {flow.hops.length === 0 ? 'No steps yet' : problem ? 'Not running' : 'Starting…'}
                </small>
              )}
              {stats && <Totals frame={frame} name={flow.name} />}
            </button>
          </li>
        )
      })}
    </ul>
  )
}

/** Every group of users sends at the flow's rate. */
function formatRate(design: Design, { from, options }: Flow): string {
  const perS = Number(options.rate ?? FLOW_DEFAULTS.rate) * findComponent(design, from)!.count
  return `${perS < 100 ? Number(perS.toPrecision(3)) : formatGroupedInteger(Math.round(perS))}/s`
}

function FlowResult({ stats }: { readonly stats: FlowStats }) {
  const { p99Us, errorRate, droppedPerS } = stats
  if (stats.isSparse) return <small>Too few requests in the sample</small>
  if (hasNoResponses(stats)) return <small>No responses in the last second</small>
  const parts = [
    p99Us !== null && `p99 ${formatDuration(p99Us)}`,
    errorRate === 0 ? 'no errors' : `${errorRate < 0.01 ? '<1' : Math.round(errorRate * 100)}% errors`,
    droppedPerS > 0 && `${formatCount(Math.ceil(droppedPerS))} dropped/s`,
  ]
  return (
    <small title="Over the last second" data-failing={errorRate > 0 || droppedPerS > 0 || undefined}>
      {parts.filter(Boolean).join(', ')}
    </small>
  )
}

function Totals({ frame, name }: { readonly frame: Frame; readonly name: string }) {
  const invariants = listInvariants(frame, name)
  const broken = invariants
    .flatMap(({ id }) => frame.clients?.outcome.harms.find(({ kind }) => kind === id)?.text ?? [])
    .join(', ')
  const { confirmed = 0, declined = 0 } =
    frame.clients?.outcome.flows?.find((flow) => flow.name === name) ?? {}
  const isSampled = frame.clients?.outcome.sample !== undefined
  const format = isSampled ? formatEstimate : formatGroupedInteger
  return (
    <>
      {(declined > 0 || invariants.length > 0) && (
        <small title="Since the start. A declined request got an answer, such as “sold out”">
          {` ${format(confirmed)} confirmed, ${format(declined)} declined`}
        </small>
      )}
      {invariants[0] && (
        <small
          data-failing={broken !== '' || undefined}
        >{` ${broken || `No ${invariants[0].title}${isSampled ? ' in the sample' : ''} so far`}`}</small>
      )}
    </>
  )
}
