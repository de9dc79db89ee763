// Follows a line that ends on another line. A branch starts at that line's source, and a merging line shares its target.

import type { Figure, Line } from './figures.ts'
import { findLeast, gapBetween, gapToPath, toBounds } from './geometry.ts'

type Side = 0 | 1

/** A line, and the figure that each end is attached or close to. */
export interface Placed {
  readonly line: Line
  readonly figures: readonly [Figure | undefined, Figure | undefined]
}

export const TOUCH_PX = 20
const ON_LINE_PX = 10
/** Also ends the walk through lines that end on each other. */
const MAX_DEPTH = 20
/** Bounds the time of comparing every loose end with every line. */
const MAX_CORNERS = 10_000

/** The side at which the line starts, whichever way it was drawn. */
export function tailOf({ ends }: Line): Side {
  return ends[0].hasHead && !ends[1].hasHead ? 1 : 0
}

export function followBranches(all: readonly Placed[]): Placed[] {
  const corners = all.flatMap(({ line }) => line.paths.flat())
  const searched = corners.length <= MAX_CORNERS ? all : []
  const trunks = new Map(
    all.map((placed) => {
      const [first, last] = ([0, 1] as const).map(
        (side) =>
          all.find(({ line }) => line.id === placed.line.ends[side].id) ?? findTrunk(placed, side, searched),
      )
      // A stroke that lies along one line, such as a hand-drawn arrowhead, is no branch.
      return [placed, first === last ? [] : [first, last]]
    }),
  )
  const follow = (placed: Placed, side: Side, depth = 0): Figure | undefined => {
    const trunk = trunks.get(placed)![side]
    if (trunk === undefined || depth > MAX_DEPTH) return placed.figures[side]
    const isAligned = tailOf(placed.line) === tailOf(trunk.line)
    const [near, far] = isAligned === (side === 0) ? ([0, 1] as const) : ([1, 0] as const)
    // A plain line can be drawn from either end.
    const isPlain = trunk.line.ends.every(({ hasHead }) => !hasHead)
    if (isPlain && trunk.figures[near] === undefined && trunk.figures[far]) return trunk.figures[far]
    return follow(trunk, near, depth + 1) ?? placed.figures[side]
  }
  return all.map((placed) => ({ ...placed, figures: [follow(placed, 0), follow(placed, 1)] }))
}

function findTrunk(placed: Placed, side: Side, all: readonly Placed[]): Placed | undefined {
  const [{ id, at }, figure] = [placed.line.ends[side], placed.figures[side]]
  if (at === undefined || figure?.ids.some((each) => each === id)) return undefined
  if (figure && gapBetween(figure.bounds, toBounds(at)) < TOUCH_PX) return undefined
  const gapTo = ({ line }: Placed) => Math.min(...line.paths.map((path) => gapToPath(at, path)))
  const trunk = findLeast(all, (other) => (other === placed ? Infinity : gapTo(other)), ON_LINE_PX)
  // Arrows that stop short of the same shape often touch each other.
  return figure && trunk?.figures.includes(figure) ? undefined : trunk
}
