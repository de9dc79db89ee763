// Lays out a running design as it is arranged on its board. The sandbox shows every server, so its components are
// larger than the board's cards, and the arrangement is stretched to make room for them.

import type { Board } from '../../../design/canvas.ts'
import type { FlowComponent, FlowGraph } from '../flow/graph.ts'
import { type Layout, locateServer, type PlacedComponent } from '../flow/layout.ts'
import { lengthOf } from '../flow/polyline.ts'
import { isLabeled, type Route } from '../flow/routes.ts'
import { measure, measureTile, type Shape, type Style } from '../flow/shapes.ts'
import { type Box, centre, enclose, type Point, type Size } from '../shared/geometry.ts'
import { arrange, NARROW_PX } from './arrange.ts'
import { type Arrow, measureBounds, routeArrows } from './arrows.ts'
import { type Arrangement, type Card, type Frame, type Link, listLinks } from './items.ts'
import { tracePath } from './paths.ts'
import { ArrowLabel, Backdrop } from './Shapes.tsx'
import { centerOn, containsBox, findFreeSpot, frameAround, measureGap, shiftBox } from './space.ts'

const DETAILED_STYLES: readonly Style[] = [
  { isVertical: false, isExpanded: true, cardPx: 250 },
  { isVertical: false, isExpanded: true },
]
const TILES: Style = { isVertical: false, isExpanded: false }
const MAX_DETAILED = 12
const READABLE_ZOOM = 0.82
const MIN_LABELED_WIRE_PX = 70
const FOOT_PX = 14

export function layOutBoard(board: Board, graph: FlowGraph, room: Size, maxZoom: number): Layout {
  const arrangement = arrange(board, room.width < NARROW_PX)
  const links = listLinks(board.design, graph.calls).filter((link) => findCall(graph, link))
  const fit = (style: Style): Layout => {
    const layout = layOutIn(style, arrangement, graph, links)
    return { ...layout, zoom: Math.min(maxZoom, room.width / layout.bounds.w, room.height / layout.bounds.h) }
  }
  const detailed = graph.components.length <= MAX_DETAILED ? DETAILED_STYLES.map(fit) : []
  return detailed.find(({ zoom }) => zoom >= READABLE_ZOOM) ?? fit(TILES)
}

function findCall({ calls }: FlowGraph, { from, to }: Link) {
  return calls.find((call) => call.from === from && call.to === to)
}

function layOutIn(
  style: Style,
  arrangement: Arrangement,
  graph: FlowGraph,
  links: readonly Link[],
): Omit<Layout, 'zoom'> {
  const findCard = (name?: string) => arrangement.cards.find((card) => card.name === name)
  const sized = graph.components.map((component) => sizeComponent(component, findCard(component.name), style))
  const drawn = sized.filter(({ name }) => findCard(name))
  const before = [...drawn.map(({ name }) => findCard(name)!), ...arrangement.notes]
  const scale = findStretch(
    before,
    [...drawn.map(padAroundBody), ...arrangement.notes],
    style === TILES ? 28 : 70,
  )
  const locate = (box: Box) => centre(stretch(box, scale))
  const notes = arrangement.notes.map((note) => centerOn(note, locate(note)))
  const components = drawn.map((component) => {
    const [at, body] = [locate(findCard(component.name)!), centre(component.body)]
    return { ...component, x: at.x - body.x, y: at.y - body.y }
  })
  // An autoscaler or backup storage has no card, so it goes next to the component that it serves.
  for (const extra of sized.filter(({ name }) => !findCard(name))) {
    const call = graph.calls.find(({ from, to }) => from === extra.name || to === extra.name)
    const near = findCard(call?.to) ?? findCard(call?.from) ?? extra
    components.push(findFreeSpot(centerOn(extra, locate(near)), [...components, ...notes], 32))
  }
  const frames = arrangement.frames.map((frame) => growFrame(frame, arrangement.frames, components, scale))
  const targets = components.map((component) => ({
    ...component,
    outline: shiftBox(component.body, component),
  }))
  const arrows = routeArrows(links, targets, notes)
  const bounds = measureBounds([...components, ...notes, ...frames], arrows, 12)
  return {
    ...style,
    components,
    regions: [],
    routes: arrows.flatMap((arrow) => listRoutes(arrow, graph, components)),
    bounds: { ...bounds, h: bounds.h + FOOT_PX },
    backdrop: <Backdrop frames={frames} notes={notes} />,
  }
}

function sizeComponent(component: FlowComponent, card: Card | undefined, style: Style): PlacedComponent {
  // The count comes from the run, which may simulate only a slice of the design.
  const count = component.title.startsWith(component.name) ? component.title.slice(component.name.length) : ''
  const name = card ? card.label + count : component.title
  const titled = {
    ...component,
    title: card?.product && style !== TILES ? `${name} (${card.product})` : name,
  }
  const isTile = style === TILES && !component.sections.includes('backup')
  const { servers: places, ...shape } = isTile ? measureTile(titled, card) : measure(titled, style)
  return { ...titled, ...shape, places, x: 0, y: 0, details: card?.details ?? [] }
}

function padAroundBody({ w, h, body }: Omit<Shape, 'servers'>): Box {
  return { x: 0, y: 0, w, h: 2 * Math.max(centre(body).y, h - centre(body).y) }
}

function stretch({ x, y, w, h }: Box, scale: Point): Box {
  return { x: x * scale.x, y: y * scale.y, w: w * scale.x, h: h * scale.y }
}

/** Returns the factors by which the distances must grow so that boxes of the new sizes keep their gaps, up to `gapPx`. */
function findStretch(boxes: readonly Box[], sizes: readonly Box[], gapPx: number): Point {
  const needs = boxes.flatMap((a, i) =>
    boxes.slice(0, i).map((b, k) => {
      const gap = measureGap(a, b)
      const need = (axis: 'x' | 'y', size: 'w' | 'h') => {
        const distancePx = (sizes[i]![size] + sizes[k]![size]) / 2 + Math.min(gapPx, gap[axis])
        return gap[axis] < 0 ? Infinity : distancePx / Math.abs(centre(a)[axis] - centre(b)[axis])
      }
      return { x: need('x', 'w'), y: need('y', 'h') }
    }),
  )
  const x = Math.max(1, ...needs.flatMap((need) => (need.x <= need.y && need.x < Infinity ? need.x : [])))
  return { x, y: Math.max(1, ...needs.flatMap((need) => (need.x > x && need.y < Infinity ? need.y : []))) }
}

function growFrame(
  frame: Frame,
  frames: readonly Frame[],
  components: readonly PlacedComponent[],
  scale: Point,
): Frame {
  const around = ({ members }: Frame) => components.filter(({ name }) => members.includes(name))
  const nested = frames.filter(
    (inner) => inner !== frame && containsBox(frame, inner) && around(inner).length > 0,
  )
  const contents = [...around(frame), ...nested.map((inner) => frameAround(around(inner)))]
  return {
    ...frame,
    ...enclose([stretch(frame, scale), ...(contents.length > 0 ? [frameAround(contents)] : [])], 0),
  }
}

/** An arrow that reaches a stack of servers from the side branches to each of them. */
function listRoutes(arrow: Arrow, graph: FlowGraph, components: readonly PlacedComponent[]): Route[] {
  const { from, to, path } = arrow
  const call = findCall(graph, arrow)!
  const find = (name: string) => components.find((component) => component.name === name)!
  const ids = [...find(to).places.keys()]
  const isBranched =
    ['stack', 'rows'].includes(find(to).form) && call.role === 'call' && path.end.side.y === 0
  const branch = (id: string) => {
    const at = { x: path.end.at.x, y: centre(locateServer(find(to), id)).y }
    return { receivers: [id], way: tracePath({ ...path, end: { ...path.end, at } }) }
  }
  return (isBranched ? ids.map(branch) : [{ receivers: ids, way: arrow.way }]).map((strand, i, all) => ({
    ...call,
    ...strand,
    key: `${from} ${strand.receivers[0]}`,
    senders: [...find(from).places.keys()],
    isMain: i === Math.floor(all.length / 2),
    hasRate: isLabeled(call, graph) && lengthOf(arrow.way) >= MIN_LABELED_WIRE_PX,
    labelAt: arrow.middle,
    style: arrow.style,
    drawPolicies: (breaker) => <ArrowLabel arrow={arrow} breaker={breaker} />,
  }))
}
