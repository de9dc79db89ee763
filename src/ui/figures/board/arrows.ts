// Routes all arrows of a board: spreads those that share a side of a box, and places their labels.

import type { Flow } from '../../../design/design.ts'
import { type Polyline, spotAt } from '../flow/polyline.ts'
import { type Box, boxAt, enclose, overlap, type Point } from '../shared/geometry.ts'
import { createLabelSpace, type LabelSpace, pickCheapest } from '../shared/labelPlacement.ts'
import type { Link } from './items.ts'
import { avoids, findPath, type Path, type Port, type Target, tracePath } from './paths.ts'
import { LINE_PX, measureLines, stackWords } from './text.ts'

type Label = Box & { readonly lines: readonly string[] }

export interface Arrow extends Link {
  readonly key: string
  readonly path: Path
  readonly way: Polyline
  readonly middle: Point
  /** Null without policies, or if cards leave them no room. */
  readonly label: Label | null
  /** The cards and notes of the board, which are drawn over arrows. */
  readonly covers: readonly Box[]
}

const PORT_PITCH_PX = 14
const BADGE_PX = 18
const LINE_COST = 40
/** How far a label is from its arrow. Any further, and it would seem to belong to another. */
const LABEL_DISTANCES_PX = [12, 34, 52]
/** Enough to clear the cards at both ends of a short arrow. */
const NOTE_DISTANCES_PX = [...LABEL_DISTANCES_PX, 72, 96]

/** During a drag, pass the arrows from before it as `settled`: only those whose ends have moved are routed again. */
export function routeArrows(
  links: readonly Link[],
  targets: readonly Target[],
  notes: readonly Box[],
  settled: readonly Arrow[] = [],
): Arrow[] {
  const byName = new Map(targets.map((target) => [target.name, target]))
  const boxes = [...targets, ...notes]
  const drawn = links.filter(({ from, to }) => from !== to && byName.has(from) && byName.has(to))
  const kept = drawn.map(({ from, to }) =>
    settled.find(({ path }) => path.start.target === byName.get(from) && path.end.target === byName.get(to)),
  )
  const paths = drawn.map(
    ({ from, to }, i) => kept[i]?.path ?? findPath(byName.get(from)!, byName.get(to)!, boxes),
  )
  const arrows = drawn.map((link, i): Arrow => {
    if (kept[i]) return kept[i]
    const spread = {
      ...paths[i]!,
      start: spreadPort(paths[i]!.start, paths),
      end: spreadPort(paths[i]!.end, paths),
    }
    const others = boxes.filter((box) => box !== spread.start.target && box !== spread.end.target)
    const path = avoids(tracePath(spread), others) ? spread : paths[i]!
    const way = tracePath(path)
    return {
      ...link,
      key: `call ${link.from} ${link.to}`,
      path,
      way,
      middle: spotAt(way, 0.45).at,
      label: null,
      covers: boxes,
    }
  })
  return placeLabels(arrows, boxes)
}

/** Ports on one side are ordered by where their arrows lead, so that the arrows do not cross. */
function spreadPort(port: Port, paths: readonly Path[]): Port {
  const { target, side, at } = port
  const [axis, size] = side.x === 0 ? (['x', 'w'] as const) : (['y', 'h'] as const)
  const sharing = paths
    .flatMap(({ start, end, via }) => [
      { own: start, next: via[1] ?? end.at },
      { own: end, next: via.at(-2) ?? start.at },
    ])
    .filter(({ own }) => own.target === target && own.side === side)
    .sort((a, b) => a.next[axis] - b.next[axis])
  // A straight arrow keeps the middle, so that it stays straight.
  const level = sharing.flatMap(({ next }, i) => (Math.abs(next[axis] - at[axis]) < 1 ? i : []))
  const middle = level.length === 1 ? level[0]! : (sharing.length - 1) / 2
  const reach = Math.max(middle, sharing.length - 1 - middle)
  const pitchPx = Math.min(PORT_PITCH_PX, target[size] / (2 * reach + 1.5))
  const offsetPx = (sharing.findIndex(({ own }) => own === port) - middle) * pitchPx
  return { ...port, at: { ...at, [axis]: at[axis] + offsetPx } }
}

function placeLabels(arrows: Arrow[], boxes: readonly Box[]): Arrow[] {
  const isDone = ({ label, policies }: Arrow) => label !== null || policies.length === 0
  if (arrows.every(isDone)) return arrows
  const space = createLabelSpace(enclose(boxes, 200))
  space.boxes.push(...boxes, ...arrows.flatMap(({ label }) => label ?? []))
  for (const { way, middle } of arrows) {
    space.boxes.push(boxAt(middle, BADGE_PX, BADGE_PX))
    for (const share of [0, 1 / 3, 2 / 3])
      space.lines.push({
        line: { from: spotAt(way, share).at, to: spotAt(way, share + 1 / 3).at },
        cost: LINE_COST,
      })
  }
  return arrows.map((arrow) => {
    if (isDone(arrow)) return arrow
    const { policies } = arrow
    const forms = [policies, stackWords(policies), [policies.join(', ')]]
    const label = chooseLabel(space, listLabels(arrow.way, forms, LABEL_DISTANCES_PX), boxes)
    if (label !== null) space.boxes.push(label)
    return { ...arrow, label }
  })
}

/** Places text that comes and goes during a run, such as a fault, clear of the cards and of the arrow's own label. */
export function placeNote({ way, label, covers }: Arrow, lines: readonly string[]): Label {
  const space = createLabelSpace(enclose(covers, 200))
  space.boxes.push(...covers, ...(label ? [label] : []))
  const labels = listLabels(way, [lines, stackWords(lines)], NOTE_DISTANCES_PX)
  return chooseLabel(space, labels, covers) ?? labels[0]!
}

function chooseLabel(space: LabelSpace, labels: readonly Label[], covers: readonly Box[]): Label | null {
  const visible = labels.filter((label) => covers.every((box) => overlap(label, box) === 0))
  return (
    pickCheapest(
      space,
      visible.map((box) => ({ box, is: box })),
    )?.is ?? null
  )
}

function listLabels(
  way: Polyline,
  forms: readonly Label['lines'][],
  distancesPx: readonly number[],
): Label[] {
  return distancesPx.flatMap((awayPx) =>
    forms.flatMap((lines) => listLabelBoxes(way, lines, awayPx).map((box) => ({ ...box, lines }))),
  )
}

function listLabelBoxes(way: Polyline, lines: readonly string[], awayPx: number): Box[] {
  const [w, h] = [measureLines(lines), lines.length * LINE_PX - 2]
  return [0.5, 0.3, 0.7].flatMap((share) => {
    const { x, y } = spotAt(way, share).at
    const [dx, dy] = [w / 2 + awayPx, h / 2 + awayPx]
    return [
      { x, y: y - dy },
      { x, y: y + dy },
      { x: x + dx, y },
      { x: x - dx, y },
    ].map((at) => boxAt(at, w, h))
  })
}

export function measureBounds(items: readonly Box[], arrows: readonly Arrow[], marginPx: number): Box {
  const corners = arrows.flatMap(({ path }) => path.via.map((at) => boxAt(at, 0, 0)))
  return enclose([...items, ...corners, ...arrows.flatMap(({ label }) => label ?? [])], marginPx)
}

/** The numbers of the flow's hops over this link, such as "2" or "2, 5". Empty if the flow does not use it. */
export function numberHops({ hops }: Flow, { from, to }: Link): string {
  return hops.flatMap((hop, i) => (hop.from === from && hop.to === to ? i + 1 : [])).join(', ')
}

export function isOnFlow({ from, hops }: Flow, name: string): boolean {
  return from === name || hops.some((hop) => hop.to === name)
}
