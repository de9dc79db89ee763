// Single events in the window: what is worth stopping at, on the rail above the lanes, and on the lanes what people did
// and what was local to a node, as long as there is room to tell these apart.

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

/** A local event, or a run of them that share a column. */
export interface Dot {
  readonly x: number
  readonly y: number
  readonly row: number
  readonly count: number
}

export interface InterventionMark {
  readonly x: number
  /** null for one that is about no single node. */
  readonly y: number | null
  readonly row: number
}

/** Marks of a kind that are closer than this are one. */
const MARK_APART = 7
/** With more rows in the window, local events are too close to be told apart. */
const MAX_DOTS = 1_500

/** Those of lesser kinds give way to those of greater ones: a broken promise is never covered. */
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
    .flatMap((landmarks) => marksApart(landmarks, scale))
    .sort((a, b) => RANK.indexOf(a.kind) - RANK.indexOf(b.kind))
}

/** Each is found by halving: there may be hundreds between two that are drawn. */
function marksApart(landmarks: readonly Landmark[], scale: Scale): readonly RailMark[] {
  const firstFrom = (x: number) =>
    landmarks[firstWhere(landmarks.length, (i) => scale.x(landmarks[i]!.row) >= x)]
  const marks: RailMark[] = []
  let next = firstFrom(0)
  while (next !== undefined) {
    const { row, kind, hue } = next
    const x = scale.x(row)
    if (x > scale.width) break
    marks.push({ x, kind, hue: hue ?? 0, row })
    next = firstFrom(x + MARK_APART)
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
    // A column of its own, or the same one on the same lane.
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
