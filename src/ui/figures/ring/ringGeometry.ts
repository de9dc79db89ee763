// Geometry of the ring. From outside to inside: moved ranges, arcs with their tokens, keys, and a load bar per node.
// When arcs are too narrow to draw individually, they are binned by pixel.

import type { Hue } from '../../../kit/pictures/picture.ts'
import type { RingPicture } from '../../../kit/pictures/ringPicture.ts'
import type { Measure } from '../../state/view.ts'
import type { Point, Size } from '../shared/geometry.ts'
import { dataWidth } from '../shared/textWidth.ts'
import { eachArc, type MovedArc } from './arcs.ts'
import { addCoverage, histogramOf } from './bins.ts'
import { fairShares, measureValueOf, type RingModel } from './model.ts'
import { angleOf, onCircle } from './polar.ts'

export interface Radii {
  /** The radius of the rim, on which moved ranges are drawn. */
  readonly rim: number
  readonly rimWidth: number
  /** The outer and inner radius of the band of arcs. */
  readonly outer: number
  readonly inner: number
  readonly keys: number
  /** The radial extent of the load bars, or null if there is no room for them. */
  readonly bars: { readonly from: number; readonly to: number } | null
}

interface ArcMark {
  readonly owner: number
  readonly from: number
  readonly until: number
  /** The position of the owner's name, or null if it does not fit. */
  readonly name: Point | null
}

/** Pixel-wide bins of the ring, used when arcs are too narrow to draw individually. */
export interface PixelBins {
  readonly count: number
  /** The number of tokens in each bin. */
  readonly tokens: Uint32Array
  /** The fraction of each bin that the selected node owns, or null if no node is selected. */
  readonly selected: Float32Array | null
}

export interface RimMark {
  readonly moved: MovedArc
  readonly from: number
  readonly until: number
}

export interface BarMark {
  readonly node: number
  readonly from: number
  readonly until: number
  /**
   * The distance from the center to the end of the bar, to the previous value and to the fair share. `before` and
   * `fair` are null if they are not drawn.
   */
  readonly end: number
  readonly before: number | null
  readonly fair: number | null
  readonly name: Point | null
}

export interface RingGeometry {
  readonly size: Size
  readonly centre: Point
  readonly radii: Radii
  /** The individual arcs, or null if there are too many. */
  readonly arcs: readonly ArcMark[] | null
  readonly pieces: PixelBins | null
  readonly rim: readonly RimMark[] | null
  /**
   * For each hue (neutral first), the fraction of each pixel bin of the ring that changed owner. Null if arcs are drawn
   * individually.
   */
  readonly rimPieces: readonly Float32Array[] | null
  readonly bars: readonly BarMark[]
}

/** The minimum average arc width for drawing arcs individually. */
const MIN_ARC_PX = 3
/**
 * The radius of the area kept free in the center for the headline number. Bars and their labels must stay outside it.
 */
const MIN_FREE_PX = 36
/** The room reserved for node names inside the ring of bars, in ems. */
const NAME_ROOM = 2.1
/** With more nodes than this, bars are not labeled. */
const MAX_NAMED = 24
const GAP = 0.24

export interface RingGeometryOptions {
  readonly size: Size
  readonly measure: Measure
  readonly selected: number | null
  readonly labelPx: number
}

export function ringGeometry(model: RingModel, asked: RingGeometryOptions): RingGeometry {
  const { size, selected, labelPx } = asked
  const centre = { x: size.width / 2, y: size.height / 2 }
  const radii = radiiIn(size, labelPx)
  const { arcs } = model.picture
  const isFine = arcs === null || arcs.until.length * MIN_ARC_PX <= circumference(radii)
  const pieces = Math.max(1, Math.round(circumference(radii)))
  return {
    size,
    centre,
    radii,
    arcs: isFine ? arcMarks(model, centre, radii, labelPx) : null,
    pieces: isFine ? null : piecesOf(model, pieces, selected),
    rim: isFine ? model.movedArcs.map(rimMark) : null,
    rimPieces: isFine ? null : rimPieces(model, pieces),
    bars: radii.bars === null ? [] : barMarks(model.picture, asked.measure, centre, radii.bars, labelPx),
  }
}

function circumference({ outer, inner }: Radii): number {
  return Math.PI * (outer + inner)
}

/** Margins around the ring. Only the side margins are wide enough for rim labels. */
const BESIDE_PX = 84
const ABOVE_PX = 22
/** If the figure's width or height is below this size, the ring uses a minimal margin. */
const SMALL_PX = 300
const SMALL_MARGIN_PX = 10

export function radiiIn({ width, height }: Size, labelPx = 12): Radii {
  const isSmall = Math.min(width, height) < SMALL_PX
  const above = isSmall ? SMALL_MARGIN_PX : ABOVE_PX
  const beside = width >= height + 2 * (BESIDE_PX - above) ? BESIDE_PX : above
  const rim = Math.max(40, Math.min(width / 2 - beside, height / 2 - above))
  const outer = rim * 0.92
  const inner = outer - Math.max(12, rim * 0.1)
  const keys = inner - Math.max(9, rim * 0.055)
  const inBars = rim * 0.5 - NAME_ROOM * labelPx
  const bars = inBars < MIN_FREE_PX ? null : { from: rim * 0.5, to: rim * 0.67 }
  return {
    rim,
    rimWidth: Math.max(6, rim * 0.055),
    outer,
    inner,
    keys,
    bars,
  }
}

function arcMarks({ picture }: RingModel, centre: Point, radii: Radii, labelPx: number): readonly ArcMark[] {
  const { arcs, nodes } = picture
  const marks: ArcMark[] = []
  if (arcs === null) return marks
  const radius = (radii.outer + radii.inner) / 2
  eachArc(arcs, (fromPlace, untilPlace, owner) => {
    const [from, until] = [angleOf(fromPlace), angleOf(untilPlace)]
    const isWide = (until - from) * radius > dataWidth(nodes[owner]!.id, labelPx) + 6
    const isThick = radii.outer - radii.inner > labelPx + 2
    const name = isWide && isThick ? onCircle(centre, radius, (from + until) / 2) : null
    marks.push({ owner, from, until, name })
  })
  return marks
}

function piecesOf({ picture }: RingModel, count: number, selected: number | null): PixelBins {
  const arcs = picture.arcs!
  const own = selected === null ? null : new Float32Array(count)
  if (own !== null)
    eachArc(arcs, (from, until, owner) => {
      if (owner === selected) addCoverage(own, from, until)
    })
  return { count, tokens: histogramOf(count, arcs.until), selected: own }
}

function rimMark(moved: MovedArc): RimMark {
  return { moved, from: angleOf(moved.from), until: angleOf(moved.until) }
}

function rimPieces({ picture, movedArcs }: RingModel, count: number): readonly Float32Array[] {
  const hues = Array.from({ length: 5 }, () => new Float32Array(count))
  for (const { from, until, now } of movedArcs) addCoverage(hues[picture.nodes[now]!.hue ?? 0]!, from, until)
  return hues
}

function barMarks(
  picture: RingPicture,
  measure: Measure,
  centre: Point,
  { from: base, to: top }: NonNullable<Radii['bars']>,
  labelPx: number,
): readonly BarMark[] {
  const { nodes } = picture
  const fair = fairShares(picture, measure)
  const before = nodes.map(({ keysBefore }) => (measure === 'keys' ? keysBefore : null))
  const values = nodes.map((node) => measureValueOf(node, measure))
  const full = Math.max(1, ...values, ...before.map((value) => value ?? 0), ...fair)
  const radius = (value: number) => base + ((top - base) * value) / full
  const step = (2 * Math.PI) / nodes.length
  return nodes.map((_, node) => {
    const middle = angleOf(0) + (node + 0.5) * step
    const half = (step * (1 - GAP)) / 2
    const was = before[node] ?? null
    return {
      node,
      from: middle - Math.min(half, 0.3),
      until: middle + Math.min(half, 0.3),
      end: radius(values[node]!),
      before: was === null || was === 0 || was === values[node] ? null : radius(was),
      fair: fair[node]! > 0 ? radius(fair[node]!) : null,
      name: nodes.length > MAX_NAMED ? null : onCircle(centre, base - labelPx * 0.75, middle),
    }
  })
}

/** Returns the index into the theme's hues. A null hue maps to the neutral color. */
export function hueIndex(hue: Hue): number {
  return hue ?? 0
}
