// What stays fixed while a lesson plays: the scale, the positions of the nodes and the links between them.

import type { ClusterPicture, LayoutHints } from '../../../../kit/pictures/picture.ts'
import type { Point, Size } from '../../shared/geometry.ts'
import { type FigureSizes, SIZES } from '../../shared/sizes.ts'
import { textWidth } from '../../shared/textWidth.ts'
import { CLIENT_SHARE, NARROW_PX, type StageForm } from '../layout.ts'
import type { StagePlan } from '../stage.ts'
import { crossings, findWalls, type StandingWall } from '../walls.ts'
import { arrangeNodes, fitToArea, type LayoutProblem } from './arrange.ts'

export type QuietPlan = Omit<StagePlan, 'labelOf'>

const DESKTOP = { width: 1200, height: 540 }
const PHONE = { width: 366, height: 520 }
const MAX_CACHED = 12
/** A manager that only sends background traffic is drawn at this fraction of the size. */
const BYSTANDER_SHARE = 0.5

// Both are keyed by content, because every frame arrives from the worker as a new object.
const plans = new Map<string, QuietPlan>()
const arrangements = new Map<string, readonly Point[]>()

function cached<T>(cache: Map<string, T>, content: unknown, create: () => T): T {
  const key = JSON.stringify(content)
  const value = cache.get(key) ?? create()
  if (cache.size > MAX_CACHED) cache.clear()
  cache.set(key, value)
  return value
}

export function quietPlan(cluster: ClusterPicture, size: Size, sizes: FigureSizes): QuietPlan {
  const names = cluster.nodes.map(({ id, label }) => [id, label])
  const planFor = (hints: LayoutHints) =>
    cached(plans, [names, hints, size, sizes.small], () =>
      createPlan(cluster, hints, formOf(names.length, size, sizes)),
    )
  const fixed = cluster.hints?.isFixed ? planFor(hintsOf({ ...cluster, walls: [] })) : null
  const isClear = fixed?.wallsOf(cluster).every((wall) => !dividesSide(wall, fixed.places))
  return fixed && isClear ? fixed : planFor(hintsOf(cluster))
}

/** The wall stands between nodes that can still talk. A ring around one node does not count: arrows go around it. */
function dividesSide(wall: StandingWall, places: QuietPlan['places']): boolean {
  if (!('border' in wall)) return false
  const { sides } = wall.picture
  if (wall.border.length === 1 && sides.some((side) => side.length === 1)) return false
  return sides
    .map((side) => side.flatMap((id) => places.get(id)?.at ?? []))
    .some((points) => points.some((from) => points.some((to) => crossings({ from, to }, wall).length > 0)))
}

/** Nodes are arranged for a typical size and then stretched, so they keep their order when a panel opens. */
function typicalSize(size: Size, nodes: number): Size {
  const { width, height } = size
  const isStrip = width >= 420 && width > height * 1.7
  if (width >= NARROW_PX && height > 250) return DESKTOP
  if (isStrip) return nodes <= 6 ? DESKTOP : size
  return width < 280 || height < 220 ? size : PHONE
}

/** A partition that the story did not plan comes first, so the nodes move to its two sides. One cut link needs no room. */
function hintsOf({ hints, walls, links }: ClusterPicture): LayoutHints {
  const planned = hints?.partitions ?? []
  const unplanned = walls
    .map(({ sides }) => sides)
    .filter((sides) => !planned.some((other) => other.join('|') === sides.join('|')))
  return {
    pairs: hints?.pairs ?? links.map(({ a, b }) => [a, b]),
    partitions: [...unplanned, ...planned].filter((sides) => sides.flat().length > 2),
  }
}

function formOf(nodes: number, size: Size, base: FigureSizes): StageForm {
  const cell = Math.sqrt((size.width * size.height) / Math.max(nodes, 5))
  const radius = Math.round(Math.min(64, 8 + cell * 0.12, cell * 0.17, size.height * 0.105))
  // Presenting and large text get their full sizes, as far as there is room.
  const room = base.small > SIZES.small ? cell : 0
  const small = Math.round(Math.max(Math.min(15, 9.3 + radius * 0.11), Math.min(base.small, room / 13.5)))
  const name = Math.round(Math.max(Math.min(20, 8.4 + radius * 0.2), Math.min(base.name, room / 9)))
  const sizes = { ...base, small, medium: small, name }
  return { size, sizes, radius, isNarrow: size.width < NARROW_PX, isCrowded: cell < 66 }
}

/** The space between a node and its label or arrows. */
export function clearance({ radius }: StageForm): number {
  return radius < 23 ? 3 : radius < 36 ? 8 : 12
}

function roomFor(
  names: readonly string[],
  form: StageForm,
): Pick<LayoutProblem, 'area' | 'footprint' | 'arrow'> {
  const { size, sizes, radius, isCrowded, isNarrow } = form
  const rim = radius + clearance(form)
  const nameWidth = names.reduce((sum, name) => sum + textWidth(name, sizes.name), 0) / names.length
  const labelHeight = sizes.name * 1.2 + (isCrowded ? 0 : sizes.medium * 1.35)
  const x = Math.max(rim + 4, size.width * (isNarrow ? 0.13 : 0.09), nameWidth / 2 + 2)
  const y = rim + labelHeight + Math.max(2, (size.height - 300) * 0.08)
  return {
    area: { x, y, w: Math.max(1, size.width - 2 * x), h: Math.max(1, size.height - 2 * y) },
    footprint: { w: Math.max(2 * rim + 14, nameWidth + 8), h: 2 * rim + labelHeight },
    arrow: { w: sizes.small * 11, h: sizes.small * (isNarrow ? 6 : 9) },
  }
}

function countCoordinators(servers: ClusterPicture['nodes']): number {
  const count = servers.findIndex(({ glyph }) => glyph !== 'coordinator')
  return servers[count]?.glyph === 'participant' ? count : 0
}

function placeNodes(all: ClusterPicture['nodes'], hints: LayoutHints, form: StageForm): QuietPlan['places'] {
  const servers = all.filter(({ glyph }) => glyph !== 'client')
  const nodes = [...new Set([...servers, ...all])]
  const names = nodes.map(({ id, label }) => label ?? id)
  const indexOf = (id: string) => nodes.findIndex((node) => node.id === id)
  const problemFor = (scale: StageForm): LayoutProblem => ({
    ...roomFor(names, scale),
    radius: scale.radius,
    servers: servers.length,
    coordinators: countCoordinators(servers),
    clients: nodes.length - servers.length,
    pairs: hints.pairs.map(([a, b]) => [indexOf(a), indexOf(b)]),
    partitions: hints.partitions.map((sides) => sides.map((side) => side.map(indexOf))),
  })
  const typical = problemFor(formOf(nodes.length, typicalSize(form.size, nodes.length), SIZES))
  const points = fitToArea(
    cached(arrangements, typical, () => arrangeNodes(typical)),
    problemFor(form),
  )
  return new Map(
    nodes.map(({ id, glyph }, i) => {
      const isClient = glyph === 'client'
      const isBystander = glyph === 'coordinator' && !hints.pairs.some((pair) => pair.includes(id))
      const share = isClient ? CLIENT_SHARE : isBystander ? BYSTANDER_SHARE : 1
      return [id, { id, at: points[i]!, isClient, radius: form.radius * share }]
    }),
  )
}

function createPlan({ nodes }: ClusterPicture, hints: LayoutHints, form: StageForm): QuietPlan {
  const places = placeNodes(nodes, hints, form)
  const talking = new Set(hints.pairs.flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]))
  const walls = new Map<string, ReturnType<typeof findWalls>>()
  return {
    form,
    places,
    taken: [],
    linksOf: ({ links }) => links.filter(({ a, b }) => talking.has(`${a} ${b}`)),
    wallsOf: (cluster) => cached(walls, cluster.walls, () => findWalls(cluster, places, form.size, true)),
  }
}
