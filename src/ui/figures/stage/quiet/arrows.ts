// Routes the labelled arrows of a lesson step.

import type { ArrowPicture, ClusterPicture, FlightPicture } from '../../../../kit/pictures/picture.ts'
import {
  along,
  type Box,
  boxAt,
  clampInto,
  direction,
  distance,
  distanceToSegment,
  moved,
  normal,
  type Point,
  type Segment,
} from '../../shared/geometry.ts'
import { cheapest, type Ground, UNFIT } from '../../shared/labelPlacement.ts'
import { dataWidth } from '../../shared/textWidth.ts'
import { meetings } from '../bentWalls.ts'
import { blockedAt } from '../flights.ts'
import type { Place, StageForm } from '../layout.ts'
import { type Bar, linesOf, type StandingWall, wallsBeside } from '../walls.ts'
import { clearance, type QuietPlan } from './plan.ts'

/** A parabola whose middle lies `bend` pixels to the right of the straight line. */
export interface Curve extends Segment {
  readonly bend: number
}

export interface Route {
  readonly arrow: ArrowPicture
  readonly curve: Curve
  readonly isDropped: boolean
  /** Set while the message is in flight. */
  readonly flight: FlightPicture | null
}

export interface ArrowView extends Route {
  /** null if there is no room for it. */
  readonly label: { readonly lines: readonly string[]; readonly box: Box } | null
}

type Endpoint = Place & { readonly isSquare: boolean }

/** In node radii. */
const BENDS = [0, ...[0.4, 0.8, 1.2, 1.6, 2, 2.5, 3, 3.5, 4, 4.5, 5].flatMap((bend) => [bend, -bend])]
const WALL_MARGIN_PX = 8
const LABEL_SHARES = [0.5, 0.62, 0.38, 0.72, 0.28, 0.82, 0.18]
export const ARROW_LINE_HEIGHT = 1.2

export function pointOn({ from, to, bend }: Curve, share: number): Point {
  return moved(along(from, to, share), normal(direction(from, to)), bend * 4 * share * (1 - share))
}

export function segmentsOf(curve: Curve): Segment[] {
  const count = curve.bend === 0 ? 1 : 6
  return Array.from({ length: count }, (_, i) => ({
    from: pointOn(curve, i / count),
    to: pointOn(curve, (i + 1) / count),
  }))
}

export function routeArrows(
  { arrows = [], flights, nodes }: ClusterPicture,
  plan: QuietPlan,
  walls: readonly StandingWall[],
  cuts: readonly Bar[],
): Route[] {
  const { places, form } = plan
  const endAt = (id: string): Endpoint => ({
    ...places.get(id)!,
    isSquare: nodes.some(
      (node) => node.id === id && (node.glyph === 'coordinator' || node.glyph === 'participant'),
    ),
  })
  return (
    arrows
      .map((arrow) => {
        const hasOncoming = arrows.some(({ from, to }) => from === arrow.to && to === arrow.from)
        const full = lane(endAt(arrow.from), endAt(arrow.to), hasOncoming, form)
        const flight = arrow.fate === 'flying' ? (flights.find(({ id }) => id === arrow.id) ?? null) : null
        const blocked = blockedAt(arrow, full, walls, cuts)
        const isDropped =
          arrow.fate === 'lost' || (blocked !== null && arrow.fate === 'flying' && flight?.lost !== null)
        const to = isDropped ? (blocked ?? along(full.from, full.to, 0.92)) : full.to
        return {
          arrow,
          isDropped,
          flight,
          curve: avoidObstacles({ from: full.from, to }, arrow, plan, walls),
        }
      })
      // A message that got through before the partition began would seem to pass through the wall.
      .filter(
        ({ arrow, curve }) => arrow.fate !== 'delivered' || blockedAt(arrow, curve, walls, cuts) === null,
      )
  )
}

/** Opposite arrows keep to their left, which puts a left-to-right request above its reply. */
function lane(from: Endpoint, to: Endpoint, hasOncoming: boolean, form: StageForm): Segment {
  const forward = direction(from.at, to.at)
  const aside = hasOncoming ? -Math.min(form.radius * 0.55, form.sizes.small * 1.35) : 0
  const end = ({ at, radius, isSquare }: Endpoint, sign: number) => {
    const edge = isSquare ? radius / Math.max(Math.abs(forward.x), Math.abs(forward.y)) : radius
    const rim = Math.min(edge + clearance(form), distance(from.at, to.at) * 0.42)
    return moved(moved(at, forward, sign * rim), normal(forward), aside)
  }
  return { from: end(from, 1), to: end(to, -1) }
}

/** An arrow goes around other nodes and, if both of its ends are on one side of a wall, around that wall. */
function avoidObstacles(
  way: Segment,
  { from, to }: ArrowPicture,
  { places, form }: QuietPlan,
  walls: readonly StandingWall[],
): Curve {
  const others = [...places.values()].filter(({ id }) => id !== from && id !== to)
  const { width, height } = form.size
  const isClear = (piece: Segment) =>
    Math.min(piece.to.x, piece.to.y, width - piece.to.x, height - piece.to.y) > 0 &&
    others.every(({ at, radius }) => distanceToSegment(at, piece) > radius * 1.15)
  const curves = BENDS.map((bend) => ({ ...way, bend: -bend * form.radius }))
  const lines = wallsBeside(from, to, walls).flatMap(linesOf)
  const isOffWalls = (piece: Segment) =>
    lines.every(
      (line) =>
        meetings(piece, line).length === 0 && line.every((p) => distanceToSegment(p, piece) > WALL_MARGIN_PX),
    )
  const findCurve = (isFit: (piece: Segment) => boolean) =>
    curves.find((curve) => segmentsOf(curve).every(isFit))
  return findCurve((piece) => isClear(piece) && isOffWalls(piece)) ?? findCurve(isClear) ?? curves[0]!
}

export function arrowText({ caption, flaw }: ArrowPicture): string {
  return flaw === null ? caption : `${caption} (${flaw})`
}

export function labelArrows(routes: readonly Route[], form: StageForm, ground: Ground): ArrowView[] {
  const heads = routes.map(({ curve }) => ({ at: curve.to, radius: form.sizes.small * 0.75 }))
  const discs = [...ground.discs, ...heads]
  return routes.map((route) => {
    const lines = routes
      .filter((other) => other !== route)
      .flatMap(({ curve }) => segmentsOf(curve).map((line) => ({ line, cost: 40 })))
    const best = cheapest({ ...ground, discs, lines }, labelPositions(route, form, ground.frame))!
    if (best.cost >= UNFIT) return { ...route, label: null }
    ground.boxes.push(best.box)
    return { ...route, label: { lines: best.is, box: best.box } }
  })
}

/** On the arrow if possible, otherwise touching it from the side; on one line if possible, otherwise on two. */
function labelPositions({ arrow, curve }: Route, { sizes }: StageForm, frame: Box) {
  const text = arrowText(arrow)
  const space = text.lastIndexOf(' ', text.length * 0.75)
  const wrappings = space < 0 ? [[text]] : [[text], [text.slice(0, space), text.slice(space + 1)]]
  const side = normal(direction(curve.to, curve.from))
  return wrappings.flatMap((lines) => {
    const w = Math.max(...lines.map((line) => dataWidth(line, sizes.small))) + sizes.small
    const h = sizes.small * (lines.length * ARROW_LINE_HEIGHT + 0.55)
    const reach = (Math.abs(side.x) * w + Math.abs(side.y) * h) / 2
    return [0, reach * 0.7, -reach * 0.7, reach + 10, -reach - 10, reach + h, -reach - h].flatMap((offset) =>
      LABEL_SHARES.map((share) => ({
        box: clampInto(boxAt(moved(pointOn(curve, share), side, offset), w, h), frame),
        is: lines,
      })),
    )
  })
}
