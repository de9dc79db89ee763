// Geometry of the lines between and around groups of cards: partition walls and region outlines.

import { polygonHull } from 'd3-polygon'
import {
  type Box,
  inflateBox,
  lerpPoint,
  meetsBox,
  normal,
  type Point,
  type Segment,
  translatePoint,
} from '../shared/geometry.ts'

/**
 * Candidate normal vectors for a wall, in order of preference: a vertical wall, a horizontal wall, then slanted walls.
 */
const DIRECTIONS: readonly Point[] = [0, 90, 15, -15, 75, 105, 30, -30, 60, 120, 45, -45].map((degrees) => ({
  x: Math.cos((degrees * Math.PI) / 180),
  y: Math.sin((degrees * Math.PI) / 180),
}))
const MIN_DIVIDER_GAP_PX = 14
/** A stepped wall also passes between the smallest cards. */
const MIN_STEP_GAP_PX = 5
/**
 * The paddings to try, widest first. A wider outline around one side of a partition leaves room to draw the blocked
 * messages.
 */
const ENCLOSURE_PADDINGS_PX = [48, 36, 26, 17]
const MIN_PADDING_PX = 9
const FAR_PX = 10_000

/**
 * Returns a straight line that separates the two groups, or null if there is none. The line extends far beyond the
 * stage.
 */
export function findDivider(a: readonly Box[], b: readonly Box[]): Segment | null {
  for (const direction of DIRECTIONS) {
    const [one, other] = [project(a, direction), project(b, direction)]
    const [low, high] = [Math.min(one.max, other.max), Math.max(one.min, other.min)]
    if (high - low < MIN_DIVIDER_GAP_PX) continue
    const middle = translatePoint({ x: 0, y: 0 }, direction, (low + high) / 2)
    return {
      from: translatePoint(middle, normal(direction), -FAR_PX),
      to: translatePoint(middle, normal(direction), FAR_PX),
    }
  }
  return null
}

function project(boxes: readonly Box[], { x: dx, y: dy }: Point) {
  let [min, max] = [Infinity, -Infinity]
  for (const { x, y, w, h } of boxes) {
    const middle = (x + w / 2) * dx + (y + h / 2) * dy
    const reach = (w * Math.abs(dx) + h * Math.abs(dy)) / 2
    min = Math.min(min, middle - reach)
    max = Math.max(max, middle + reach)
  }
  return { min, max }
}

function clip({ from, to }: Segment, box: Box): Segment {
  const range = (axis: 'x' | 'y', length: number) => {
    const delta = to[axis] - from[axis]
    const ends = [(box[axis] - from[axis]) / delta, (box[axis] + length - from[axis]) / delta]
    return Math.abs(delta) < 1 ? [0, 1] : ends.sort((a, b) => a - b)
  }
  const [x, y] = [range('x', box.w), range('y', box.h)]
  return {
    from: lerpPoint(from, to, Math.max(x[0]!, y[0]!)),
    to: lerpPoint(from, to, Math.min(x[1]!, y[1]!)),
  }
}

/** Returns the convex hull of the cards as a closed polygon, whose last point repeats the first. */
export function enclose(boxes: readonly Box[], paddingPx: number): Point[] {
  const corners = boxes.flatMap((box): [number, number][] => {
    const { x, y, w, h } = inflateBox(box, paddingPx)
    return [
      [x, y],
      [x + w, y],
      [x + w, y + h],
      [x, y + h],
    ]
  })
  const hull = (polygonHull(corners) ?? []).map(([x, y]) => ({ x, y }))
  return [...hull, ...hull.slice(0, 1)]
}

/** Whether an outline can be drawn around the `inside` cards without enclosing any other card. */
export function canEnclose(
  inside: readonly Box[],
  others: readonly Box[],
  paddingPx = MIN_PADDING_PX + 4,
): boolean {
  const edges = segmentsOf(enclose(inside, paddingPx))
  const isWithin = (box: Box) =>
    edges.every(({ from, to }) => (to.x - from.x) * (box.y - from.y) - (to.y - from.y) * (box.x - from.x) < 0)
  return others.every((box) => !isWithin(box) && edges.every((edge) => !meetsBox(edge, box)))
}

export function segmentsOf(points: readonly Point[]): Segment[] {
  return points.slice(1).map((to, i) => ({ from: points[i]!, to }))
}

/**
 * Returns the path of the line that marks a network partition. It runs straight across the stage if possible. Otherwise
 * it is an outline around one side, a stepped line or, as a last resort, an outline around each card of the smaller side.
 */
export function traceWall(a: readonly Box[], b: readonly Box[], stage: Box): Point[][] {
  const divider = findDivider(a, b)
  if (divider !== null) {
    const { from, to } = clip(divider, stage)
    return [[from, to]]
  }
  const [small, large] = a.length <= b.length ? [a, b] : [b, a]
  if (canEnclose(small, large)) return [surround(small, large)]
  if (canEnclose(large, small)) return [surround(large, small)]
  const steps = findSteps(a, b, stage)
  return steps
    ? [steps]
    : small.map((box) => surround([box], [...large, ...small.filter((other) => other !== box)]))
}

/** A line across the stage that turns in the gaps between rows, or between columns, of cards. */
function findSteps(a: readonly Box[], b: readonly Box[], stage: Box): Point[] | undefined {
  const flip = ({ x, y, w, h }: Box): Box => ({ x: y, y: x, w: h, h: w })
  const down = (one: readonly Box[], other: readonly Box[], area: Box) =>
    stepDown(one, other, area) ?? stepDown(other, one, area)
  return down(a, b, stage) ?? down(a.map(flip), b.map(flip), flip(stage))?.map(({ x, y }) => ({ x: y, y: x }))
}

/** Undefined unless each row of cards has all of `left` before all of `right`. */
function stepDown(left: readonly Box[], right: readonly Box[], stage: Box): Point[] | undefined {
  const rows = groupIntoRows([...left, ...right])
  const points: Point[] = []
  for (const [i, { boxes, top, bottom }] of rows.entries()) {
    const end = Math.max(...boxes.filter((box) => left.includes(box)).map(({ x, w }) => x + w))
    const start = Math.min(...boxes.filter((box) => right.includes(box)).map(({ x }) => x))
    if (start - end < MIN_STEP_GAP_PX) return undefined
    const x = Math.max(stage.x, Math.min(stage.x + stage.w, (start + end) / 2))
    const [above, below] = [rows[i - 1], rows[i + 1]]
    points.push(
      { x, y: above ? (above.bottom + top) / 2 : stage.y },
      { x, y: below ? (bottom + below.top) / 2 : stage.y + stage.h },
    )
  }
  return points
}

function groupIntoRows(boxes: readonly Box[]): { boxes: Box[]; top: number; bottom: number }[] {
  const rows: ReturnType<typeof groupIntoRows> = []
  for (const box of boxes.toSorted((one, other) => one.y - other.y)) {
    if (box.y - (rows.at(-1)?.bottom ?? -Infinity) >= MIN_STEP_GAP_PX)
      rows.push({ boxes: [], top: box.y, bottom: box.y })
    const row = rows.at(-1)!
    row.boxes.push(box)
    row.bottom = Math.max(row.bottom, box.y + box.h)
  }
  return rows
}

/** Outlines the cards, with padding that reaches at most halfway to the nearest other card. */
function surround(inside: readonly Box[], others: readonly Box[]): Point[] {
  const paddingPx = ENCLOSURE_PADDINGS_PX.find((px) => canEnclose(inside, others, 2 * px))
  return enclose(inside, paddingPx ?? MIN_PADDING_PX)
}
