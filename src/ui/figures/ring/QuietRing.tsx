// The hash ring on the stage: colored nodes, their arcs, the replicas of each key, and the lookup in progress.

import { useRef } from 'react'
import type { ArcsPicture, RingFeaturedPicture, RingPicture } from '../../../kit/pictures/ringPicture.ts'
import { distance } from '../shared/geometry.ts'
import { useSubjectMarker } from '../shared/subject.ts'
import { useBox } from '../shared/useBox.ts'
import { arcAt, CIRCLE, eachArc } from './arcs.ts'
import { listHints, listKeyNotes, listTableKeys } from './holdings.ts'
import { KeyList } from './KeyList.tsx'
import type { RingModel } from './model.ts'
import { NodeBars } from './NodeBars.tsx'
import { hasNamedKeys, hasReplicas, listsReplicas } from './namedKeys.ts'
import { colorOf } from './nodeColor.ts'
import {
  arcPath,
  isRebalance,
  MAX_BADGES,
  pointAt,
  type QuietGeometry,
  quietGeometry,
} from './quietGeometry.ts'
import { KeySample, RingKeys } from './RingKeys.tsx'
import { useIsAbout } from './subjects.ts'
import './quietRing.css'

interface QuietRingProps {
  readonly model: RingModel
  /** A small ring has no room for key names, so it lists the keys that moved, or all if none did. */
  readonly isSmall?: boolean
  /** Set if the ring has the whole stage, without node cards. */
  readonly isAlone?: boolean
  /** Called when a node is clicked. Keyboard users reach each node through its card instead. */
  readonly onPress?: ((node: string) => void) | undefined
}

export function QuietRing(props: QuietRingProps) {
  const { picture } = props.model
  const { arcs, lookup, rule } = picture
  const [markSubject, isAbout] = [useSubjectMarker(), useIsAbout()]
  const isFeatured = picture.featured?.isInDemand || isAbout('ring/featured')
  const featured = isFeatured ? picture.featured : undefined
  // This text shows the placement rule, or a lookup's steps while the lookup runs. When the ring is drawn, the rule's
  // second line is shown in the notes below it instead, so that a lookup does not hide it.
  const [step, result] = lookup?.steps ?? (arcs === null ? rule : rule?.slice(0, 1)) ?? []
  const explanation = (
    <p className="quiet-ring-rule" {...markSubject('ring/rule')}>
      <span>{step}</span> <span>{result}</span>
    </p>
  )
  const tableKeys = listTableKeys(picture)
  const listed = arcs === null || (props.isSmall && tableKeys.length === 0) ? picture.keys : tableKeys
  const hasList = !hasNamedKeys(picture) || listed.length > 0
  const hints = listHints(picture, !props.isSmall)
  // A short list of moved keys fits under the ring without shrinking it.
  const isListLong = !hasNamedKeys(picture) || props.isSmall || hasReplicas(picture)
  const layout = arcs === null ? 'rule' : isListLong ? 'circle and list' : 'circle'
  return (
    <figure className="quiet-ring">
      <div
        className="quiet-ring-parts"
        data-layout={layout}
        data-alone={props.isAlone || undefined}
        data-featured={featured && true}
        data-has-dense-list={(hasList && listsReplicas(picture)) || undefined}
      >
        {arcs === null ? (
          explanation
        ) : (
          <div className="quiet-ring-circle" data-crowded={isCrowded(picture, arcs) || undefined}>
            <Circle arcs={arcs} featured={featured} {...props} />
            {explanation}
          </div>
        )}
        {hasNamedKeys(picture) ? (
          hasList && <KeyList picture={picture} keys={listed} />
        ) : (
          <NodeBars model={props.model} featured={featured} isAlone={props.isAlone ?? false} />
        )}
        <ul className="quiet-ring-notes" aria-label="Keys">
          {arcs !== null && rule?.[1] && (
            <li data-note="rule" {...markSubject('ring/positions')}>
              {rule[1]}
            </li>
          )}
          {listKeyNotes(picture).map(({ mark, text }) => (
            <li key={text} data-note={mark} {...markSubject(`ring/${mark}`)}>
              {arcs !== null && <KeySample mark={mark} />} {text}
            </li>
          ))}
          {hints.length > 0 && <li data-note="hint">{hints.join(' ')}</li>}
        </ul>
      </div>
    </figure>
  )
}

/** Whether replicas and virtual nodes are both drawn inside the ring, which leaves little room for text. */
function isCrowded(picture: RingPicture, arcs: ArcsPicture): boolean {
  const { length } = arcs.until
  return (
    hasNamedKeys(picture) && hasReplicas(picture) && length > picture.nodes.length && length <= MAX_BADGES
  )
}

interface CircleProps extends QuietRingProps {
  readonly arcs: ArcsPicture
  readonly featured: RingFeaturedPicture | undefined
}

type LayerProps = CircleProps & QuietGeometry

function Circle(props: CircleProps) {
  const { model, arcs } = props
  const box = useRef<HTMLDivElement>(null)
  const { width, height } = useBox(box)
  const layer = { ...props, ...quietGeometry(model.picture, arcs, { width, height }) }
  return (
    <div ref={box}>
      {width > 0 && (
        <svg
          viewBox={`${-width / 2} ${-height / 2} ${width} ${height}`}
          role="img"
          aria-label={`Hash ring with ${arcs.until.length} positions and ${model.totals.keys} keys`}
        >
          <Arcs {...layer} />
          <Lookup {...layer} />
          <RingKeys picture={model.picture} {...layer} />
          <FeaturedKeys {...layer} />
          <Nodes {...layer} />
        </svg>
      )}
    </div>
  )
}

function Arcs({ model: { picture, movedArcs }, arcs, radius, labelPx, badges, badgeRadius }: LayerProps) {
  const mark = useSubjectMarker()
  const haloPx = Math.max(14, radius / 6)
  const zero = { x: 0, y: 18 - radius }
  const paths = picture.nodes.map(() => ({ owned: '', gained: '' }))
  eachArc(arcs, (from, until, owner) => {
    paths[owner]!.owned += arcPath(radius, from, until)
  })
  if (isRebalance(picture))
    for (const { from, until, now } of movedArcs) paths[now]!.gained += arcPath(radius, from, until)
  return (
    <>
      <circle className="quiet-ring-halo" r={radius} strokeWidth={haloPx} {...mark('ring')} />
      {picture.nodes.map(({ id }, i) => (
        <g key={id} {...colorOf(picture, i)}>
          <path
            className="quiet-ring-halo"
            d={paths[i]!.owned}
            strokeWidth={haloPx}
            {...mark(`ring/${id}`)}
          />
          <path className="quiet-ring-gained" d={paths[i]!.gained} strokeWidth={radius / 7} />
          <path className="quiet-ring-arc" d={paths[i]!.owned} strokeWidth={Math.max(4, radius / 40)} />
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

function FeaturedKeys({ model: { picture }, featured, radius }: LayerProps) {
  return featured?.keys.map(({ key }) => {
    const { at, owners } = picture.keys[key]!
    const { x, y } = pointAt(radius, at)
    return (
      <circle
        key={key}
        className="quiet-ring-featured"
        cx={x}
        cy={y}
        r={4 + radius / 40}
        {...colorOf(picture, owners[0]!)}
      />
    )
  })
}

/** An arrow from the key clockwise to its owner. */
function Lookup({ model: { picture }, arcs, radius, badgeRadius }: LayerProps) {
  const key = picture.keys[picture.lookup?.key ?? -1]
  if (key === undefined) return null
  const until = arcs.until[arcAt(arcs, key.at)]!
  const inner = radius - badgeRadius - 10
  const [start, tip] = [pointAt(radius, key.at), pointAt(inner, until)]
  return (
    <g className="quiet-ring-lookup" {...colorOf(picture, key.owners[0]!)}>
      <path d={`M${start.x} ${start.y}L${arcPath(inner, key.at, until).slice(1)}`} />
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
      // biome-ignore lint/a11y/noStaticElementInteractions: the node's card is the accessible control
      <g
        key={`${id} ${at}`}
        className="quiet-ring-node"
        data-pressable={onPress && true}
        {...colorOf(picture, node)}
        {...mark(`ring/${id}`)}
        onClick={() => onPress?.(id)}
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
