// Pure geometry of a causal chain in the lanes: a dot per event, and a line from each cause to its effect.

import { scaleLinear } from 'd3-scale'
import type { TimePaneGeometry } from './timePane.ts'

export interface ChainMark {
  readonly node: string
  readonly atUs: number
}

interface Point {
  readonly x: number
  readonly y: number
}

export interface ChainView {
  readonly dots: readonly Point[]
  readonly lines: readonly (readonly [Point, Point])[]
}

/**
 * Lays out a causal chain on the lanes. Events that belong to no node have no lane, so they leave a gap in the chain.
 */
export function chainGeometry(
  marks: readonly ChainMark[],
  { rows, width }: Pick<TimePaneGeometry, 'rows' | 'width'>,
  fromUs: number,
  toUs: number,
): ChainView {
  const middle = new Map(rows.map((row) => [row.id, row.y + row.h / 2]))
  const x = scaleLinear([fromUs, Math.max(fromUs + 1, toUs)], [0, width])
  const points = marks.map(({ node, atUs }): Point | null => {
    const y = middle.get(node)
    return y === undefined ? null : { x: x(atUs), y }
  })
  const isIn = ({ x: at }: Point) => at >= 0 && at <= width
  return {
    dots: points.filter((point): point is Point => point !== null && isIn(point)),
    lines: points.flatMap((effect, i) => {
      const cause = points[i + 1] ?? null
      const line = effect === null || cause === null ? null : clipLine(cause, effect, width)
      return line === null ? [] : [line]
    }),
  }
}

/** Clips a left-to-right line to the pane. Returns null if it is entirely outside. */
function clipLine(from: Point, to: Point, width: number): readonly [Point, Point] | null {
  if (to.x < 0 || from.x > width) return null
  const at = (x: number): Point => ({ x, y: from.y + ((x - from.x) / (to.x - from.x)) * (to.y - from.y) })
  return [from.x < 0 ? at(0) : from, to.x > width ? at(width) : to]
}
