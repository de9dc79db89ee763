// The sentence below the canvas that names the bottleneck.

import { type ReactNode, use } from 'react'
import { pluralize } from '../../../kit/system/words.ts'
import { type Bottleneck, findBottleneck } from '../../figures/board/live.ts'
import { formatCount } from '../../figures/shared/time.ts'
import { LiveContext } from './board/live.tsx'
import { useBoardPart } from './board/useBoard.ts'

/** Names the bottleneck if there is one, and otherwise shows its children. */
export function BottleneckCaption({ children }: { readonly children: ReactNode }) {
  const bottleneck = findBottleneck(use(LiveContext))
  const label = useBoardPart(
    ({ arrangement }) => arrangement.cards.find(({ name }) => name === bottleneck?.component)?.label,
  )
  if (bottleneck === null || label === undefined) return children
  return (
    <div className="stage-caption" data-bottleneck={bottleneck.component} translate="no">
      <p>{describeBottleneck(bottleneck, label)}</p>
    </div>
  )
}

function describeBottleneck(
  { server, perS, capacityPerS, unit, partitions }: Bottleneck,
  label: string,
): string {
  const limit = `can ${unit === 'jobs' ? 'process' : 'serve'} ${formatCount(capacityPerS)}`
  const source = partitions === null ? '' : ` from ${pluralize(partitions, 'partition')}`
  return `${server ?? label} gets ${formatCount(perS)} ${unit}/s and ${limit}${source}.`
}
