// The thumbnail of a cluster: nodes on an ellipse, or on one ellipse for each side of a partition.

import {
  type ClusterStill,
  NODE_RADIUS,
  type StillMessage,
  type StillNode,
  THUMB,
} from '../../src/catalog/thumbnail.ts'
import type { ArrowPicture, ClusterPicture, NodePicture } from '../../src/kit/pictures/picture.ts'
import { direction, lerpPoint, type Point, translatePoint } from '../../src/ui/figures/shared/geometry.ts'
import { type Label, placeLabels } from './labels.ts'

type Positions = ReadonlyMap<string, Point>

const MAX_SERVERS = 7
const MAX_CLIENTS = 2
const MAX_ARROWS = 4
const MAX_VALUES = 2
const MAX_CAPTION_LENGTH = 16
const RADIUS_Y = 46
const MIN_DETOUR = 6

const isClient = ({ glyph }: NodePicture): boolean => glyph === 'client'

/** Faults count most, then disagreement between servers, then messages. */
export function scoreCluster({ nodes, walls, arrows = [] }: ClusterPicture): number {
  const running = nodes.filter((node) => !isClient(node) && node.status === 'up')
  const contenders = running.filter(({ glyph }) => glyph === 'leader' || glyph === 'candidate')
  return (
    6 * Math.min(walls.length, 1) +
    2 * Math.min(nodes.filter(({ status }) => status !== 'up').length, 3) +
    3 * Number(contenders.length > 1) +
    2 * Number(new Set(running.map(({ value }) => value)).size > 1) +
    Number(arrows.some(({ fate }) => fate === 'lost')) +
    Math.min(arrows.length, 3)
  )
}

export function drawCluster(cluster: ClusterPicture): ClusterStill {
  const nodes = selectNodes(cluster)
  const { positions, wall } = layOut(nodes, cluster)
  const arrows = selectArrows(cluster, positions, wall)
  const messages = arrows.map((arrow) => drawArrow(arrow, positions, wall))
  const labels = [...valueLabels(nodes, positions), ...captionLabels(arrows, messages)]
  const drawn = { nodes: nodes.map((node) => drawNode(node, positions.get(node.id)!)), wall, messages }
  return { kind: 'cluster', ...drawn, notes: placeLabels(labels, drawn) }
}

/** Idle clients are left out, unless the picture would be nearly empty. */
function selectNodes({ nodes, arrows = [] }: ClusterPicture): readonly NodePicture[] {
  const servers = nodes.filter((node) => !isClient(node)).slice(0, MAX_SERVERS)
  const isActive = ({ id }: NodePicture) => arrows.some(({ from, to }) => from === id || to === id)
  const clients = nodes
    .filter((node) => isClient(node) && (servers.length < 3 || isActive(node)))
    .slice(0, MAX_CLIENTS)
  return [...clients, ...servers]
}

function layOut(
  nodes: readonly NodePicture[],
  cluster: ClusterPicture,
): { positions: Positions; wall?: number } {
  const left = listLeftSide(nodes, cluster)
  const right = nodes.filter((node) => !left.includes(node))
  if (left.length === 0 || right.length === 0)
    return { positions: new Map(onEllipse(separateClients(nodes), 10, THUMB.width - 10)) }
  const wall = Math.round((THUMB.width * (left.length + 2)) / (nodes.length + 4))
  return {
    positions: new Map([...onEllipse(left, 0, wall - 6), ...onEllipse(right, THUMB.width, wall + 6)]),
    wall,
  }
}

/** Empty unless a partition splits all servers. A client that it does not affect joins the node that it talks to. */
function listLeftSide(
  nodes: readonly NodePicture[],
  { walls, arrows = [] }: ClusterPicture,
): readonly NodePicture[] {
  const [left, right] = walls[0]?.sides ?? [[], []]
  const hasSide = (id: string) => left.includes(id) || right.includes(id)
  if (nodes.some((node) => !isClient(node) && !hasSide(node.id))) return []
  const talksToLeft = (id: string) =>
    arrows.some(({ from, to }) => (from === id && left.includes(to)) || (to === id && left.includes(from)))
  return nodes.filter(({ id }) => (hasSide(id) ? left.includes(id) : talksToLeft(id)))
}

/** Moves the second client opposite the first. */
function separateClients(nodes: readonly NodePicture[]): readonly NodePicture[] {
  const second = nodes.filter(isClient)[1]
  if (second === undefined) return nodes
  return nodes.filter((node) => node !== second).toSpliced(Math.ceil(nodes.length / 2), 0, second)
}

/** The first node is the nearest to `fromX`. */
function onEllipse(nodes: readonly NodePicture[], fromX: number, toX: number): [string, Point][] {
  const radiusX = nodes.length === 1 ? 0 : (toX - fromX) / 2 - Math.sign(toX - fromX) * (NODE_RADIUS + 8)
  // Two nodes sit on a diagonal, and three form a triangle with its apex at the top.
  const start = nodes.length === 2 ? Math.PI / 5 : nodes.length === 3 ? -Math.PI / 6 : 0
  const centerY = THUMB.height / 2 + (nodes.length === 3 ? 8 : 0)
  return nodes.map(({ id }, i) => {
    const angle = start + (2 * Math.PI * i) / nodes.length
    const x = (fromX + toX) / 2 - radiusX * Math.cos(angle)
    return [id, { x: Math.round(x), y: Math.round(centerY - RADIUS_Y * Math.sin(angle)) }]
  })
}

/** At most one for each pair of nodes. A message that got through before the partition began would be misleading. */
function selectArrows(
  { arrows = [] }: ClusterPicture,
  positions: Positions,
  wall?: number,
): readonly ArrowPicture[] {
  const pairOf = ({ from, to }: ArrowPicture) => [from, to].sort().join()
  return arrows
    .filter(({ from, to }) => from !== to && positions.has(from) && positions.has(to))
    .filter(
      ({ from, to, fate }) =>
        fate === 'lost' || findCrossing(positions.get(from)!, positions.get(to)!, wall) === null,
    )
    .filter((arrow) => !isObstructed(arrow, positions))
    .filter((arrow, i, all) => all.findIndex((other) => pairOf(other) === pairOf(arrow)) === i)
    .slice(0, MAX_ARROWS)
}

function findCrossing(a: Point, b: Point, wall?: number): Point | null {
  return wall === undefined || a.x < wall === b.x < wall ? null : lerpPoint(a, b, (wall - a.x) / (b.x - a.x))
}

/** A third node is in the way if the detour through its center is negligible. */
function isObstructed({ from, to }: ArrowPicture, positions: Positions): boolean {
  const [a, b] = [positions.get(from)!, positions.get(to)!]
  const length = (p: Point, q: Point) => Math.hypot(p.x - q.x, p.y - q.y)
  return [...positions.values()].some(
    (p) => p !== a && p !== b && length(a, p) + length(p, b) - length(a, b) < MIN_DETOUR,
  )
}

function drawNode({ glyph, letter, hue, status }: NodePicture, { x, y }: Point): StillNode {
  return status === 'up' ? [x, y, glyph, letter, hue] : [x, y, glyph, letter, null, status]
}

function drawArrow(
  { from, to, mark, hue, fate }: ArrowPicture,
  positions: Positions,
  wall?: number,
): StillMessage {
  const [sender, receiver] = [positions.get(from)!, positions.get(to)!]
  const start = translatePoint(sender, direction(sender, receiver), NODE_RADIUS + 4)
  const target = translatePoint(receiver, direction(sender, receiver), -NODE_RADIUS - 9)
  const end =
    fate === 'lost' ? (findCrossing(sender, receiver, wall) ?? lerpPoint(start, target, 0.6)) : target
  const { round } = Math
  return [round(start.x), round(start.y), round(end.x), round(end.y), fate === 'lost' ? 'lost' : mark, hue]
}

/** One label for each distinct value, preferring the leader's. */
function valueLabels(nodes: readonly NodePicture[], positions: Positions): readonly Label[] {
  return nodes
    .filter(({ value, status }) => value && value !== 'idle' && status === 'up')
    .sort((a, b) => Number(b.glyph === 'leader') - Number(a.glyph === 'leader'))
    .filter(({ value }, i, all) => all.findIndex((other) => other.value === value) === i)
    .slice(0, MAX_VALUES)
    .map(({ id, value, hue }) => ({ text: value!, hue, near: positions.get(id)!, gap: NODE_RADIUS + 5 }))
}

function captionLabels(arrows: readonly ArrowPicture[], messages: readonly StillMessage[]): readonly Label[] {
  const labels = arrows.map(({ caption, hue }, i) => {
    const [x1, y1, x2, y2] = messages[i]!
    return { text: caption, hue, near: { x: (x1 + x2) / 2, y: (y1 + y2) / 2 }, gap: 8 }
  })
  return labels.filter(({ text }) => text.length <= MAX_CAPTION_LENGTH).slice(0, 1)
}
