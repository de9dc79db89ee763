// Summary statistics for the latest placement change: the fraction of keys moved, compared with the minimum needed.

import { maxOverMean, type RingModel } from '../../figures/ring/model.ts'
import { bytesProgressText, groupedNumberText, loadRatioText, percent } from '../../figures/ring/numbers.ts'

export function PlacementNumbers({ model }: { readonly model: RingModel }) {
  const rows = placementFiguresOf(model)
  return (
    <dl className="placement-numbers">
      {rows.map(([title, value]) => (
        <div key={title}>
          <dt>{title}</dt>
          <dd className="data">{value}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Returns [title, value] pairs, with the most important statistic first. */
export function placementFiguresOf({ picture, totals }: RingModel): readonly (readonly [string, string])[] {
  const { moved, ideal, change, nodes } = picture
  if (moved === null || ideal === null || change === null) {
    const members = nodes.filter(({ isMember }) => isMember).length
    const fullest = maxOverMean(picture, 'keys')
    return [
      [`keys on ${members} nodes`, groupedNumberText(totals.keys)],
      ['max load / fair share', fullest === null ? 'none' : loadRatioText(fullest)],
    ]
  }
  const { bytes } = totals
  return [
    [`of keys change owner when ${change}`, percent(moved)],
    ['minimum to rebalance', percent(ideal)],
    ['new owners', `${groupedNumberText(totals.moved)} of ${groupedNumberText(totals.keys)}`],
    ...(bytes === null ? [] : [['bytes moved', bytesProgressText(bytes.made, bytes.all)] as const]),
  ]
}
