// Arranges nodes on the stage. Each candidate shape is improved by swapping nodes, and the arrangement with the lowest
// cost wins. The cost function favors large cards, short arrows that cross no card, keeping each region's nodes
// together, and leaving room for a wall between the sides of a partition.

import { least, sort } from 'd3-array'
import { type Box, centre, distance, meetsBox, type Point } from '../shared/geometry.ts'
import { DENSITIES } from './cardSize.ts'
import { fit, type Room } from './fit.ts'
import { type Arrangement, COMFORTABLE_GAP, fillRing, listShapes, placeCards, type Shape } from './grid.ts'
import { canEnclose, findDivider } from './outlines.ts'

type Group = readonly number[]

/** Nodes are identified by their index. */
export interface LayoutProblem {
  readonly room: Room
  readonly kinds: readonly ('client' | 'coordinator' | 'server')[]
  readonly pairs: readonly (readonly [number, number])[]
  readonly partitions: readonly (readonly [Group, Group])[]
  /** Set if a wall in one piece matters more than the detail of the cards. */
  readonly needsWholeWalls?: boolean
  readonly regions: readonly Group[]
  /** Each node's position from the cluster definition, in coordinates from 0 to 100, or null. */
  readonly places: readonly (Point | null)[]
}

const COST = {
  density: 30,
  zoom: 10,
  drawer: 4,
  blocked: 3,
  cramped: 2,
  crossing: 0.3,
  innerClient: 3,
  order: 0.04,
  hierarchy: 0.5,
  misplaced: 0.15,
  enclosed: 3,
  mixed: 25,
  moved: 1.5,
}
const MAX_PASSES = 3
/** The largest cluster whose layout is optimized. In larger clusters, nodes are only sorted by partition and region. */
const MAX_OPTIMIZED_NODES = 12
/** With more communicating pairs than this, crossings are unavoidable and are not counted. */
const MAX_UNCROSSED_PAIRS = 12
/** The fraction of the stage's height that remains when the Inspect drawer is open. */
const DRAWER_SHARE = 0.62

export function arrangeNodes(problem: LayoutProblem): Arrangement {
  const count = problem.kinds.length
  const nodes = groupedOrder(problem)
  const starts = listShapes(count).flatMap((shape) =>
    [nodes, ...withClientsAtEnds(nodes, shape, problem)].map((order) => fillRing(shape, order)),
  )
  if (count > MAX_OPTIMIZED_NODES) return least(starts, (each) => shapeCost(each, problem))!
  const promising = sort(starts, (each) => shapeCost(each, problem)).slice(
    0,
    count > 8 ? 3 : count > 6 ? 10 : 20,
  )
  const results = promising.map((start) => optimize(start, (each) => layoutCost(each, problem)))
  return least(results, ({ cost }) => cost)!.arrangement
}

/**
 * Rearranges the nodes so that each network partition can be drawn as a wall between its two sides. Moves as few nodes
 * as possible.
 */
export function rearrangeNodes(before: Arrangement, problem: LayoutProblem): Arrangement {
  const grouped = fillRing(before, groupedOrder(problem))
  if (problem.kinds.length > MAX_OPTIMIZED_NODES) return grouped
  const costOf = (each: Arrangement) =>
    layoutCost(each, problem) + COST.moved * each.order.filter((node, i) => node !== before.order[i]).length
  const results = [before, grouped].map((start) => optimize(start, costOf))
  return least(results, ({ cost }) => cost)!.arrangement
}

export function boxesOf(arrangement: Arrangement, room: Room): Box[] {
  const { density, area } = fit(arrangement, room)
  return placeCards(arrangement, room.sizes[density], area)
}

/** Returns the layout cost of a partition. It is zero if a straight wall fits between the two sides. */
function partitionCost(sides: readonly [Group, Group], boxes: readonly Box[]): number {
  const [a, b] = sides.map((side) => side.map((node) => boxes[node]!)) as [Box[], Box[]]
  if (findDivider(a, b) !== null) return 0
  return canEnclose(a, b) || canEnclose(b, a) ? COST.enclosed : COST.mixed
}

export function hasRoomForWall(sides: readonly [Group, Group], boxes: readonly Box[]): boolean {
  return partitionCost(sides, boxes) < COST.mixed
}

function groupedOrder({ kinds, partitions, regions }: LayoutProblem): number[] {
  const firstClient = kinds.indexOf('client')
  return sort(
    kinds.keys(),
    (node) => partitions.map(([, far]) => Number(far.includes(node))).join(''),
    (node) => regions.findIndex((region) => region.includes(node)),
    (node) => (node === firstClient ? -1 : node),
  )
}

/**
 * Returns an extra starting order for the optimizer, with both clients in the first row or column of cards. That row or
 * column may fit on the stage only because client cards are narrow, and pairwise swaps would not find this order.
 */
function withClientsAtEnds(
  nodes: readonly number[],
  { counts }: Shape,
  { kinds, regions }: LayoutProblem,
): number[][] {
  const last = nodes.at(-1)!
  if (nodes.length <= 8 || regions.length > 0 || kinds[last] !== 'client') return []
  return [[...nodes.slice(0, counts[0]! - 1), last, ...nodes.slice(counts[0]! - 1, -1)]]
}

function optimize(start: Arrangement, costOf: (arrangement: Arrangement) => number) {
  const order = [...start.order]
  const arrangement = { ...start, order }
  const swap = (i: number, j: number) => order.splice(j, 1, ...order.splice(i, 1, order[j]!))
  let cost = costOf(arrangement)
  for (let pass = 0, before = Infinity; pass < MAX_PASSES && cost < before; pass++) {
    before = cost
    for (let i = 0; i < order.length; i++)
      for (let j = i + 1; j < order.length; j++) {
        swap(i, j)
        const next = costOf(arrangement)
        if (next < cost - 1e-6) cost = next
        else swap(i, j)
      }
  }
  return { arrangement, cost }
}

function shapeCost(arrangement: Arrangement, { room }: LayoutProblem): number {
  const { density, comfortableZoom, zoom } = fit(arrangement, room)
  const short = fit(arrangement, { ...room, size: { ...room.size, height: room.size.height * DRAWER_SHARE } })
  const lostDetail = DENSITIES.indexOf(short.density) - DENSITIES.indexOf(density)
  return (
    COST.density * DENSITIES.indexOf(density) +
    COST.zoom * (2 - Math.min(1, comfortableZoom) - Math.min(1, zoom)) +
    COST.drawer * Math.min(1, lostDetail)
  )
}

function layoutCost(arrangement: Arrangement, problem: LayoutProblem): number {
  const { pairs, partitions, regions, room } = problem
  const boxes = boxesOf(arrangement, room)
  const points = boxes.map(centre)
  let cost = shapeCost(arrangement, problem) + positionCost(points, problem)
  for (const [a, b] of pairs) cost += arrowCost(a, b, boxes, points) * Math.min(1, 8 / pairs.length)
  if (pairs.length <= MAX_UNCROSSED_PAIRS) cost += COST.crossing * countCrossings(points, pairs)
  for (const sides of partitions)
    cost += partitionCost(sides, boxes) * (problem.needsWholeWalls ? COST.density : 1)
  for (const region of regions) {
    const others = boxes.filter((_, node) => !region.includes(node))
    if (
      !canEnclose(
        region.map((node) => boxes[node]!),
        others,
      )
    )
      cost += COST.mixed
  }
  return cost
}

function arrowCost(a: number, b: number, boxes: readonly Box[], points: readonly Point[]): number {
  const line = { from: points[a]!, to: points[b]! }
  const gapX = Math.abs(line.from.x - line.to.x) - (boxes[a]!.w + boxes[b]!.w) / 2
  const gapY = Math.abs(line.from.y - line.to.y) - (boxes[a]!.h + boxes[b]!.h) / 2
  const room = Math.max(gapX / COMFORTABLE_GAP.width, gapY / COMFORTABLE_GAP.height)
  let cost = distance(line.from, line.to) / 600 + COST.cramped * Math.max(0, 1 - room)
  for (let node = 0; node < boxes.length; node++)
    if (node !== a && node !== b && meetsBox(line, boxes[node]!)) cost += COST.blocked
  return cost
}

/**
 * A cost term that favors placing clients at the sides, coordinators before their participants, and nodes in reading
 * order.
 */
function positionCost(points: readonly Point[], { kinds, places }: LayoutProblem): number {
  const share = (axis: 'x' | 'y') => {
    const values = points.map((point) => point[axis])
    const [min, max] = [Math.min(...values), Math.max(...values)]
    return values.map((value) => (value - min) / (max - min || 1))
  }
  const [xs, ys] = [share('x'), share('y')]
  let cost = 0
  kinds.forEach((kind, i) => {
    const [x, y, place] = [xs[i]!, ys[i]!, places[i]]
    if (place) cost += COST.misplaced * distance(place, { x: x * 100, y: y * 100 })
    if (kind === 'client')
      cost += COST.innerClient * (i === kinds.indexOf('client') ? x + y / 8 : Math.min(x, 1 - x))
    if (kind === 'coordinator') cost += COST.hierarchy * (y + x / 4)
    for (let j = 0; j < i; j++)
      if (kinds[j] === kind && xs[j]! + ys[j]! * 1.1 > x + y * 1.1) cost += COST.order
  })
  return cost
}

function countCrossings(points: readonly Point[], pairs: LayoutProblem['pairs']): number {
  const side = (a: Point, b: Point, p: Point) => (b.x - a.x) * (p.y - a.y) - (b.y - a.y) * (p.x - a.x)
  const ends = pairs.map(([a, b]) => [points[a]!, points[b]!] as const)
  let count = 0
  ends.forEach(([a, b], i) => {
    for (const [c, d] of ends.slice(0, i))
      if (side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0) count++
  })
  return count
}
