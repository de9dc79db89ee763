// The current rate, p99 latency and error rate of each request flow of a design.

import { type FlowStats, hasNoResponses } from '../../../kit/pictures/flowPicture.ts'
import { flowColor } from '../../base/flowColor.ts'
import { formatDuration } from '../../base/format.ts'
import { formatCount } from '../../figures/shared/time.ts'
import { useLabPart } from '../../state/workspace.ts'

export function FlowTable() {
  const count = useLabPart(({ frame }) => frame.flow?.flows?.length ?? 0)
  if (count === 0) return null
  return (
    <table className="sandbox-flows" aria-label="Request flows">
      <thead>
        <tr>
          {['Flow', 'req/s', 'p99', 'Errors'].map((title) => (
            <th key={title} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody translate="no">
        {Array.from({ length: count }, (_, i) => (
          <FlowRow key={i} index={i} />
        ))}
      </tbody>
    </table>
  )
}

function FlowRow({ index }: { readonly index: number }) {
  const name = useFlowText(index, (flow) => flow.name)
  const rate = useFlowText(index, ({ perS, isSparse }) => (isSparse ? '–' : formatCount(perS)))
  const p99 = useFlowText(index, ({ p99Us }) => (p99Us === null ? '–' : formatDuration(p99Us)))
  const errors = useFlowText(index, formatErrors)
  const dropped = useFlowText(index, ({ droppedPerS }) =>
    droppedPerS > 0 ? `, ${formatCount(Math.ceil(droppedPerS))}/s dropped` : '',
  )
  return (
    <tr>
      <th scope="row" title={name}>
        <i style={{ background: flowColor(index) }} />
        {name}
      </th>
      <td>{rate}</td>
      <td>{p99}</td>
      <td data-harmed={!['0%', '–'].includes(errors + dropped) || undefined}>{errors + dropped}</td>
    </tr>
  )
}

function formatErrors(flow: FlowStats): string {
  if (flow.isSparse || hasNoResponses(flow)) return '–'
  return flow.errorRate > 0 && flow.errorRate < 0.01 ? '<1%' : `${Math.round(flow.errorRate * 100)}%`
}

/** Selects text rather than the statistics, so that a row renders only when it visibly changes. */
function useFlowText(index: number, format: (flow: FlowStats) => string): string {
  return useLabPart(({ frame }) => {
    const flow = frame.flow?.flows?.[index]
    return flow === undefined ? '' : format(flow)
  })
}
