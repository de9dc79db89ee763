// Marks for individual events: landmarks on the rail above the lanes, and interventions and local events on the lanes
// when there is room.

import { firstWhere } from '../../../kit/util/firstWhere.ts'
import { NO_LANE } from '../../../lab/run/diagram/part.ts'
import type { Landmark } from '../../../lab/run/frame.ts'
import { LOCAL } from './filter.ts'
import type { Layout } from './layout.ts'
import type { Model } from './model.ts'
import type { Scale } from './scale.ts'
import { firstAtLeast } from './search.ts'

export interface RailMark {
  readonly x: number
  readonly kind: Landmark['kind']
  readonly hue: number
  readonly row: number
}

/** A local event, or several that share a column. */
export interface Dot {
  readonly x: number
  readonly y: number
  readonly row: number
  readonly count: number
}

export interface InterventionMark {
  readonly x: number
  /** Null if the intervention does not target a single node. */
  readonly y: number | null
  readonly row: number
}

/** The minimum spacing in pixels between rail marks of the same kind. Closer ones are skipped. */
const MIN_MARK_SPACING_PX = 7
/** With more rows than this in view, local events are too dense to draw. */
const MAX_DOTS = 1_500

/** Drawing order. Later kinds cover earlier ones, so a violation is never hidden. */
const RANK: readonly Landmark['kind'][] = [
  'beat',
  'commit',
  'change',
  'client error',
  'heal',
  'fault',
  'election',
  'violation',
]

export function railMarks({ landmarksOf }: Model, scale: Scale): readonly RailMark[] {
  return [...landmarksOf.values()]
    .flatMap((landmarks) => spacedMarksOf(landmarks, scale))
    .sort((a, b) => RANK.indexOf(a.kind) - RANK.indexOf(b.kind))
}

/**
 * Returns marks at least MIN_MARK_SPACING_PX apart. Uses binary search, because hundreds of landmarks may lie between
 * two marks.
 */
function spacedMarksOf(landmarks: readonly Landmark[], scale: Scale): readonly RailMark[] {
  const firstFrom = (x: number) =>
    landmarks[firstWhere(landmarks.length, (i) => scale.x(landmarks[i]!.row) >= x)]
  const marks: RailMark[] = []
  let next = firstFrom(0)
  while (next !== undefined) {
    const { row, kind, hue } = next
    const x = scale.x(row)
    if (x > scale.width) break
    marks.push({ x, kind, hue: hue ?? 0, row })
    next = firstFrom(x + MIN_MARK_SPACING_PX)
  }
  return marks
}

export function dotsOf({ columns, classes }: Model, scale: Scale, layout: Layout): readonly Dot[] {
  const [from, to] = [scale.rowFrom(0), scale.rowFrom(scale.width)]
  if (to - from > MAX_DOTS) return []
  const dots = new Map<number, Dot>()
  for (let row = from; row < to; row++) {
    const y = layout.yOf[columns.rows.lane[row]!] ?? Number.NaN
    if (classes[row] !== LOCAL || Number.isNaN(y)) continue
    const x = scale.x(row)
    // Events at the same x on the same lane share a dot.
    const key = Math.round(x * 8) * 256 + columns.rows.lane[row]!
    const count = (dots.get(key)?.count ?? 0) + 1
    dots.set(key, { x, y, row: dots.get(key)?.row ?? row, count })
  }
  return [...dots.values()]
}

export function interventionMarks(
  { columns, interventionRows }: Model,
  scale: Scale,
  layout: Layout,
): readonly InterventionMark[] {
  const first = firstAtLeast(interventionRows, scale.rowFrom(0), 0, interventionRows.length)
  const marks: InterventionMark[] = []
  let last = Number.NEGATIVE_INFINITY
  for (let i = first; i < interventionRows.length; i++) {
    const row = interventionRows[i]!
    const x = scale.x(row)
    if (x > scale.width) break
    if (x - last < 1) continue
    last = x
    const lane = columns.rows.lane[row]!
    const y = lane === NO_LANE ? null : layout.yOf[lane]!
    if (y === null || !Number.isNaN(y)) marks.push({ x, y, row })
  }
  return marks
}
