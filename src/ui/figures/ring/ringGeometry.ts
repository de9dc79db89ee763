// Layout of the ring: its radius, its arcs as SVG paths, and where each node is drawn.

import type { ArcsPicture, RingPicture } from '../../../kit/pictures/ringPicture.ts'
import type { Point, Size } from '../shared/geometry.ts'
import { dataWidth } from '../shared/textWidth.ts'
import { CIRCLE, eachArc, movedArcs, sampleArcs } from './arcs.ts'
import { hasNamedKeys } from './namedKeys.ts'
import { angleOf, onCircle } from './polar.ts'

export const MAX_BADGES = 36
const MIN_LABELED_PX = 180
const MAX_LABEL_PX = 22
/** More arcs than this are narrower than a pixel, and slow to draw. */
const MAX_DRAWN_ARCS = 2048

interface Badge {
  readonly node: number
  /** The token's ring position. The badge may be shifted away from this position to avoid neighboring badges. */
  readonly at: number
  readonly center: Point
}

export interface RingGeometry {
  readonly radius: number
  /** The font size of key labels, or 0 if keys are not labeled. */
  readonly labelPx: number
  /** A key's first dot is at distance `first` from the center, and each further replica is offset by `step`. */
  readonly dots: { readonly radius: number; readonly first: number; readonly step: number }
  readonly badgeRadius: number
  readonly badges: readonly Badge[]
}

/** Returns the point at a ring position and radius, relative to the center of the ring. */
export function pointAt(radius: number, at: number): Point {
  return onCircle({ x: 0, y: 0 }, radius, angleOf(at))
}

/**
 * Returns the SVG path of a clockwise arc. It is drawn in two halves, because one SVG arc cannot draw a full circle.
 */
export function arcPath(radius: number, from: number, until: number): string {
  const end = until < from ? until + CIRCLE : until
  const points = [from, (from + end) / 2, end].map((at) => pointAt(radius, at))
  return `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join(`A${radius} ${radius} 0 0 1 `)}`
}

/** Whether the latest change was a join, a departure or a weight change, rather than a change of scheme. */
export function isRebalance({ ideal, scheme, schemeBefore }: RingPicture): boolean {
  return (ideal ?? 0) > 0 && scheme === schemeBefore
}

/** Returns, for each node, the SVG paths of the arcs that it owns and of those that it gained in a rebalance. */
export function traceArcs(picture: RingPicture, radius: number) {
  const { nodes, arcs, arcsBefore } = picture
  const paths = nodes.map(() => ({ owned: '', gained: '' }))
  if (arcs === null) return paths
  // Both placements are sampled or neither, or their boundaries would differ where no owner changed.
  const isDense = Math.max(arcs.until.length, arcsBefore?.until.length ?? 0) > MAX_DRAWN_ARCS
  const simplify = (each: ArcsPicture) => (isDense ? sampleArcs(each, MAX_DRAWN_ARCS) : each)
  const drawn = simplify(arcs)
  eachArc(drawn, (from, until, owner) => {
    paths[owner]!.owned += arcPath(radius, from, until)
  })
  if (arcsBefore !== null && isRebalance(picture))
    for (const { from, until, now } of movedArcs(simplify(arcsBefore), drawn))
      paths[now]!.gained += arcPath(radius, from, until)
  return paths
}

/** Puts the origin at the center of the ring. */
export function viewBoxOf({ width, height }: Size): string {
  return `${-width / 2} ${-height / 2} ${width} ${height}`
}

export function ringGeometry(picture: RingPicture, { width, height }: Size, isLarge = false): RingGeometry {
  const { keys, arcs } = picture
  const side = Math.min(width, height)
  const isNamed = keys.length > 0 && hasNamedKeys(picture)
  const labelPx = !isNamed || side < MIN_LABELED_PX ? 0 : chooseLabelPx({ width, height }, isLarge)
  const nodeRadius = Math.max(12, Math.min(30, side / 19))
  const dotRadius = Math.round(isNamed ? 6 + side / 70 : 3 + side / 190) / 2
  const stepPx = 2 * dotRadius + 1
  const copies = keys[0]?.owners.length ?? 1
  // The dots of labeled keys are stacked inward, away from the labels. The dots of unlabeled keys are stacked outward,
  // with room for one extra copy that is being transferred.
  const outside = Math.max(nodeRadius, isNamed ? 0 : 6 + (copies + 1) * stepPx)
  const labelWidth = labelPx && Math.max(...keys.map(({ key }) => dataWidth(key, labelPx))) + labelPx * 1.4
  const margins = { x: Math.max(outside, labelWidth), y: Math.max(outside, labelPx * 2.2) }
  const radius = Math.round(Math.max(30, Math.min(width / 2 - margins.x, height / 2 - margins.y) - 2))
  const dots = {
    radius: dotRadius,
    first: isNamed ? radius : radius + 5 + dotRadius,
    step: isNamed ? -stepPx : stepPx,
  }
  const clearancePx = Math.max(nodeRadius * 0.7, isNamed ? (copies - 0.4) * stepPx : 0)
  return { radius, labelPx, dots, ...placeBadges(arcs, radius, nodeRadius, clearancePx) }
}

/** Enlarged names grow with the ring, as far as the width beside it allows. */
function chooseLabelPx({ width, height }: Size, isLarge: boolean): number {
  const usualPx = Math.min(width, height) < 440 ? 12 : 15
  const fittingPx = Math.round(Math.min(height / 18, width / 28, MAX_LABEL_PX))
  return isLarge ? Math.max(usualPx, fittingPx) : usualPx
}

/** Virtual nodes are drawn `clearancePx` pixels inside the ring, so that they do not cover any keys. */
function placeBadges(
  arcs: ArcsPicture | null,
  radius: number,
  nodeRadius: number,
  clearancePx: number,
): Pick<RingGeometry, 'badgeRadius' | 'badges'> {
  const badgeRadius = Math.max(8, nodeRadius / 2)
  if (arcs === null || arcs.until.length > MAX_BADGES) return { badgeRadius, badges: [] }
  const tokens = Array.from(arcs.until, (at, i) => ({ at, node: arcs.owner[i]! }))
  if (tokens.length === new Set(tokens.map(({ node }) => node)).size)
    return { badgeRadius: nodeRadius, badges: spread(tokens, radius, nodeRadius) }
  const inside = radius - badgeRadius - clearancePx
  // Draw all tokens or none: a single badge per node would suggest that the node has only one token.
  const allFit = tokens.length * (badgeRadius + 1) < Math.PI * inside
  return { badgeRadius, badges: allFit ? spread(tokens, inside, badgeRadius) : [] }
}

type Token = Omit<Badge, 'center'>

/** Pushes neighboring badges apart along the circle until they no longer overlap. */
function spread(tokens: readonly Token[], radius: number, badgeRadius: number): Badge[] {
  const { length } = tokens
  const gap = CIRCLE * Math.min(1 / length, Math.asin(Math.min(1, (badgeRadius + 1) / radius)) / Math.PI)
  const places = tokens.map(({ at }) => at)
  for (let step = 0; step < 100 * length; step++) {
    const [i, next] = [step % length, (step + 1) % length]
    const push = Math.max(0, gap - (places[next]! + (next === 0 ? CIRCLE : 0) - places[i]!)) / 2
    places[i]! -= push
    places[next]! += push
  }
  return tokens.map((token, i) => ({ ...token, center: pointAt(radius, places[i]!) }))
}
