// Reads the cells of a draw.io page as figures and lines.

import type { XmlElement } from '@rgrove/parse-xml'
import type { Result } from '../../kit/util/result.ts'
import type { Point } from '../canvas.ts'
import { type Diagram, MAX_ELEMENTS, type PageChoice, TOO_MANY_ELEMENTS } from './diagram.ts'
import { readDrawing } from './drawing.ts'
import { childrenOf, readPage } from './drawioPages.ts'
import type { Figure, Line, LineEnd } from './figures.ts'
import { listElbowPaths, toCoordinate } from './geometry.ts'
import { htmlToText, tidyText } from './plainText.ts'

/** Also ends the walk through a damaged file whose parents form a cycle. */
const MAX_DEPTH = 20
const MAX_MARKUP_LENGTH = 20_000
const MAX_PLACEHOLDER_LENGTH = 500

interface Cell {
  readonly id: string
  readonly label: string
  readonly attributes: Readonly<Record<string, string>>
  readonly style: ReadonlyMap<string, string>
  readonly geometry: XmlElement | undefined
}

const SHAPES: readonly (readonly [RegExp, Figure['shape']])[] = [
  [/^(?:text|edgeLabel)$/, 'text'],
  [/^waypoint$/, 'junction'],
  [/cylinder|datastore|flowchart\.database/, 'cylinder'],
  [/direct_data/, 'pipe'],
  [/^(?:umlA|a)ctor$|c4\.person/, 'person'],
  [/^note|callout|curlyBracket|annotation/, 'note'],
  [/ellipse/, 'ellipse'],
  [/rhombus|decision/, 'diamond'],
  [/^(?:|rect\w*|swimlane|process|label)$/, 'box'],
]

export function parseDrawio(text: string, page: PageChoice = 0): Result<Diagram> {
  const read = readPage(text, page)
  if (!read.ok) return read
  if (read.value.cells.length > MAX_ELEMENTS) return TOO_MANY_ELEMENTS
  const cells = new Map(read.value.cells.map(toCell).map((cell) => [cell.id, cell]))
  const figures: Figure[] = []
  const lines: Line[] = []
  for (const cell of cells.values()) {
    const ancestors = listAncestors(cell, cells)
    if ([cell, ...ancestors].some(isHidden)) continue
    if (isEdge(cell)) lines.push(toLine(cell, ancestors, cells))
    else if (cell.attributes.vertex === '1' && !ancestors.some(isEdge))
      figures.push(toFigure(cell, ancestors))
  }
  const visible = figures.filter(({ shape, label }) => shape !== 'text' || label !== '')
  const hasHidden = [...cells.values()].some(isHidden)
  const remarks = hasHidden ? ['Hidden layers and shapes were left out.'] : []
  return readDrawing(visible, lines, { pages: read.value.titles, page: read.value.index, remarks })
}

function isHidden({ attributes }: Cell): boolean {
  return attributes.visible === '0'
}

function isEdge({ attributes }: Cell): boolean {
  return attributes.edge === '1'
}

/** A `UserObject` or `object` holds the id, label and properties of the cell that it wraps. */
function toCell(element: XmlElement, index: number): Cell {
  const cell = childrenOf(element, 'mxCell')[0] ?? element
  const own = element.attributes
  const entries = (cell.attributes.style ?? '').split(';').filter((entry) => entry !== '')
  const style = new Map(
    entries.map((entry) => (entry.includes('=') ? entry : `base=${entry}`).split('=') as [string, string]),
  )
  const markup = (own.label ?? cell.attributes.value ?? '')
    .slice(0, MAX_MARKUP_LENGTH)
    .replace(
      /%(\w+)%/g,
      (all, key: string) => (own.placeholders === '1' && own[key]?.slice(0, MAX_PLACEHOLDER_LENGTH)) || all,
    )
    .slice(0, MAX_MARKUP_LENGTH)
  const isHtml = style.get('html') === '1' || style.get('whiteSpace') === 'wrap'
  return {
    id: own.id ?? `cell ${index}`,
    label: isHtml ? htmlToText(markup) : tidyText(markup),
    attributes: cell.attributes,
    style,
    geometry: childrenOf(cell, 'mxGeometry')[0],
  }
}

/** Outermost first. */
function listAncestors(cell: Cell, cells: ReadonlyMap<string | undefined, Cell>): Cell[] {
  const ancestors: Cell[] = []
  for (
    let at = cells.get(cell.attributes.parent);
    at && ancestors.length < MAX_DEPTH;
    at = cells.get(at.attributes.parent)
  )
    ancestors.unshift(at)
  return ancestors
}

/** Coordinates are relative to the parent cell. */
function locate(element: XmlElement | undefined, ancestors: readonly Cell[]): Point {
  const chain = [element, ...ancestors.map(({ geometry }) => geometry)]
  const sum = (axis: string) => chain.reduce((total, each) => total + toCoordinate(each?.attributes[axis]), 0)
  return { x: sum('x'), y: sum('y') }
}

function toFigure(cell: Cell, ancestors: readonly Cell[]): Figure {
  const { id, label, style, geometry } = cell
  const sizeOf = (key: string) => Math.abs(toCoordinate(geometry?.attributes[key]))
  return {
    ids: [id],
    label,
    shape: shapeOf(style),
    icon: iconOf(style),
    bounds: rotate(
      { ...locate(geometry, ancestors), width: sizeOf('width'), height: sizeOf('height') },
      style.get('rotation'),
    ),
    groupIds: [...ancestors, cell].filter(isSelectionGroup).map((each) => each.id),
  }
}

function shapeOf(style: Cell['style']): Figure['shape'] {
  const name = style.get('shape') ?? style.get('base') ?? ''
  const shape = SHAPES.find(([names]) => names.test(name))?.[1] ?? 'other'
  // Text with a border looks like any other box.
  if (shape === 'text' && (style.get('strokeColor') ?? 'none') !== 'none') return 'box'
  const isSideways =
    /north|south/.test(style.get('direction') ?? '') || /^-?90$/.test(style.get('rotation') ?? '')
  return shape === 'cylinder' && isSideways ? 'pipe' : shape
}

/** A quarter turn about the center swaps the sides. */
function rotate(bounds: Figure['bounds'], degrees = '0'): Figure['bounds'] {
  if (Math.abs(Number(degrees)) % 180 !== 90) return bounds
  const { x, y, width, height } = bounds
  return { x: x + (width - height) / 2, y: y + (height - width) / 2, width: height, height: width }
}

/** Google Cloud's product cards are unlabeled boxes around an icon. */
function isSelectionGroup({ attributes, label }: Cell): boolean {
  return attributes.vertex === '1' && label === ''
}

/** Reads "route 53" from `mxgraph.aws4.route_53`, and "Cache Redis" from `img/lib/azure2/databases/Cache_Redis.svg`. */
function iconOf(style: Cell['style']): string | undefined {
  const stencil = /^mxgraph\.(?!basic|flowchart|arrows|aws4\.group).*/.exec(style.get('shape') ?? '')?.[0]
  const image = /^(?!data:)(.*)\.(?:svg|png)$/.exec(style.get('image') ?? '')?.[1]
  const path = style.get('resIcon') ?? style.get('prIcon') ?? image ?? stencil ?? ''
  const name = path.split(/[./]/).at(-1)!
  return tidyText(name.replace(/_|\d{2,3}x\d{2,3}/g, ' ')) || undefined
}

/** The point at which an edge leaves or enters its shape. By default it aims at the center. */
function findPort(
  { attributes, style }: Cell,
  port: 'exit' | 'entry',
  cells: ReadonlyMap<string | undefined, Cell>,
): Point | undefined {
  const shape = cells.get(port === 'exit' ? attributes.source : attributes.target)
  if (shape === undefined || isEdge(shape)) return undefined
  const { x, y, width, height } = toFigure(shape, listAncestors(shape, cells)).bounds
  const shareOf = (axis: string) => toCoordinate(style.get(port + axis) ?? 0.5)
  return { x: x + shareOf('X') * width, y: y + shareOf('Y') * height }
}

function toLine(cell: Cell, ancestors: readonly Cell[], cells: ReadonlyMap<string | undefined, Cell>): Line {
  const { attributes, style, geometry } = cell
  const toEnd = (end: 'source' | 'target', head: string): LineEnd => {
    const point = childrenOf(geometry, 'mxPoint').find((each) => each.attributes.as === `${end}Point`)
    const attached = cells.get(attributes[end])
    // An attached end keeps a stale point from before it was attached.
    return {
      id: attached?.id,
      at: attached === undefined ? point && locate(point, ancestors) : undefined,
      hasHead: head !== 'none',
    }
  }
  const labels = [cell, ...[...cells.values()].filter((each) => each.attributes.parent === cell.id)]
  const ends = [
    toEnd('source', style.get('startArrow') ?? 'none'),
    toEnd('target', style.get('endArrow') ?? 'classic'),
  ] as const
  const waypoints = childrenOf(childrenOf(geometry, 'Array')[0], 'mxPoint').map((each) =>
    locate(each, ancestors),
  )
  const start = ends[0].at ?? findPort(cell, 'exit', cells)
  const end = ends[1].at ?? findPort(cell, 'entry', cells)
  const corners = [start ?? [], waypoints, end ?? []].flat()
  return {
    id: cell.id,
    ends,
    paths: /orthogonal|elbow|segment/.test(style.get('edgeStyle') ?? '')
      ? listElbowPaths(corners)
      : [corners],
    label: tidyText(labels.map(({ label }) => label).join('\n')),
    isDotted: style.get('dashed') === '1',
  }
}
