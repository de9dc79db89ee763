// Key figures for the latest placement change: the share of keys moved, against the minimum needed.

import { maxOverMean, type RingModel } from '../../figures/ring/model.ts'
import { counted, partText, percent, times } from '../../figures/ring/numbers.ts'

export function PlacementNumbers({ model }: { readonly model: RingModel }) {
  const rows = numbersOf(model)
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

/** Returns [title, value] pairs, with the headline figure first. */
export function numbersOf({ picture, totals }: RingModel): readonly (readonly [string, string])[] {
  const { moved, ideal, change, nodes } = picture
  if (moved === null || ideal === null || change === null) {
    const members = nodes.filter(({ isMember }) => isMember).length
    const fullest = maxOverMean(picture, 'keys')
    return [
      [`keys on ${members} nodes`, counted(totals.keys)],
      ['max load / fair share', fullest === null ? 'none' : times(fullest)],
    ]
  }
  const { bytes } = totals
  return [
    [`of keys change owner when ${change}`, percent(moved)],
    ['minimum to rebalance', percent(ideal)],
    ['new owners', `${counted(totals.moved)} of ${counted(totals.keys)}`],
    ...(bytes === null ? [] : [['bytes moved', partText(bytes.made, bytes.all)] as const]),
  ]
}
