// Turns the figures and lines of an Excalidraw or draw.io drawing into a diagram: finds the frames, and what each line
// connects.

import type { Result } from '../../kit/util/result.ts'
import { followBranches, type Placed, TOUCH_PX, tailOf } from './branches.ts'
import {
  type Diagram,
  type DiagramEdge,
  type DiagramNode,
  MAX_ARROWS,
  MAX_SHAPES,
  type Shape,
  TOO_LARGE,
} from './diagram.ts'
import { combineFigures, type Figure, isText, type Line, type LineEnd } from './figures.ts'
import { areaOf, centerOf, encloses, findLeast, gapBetween, project, toBounds } from './geometry.ts'
import { mention } from './wording.ts'

/** How far short of a shape an arrow may stop. */
const REACH_PX = 70
const MAX_ARROW_LABEL_LENGTH = 40

interface Targets {
  readonly byId: ReadonlyMap<string | undefined, Figure>
  readonly shapes: readonly Figure[]
  readonly frames: readonly Figure[]
}

interface Joined {
  readonly line: Line
  readonly start: Figure
  readonly end: Figure
}

export function readDrawing(
  elements: readonly Figure[],
  lines: readonly Line[],
  file: Pick<Diagram, 'pages' | 'page' | 'remarks'>,
): Result<Diagram> {
  if (lines.length > MAX_ARROWS) return TOO_LARGE
  const junctions = elements.filter(isJunction)
  const figures = [
    ...combineFigures(
      elements.filter((each) => !isJunction(each)),
      lines,
    ),
    ...junctions,
  ]
  if (figures.filter(({ label }) => label !== '').length > MAX_SHAPES) return TOO_LARGE
  const targets = sortFigures(figures, lines)
  const remarks = [...file.remarks]
  const placed = lines.flatMap((line) => place(line, targets) ?? [])
  const joined = followBranches(placed).flatMap((each) => join(each, remarks) ?? [])
  const linked = new Set(joined.flatMap(({ start, end }) => [start, end]))
  const shapes = targets.shapes.filter((shape) => linked.has(shape) || isNamed(shape))
  const nodes = shapes.map(toNode)
  if (nodes.length + targets.frames.length > MAX_SHAPES) return TOO_LARGE
  const skipped = targets.shapes.length - shapes.length
  if (skipped > 0) remarks.push(`Shapes with neither text nor arrows were left out: ${skipped}.`)
  const loose = new Set(figures.filter(isText))
  const edges = joined.map((each) => toEdge(each, each.line.label || takeLabel(each, loose)))
  const groups = targets.frames.map(({ ids, label, bounds }) => ({
    id: ids[0]!,
    label,
    members: nodes.filter((node) => encloses(bounds, node.bounds!)).map(({ id }) => id),
  }))
  const texts = [...loose].map(({ label, bounds: { x, y } }) => ({ text: label, at: { x, y } }))
  return { ok: true, value: { nodes, edges, groups, texts, ...file, remarks } }
}

const isJunction = ({ shape }: Figure): boolean => shape === 'junction'

function isNamed({ label, icon }: Figure): boolean {
  return label !== '' || icon !== undefined
}

function sortFigures(figures: readonly Figure[], lines: readonly Line[]): Targets {
  const byId = new Map<string | undefined, Figure>(
    figures.flatMap((figure) => figure.ids.map((id) => [id, figure] as const)),
  )
  const attached = new Set(lines.flatMap(({ ends }) => ends.map(({ id }) => byId.get(id))))
  const drawn = figures.filter((figure) => !isText(figure))
  const content = drawn.filter((figure) => !isJunction(figure) && (attached.has(figure) || isNamed(figure)))
  const frames = drawn.filter((frame) => content.some(({ bounds }) => encloses(frame.bounds, bounds)))
  return { byId, frames, shapes: drawn.filter((each) => !frames.includes(each)) }
}

function findEnd(
  { at }: LineEnd,
  opposite: LineEnd,
  other: Figure | undefined,
  targets: Targets,
): Figure | undefined {
  if (at === undefined) return undefined
  const gapTo = (figure: Figure) => (figure === other ? Infinity : gapBetween(figure.bounds, toBounds(at)))
  const origin = other?.bounds ?? toBounds(opposite.at ?? at)
  const entered = targets.frames.filter(
    (frame) => gapTo(frame) < TOUCH_PX && gapBetween(frame.bounds, origin) > 0,
  )
  return (
    findLeast(targets.shapes.filter(isNamed), gapTo, TOUCH_PX) ??
    findLeast(targets.shapes, gapTo, TOUCH_PX) ??
    findLeast(entered, ({ bounds }) => areaOf(bounds)) ??
    findLeast(targets.shapes, gapTo, REACH_PX)
  )
}

/** Editors snap an arrow to a caption, but text is no component. Such an end is loose. */
function detachFromText(end: LineEnd, { byId }: Targets): LineEnd {
  const bound = byId.get(end.id)
  return bound && isText(bound) ? { ...end, id: undefined, at: end.at ?? centerOf(bound.bounds) } : end
}

function place(line: Line, targets: Targets): Placed | null {
  const [first, last] = [detachFromText(line.ends[0], targets), detachFromText(line.ends[1], targets)]
  const [boundStart, boundEnd] = [targets.byId.get(first.id), targets.byId.get(last.id)]
  const isWithin = ({ bounds }: Figure) =>
    line.ends.every(({ at }) => at && gapBetween(bounds, toBounds(at)) === 0)
  // A loose stroke inside one shape is part of that shape's picture.
  if (boundStart === undefined && boundEnd === undefined && targets.shapes.some(isWithin)) return null
  const start = boundStart ?? findEnd(first, last, boundEnd, targets)
  return { line, figures: [start, boundEnd ?? findEnd(last, first, start, targets)] }
}

function join({ line, figures }: Placed, remarks: string[]): Joined | null {
  const [start, end] = figures
  if (start === undefined || end === undefined) {
    const known = start ?? end
    const name = line.label === '' ? 'A line' : `The line ${mention(line)}`
    remarks.push(`${name}${known ? ` at ${mention(known)}` : ''} leads to no shape, so it was left out.`)
    return null
  }
  if (line.ends.some(({ id }, side) => !figures[side]!.ids.some((each) => each === id)))
    remarks.push(`A loose line was read as connecting ${mention(start)} and ${mention(end)}.`)
  return { line, start, end }
}

/** Removes the short text that is written along a line, rather than beyond its end, from `loose`, and returns it. */
function takeLabel({ line: { ends }, start, end }: Joined, loose: Set<Figure>): string {
  const [a, b] = [ends[0].at ?? centerOf(start.bounds), ends[1].at ?? centerOf(end.bounds)]
  const isBeside = ({ bounds }: Figure) =>
    [a, b].every((tip) => gapBetween(toBounds(project(centerOf(bounds), a, b)), toBounds(tip)) > 0)
  const short = [...loose].filter((text) => text.label.length <= MAX_ARROW_LABEL_LENGTH && isBeside(text))
  const text = findLeast(
    short,
    ({ bounds }) => gapBetween(bounds, toBounds(project(centerOf(bounds), a, b))),
    TOUCH_PX,
  )
  return text !== undefined && loose.delete(text) ? text.label : ''
}

function toNode({ ids, label, shape, icon, bounds }: Figure): DiagramNode {
  return {
    id: ids[0]!,
    label,
    shape: shape as Shape,
    bounds,
    ...(icon !== undefined && { icon }),
  }
}

function toEdge({ line, start, end }: Joined, label: string): DiagramEdge {
  const { ends, isDotted } = line
  const [from, to] = tailOf(line) === 0 ? [start, end] : [end, start]
  const heads = ends.filter(({ hasHead }) => hasHead).length as DiagramEdge['heads']
  return { from: from.ids[0]!, to: to.ids[0]!, label, isDotted, heads }
}
