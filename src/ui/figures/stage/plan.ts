// The part of the stage layout that stays fixed during playback: card sizes and positions, partition walls, and link
// routes.

import { group } from 'd3-array'
import type { ClusterPicture, NodePicture, WallPicture } from '../../../kit/pictures/picture.ts'
import { type Box, boxAt, centre, clampInto, inflateBox, type Point, type Size } from '../shared/geometry.ts'
import { textWidth } from '../shared/textWidth.ts'
import { arrangeNodes, boxesOf, hasRoomForWall, type LayoutProblem, rearrangeNodes } from './arrange.ts'
import { cardSize, DENSITIES, type Density, TAG_OVERHANG_PX } from './cardSize.ts'
import { fit, type Room, SMALLEST_TEXT_PX } from './fit.ts'
import type { Arrangement } from './grid.ts'
import { enclose, traceWall } from './outlines.ts'
import { findBend, type Route, traceRoute } from './routes.ts'

export interface WallView {
  readonly picture: WallPicture
  readonly lines: readonly (readonly Point[])[]
}

export interface RegionView {
  readonly name: string
  readonly outline: readonly Point[]
  /** The box of the region's name, at the left end of the region's top edge. */
  readonly label: Box
}

/** All positions are in unzoomed coordinates. */
export interface StagePlan {
  readonly density: Density
  readonly zoom: number
  readonly stage: Box
  readonly boxes: ReadonlyMap<string, Box>
  readonly walls: readonly WallView[]
  readonly regions: readonly RegionView[]
  route(from: string, to: string, asidePx?: number): Route
  isStraight(from: string, to: string): boolean
}

export interface PlanOptions {
  readonly isLarge: boolean
  readonly minTextPx?: number
  /** True for a static figure. It never resizes, so its nodes can be arranged for its actual size. */
  readonly isStill: boolean
  /** Moves nodes if that is the only way to keep the parts of their cards, which a lesson's step may be about. */
  readonly needsParts?: boolean
}

/**
 * Nodes are arranged for a typical stage size rather than the actual size, so that they keep their order when a panel
 * opens. The first entry whose `minWidth` fits is used.
 */
const TYPICAL_SIZES: readonly (Size & { readonly minWidth: number })[] = [
  { minWidth: 820, width: 940, height: 440 },
  { minWidth: 520, width: 640, height: 480 },
  { minWidth: 0, width: 366, height: 420 },
]
const REGION_PADDING_PX = 13
const REGION_LABEL = { px: 12, height: 13 }
const MAX_CACHED = 24

// Both caches are keyed by content, because every frame arrives from the worker as a new object.
const plans = new Map<string, StagePlan>()
const arrangements = new Map<string, Arrangement>()

function cached<T>(cache: Map<string, T>, content: unknown, create: () => T): T {
  const key = JSON.stringify(content)
  const value = cache.get(key) ?? create()
  if (cache.size > MAX_CACHED) cache.clear()
  cache.set(key, value)
  return value
}

export function planStage(cluster: ClusterPicture, size: Size, options: PlanOptions): StagePlan {
  const { nodes, hints, map } = cluster
  const walls = cluster.walls.filter((wall) => isPartition(wall, nodes))
  const cards = nodes.map((node) => [node.id, cardSize(node, 'full').height])
  return cached(plans, [cards, hints, map, walls, size, options], () =>
    createPlan(cluster, walls, size, options),
  )
}

/** The extra height of cards, by node id and density: "n1 compact". */
export type Growth = Readonly<Record<string, number>>

/** Cards grow downward, except at the bottom of the stage. */
export function growCards(plan: StagePlan, growthPx: Growth): StagePlan {
  const { density, walls, stage } = plan
  const extraPx = (id: string) => growthPx[`${id} ${density}`] ?? 0
  if (![...plan.boxes.keys()].some(extraPx)) return plan
  const boxes = new Map(
    [...plan.boxes].map(([id, box]) => [id, clampInto({ ...box, h: box.h + extraPx(id) }, stage)]),
  )
  return { ...plan, boxes, ...createRouter(boxes, walls, stage) }
}

/**
 * Returns the box of a card expanded to full detail. The card is scaled so that it stays readable at any zoom level.
 */
export function expandCard(node: NodePicture, { boxes, stage, zoom }: StagePlan): Box {
  const { width, height } = cardSize(node, 'full')
  const area = inflateBox(stage, -TAG_OVERHANG_PX / Math.min(1, zoom))
  const scale = Math.min(Math.max(1, 1 / zoom), area.w / width, area.h / height)
  return clampInto(boxAt(centre(boxes.get(node.id)!), width * scale, height * scale), area)
}

/**
 * Whether a network cut can be drawn as a wall between two groups of nodes. If the cut is one-way, or if some server is
 * in neither group, it is drawn on the affected links instead.
 */
function isPartition(
  { sides, isOneWay }: Pick<WallPicture, 'sides' | 'isOneWay'>,
  nodes: readonly NodePicture[],
): boolean {
  const named = new Set(sides.flat())
  const isOnASide = ({ id, glyph }: NodePicture) => glyph === 'client' || named.has(id)
  const isDrawn = (id: string) => nodes.some((node) => node.id === id)
  return !isOneWay && sides.every((side) => side.some(isDrawn)) && nodes.every(isOnASide)
}

function createPlan(
  cluster: ClusterPicture,
  walls: readonly WallPicture[],
  size: Size,
  options: PlanOptions,
): StagePlan {
  const { nodes } = cluster
  const regions = listRegions(cluster)
  const sizes = Object.fromEntries(DENSITIES.map((each) => [each, nodes.map((node) => cardSize(node, each))]))
  const { isLarge, minTextPx } = options
  const room = { size, sizes, hasRegions: regions.length > 0, isLarge, minTextPx } as unknown as Room
  const arrangement = keepWallsWhole(arrangeForRoom(cluster, walls, room, options), cluster, walls, room)
  const { density, zoom } = fit(arrangement, room)
  const cards = boxesOf(arrangement, room)
  const boxes = new Map(nodes.map(({ id }, i) => [id, cards[i]!]))
  const boxesFor = (ids: readonly string[]) => ids.flatMap((id) => boxes.get(id) ?? [])
  const stage = { x: 0, y: 0, w: size.width / zoom, h: size.height / zoom }
  const wallViews = walls.map((picture) => ({
    picture,
    lines: traceWall(boxesFor(picture.sides[0]), boxesFor(picture.sides[1]), inflateBox(stage, -6)),
  }))
  return {
    density,
    zoom,
    stage,
    boxes,
    walls: wallViews,
    regions: regions.map(([name, ids]) =>
      labelRegion(name, enclose(boxesFor(ids), density === 'tiny' ? 2 : REGION_PADDING_PX), stage),
    ),
    ...createRouter(boxes, wallViews, stage),
  }
}

/** Arranges the nodes for a typical size, unless only the actual size keeps their text legible or their parts shown. */
function arrangeForRoom(
  cluster: ClusterPicture,
  walls: readonly WallPicture[],
  room: Room,
  { isStill, needsParts, minTextPx = 0 }: PlanOptions,
): Arrangement {
  const { size } = room
  const arrangeFor = ({ width, height }: Size, zoom = 1) =>
    chooseArrangement(cluster, walls, {
      ...room,
      size: { width: width / zoom, height: height / zoom },
      isLarge: false,
      minTextPx: 0,
    })
  const hasParts = (each: Arrangement) => fit(each, room).density !== 'tiny'
  const usual = arrangeFor(isStill ? size : TYPICAL_SIZES.find(({ minWidth }) => size.width >= minWidth)!)
  if (!fit(usual, room).isLegible) {
    const zoomed = arrangeFor(size, minTextPx / SMALLEST_TEXT_PX.compact)
    if (hasParts(zoomed) && fit(zoomed, room).isLegible) return zoomed
  }
  return needsParts && !hasParts(usual) && hasParts(arrangeFor(size)) ? arrangeFor(size) : usual
}

function labelRegion(name: string, outline: readonly Point[], stage: Box): RegionView {
  const top = Math.min(...outline.map(({ y }) => y))
  const left = Math.min(...outline.filter(({ y }) => y === top).map(({ x }) => x))
  const { px, height: h } = REGION_LABEL
  return { name, outline, label: clampInto({ x: left, y: top - h, w: textWidth(name, px), h }, stage) }
}

function listRegions({ map }: ClusterPicture): (readonly [string, string[]])[] {
  const placed = (map?.nodes ?? []).filter(({ region }) => region !== null)
  return [...group(placed, ({ region }) => region!)].map(([name, nodes]) => [name, nodes.map(({ id }) => id)])
}

/** Nodes are rearranged for a partition only if no wall would otherwise fit between the partition's two sides. */
function chooseArrangement(cluster: ClusterPicture, walls: readonly WallPicture[], room: Room): Arrangement {
  const problem = describeLayout(cluster, room)
  const usual = cached(arrangements, problem, () => arrangeNodes(problem))
  const partitions = walls.map(({ sides }) => toGroups(cluster, sides))
  const boxes = boxesOf(usual, room)
  if (partitions.every((sides) => hasRoomForWall(sides, boxes))) return usual
  return cached(arrangements, [problem, partitions], () => rearrangeNodes(usual, { ...problem, partitions }))
}

/** A wall that fits at the typical size may not at the actual one. In pieces, it would read as several partitions. */
function keepWallsWhole(
  arrangement: Arrangement,
  cluster: ClusterPicture,
  walls: readonly WallPicture[],
  room: Room,
): Arrangement {
  const partitions = walls.map(({ sides }) => toGroups(cluster, sides))
  const boxes = boxesOf(arrangement, room)
  const pick = (side: readonly number[]) => side.map((node) => boxes[node]!)
  const { area } = fit(arrangement, room)
  if (partitions.every(([a, b]) => traceWall(pick(a), pick(b), area).length === 1)) return arrangement
  return rearrangeNodes(arrangement, { ...describeLayout(cluster, room), partitions, needsWholeWalls: true })
}

function findIndices({ nodes }: ClusterPicture, ids: readonly string[]): number[] {
  return ids.map((id) => nodes.findIndex((node) => node.id === id)).filter((i) => i >= 0)
}

function toGroups(
  cluster: ClusterPicture,
  [a, b]: WallPicture['sides'],
): LayoutProblem['partitions'][number] {
  return [findIndices(cluster, a), findIndices(cluster, b)]
}

function describeLayout(cluster: ClusterPicture, room: Room): LayoutProblem {
  const { nodes, hints, links, map } = cluster
  return {
    room,
    kinds: nodes.map(({ glyph }) => (glyph === 'client' || glyph === 'coordinator' ? glyph : 'server')),
    pairs: (hints?.pairs ?? links.map(({ a, b }) => [a, b]))
      .map((ids) => findIndices(cluster, ids))
      .flatMap(([a, b]) => (a === undefined || b === undefined ? [] : [[a, b] as const])),
    partitions: (hints?.partitions ?? [])
      .filter((sides) => isPartition({ sides, isOneWay: false }, nodes))
      .map((sides) => toGroups(cluster, sides)),
    regions: listRegions(cluster).map(([, ids]) => findIndices(cluster, ids)),
    places: nodes.map(({ id }) => map?.nodes.find((node) => node.id === id)?.place ?? null),
  }
}

function createRouter(
  boxes: ReadonlyMap<string, Box>,
  walls: readonly WallView[],
  stage: Box,
): Pick<StagePlan, 'route' | 'isStraight'> {
  const bends = new Map<string, number>()
  const routes = new Map<string, Route>()
  const bendOf = (from: string, to: string): number => {
    if (from > to) return -bendOf(to, from)
    const key = `${from} ${to}`
    if (!bends.has(key)) {
      const around = walls.filter(({ picture }) =>
        picture.sides.some((side) => side.includes(from) && side.includes(to)),
      )
      const lines = around.flatMap((wall) => wall.lines)
      bends.set(key, findBend(boxes.get(from)!, boxes.get(to)!, [...boxes.values()], lines, stage))
    }
    return bends.get(key)!
  }
  return {
    isStraight: (from, to) => bendOf(from, to) === 0,
    route(from, to, asidePx = 0) {
      const key = `${from} ${to} ${asidePx}`
      if (!routes.has(key))
        routes.set(key, traceRoute(boxes.get(from)!, boxes.get(to)!, bendOf(from, to), asidePx))
      return routes.get(key)!
    },
  }
}
