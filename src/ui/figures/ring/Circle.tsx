// The hash ring: colored nodes, their arcs, the replicas of each key, and the lookup in progress.

import { memo, useMemo } from 'react'
import type { RingFeaturedPicture, RingKeyPicture } from '../../../kit/pictures/ringPicture.ts'
import { distance, type Size } from '../shared/geometry.ts'
import { SIZES, useSizes } from '../shared/sizes.ts'
import { useSubjectMarker } from '../shared/subject.ts'
import { arcAt, CIRCLE } from './arcs.ts'
import type { RingModel } from './model.ts'
import { colorOf } from './nodeColor.ts'
import { pressable } from './pressable.ts'
import { RingKeys } from './RingKeys.tsx'
import { arcPath, pointAt, type RingGeometry, ringGeometry, traceArcs, viewBoxOf } from './ringGeometry.ts'
import './stageRing.css'

export interface CircleProps {
  readonly model: RingModel
  readonly size: Size
  readonly featured?: RingFeaturedPicture | undefined
  readonly onPress?: ((node: string) => void) | undefined
}

export type LayerProps = Omit<CircleProps, 'size'> & RingGeometry

export const Circle = memo(function Circle({ size, ...props }: CircleProps) {
  const { picture, totals } = props.model
  const { arcs, keys, lookup } = picture
  const layer = { ...props, ...ringGeometry(picture, size, useSizes().small > SIZES.small) }
  const sought = keys[lookup?.key ?? -1]
  return (
    <svg
      viewBox={viewBoxOf(size)}
      role="img"
      aria-label={`Hash ring with ${arcs?.until.length ?? 0} positions and ${totals.keys} keys`}
    >
      <Arcs {...layer} />
      {arcs && sought && (
        <Walk
          {...layer}
          from={sought.at}
          until={arcs.until[arcAt(arcs, sought.at)]!}
          node={sought.owners[0]!}
        />
      )}
      <RingKeys picture={picture} {...layer} />
      {props.featured?.keys.map(({ key }) => (
        <FeaturedKey key={key} entry={keys[key]!} {...layer} />
      ))}
      <Nodes {...layer} />
    </svg>
  )
})

function Arcs({ model: { picture }, radius, labelPx, badges, badgeRadius }: LayerProps) {
  const mark = useSubjectMarker()
  const haloPx = Math.max(14, radius / 6)
  const zero = { x: 0, y: 18 - radius }
  const paths = useMemo(() => traceArcs(picture, radius), [picture, radius])
  if (picture.arcs === null) return <circle className="stage-ring-empty" r={radius} />
  return (
    <>
      <circle className="stage-ring-halo" r={radius} strokeWidth={haloPx} {...mark('ring')} />
      {picture.nodes.map(({ id }, i) => (
        <g key={id} {...colorOf(picture, i)}>
          <path
            className="stage-ring-halo"
            d={paths[i]!.owned}
            strokeWidth={haloPx}
            {...mark(`ring/${id}`)}
          />
          <path className="stage-ring-gained" d={paths[i]!.gained} strokeWidth={radius / 7} />
          <path className="stage-ring-arc" d={paths[i]!.owned} strokeWidth={Math.max(4, radius / 40)} />
        </g>
      ))}
      {labelPx > 0 && badges.length <= picture.nodes.length && (
        <>
          <path d={`M0 ${-radius - 8}v16`} />
          {badges.every(({ center }) => distance(center, zero) > badgeRadius + labelPx) && (
            <text y={zero.y} dy=".35em" fontSize={labelPx} textAnchor="middle">
              0°
            </text>
          )}
        </>
      )}
    </>
  )
}

export function FeaturedKey({ model, radius, entry }: LayerProps & { readonly entry: RingKeyPicture }) {
  const { x, y } = pointAt(radius, entry.at)
  return (
    <circle
      className="stage-ring-featured"
      cx={x}
      cy={y}
      r={4 + radius / 40}
      {...colorOf(model.picture, entry.owners[0]!)}
    />
  )
}

interface WalkProps extends LayerProps {
  readonly from: number
  readonly until: number
  readonly node: number
  /** The replica's place in the preference list. Each later replica's arrow runs further inside. */
  readonly rank?: number
}

/** An arrow from a key clockwise to a node that stores it. */
export function Walk({ model, radius, badgeRadius, from, until, node, rank = 0 }: WalkProps) {
  const inner = radius - badgeRadius - 10 * (rank + 1)
  const [start, tip] = [pointAt(radius, from), pointAt(inner, until)]
  return (
    <g className="stage-ring-lookup" {...colorOf(model.picture, node)}>
      <path d={`M${start.x} ${start.y}L${arcPath(inner, from, until).slice(1)}`} />
      <polygon
        points="5,0 -9,-6 -9,6"
        transform={`translate(${tip.x} ${tip.y}) rotate(${(360 * until) / CIRCLE})`}
      />
    </g>
  )
}

function Nodes({ model: { picture }, radius, badges, badgeRadius, onPress }: LayerProps) {
  const mark = useSubjectMarker()
  return badges.map(({ node, at, center }) => {
    const { id } = picture.nodes[node]!
    const position = pointAt(radius, at)
    return (
      <g
        key={`${id} ${at}`}
        className="stage-ring-node"
        {...colorOf(picture, node)}
        {...mark(`ring/${id}`)}
        {...pressable(id, onPress)}
      >
        <path d={`M${position.x} ${position.y}L${center.x} ${center.y}`} />
        <circle cx={center.x} cy={center.y} r={badgeRadius} />
        <text {...center} fontSize={Math.max(12, badgeRadius * Math.min(0.9, 1.6 / id.length))}>
          {id}
        </text>
      </g>
    )
  })
}
