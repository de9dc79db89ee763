// The stage: renders a cluster at one moment and reports clicks. It is protocol-independent and holds no state except
// the focus.

import { memo, type RefObject, use, useMemo, useRef } from 'react'
import type { ClusterPicture, NodePicture } from '../../../kit/pictures/picture.ts'
import { isSameStageItem, type StageItem, stageItemKey } from '../../base/selectable.ts'
import { Hatched } from '../glyphs/Hatch.tsx'
import { SIZES, useSizes } from '../shared/sizes.ts'
import { SubjectContext, useSubjectMarker } from '../shared/subject.ts'
import { useBox } from '../shared/useBox.ts'
import { clusterAriaLabel, nodeAriaLabel } from './ariaLabels.ts'
import { CardContents } from './Card.tsx'
import { LegendContext } from './cardMarks.tsx'
import { cardSize, isPlainClient } from './cardSize.ts'
import { adaptToLesson } from './lessonCluster.ts'
import { MomentContext } from './moment.ts'
import { expandCard, growCards, planStage, type StagePlan } from './plan.ts'
import { stopsOf } from './roving.ts'
import { buildScene } from './scene.ts'
import { type CardRef, useCardGrowth } from './useCardGrowth.ts'
import { type GestureHandlers, type ThingProps, useStageGestures } from './useStageGestures.ts'
import { Wires } from './Wires.tsx'
import './stage.css'
import './cards.css'

/** Without `onSelect`, the stage is not interactive. */
export interface StageProps extends GestureHandlers {
  readonly cluster: ClusterPicture
  readonly atUs: number
  readonly selected?: StageItem | null
  readonly isStill?: boolean
  /** Called when the user clicks a partition's wall. */
  readonly onHeal?: ((fault: string) => void) | undefined
}

export function Stage({ atUs, isStill = false, ...props }: StageProps) {
  const cluster = useMemo(() => adaptToLesson(props.cluster), [props.cluster])
  const box = useRef<HTMLDivElement>(null)
  const size = useBox(box)
  const { small, backRow: minTextPx } = useSizes()
  const isLarge = small > SIZES.small
  const needsParts = use(SubjectContext).length > 0
  const plan = useMemo(
    () =>
      size.width * size.height === 0
        ? null
        : planStage(cluster, size, { isLarge, minTextPx, isStill, needsParts }),
    [cluster, size, isLarge, minTextPx, isStill, needsParts],
  )
  return (
    <div ref={box} className="figure-box">
      <MomentContext value={atUs}>
        {plan && <Drawing {...props} cluster={cluster} box={box} plan={plan} />}
      </MomentContext>
    </div>
  )
}

interface DrawingProps extends Omit<StageProps, 'atUs'> {
  readonly box: RefObject<HTMLDivElement | null>
  readonly plan: StagePlan
}

const Drawing = memo(function Drawing(props: DrawingProps) {
  const { cluster, box, selected = null, onSelect, onHeal } = props
  const [growthPx, cardRef] = useCardGrowth()
  const plan = useMemo(() => growCards(props.plan, growthPx), [props.plan, growthPx])
  const subjects = use(SubjectContext)
  const scene = useMemo(
    () => buildScene(cluster, plan, selected, subjects),
    [cluster, plan, selected, subjects],
  )
  const handlersByKey = useStageGestures(box, stopsOf(plan, scene), props)
  const handlersOf = onSelect ? (thing: StageItem) => handlersByKey(stageItemKey(thing)) : null
  const { w: width, h: height } = plan.stage
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: pressing the background clears the selection, as Escape does
    // biome-ignore lint/a11y/useSemanticElements: a drawing cannot be a <fieldset>
    <div
      className="stage card-stage"
      style={{ width, height, transform: `scale(${plan.zoom})` }}
      role="group"
      aria-label={clusterAriaLabel(cluster)}
      aria-roledescription={
        onSelect
          ? 'diagram; arrow keys go from node to node, with Shift to messages and links too'
          : 'diagram'
      }
      data-has-regions={plan.regions.length > 0 || undefined}
      data-has-subject={subjects.length > 0 || undefined}
      translate="no"
      onClick={() => onSelect?.(null)}
    >
      <svg className="fig" width={width} height={height} role="presentation">
        <Hatched>
          <Wires plan={plan} scene={scene} selected={selected} handlersOf={handlersOf} onHeal={onHeal} />
        </Hatched>
      </svg>
      {cluster.nodes.map((node) => (
        <Card
          key={node.id}
          ref={cardRef}
          node={node}
          plan={plan}
          isSelected={isSameStageItem({ kind: 'node', id: node.id }, selected)}
          handlers={handlersOf?.({ kind: 'node', id: node.id })}
        />
      ))}
    </div>
  )
})

interface CardProps {
  readonly ref: CardRef
  readonly node: NodePicture
  readonly plan: StagePlan
  readonly isSelected: boolean
  readonly handlers: ThingProps | undefined
}

/** A node's card. When selected, it expands and may cover its neighbors. */
function Card({ ref, node, plan, isSelected, handlers }: CardProps) {
  const legend = use(LegendContext)
  const mark = useSubjectMarker()
  const density = isSelected ? 'full' : plan.density
  const { width, height } = cardSize(node, density)
  const { x, y, w } = density === plan.density ? plan.boxes.get(node.id)! : expandCard(node, plan)
  const transform = w === width ? undefined : `scale(${w / width})`
  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: both roles take a label
    <div
      ref={ref}
      className={isPlainClient(node) && density !== 'tiny' ? 'card client' : 'card'}
      style={{ left: x, top: y, width, minHeight: height, transform }}
      {...mark(node.id)}
      data-node={node.id}
      data-density={density}
      data-glyph={node.glyph}
      data-status={node.status}
      data-hue={node.hue ?? undefined}
      data-outside={node.isOutside ?? node.isHearsay}
      data-doubt={node.isInDoubt}
      aria-label={nodeAriaLabel(node, legend)}
      {...(handlers ? { ...handlers, role: 'button', 'aria-pressed': isSelected } : { role: 'img' })}
    >
      <CardContents node={node} density={density} />
    </div>
  )
}
