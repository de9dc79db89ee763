// The quiet mode of the stage as data. It is laid out once per frame; between frames only messages and timers move.

import type { ClusterPicture } from '../../../../kit/pictures/picture.ts'
import { type Box, distanceToSegment, type Segment } from '../../shared/geometry.ts'
import { type Ground, newGround, UNFIT } from '../../shared/labelPlacement.ts'
import { flightViews } from '../flights.ts'
import type { StageForm } from '../layout.ts'
import { atPoint, type LineLabel, linkLabels } from '../lineLabels.ts'
import { type LinkView, linkViews } from '../links.ts'
import { beads, placePlate, type StageGeometry, silenceAt } from '../stage.ts'
import { type Bar, bars, crossings, type StandingWall, wallsBeside } from '../walls.ts'
import { type ArrowView, labelArrows, type Route, routeArrows, segmentsOf } from './arrows.ts'
import { innerText, placeNodeLabels, placeWallTitle } from './labels.ts'
import type { QuietPlan } from './plan.ts'

/** Smaller nodes have no room for a timer around them. */
const MIN_TIMER_RADIUS = 23
/** A still with smaller nodes shows only their state. */
const MIN_ARROW_RADIUS = 16

export interface QuietOptions {
  /** Leaves out background traffic, and arrows that have no room for a label. */
  readonly isCompact: boolean
  readonly isUnsafe: boolean
}

export function quietGeometry(
  cluster: ClusterPicture,
  plan: QuietPlan,
  options: QuietOptions,
): (atUs: number) => StageGeometry {
  const still = layOut(cluster, plan, options)
  if (options.isCompact) return () => still
  const flights = cluster.flights.filter(({ id }) => !cluster.arrows?.some((arrow) => arrow.id === id))
  const hasTimers = plan.form.radius >= MIN_TIMER_RADIUS
  return (atUs) => ({
    ...still,
    nodes: still.nodes.map((view) => ({ ...view, silence: hasTimers ? silenceAt(view.node, atUs) : null })),
    flights: flightViews({ ...cluster, flights }, atUs, plan.places, still.walls, still.bars),
  })
}

function layOut(
  cluster: ClusterPicture,
  plan: QuietPlan,
  { isCompact, isUnsafe }: QuietOptions,
): StageGeometry {
  const { form, places } = plan
  const walls = plan.wallsOf(cluster)
  const cuts = bars(cluster, walls, places)
  const routes = routeArrows(cluster, plan, walls, cuts)
  const links = idleLinks(cluster, plan, walls, cuts)
  const ground = groundOf(cluster, plan, isCompact ? [] : routes, cuts)
  const wallBoxes = walls.flatMap(beads)
  ground.boxes.push(...wallBoxes)
  const nodeLabels = placeNodeLabels(cluster.nodes, plan, ground)
  const boxes = ground.boxes.filter((box) => !wallBoxes.includes(box))
  const titles = walls.slice(0, 1).flatMap((wall) => placeWallTitle(wall, form, { ...ground, boxes }) ?? [])
  ground.boxes.push(...titles.map(({ box }) => box))
  const arrows = labelArrows(isCompact ? outcomeRoutes(routes, plan) : routes, form, ground).filter(
    ({ label }) => !isCompact || label !== null,
  )
  const notes = isCompact ? [] : [...dropNote(arrows, form, ground), ...linkLabels(links, cuts, form, ground)]
  const hasArrow = ({ link: { a, b } }: LinkView) =>
    arrows.some(({ arrow: { from, to } }) => (from === a && to === b) || (from === b && to === a))
  return {
    form,
    nodes: cluster.nodes.map((node, i) => ({
      node,
      place: places.get(node.id)!,
      label: nodeLabels[i]!,
      silence: null,
      light: routes.some(({ arrow }) => arrow.from === node.id && arrow.flaw !== null) ? 'wrong' : 'even',
      value: innerText(node, places.get(node.id)!, plan.form.sizes.small),
    })),
    links: links.filter((view) => !hasArrow(view)),
    walls,
    bars: cuts,
    flights: [],
    arrows,
    labels: [...titles, ...notes],
    plate: isUnsafe && !isCompact && !form.isNarrow ? placePlate(form, ground) : null,
  }
}

/** A still shows how things ended: what clients were told, and what was dropped. */
function outcomeRoutes(routes: readonly Route[], { form, places }: QuietPlan): readonly Route[] {
  if (form.radius < MIN_ARROW_RADIUS) return []
  return routes.filter(({ arrow, isDropped }) => isDropped || places.get(arrow.to)!.isClient)
}

/** The links that the story uses, except those that would run behind another node or a wall, and every link with a bar. */
function idleLinks(
  cluster: ClusterPicture,
  plan: QuietPlan,
  walls: readonly StandingWall[],
  cuts: readonly Bar[],
) {
  const barred = cluster.links.filter(({ a, b }) => cuts.some((bar) => bar.a === a && bar.b === b))
  const links = [...new Set([...plan.linksOf(cluster), ...barred])].map((link) =>
    link.cut === 'both' ? { ...link, disturbed: null } : link,
  )
  const places = [...plan.places.values()]
  const isClear = ({ link, whole }: LinkView) =>
    wallsBeside(link.a, link.b, walls).every((wall) => crossings(whole, wall).length === 0) &&
    places.every(
      ({ id, at, radius }) => id === link.a || id === link.b || distanceToSegment(at, whole) > radius,
    )
  return linkViews({ ...cluster, links, flights: [] }, plan.places, walls, cuts).filter(
    (view) => barred.some(({ a, b }) => a === view.link.a && b === view.link.b) || isClear(view),
  )
}

/** Labels avoid every link that the story ever uses, so that they rarely have to move for an arrow. */
function groundOf(
  cluster: ClusterPicture,
  plan: QuietPlan,
  routes: readonly Route[],
  cuts: readonly Bar[],
): Ground {
  const { form, places } = plan
  const ground = newGround({ x: 0, y: 0, w: form.size.width, h: form.size.height })
  ground.boxes.push(...plan.taken)
  for (const { at, radius } of places.values()) ground.discs.push({ at, radius: radius * 1.1 })
  for (const { at } of cuts) ground.discs.push({ at, radius: Math.min(14, form.radius / 2) })
  for (const { a, b } of plan.linksOf(cluster))
    ground.lines.push({ line: { from: places.get(a)!.at, to: places.get(b)!.at }, cost: 10 })
  for (const line of plan.regions?.flatMap(edgesOf) ?? []) ground.lines.push({ line, cost: 40 })
  for (const { curve } of routes) for (const line of segmentsOf(curve)) ground.lines.push({ line, cost: 60 })
  return ground
}

function edgesOf({ x, y, w, h }: Box): Segment[] {
  const corners = [
    { x, y },
    { x: x + w, y },
    { x: x + w, y: y + h },
    { x, y: y + h },
  ]
  return corners.map((from, i) => ({ from, to: corners[(i + 1) % 4]! }))
}

/** One note explains all the crosses. */
function dropNote(arrows: readonly ArrowView[], form: StageForm, ground: Ground): LineLabel[] {
  const lines = arrows.flatMap(({ curve }) => segmentsOf(curve).map((line) => ({ line, cost: UNFIT })))
  for (const { curve, isDropped } of arrows) {
    const below = { x: curve.to.x, y: curve.to.y + form.sizes.small }
    const note = isDropped ? atPoint('dropped', 'dropped', below, 12, form, { ...ground, lines }) : null
    if (note === null) continue
    ground.boxes.push(note.box)
    return [note]
  }
  return []
}
