// The interactive hash ring, drawn on two canvases: a static base, and an overlay of keys that move with simulated
// time. The arrow keys navigate between nodes, tokens and data keys, and a caption describes the highlighted item.

import { type ReactNode, useMemo, useRef } from 'react'
import type { Measure } from '../../state/view.ts'
import { useCanvasTheme } from '../shared/canvasTheme.ts'
import { useBox } from '../shared/useBox.ts'
import { drawKeys } from './drawKeys.ts'
import { drawRing } from './drawRing.ts'
import { hitAt } from './hit.ts'
import type { RingModel } from './model.ts'
import { PlacementNavigator } from './PlacementNavigator.tsx'
import { rimLabels } from './rimLabels.ts'
import { ringGeometry } from './ringGeometry.ts'
import { countOf, sentenceOf } from './ringItems.ts'
import { useLayers } from './useLayers.ts'
import { type Pointing, usePointing } from './usePointing.ts'

export interface PlacementProps {
  readonly model: RingModel
  readonly selected: string | null
  readonly onSelect: (id: string | null) => void
  readonly onMenu: (id: string, at: { readonly x: number; readonly y: number }) => void
  /** The pinned key, which stays highlighted while nothing else is hovered or focused. */
  readonly pinned: string | null
  readonly onPin: (key: string | null) => void
  /** `nowUs` returns the simulated time to draw, and `onMoment` subscribes to changes of that time. */
  readonly nowUs: () => number
  readonly onMoment: (listener: () => void) => () => void
}

export interface RingProps extends PlacementProps {
  readonly measure: Measure
  readonly children?: ReactNode
}

const HINT = 'Point at a key to see its owner, or walk along the ring with the arrow keys.'
const NO_CIRCLE = 'This scheme does not use a ring. Keys are drawn at their hashes for comparison.'
const FINE_PX = 9
const COARSE_PX = 20

export function Ring(props: RingProps) {
  const { model, measure, selected, children } = props
  const look = useCanvasTheme()
  const box = useRef<HTMLDivElement>(null)
  const { width, height } = useBox(box)
  const pointing = usePointing(props)
  const node = highlightedNodeOf(model, pointing, selected)
  const geometry = useMemo(
    () =>
      ringGeometry(model, { size: { width, height }, measure, selected: node, labelPx: look.sizes.small }),
    [model, width, height, measure, node, look],
  )
  const litKey = pointing.lit?.kind === 'key' ? pointing.lit.index : null
  const layers = useLayers({
    size: geometry.size,
    drawn: [model, geometry, look, node],
    base: (pen) => drawRing(pen, model, geometry, rimLabels(model, geometry, look.sizes.small), look, node),
    over: (pen) => drawKeys(pen, model, geometry, look, props.nowUs(), litKey),
    lit: litKey,
    onMoment: props.onMoment,
    isMoving: model.picture.flights.length > 0,
  })
  return (
    <figure className="ring">
      <div ref={box} className="ring-box">
        <div className="figure-canvas" aria-hidden="true">
          <canvas ref={layers.base} />
          <canvas ref={layers.over} />
        </div>
        {children}
        <PlacementNavigator
          model={model}
          pointing={pointing}
          label={ringLabel(model)}
          hit={(at, isFine) => hitAt(model, geometry, at, isFine ? FINE_PX : COARSE_PX)}
        />
      </div>
      <HighlightCaption
        model={model}
        pointing={pointing}
        hint={model.picture.arcs === null ? NO_CIRCLE : HINT}
      />
    </figure>
  )
}

interface HighlightCaptionProps {
  readonly model: RingModel
  readonly pointing: Pointing
  /** The text shown while nothing is highlighted. */
  readonly hint: string
}

/**
 * The caption below the figure, which describes the highlighted item. A tooltip would not work on projectors and touch
 * screens.
 */
export function HighlightCaption({ model, pointing: { lit }, hint }: HighlightCaptionProps) {
  return (
    <figcaption className="said" data-hint={lit === null || undefined}>
      {lit === null ? <span className="quiet">{hint}</span> : sentenceOf(model, lit)}
    </figcaption>
  )
}

function ringLabel(model: RingModel): string {
  const { scheme, nodes } = model.picture
  const members = nodes.filter(({ isMember }) => isMember).length
  const points = countOf(model, 'token')
  const circle = points === 0 ? 'no circle' : `${points} points`
  return `${scheme}: ${members} members, ${circle}, ${countOf(model, 'key')} keys. Left and right arrows move; up and down switch between nodes, points and keys`
}

/** Returns the index of the highlighted node, or else of the selected node, or null. */
export function highlightedNodeOf(
  model: RingModel,
  { lit }: Pointing,
  selected: string | null,
): number | null {
  if (lit?.kind === 'node') return lit.index
  if (lit?.kind === 'token') return model.picture.arcs?.owner[lit.index] ?? null
  const index = model.picture.nodes.findIndex(({ id }) => id === selected)
  return index < 0 ? null : index
}
