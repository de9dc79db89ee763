// Reads an Excalidraw file, or elements copied from Excalidraw.

import * as v from 'valibot'
import type { Result } from '../../kit/util/result.ts'
import type { Point } from '../canvas.ts'
import { EXCALIDRAW_TYPE } from './detect.ts'
import { type Diagram, MAX_ELEMENTS, TOO_MANY_ELEMENTS } from './diagram.ts'
import { readDrawing } from './drawing.ts'
import type { Figure, Line } from './figures.ts'
import { gapBetween, toBounds, toCoordinate, unionOf } from './geometry.ts'
import { tidyText } from './plainText.ts'

const MAX_GROUP_DEPTH = 20
const CLOSED_PX = 10

const coordinate = v.pipe(
  v.number(),
  v.transform((value) => toCoordinate(value)),
)
const optionalText = v.nullish(v.string())
const binding = v.nullish(v.object({ elementId: v.optional(v.string()) }))
const ELEMENT = v.object({
  id: optionalText,
  type: v.string(),
  x: v.nullish(coordinate, 0),
  y: v.nullish(coordinate, 0),
  width: v.nullish(coordinate, 0),
  height: v.nullish(coordinate, 0),
  isDeleted: v.nullish(v.boolean()),
  groupIds: v.nullish(v.array(v.string()), []),
  strokeStyle: optionalText,
  text: optionalText,
  originalText: optionalText,
  name: optionalText,
  label: v.fallback(v.nullish(v.object({ text: v.string() })), null),
  containerId: optionalText,
  points: v.nullish(v.array(v.tuple([coordinate, coordinate])), []),
  startBinding: binding,
  endBinding: binding,
  startArrowhead: optionalText,
  endArrowhead: optionalText,
})
const FILE = v.object({ elements: v.array(ELEMENT) })

type Element = v.InferOutput<typeof ELEMENT>

const SHAPES = new Map<string, Figure['shape']>([
  ['rectangle', 'box'],
  ['ellipse', 'ellipse'],
  ['diamond', 'diamond'],
  ['text', 'text'],
])

export function parseExcalidraw(text: string): Result<Diagram> {
  const read = readElements(text)
  if (!read.ok) return read
  const live = read.value.filter(({ isDeleted }) => !isDeleted)
  if (live.length > MAX_ELEMENTS) return TOO_MANY_ELEMENTS
  const elements = new Map(live.map((element, i) => [element.id ?? `element ${i}`, element]))
  const isBound = ({ type, containerId }: Element) => type === 'text' && elements.has(containerId ?? '')
  const labels = live.filter(isBound)
  const figures: Figure[] = []
  const lines: Line[] = []
  for (const [id, element] of elements) {
    const label = tidyText(
      [element, ...labels.filter(({ containerId }) => containerId === id)].map(textOf).join('\n'),
    )
    if (isBound(element) || (element.type === 'text' && label === '')) continue
    if (isConnector(element)) lines.push(toLine(element, id, label))
    else figures.push(toFigure(element, id, label))
  }
  return readDrawing(figures, lines, { pages: [], page: 0, remarks: [] })
}

/** Chats and Markdown notes put the JSON in a code fence. */
function unfence(text: string): string {
  return text.split(/^[`~]{3}\w*/m).find((part) => EXCALIDRAW_TYPE.test(part)) ?? text
}

function readElements(text: string): Result<readonly Element[]> {
  let json: unknown
  try {
    json = JSON.parse(unfence(text).trim())
  } catch {
    return { ok: false, error: 'This Excalidraw file is damaged: it is not valid JSON' }
  }
  const parsed = v.safeParse(FILE, json, { abortEarly: true })
  if (parsed.success) return { ok: true, value: parsed.output.elements }
  const field = v.getDotPath(parsed.issues[0]) ?? 'elements'
  return { ok: false, error: `This Excalidraw file is damaged: “${field}” is missing or invalid` }
}

/** `text` includes the line breaks of word wrapping, and `originalText` does not. */
function textOf({ originalText, text, name, label }: Element): string {
  return originalText || text || name || label?.text || ''
}

function pointsOf({ x, y, width, height, points }: Element): Point[] {
  if (points.length > 0) return points.map(([dx, dy]) => ({ x: x + dx, y: y + dy }))
  return [
    { x, y },
    { x: x + width, y: y + height },
  ]
}

/** A plain line that is grouped or closed is part of an icon. */
function isConnector(element: Element): boolean {
  if (element.type !== 'line') return element.type === 'arrow'
  const points = pointsOf(element)
  return (
    element.groupIds.length === 0 && gapBetween(toBounds(points[0]!), toBounds(points.at(-1)!)) > CLOSED_PX
  )
}

function toLine(element: Element, id: string, label: string): Line {
  const {
    type,
    startBinding,
    endBinding,
    startArrowhead,
    endArrowhead = type === 'arrow',
    strokeStyle,
  } = element
  const points = pointsOf(element)
  return {
    id,
    paths: [points],
    ends: [
      { id: startBinding?.elementId, at: points[0], hasHead: Boolean(startArrowhead) },
      { id: endBinding?.elementId, at: points.at(-1), hasHead: Boolean(endArrowhead) },
    ],
    label,
    isDotted: strokeStyle === 'dashed' || strokeStyle === 'dotted',
  }
}

function toFigure(element: Element, id: string, label: string): Figure {
  return {
    ids: [id],
    label,
    shape: SHAPES.get(element.type) ?? 'other',
    icon: undefined,
    bounds: unionOf(pointsOf(element).map(toBounds)),
    groupIds: element.groupIds.slice(0, MAX_GROUP_DEPTH).reverse(),
  }
}
