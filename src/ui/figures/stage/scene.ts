// What is drawn between the cards in one frame: links, their faults, messages, and the labels of each.

import type {
  ArrowPicture,
  ClusterPicture,
  FlightPicture,
  LinkPicture,
} from '../../../kit/pictures/picture.ts'
import { isSame, type Thing } from '../../base/selectable.ts'
import { type Box, boxAt, grown, type Point } from '../shared/geometry.ts'
import { dataWidth, textWidth } from '../shared/textWidth.ts'
import { arrowText, nameIn } from './ariaLabels.ts'
import { describeTags, TAG_OVERHANG_PX } from './cardSize.ts'
import { createLabeler, type Label, type Labeler } from './labels.ts'
import type { StagePlan } from './plan.ts'
import { cutShort, findCrossing, pointAt, type Route } from './routes.ts'

export interface LinkView {
  readonly link: LinkPicture
  readonly route: Route
  /** The cut that is drawn on this link. A cut that a wall shows is left out. */
  readonly cut: LinkPicture['cut']
  readonly label: Label | null
}

export interface ArrowView {
  readonly arrow: ArrowPicture
  /** It ends where the message was dropped, or will be. */
  readonly route: Route
  readonly isDropped: boolean
  readonly label: Label | null
}

export interface DotView {
  readonly flight: FlightPicture
  readonly route: Route
  readonly isBackground: boolean
}

export interface Scene {
  readonly links: readonly LinkView[]
  readonly arrows: readonly ArrowView[]
  readonly dots: readonly DotView[]
  readonly notes: readonly Label[]
}

const ASIDE_PX = 8
const FONT_PX = 12
const LABEL_HEIGHT_PX = 20
/** More idle links than this would hide the ones that matter. */
const MAX_IDLE_LINKS = 60
const MAX_FAULT_LABELS = 6
const MAX_ARROW_LABELS = 10

export function buildScene(cluster: ClusterPicture, plan: StagePlan, selected: Thing | null = null): Scene {
  const isDrawn = ({ from, to }: Ends) => from !== to && plan.boxes.has(from) && plan.boxes.has(to)
  const arrows = (cluster.arrows ?? []).filter(isDrawn)
  const place = createLabeler(listCardBoxes(cluster, plan), plan.stage)
  for (const { label } of plan.regions) place.reserve(label)
  const links = drawLinks(cluster, plan, place, selected)
  const routeOf = (ends: Ends, isDropped: boolean) => {
    const hasReply = arrows.some(({ from, to }) => from === ends.to && to === ends.from)
    const route = plan.route(ends.from, ends.to, hasReply ? ASIDE_PX : 0)
    return isDropped ? cutShort(route, findDrop(ends, route, cluster, plan)) : route
  }
  const views = arrows.map((arrow) => {
    const flight = cluster.flights.find(({ id }) => id === arrow.id)
    const isDropped =
      arrow.fate === 'lost' || (arrow.fate === 'flying' && flight?.lost != null && isCut(arrow, cluster))
    return { arrow, isDropped, route: routeOf(arrow, isDropped), label: null }
  })
  return {
    links,
    arrows: labelArrows(views, place),
    notes: labelWalls(cluster, plan, place),
    dots: cluster.flights.filter(isDrawn).map((flight) => ({
      flight,
      route: routeOf(flight, flight.lost !== null),
      isBackground: !arrows.some(({ id }) => id === flight.id),
    })),
  }
}

/** Each card, with the strip above it if it has tags there. */
function listCardBoxes({ nodes }: ClusterPicture, { boxes, density }: StagePlan): Box[] {
  return nodes.map((node) => {
    const box = grown(boxes.get(node.id)!, 2)
    const { faults, discarded } = describeTags(node)
    if (density === 'tiny' || faults + discarded === '') return box
    return { ...box, y: box.y - TAG_OVERHANG_PX, h: box.h + TAG_OVERHANG_PX }
  })
}

type Ends = Pick<ArrowPicture, 'from' | 'to'>

function isCut({ from, to }: Ends, { walls }: ClusterPicture): boolean {
  return walls.some(({ links }) => links.some((link) => link[0] === from && link[1] === to))
}

/** At a wall, at the mark of a cut link, in front of a crashed node, or else on the way. */
function findDrop(ends: Ends, route: Route, cluster: ClusterPicture, plan: StagePlan): number {
  if (!isCut(ends, cluster))
    return cluster.nodes.find(({ id }) => id === ends.to)?.status === 'crashed' ? 0.9 : 0.6
  const walls = plan.walls.filter(({ picture }) => isCut(ends, { ...cluster, walls: [picture] }))
  return (
    findCrossing(
      route,
      walls.flatMap(({ lines }) => lines),
    ) ?? 0.5
  )
}

/** Most idle links are left out. Selecting a node shows all of its own, so that each can still be picked. */
function isPicked({ a, b }: LinkPicture, selected: Thing | null): boolean {
  if (selected?.kind === 'node') return selected.id === a || selected.id === b
  return isSame({ kind: 'link', a, b }, selected)
}

function drawLinks(
  cluster: ClusterPicture,
  plan: StagePlan,
  place: Labeler,
  selected: Thing | null,
): LinkView[] {
  const links = cluster.links.filter(({ a, b }) => plan.boxes.has(a) && plan.boxes.has(b))
  const walled = { ...cluster, walls: plan.walls.map(({ picture }) => picture) }
  const pairs = cluster.hints?.pairs ?? links.map(({ a, b }) => [a, b] as const)
  const talking = new Set(
    pairs.length > MAX_IDLE_LINKS || cluster.hints?.isHidden
      ? []
      : pairs.flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]),
  )
  const isEverywhere = findNetworkFault(cluster) !== null
  let labels = 0
  return links.flatMap((link) => {
    const { a, b } = link
    if (link.cut !== 'none' && isCut({ from: a, to: b }, walled)) return []
    const isFaulty = link.cut !== 'none' || (link.disturbed !== null && !isEverywhere)
    const isUsual = talking.has(`${a} ${b}`) && (plan.isStraight(a, b) || pairs.length < 12)
    if (!isFaulty && !isUsual && !isPicked(link, selected)) return []
    const route = plan.route(a, b)
    const text = isFaulty && labels++ < MAX_FAULT_LABELS ? describeFault(link, cluster) : null
    if (link.cut !== 'none') place.reserve(boxAt(pointAt(route, 0.5), 22, 22))
    const label = text === null ? null : place.along(route, text, labelSize(textWidth(text, FONT_PX)), true)
    return [{ link, route, cut: link.cut, label }]
  })
}

/** A disturbance that every link has is stated once. */
export function findNetworkFault({ links }: ClusterPicture): string | null {
  const first = links[0]?.disturbed ?? null
  return links.length > 1 && links.every(({ disturbed }) => disturbed === first) ? first : null
}

/** The label names both ends, because links cross. */
function describeFault({ a, b, cut, disturbed }: LinkPicture, cluster: ClusterPicture): string {
  const [one, other] = [nameIn(cluster, a), nameIn(cluster, b)]
  if (cut === 'forth') return `${one}→${other} cut`
  if (cut === 'back') return `${other}→${one} cut`
  return `${one}–${other} ${cut === 'both' ? 'cut' : disturbed}`
}

function labelSize(textWidthPx: number): Pick<Box, 'w' | 'h'> {
  return { w: Math.ceil(textWidthPx) + 12, h: LABEL_HEIGHT_PX }
}

/** The first arrow of each caption always gets a label. Its copies get one where there is room. */
function labelArrows(views: readonly ArrowView[], place: Labeler): ArrowView[] {
  for (const { route, isDropped } of views) if (isDropped) place.reserve(boxAt(route.at(-1)!, 14, 14))
  const firsts = views.filter(
    (view, i) => views.findIndex(({ arrow }) => arrowText(arrow) === arrowText(view.arrow)) === i,
  )
  const labels = new Map<ArrowView, Label | null>()
  for (const view of [...new Set([...firsts, ...views])].slice(0, MAX_ARROW_LABELS)) {
    const text = arrowText(view.arrow)
    labels.set(
      view,
      place.along(view.route, text, labelSize(dataWidth(text, FONT_PX)), firsts.includes(view)),
    )
  }
  return views.map((view) => ({ ...view, label: labels.get(view) ?? null }))
}

function labelWalls(cluster: ClusterPicture, plan: StagePlan, place: Labeler): Label[] {
  const note = (route: readonly Point[], text: string) =>
    place.along(route, text, labelSize(textWidth(text, FONT_PX)), false, [0.04, 0.96, 0.5, 0.3, 0.7]) ?? []
  return plan.walls.flatMap(({ picture, lines }) => {
    const unaffected = cluster.nodes.filter(({ id }) => !picture.sides.flat().includes(id))
    const names =
      unaffected.length > 2 ? 'other clients' : unaffected.map(({ id }) => nameIn(cluster, id)).join(' and ')
    return note(lines[0]!, names === '' ? 'partition' : `partition (${names} not affected)`)
  })
}
