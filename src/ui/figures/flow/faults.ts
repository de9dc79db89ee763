// Lays out the markers for link faults. A fault that affects a whole route or replication link is marked on the
// existing line for that route or link. Any other fault gets its own wire between the affected servers.

import type { FlowDatabase } from '../../../kit/pictures/flowPicture.ts'
import type { LinkPicture } from '../../../kit/pictures/picture.ts'
import {
  angleDeg,
  type Box,
  boxAt,
  centre,
  clampInto,
  direction,
  distance,
  dot,
  inflateBox,
  lerpPoint,
  meetsBox,
  normal,
  overlap,
  type Point,
  translatePoint,
} from '../shared/geometry.ts'
import { createLabelSpace, pickCheapest } from '../shared/labelPlacement.ts'
import { textWidth } from '../shared/textWidth.ts'
import { type Layout, locateServer, type PlacedComponent } from './layout.ts'
import { shiftPoints, spotAt } from './polyline.ts'
import type { Route } from './routes.ts'
import { listReplicationLinks } from './stops.ts'
import { listLinksBetween } from './views.ts'

export interface FaultMark {
  readonly text: string
  /** The cut direction, relative to `angle`. */
  readonly cut: LinkPicture['cut']
  readonly at: Point
  readonly angle: number
  /** Extra connecting lines to draw for the fault marker. Empty if the marker lies on an existing line. */
  readonly wires: readonly (readonly Point[])[]
  /** The label's box, or null if there are too many faults to label them all. */
  readonly label: Box | null
}

type Unlabeled = Omit<FaultMark, 'label'>

const LABEL_FONT_PX = 12
const MAX_LABELS = 16
const MAX_NAMES = 2
const WIRE_PITCH_PX = 15
const RING_BEND_PX = 44
const REPLICA_RADIUS_PX = 24

/** Returns the markers for network faults. Their labels are placed within `area`, the visible part of the figure. */
export function markFaults(
  layout: Layout,
  links: readonly LinkPicture[],
  databases: readonly FlowDatabase[],
  area: Box,
): FaultMark[] {
  if (links.length === 0) return []
  const marks = [
    ...layout.routes.flatMap((route) => markRoute(layout, route, links)),
    ...layout.components.flatMap((component) => markInside(component, links, databases)),
  ]
  return placeLabels(layout, marks, area)
}

function describe({ cut, disturbed }: LinkPicture, from: string, to: string): string {
  const ends = cut === 'forth' ? `${from} → ${to}` : cut === 'back' ? `${to} → ${from}` : `${from} – ${to}`
  return `${ends} ${nameFault({ cut, disturbed })}`
}

function nameFault({ cut, disturbed }: Pick<LinkPicture, 'cut' | 'disturbed'>): string {
  if (cut === 'both') return 'cut'
  return [cut !== 'none' && 'cut', disturbed].filter(Boolean).join(', ')
}

function markRoute(layout: Layout, route: Route, links: readonly LinkPicture[]): Unlabeled[] {
  const own = listLinksBetween(route.senders, route.receivers, links)
  const kindOf = (link: LinkPicture) => `${link.cut} ${nameFault(link)}`
  return [...new Set(own.map(kindOf))].map((kind, i) => {
    const alike = own.filter((link) => kindOf(link) === kind)
    const [senders, receivers] = [
      [...new Set(alike.map(({ a }) => a))],
      [...new Set(alike.map(({ b }) => b))],
    ]
    const link = alike[0]!
    const total = route.senders.length * route.receivers.length
    const text =
      alike.length === senders.length * receivers.length
        ? describe(
            link,
            nameServers(senders, route.senders, route.from),
            nameServers(receivers, route.receivers, route.to),
          )
        : `${alike.length} of ${total} links: ${nameFault(link)}`
    if (alike.length === total) return { text, cut: link.cut, ...spotAt(route.way, 0.5), wires: [] }
    return { text, cut: link.cut, ...traceWire(layout, route, i, senders, receivers) }
  })
}

/**
 * Computes the path of a route's nth extra wire. Extra wires run parallel to the route on alternating sides, because
 * the route already avoids every component.
 */
function traceWire(
  layout: Layout,
  route: Route,
  nth: number,
  senders: readonly string[],
  receivers: readonly string[],
): Pick<FaultMark, 'at' | 'angle' | 'wires'> {
  const points = shiftPoints(route.way, (nth % 2 === 0 ? 1 : -1) * WIRE_PITCH_PX * (1 + Math.floor(nth / 2)))
  const [start, end] = [points[0]!, points.at(-1)!]
  const middle = spotAt({ ...route.way, points }, 0.5)
  const inner = points.filter(
    (point) => Math.min(distance(point, start), distance(point, end)) > WIRE_PITCH_PX,
  )
  const trunk = inner.length > 1 ? inner : [middle.at]
  const branch = (ids: readonly string[], all: readonly string[], port: Point, join: Point) =>
    ids.length === all.length
      ? [[port, join]]
      : ids.map((id) => [clampPoint(join, findServer(layout, id)), join])
  const wires = [
    trunk,
    ...branch(senders, route.senders, start, trunk[0]!),
    ...branch(receivers, route.receivers, end, trunk.at(-1)!),
  ]
  return { ...middle, wires }
}

function nameServers(ids: readonly string[], all: readonly string[], component: string): string {
  if (ids.length > 1 && ids.length === all.length) return component
  return ids.length > MAX_NAMES ? `${ids.length} of ${component}` : ids.join(',')
}

function findServer({ components }: Layout, id: string): Box {
  return locateServer(components.find(({ places }) => places.has(id))!, id)
}

function clampPoint(point: Point, box: Box): Point {
  const { x, y } = clampInto({ ...point, w: 0, h: 0 }, box)
  return { x, y }
}

/**
 * Marks faults between servers of the same component. Within a component, messages flow only among a shard's servers
 * and its manager, or among the caches of a group.
 */
function markInside(
  component: PlacedComponent,
  links: readonly LinkPicture[],
  databases: readonly FlowDatabase[],
): Unlabeled[] {
  const shards = databases
    .find(({ box }) => box === component.name)
    ?.shards.map((shard) => shard.map(({ node }) => node))
  const groups = shards ?? (component.shape === 'cache' ? [[...component.places.keys()]] : [])
  const drawn = listReplicationLinks(component, databases)
  return links
    .filter(({ a, b }) => groups.some((ids) => ids.includes(a) && ids.includes(b)))
    .map((link) => {
      const [a, b] = [centre(locateServer(component, link.a)), centre(locateServer(component, link.b))]
      const mark = { text: describe(link, link.a, link.b), cut: link.cut, angle: angleDeg(a, b) }
      if (drawn.some((pair) => pair.includes(link.a) && pair.includes(link.b)))
        return { ...mark, at: lerpPoint(a, b, 0.5), wires: [] }
      const wire = bendWire(component, link, a, b)
      return { ...mark, at: wire[1], wires: [wire] }
    })
}

/**
 * Returns a bent wire between two servers. In a ring of replicas, the wire bends inward, away from the captions. A wire
 * to a failover manager instead passes outside the replication links.
 */
function bendWire(component: PlacedComponent, link: LinkPicture, a: Point, b: Point): [Point, Point, Point] {
  const { form, body, shards } = component
  const isRing = form === 'ring'
  const isInward = isRing && [link.a, link.b].every((id) => shards![0]!.includes(id))
  const [middle, side] = [lerpPoint(a, b, 0.5), normal(direction(a, b))]
  const pointsInward = dot(side, direction(middle, translatePoint(centre(body), component, 1))) > 0
  const bendPx = isRing ? RING_BEND_PX : 14 + distance(a, b) / 5
  const at = translatePoint(middle, side, pointsInward === isInward ? bendPx : -bendPx)
  const insetPx = isRing ? REPLICA_RADIUS_PX : 10
  return [translatePoint(a, direction(a, at), insetPx), at, translatePoint(b, direction(b, at), insetPx)]
}

/** Places each label as near to its fault marker as possible without overlapping components or other labels. */
function placeLabels({ components, routes }: Layout, marks: readonly Unlabeled[], area: Box): FaultMark[] {
  const ground = createLabelSpace(area)
  ground.boxes.push(...components, ...marks.map(({ at }) => boxAt(at, 20, 20)))
  ground.boxes.push(
    ...routes.filter(({ isMain, hasRate }) => isMain && hasRate).map(({ labelAt }) => boxAt(labelAt, 90, 20)),
  )
  return marks.map((mark, i) => {
    if (i >= MAX_LABELS) return { ...mark, label: null }
    const [w, h] = [textWidth(mark.text, LABEL_FONT_PX) + 10, 18]
    const choices = LABEL_OFFSETS.map((offset) => ({
      box: clampInto(boxAt(translatePoint(mark.at, offset, 1), w, h), inflateBox(area, -2)),
      is: null,
    }))
    // The line from a label to its fault marker must not cross another component, or the label would appear to belong
    // to that component.
    const others = components.filter((each) => overlap(each, boxAt(mark.at, 2, 2)) === 0)
    const isClear = ({ box }: { box: Box }) =>
      !others.some((each) => meetsBox({ from: mark.at, to: centre(box) }, each))
    const { box } = pickCheapest(ground, [...choices.filter(isClear), ...choices])!
    ground.boxes.push(box)
    return { ...mark, label: box }
  })
}

const LABEL_OFFSETS: readonly Point[] = [0, -1, 1, -2, 2, -3, 3, -4, 4, -5, 5, -6, 6, -7, 7, -8, 8]
  .flatMap((row) => [0, -70, 70, -140, 140, -210, 210].map((x) => ({ x, y: row * 23 })))
  .sort((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y))
