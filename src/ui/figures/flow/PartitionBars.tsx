// A log's consumer lag, as one bar per partition. A stalled partition is outlined, even while it is empty.

import { scaleBand, scaleLinear } from 'd3-scale'
import type { PartitionLag } from '../../../kit/pictures/flowPicture.ts'
import type { Size } from '../shared/geometry.ts'

/** A few records are normal, so they do not fill a bar. */
const MIN_FULL_LAG = 10

export function PartitionBars({
  partitions,
  width,
  height,
}: Size & { readonly partitions: readonly PartitionLag[] }) {
  const x = scaleBand([...partitions.keys()], [1, width - 1]).paddingInner(0.2)
  const y = scaleLinear([0, Math.max(MIN_FULL_LAG, ...partitions.map(({ lag }) => lag))], [0, height - 2])
  return (
    <svg className="flow-partitions" {...{ width, height }} aria-hidden="true">
      {partitions.map(({ lag, isStalled }, i) => (
        <g key={i} data-stalled={isStalled || undefined}>
          <title>{`Partition ${i}: lag ${lag}${isStalled ? ', stalled' : ''}`}</title>
          <rect x={x(i)} y={1} width={x.bandwidth()} height={height - 2} />
          <rect x={x(i)} y={height - 1 - y(lag)} width={x.bandwidth()} height={y(lag)} />
        </g>
      ))}
    </svg>
  )
}
