// Labels the larger moved ranges with their new and old owners. The labels go beside the ring. Those that do not fit
// are omitted, but the table lists every range.

import type { Box, Point } from '../shared/geometry.ts'
import { costOf, createLabelSpace, OVERLAP_COST } from '../shared/labelPlacement.ts'
import { dataWidth, textWidth } from '../shared/textWidth.ts'
import type { RingModel } from './model.ts'
import { onCircle } from './polar.ts'
import type { RimMark, RingGeometry } from './ringGeometry.ts'

export interface RimLabel {
  readonly now: number
  readonly was: number
  /** The text anchor: the vertical center of the label's edge that faces the ring. */
  readonly at: Point
  readonly isLeft: boolean
}

const MAX_LABELS = 16
const MIN_PX = 5

export function rimLabels(model: RingModel, geometry: RingGeometry, labelPx: number): readonly RimLabel[] {
  const { size, rim, radii } = geometry
  if (rim === null) return []
  const ground = createLabelSpace({ x: 0, y: 0, w: size.width, h: size.height })
  const wide = [...rim]
    .filter(({ from, until }) => (until - from) * radii.rim >= MIN_PX)
    .sort((a, b) => b.until - b.from - (a.until - a.from))
  const labels: RimLabel[] = []
  for (const mark of wide) {
    const label = labelOf(mark, geometry)
    const box = boxOf(model, label, labelPx)
    if (labels.length >= MAX_LABELS || costOf(ground, box) >= OVERLAP_COST) continue
    ground.boxes.push(box)
    labels.push(label)
  }
  return labels
}

function labelOf({ from, until, moved }: RimMark, { centre, radii }: RingGeometry): RimLabel {
  const at = onCircle(centre, radii.rim + radii.rimWidth / 2 + 9, (from + until) / 2)
  return { now: moved.now, was: moved.was, at, isLeft: at.x < centre.x }
}

/** Returns the bounding box of a label such as "n6 from n5". */
export function boxOf({ picture }: RingModel, { now, was, at, isLeft }: RimLabel, labelPx: number): Box {
  const name = dataWidth(picture.nodes[now]!.id, labelPx + 1)
  const w = name + 6 + textWidth(`from ${picture.nodes[was]!.id}`, labelPx)
  return { x: isLeft ? at.x - w : at.x, y: at.y - labelPx * 0.7, w, h: labelPx * 1.4 }
}
