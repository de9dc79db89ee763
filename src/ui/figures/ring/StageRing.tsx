// The placement on the stage: the hash ring, the placement rule, a list of keys or bars per node, and a legend.

import { useRef } from 'react'
import type { ArcsPicture, RingPicture } from '../../../kit/pictures/ringPicture.ts'
import { useSubjectMarker } from '../shared/subject.ts'
import { useBox } from '../shared/useBox.ts'
import { Circle, type CircleProps } from './Circle.tsx'
import { listHints, listKeyNotes, listTableKeys } from './holdings.ts'
import { KeyList } from './KeyList.tsx'
import type { RingModel } from './model.ts'
import { NodeBars } from './NodeBars.tsx'
import { hasNamedKeys, hasReplicas, listsReplicas } from './namedKeys.ts'
import { KeySample } from './RingKeys.tsx'
import { MAX_BADGES } from './ringGeometry.ts'
import { useIsAbout } from './subjects.ts'

interface StageRingProps {
  readonly model: RingModel
  /** A small ring has no room for key names, so it lists the keys that moved, or all if none did. */
  readonly isSmall?: boolean
  /** Set if the ring has the whole stage, without node cards. */
  readonly isAlone?: boolean
  /** Called when a node is clicked. Keyboard users reach each node through its card instead. */
  readonly onPress?: ((node: string) => void) | undefined
}

export function StageRing(props: StageRingProps) {
  const { picture } = props.model
  const { arcs, lookup, rule } = picture
  const [markSubject, isAbout] = [useSubjectMarker(), useIsAbout()]
  const isFeatured = picture.featured?.isInDemand || isAbout('ring/featured')
  const featured = isFeatured ? picture.featured : undefined
  // This text shows the placement rule, or a lookup's steps while the lookup runs. When the ring is drawn, the rule's
  // second line is shown in the notes below it instead, so that a lookup does not hide it.
  const [step, result] = lookup?.steps ?? (arcs === null ? rule : rule?.slice(0, 1)) ?? []
  const explanation = (
    <p className="stage-ring-rule" {...markSubject('ring/rule')}>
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
    <figure className="stage-ring">
      <div
        className="stage-ring-parts"
        data-layout={layout}
        data-alone={props.isAlone || undefined}
        data-featured={featured && true}
        data-has-dense-list={(hasList && listsReplicas(picture)) || undefined}
      >
        {arcs === null ? (
          explanation
        ) : (
          <div className="stage-ring-circle" data-crowded={isCrowded(picture, arcs) || undefined}>
            <FittedCircle model={props.model} featured={featured} onPress={props.onPress} />
            {explanation}
          </div>
        )}
        {hasNamedKeys(picture) ? (
          hasList && <KeyList picture={picture} keys={listed} onPress={props.onPress} />
        ) : (
          <NodeBars
            model={props.model}
            featured={featured}
            isAlone={props.isAlone ?? false}
            onPress={props.onPress}
          />
        )}
        <ul className="stage-ring-notes" aria-label="Keys">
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

function FittedCircle(props: Omit<CircleProps, 'size'>) {
  const box = useRef<HTMLDivElement>(null)
  const size = useBox(box)
  return <div ref={box}>{size.width > 0 && <Circle {...props} size={size} />}</div>
}
