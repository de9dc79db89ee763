// Converts a freehand stroke to a partition. A loop cuts off the nodes that it encloses, and a swipe cuts off the side
// with fewer servers.

import { polygonContains } from 'd3-polygon'
import { direction, distance, type Point, translatePoint } from '../shared/geometry.ts'

export interface StrokeNode {
  readonly id: string
  readonly at: Point
  readonly isClient: boolean
}

export interface StrokeSide {
  /** The nodes on this side of the line that the user drew. Empty if the line separates no nodes. */
  readonly nodes: readonly string[]
  /** The outline of the area that is cut off. */
  readonly area: readonly Point[]
}

const NOTHING: StrokeSide = { nodes: [], area: [] }
/** A shorter stroke is treated as accidental movement during a click. */
const MIN_LENGTH_PX = 40
/**
 * A stroke counts as a loop around a node if its winding number is at least this value. A straight line always has a
 * winding number below 0.5.
 */
const LOOP_TURNS = 0.62
/** A distance beyond the edge of any screen. */
const FAR_PX = 20_000

export function findSide(stroke: readonly Point[], nodes: readonly StrokeNode[]): StrokeSide {
  const lengthPx = stroke.slice(1).reduce((sum, point, i) => sum + distance(stroke[i]!, point), 0)
  if (lengthPx < MIN_LENGTH_PX) return NOTHING
  const isClosed = distance(stroke[0]!, stroke.at(-1)!) < lengthPx / 3
  const isLoop = isClosed || nodes.some(({ at }) => Math.abs(turnsAround(at, stroke)) > LOOP_TURNS)
  const sides = (isLoop ? [stroke] : [closeSwipe(stroke, 1), closeSwipe(stroke, -1)]).map((area) => {
    const polygon = area.map(({ x, y }): [number, number] => [x, y])
    return { area, inside: nodes.filter(({ at }) => polygonContains(polygon, [at.x, at.y])) }
  })
  const { area, inside } = sides.reduce((a, b) => (weigh(b.inside) < weigh(a.inside) ? b : a))
  if (inside.length === 0 || inside.length === nodes.length) return NOTHING
  return { nodes: inside.map(({ id }) => id), area }
}

/**
 * Returns the size of one side of a partition, to decide which side is the minority. Only servers count; clients just
 * break ties.
 */
function weigh(nodes: readonly StrokeNode[]): number {
  return nodes.reduce((sum, { isClient }) => sum + (isClient ? 0.01 : 1), 0)
}

function turnsAround(center: Point, stroke: readonly Point[]): number {
  const angles = stroke.map(({ x, y }) => Math.atan2(y - center.y, x - center.x) / (2 * Math.PI))
  return angles
    .slice(1)
    .reduce((sum, angle, i) => sum + (angle - angles[i]! - Math.round(angle - angles[i]!)), 0)
}

/** Turns a swipe into a polygon by extending both ends off the screen and joining the ends on one side of the swipe. */
function closeSwipe(stroke: readonly Point[], side: 1 | -1): Point[] {
  const [first, last] = [stroke[0]!, stroke.at(-1)!]
  const forward = direction(first, last)
  const across = { x: -forward.y * side, y: forward.x * side }
  const [before, after] = [translatePoint(first, forward, -FAR_PX), translatePoint(last, forward, FAR_PX)]
  return [
    before,
    ...stroke,
    after,
    translatePoint(after, across, FAR_PX),
    translatePoint(before, across, FAR_PX),
  ]
}
