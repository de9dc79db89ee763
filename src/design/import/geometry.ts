// Measures the rectangles of a drawing.

import type { Bounds, Point } from '../canvas.ts'

const MAX_COORDINATE = 1_000_000

/** Reads a coordinate from a file, in which it may be missing or absurd. */
export function toCoordinate(value: string | number | undefined): number {
  return Math.max(-MAX_COORDINATE, Math.min(MAX_COORDINATE, Number(value) || 0))
}

export function centerOf({ x, y, width, height }: Bounds): Point {
  return { x: x + width / 2, y: y + height / 2 }
}

export function areaOf({ width, height }: Bounds): number {
  return width * height
}

export function toBounds({ x, y }: Point): Bounds {
  return { x, y, width: 0, height: 0 }
}

export function unionOf(all: readonly Bounds[]): Bounds {
  return all.reduce((a, b) => {
    const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)]
    const width = Math.max(a.x + a.width, b.x + b.width) - x
    return { x, y, width, height: Math.max(a.y + a.height, b.y + b.height) - y }
  })
}

const overlapX = (a: Bounds, b: Bounds) => Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
const overlapY = (a: Bounds, b: Bounds) => Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)

/** Zero if the rectangles touch or overlap. */
export function gapBetween(a: Bounds, b: Bounds): number {
  return Math.max(0, -overlapX(a, b)) + Math.max(0, -overlapY(a, b))
}

export function coveredShare(inner: Bounds, outer: Bounds): number {
  return (
    (Math.max(0, overlapX(inner, outer)) * Math.max(0, overlapY(inner, outer))) / Math.max(1, areaOf(inner))
  )
}

/** Tolerates the overhang of a hand-drawn frame. */
export function encloses(outer: Bounds, inner: Bounds): boolean {
  return areaOf(outer) > 1.2 * areaOf(inner) && coveredShare(inner, outer) > 0.8
}

/** The point of the segment from `a` to `b` that is closest to `point`. */
export function project(point: Point, a: Point, b: Point): Point {
  const [dx, dy] = [b.x - a.x, b.y - a.y]
  const along = ((point.x - a.x) * dx + (point.y - a.y) * dy) / Math.max(1, dx * dx + dy * dy)
  const share = Math.max(0, Math.min(1, along))
  return { x: a.x + share * dx, y: a.y + share * dy }
}

export function gapToPath(point: Point, path: readonly Point[]): number {
  const gapTo = (corner: Point, i: number) =>
    gapBetween(toBounds(point), toBounds(project(point, path[i]!, corner)))
  return path.slice(1).reduce((least, corner, i) => Math.min(least, gapTo(corner, i)), Infinity)
}

/** The usual ways to join points at right angles: each leg turns at its start, halfway or at its end. */
export function listElbowPaths(points: readonly Point[]): Point[][] {
  return points.slice(1).flatMap((b, i) => {
    const a = points[i]!
    const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2]
    return [
      [a, { x: a.x, y: b.y }, b],
      [a, { x: b.x, y: a.y }, b],
      [a, { x, y: a.y }, { x, y: b.y }, b],
      [a, { x: a.x, y }, { x: b.x, y }, b],
    ]
  })
}

/** The first item with the least measure below the limit. */
export function findLeast<T>(
  items: readonly T[],
  measure: (item: T) => number,
  limit = Infinity,
): T | undefined {
  let best: T | undefined
  let min = limit
  for (const item of items) {
    const value = measure(item)
    if (value < min) [best, min] = [item, value]
  }
  return best
}
