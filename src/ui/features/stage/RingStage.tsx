// The main view of a sharded store: a hash ring that shows where keys are placed, and a card per node that shows what
// the node is doing.

import { type CSSProperties, use, useMemo, useRef, useState } from 'react'
import type { ClusterPicture } from '../../../kit/pictures/picture.ts'
import { describeHeadline, listTableKeys } from '../../figures/ring/holdings.ts'
import { type RingModel, ringModel } from '../../figures/ring/model.ts'
import { hasNamedKeys } from '../../figures/ring/namedKeys.ts'
import { withRingHues } from '../../figures/ring/nodeColor.ts'
import { StageRing } from '../../figures/ring/StageRing.tsx'
import { chooseRingLayout, hasNoCards, withoutIdleSpares } from '../../figures/ring/stageLayout.ts'
import { SIZES, useSizes } from '../../figures/shared/sizes.ts'
import { SubjectContext, useSubjectMarker } from '../../figures/shared/subject.ts'
import { useBox } from '../../figures/shared/useBox.ts'
import { useLabPart } from '../../state/workspace.ts'
import { AddNodeButton } from './AddNodeButton.tsx'
import { ClusterStage } from './ClusterStage.tsx'
import type { FigureProps } from './figureProps.ts'
import './ringStage.css'

const PANES = ['Ring', 'Nodes'] as const
type Pane = (typeof PANES)[number]

export function RingStage(props: FigureProps) {
  const ring = props.frame.ring!
  const model = useMemo(() => ringModel(ring), [ring])
  // A static thumbnail has room only for the ring, not for the node cards.
  return props.handlers === null ? (
    <StageRing model={model} isSmall isAlone={hasNoCards(props.frame.cluster)} />
  ) : (
    <RingAndCards {...props} model={model} />
  )
}

function RingAndCards({ model, ...props }: FigureProps & { readonly model: RingModel }) {
  const { handlers } = props
  const frame = useMemo(
    () => ({
      ...props.frame,
      cluster: withRingHues(withoutIdleSpares(props.frame.cluster, model.picture), model.picture),
    }),
    [props.frame, model],
  )
  const box = useRef<HTMLDivElement>(null)
  const size = useBox(box)
  const isLarge = useSizes().small > SIZES.small
  const isSandbox = handlers?.onHeal !== undefined
  const isCompared = useLabPart(({ compare }) => compare !== null)
  const [pane, setPane] = usePane(isSandbox && !isCompared ? 'Nodes' : 'Ring')
  const mark = useSubjectMarker()
  const needsCardParts = use(SubjectContext).some(({ key }) => key.includes('/') && !key.startsWith('ring/'))
  const layout = chooseRingLayout(model.picture, frame.cluster, size, {
    prefersCards: isSandbox,
    needsCardParts,
    isLarge,
    isCompared,
  })
  const isShown = (each: Pane) => size.width > 0 && (layout.kind !== 'single' || pane === each)
  const onSelect = handlers?.onSelect
  const spare = isSandbox ? findSpare(model, frame.cluster) : undefined
  const { title, note } = describeHeadline(model)
  return (
    <div
      ref={box}
      className="ring-stage"
      data-counted={!hasNamedKeys(model.picture) || undefined}
      data-listed={listTableKeys(model.picture).length > 0 || undefined}
      data-arrangement={layout.kind}
      style={{ '--ring': 'ringPx' in layout ? `${layout.ringPx}px` : undefined } as CSSProperties}
    >
      <header>
        <p className="ring-stage-title" {...mark('ring/title')}>
          {title}
        </p>
        {layout.kind === 'single' && <PaneSwitch current={pane} onChange={setPane} />}
        {spare !== undefined && <AddNodeButton spare={spare} />}
        <p className="ring-stage-note">{note}</p>
      </header>
      {isShown('Ring') && (
        <StageRing
          model={model}
          isAlone={layout.kind === 'alone'}
          onPress={onSelect && ((id) => onSelect({ kind: 'node', id }))}
        />
      )}
      {isShown('Nodes') && layout.kind !== 'alone' && <ClusterStage {...props} frame={frame} />}
    </div>
  )
}

/** The pane that holds the step's first subject, unless the user has picked one since that became the subject. */
function usePane(initial: Pane): [Pane, (pane: Pane) => void] {
  const key = use(SubjectContext)[0]?.key
  const [picked, setPicked] = useState<{ pane: Pane; key?: string | undefined }>({ pane: initial })
  const subjectPane = key?.split('/')[0] === 'ring' ? 'Ring' : 'Nodes'
  return [
    key === undefined || key === picked.key ? picked.pane : subjectPane,
    (pane) => setPicked({ pane, key }),
  ]
}

/**
 * Returns a running node that can be added to the ring. Skips nodes that are already joining, which are not members
 * yet.
 */
function findSpare({ picture }: RingModel, { nodes }: ClusterPicture): string | undefined {
  return picture.nodes.find(
    ({ id, isMember, isUp }) => !isMember && isUp && nodes.find((node) => node.id === id)?.role !== 'joining',
  )?.id
}

function PaneSwitch({
  current,
  onChange,
}: {
  readonly current: Pane
  readonly onChange: (pane: Pane) => void
}) {
  return (
    <fieldset className="choices" aria-label="Figure">
      {PANES.map((pane) => (
        <button
          key={pane}
          type="button"
          aria-pressed={pane === current}
          data-selected={pane === current || undefined}
          onClick={() => onChange(pane)}
        >
          {pane}
        </button>
      ))}
    </fieldset>
  )
}
