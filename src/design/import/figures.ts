// Combines the elements of a freehand drawing into the shapes that a reader sees: the strokes of an icon, and the text
// that lies on or under a shape.

import type { Bounds, Point } from '../canvas.ts'
import type { Shape } from './diagram.ts'
import {
  areaOf,
  centerOf,
  coveredShare,
  encloses,
  findLeast,
  gapBetween,
  toBounds,
  unionOf,
} from './geometry.ts'

export interface Figure {
  /** The figure's own id, followed by the ids of the elements that were merged into it. */
  readonly ids: string[]
  label: string
  shape: Shape | 'text'
  icon: string | undefined
  bounds: Bounds
  /** The selection groups that the element belongs to, outermost first. */
  readonly groupIds: readonly string[]
}

export interface LineEnd {
  /** The figure or line that this end is attached to. */
  readonly id: string | undefined
  readonly at: Point | undefined
  readonly hasHead: boolean
}

export interface Line {
  readonly id: string
  readonly ends: readonly [LineEnd, LineEnd]
  /** The line's course, as a list of corners. There are several if the file leaves the routing to the editor. */
  readonly paths: readonly (readonly Point[])[]
  readonly label: string
  readonly isDotted: boolean
}

const MAX_ICON_PX = 400
const MAX_BADGE_PX = 28
const MAX_ICON_TEXTS = 3
const CAPTION_GAP_PX = 40
const MAX_CAPTION_LENGTH = 80
const TITLE_BAND_PX = 60

export const isText = ({ shape }: Figure): boolean => shape === 'text'
const isLabeled = ({ label }: Figure): boolean => label !== ''

export function combineFigures(figures: readonly Figure[], lines: readonly Line[]): Figure[] {
  return absorbDecoration(absorbBadges(attachTexts(mergeIcons(figures, lines)), lines), lines)
}

/** A small labeled shape inside a connected box is a badge, and does not make that box a frame. */
function absorbBadges(figures: readonly Figure[], lines: readonly Line[]): Figure[] {
  const ends = new Set(lines.flatMap((line) => line.ends.map(({ id }) => id)))
  const isLinked = ({ ids }: Figure) => ids.some((id) => ends.has(id))
  const boxes = figures.filter(
    (each) => isLabeled(each) && isLinked(each) && each.bounds.height < MAX_ICON_PX / 2,
  )
  return figures.filter((figure) => {
    const isBadge =
      isLabeled(figure) && !isText(figure) && !isLinked(figure) && figure.bounds.height < MAX_BADGE_PX
    const host = isBadge ? boxes.find(({ bounds }) => encloses(bounds, figure.bounds)) : undefined
    if (host !== undefined) absorb(host, figure)
    return host === undefined
  })
}

function absorb(host: Figure, part: Figure): void {
  host.ids.push(...part.ids)
  host.label = [host.label, part.label].filter((label) => label !== '').join('\n')
  host.icon ??= part.icon
}

function hasInnerLine(figures: readonly Figure[], lines: readonly Line[]): boolean {
  const ids = new Set<string | undefined>(figures.flatMap((figure) => figure.ids))
  return lines.some(({ ends: [start, end] }) => start.id !== end.id && ids.has(start.id) && ids.has(end.id))
}

function findHost({ bounds }: Figure, shapes: readonly Figure[]): Figure | undefined {
  const center = toBounds(centerOf(bounds))
  const around = shapes.filter((shape) => gapBetween(shape.bounds, center) === 0)
  return findLeast(around, (shape) => areaOf(shape.bounds))
}

/** People also group whole components just to move them together. */
function isIcon(members: readonly Figure[], all: readonly Figure[], lines: readonly Line[]): boolean {
  const outline = unionOf(members.map(({ bounds }) => bounds))
  const { width, height } = outline
  const shapes = members.filter((member) => !isText(member))
  const labeled = members.filter(isLabeled)
  if (shapes.length === 0 || Math.max(width, height) > MAX_ICON_PX || labeled.length > MAX_ICON_TEXTS)
    return false
  const hosts = new Set(labeled.flatMap((each) => (isText(each) ? (findHost(each, shapes) ?? []) : each)))
  const icons = all.filter(({ icon, bounds }) => icon !== undefined && encloses(outline, bounds))
  return hosts.size <= 1 && icons.length <= 1 && !hasInnerLine(members, lines)
}

function mergeIcons(figures: readonly Figure[], lines: readonly Line[]): Figure[] {
  const left = new Set(figures)
  const groups = new Map<string, Figure[]>()
  for (const figure of figures)
    for (const id of new Set(figure.groupIds)) groups.set(id, [...(groups.get(id) ?? []), figure])
  for (const group of groups.values()) {
    const members = group.filter((member) => left.has(member)).sort((a, b) => a.bounds.y - b.bounds.y)
    if (members.length < 2 || !isIcon(members, figures, lines)) continue
    const host = findLeast(members, (member) => (isText(member) ? Infinity : -areaOf(member.bounds)))!
    host.bounds = unionOf(members.map(({ bounds }) => bounds))
    for (const member of members) if (member !== host && left.delete(member)) absorb(host, member)
  }
  return [...left]
}

function attachTexts(figures: readonly Figure[]): Figure[] {
  const shapes = figures.filter((figure) => !isText(figure))
  const texts = figures.filter(isText).sort((a, b) => a.bounds.y - b.bounds.y)
  const leaves = new Set(
    shapes.filter((shape) => !shapes.some(({ bounds }) => encloses(shape.bounds, bounds))),
  )
  const findBeside = (text: Figure, candidates: readonly Figure[]) =>
    findLeast(
      text.label.length > MAX_CAPTION_LENGTH ? [] : candidates.filter((shape) => !isLabeled(shape)),
      ({ bounds }) => gapBetween(bounds, text.bounds),
      CAPTION_GAP_PX,
    )
  const findBox = (text: Figure) => {
    const host = findHost(text, shapes)
    return host !== undefined && leaves.has(host) ? host : undefined
  }
  const findCaptioned = (text: Figure) => findBeside(text, [...leaves])
  const findFrame = (text: Figure) => {
    const isTitled = (shape: Figure) =>
      Math.abs(text.bounds.y - shape.bounds.y) < TITLE_BAND_PX || shape.bounds.height < MAX_ICON_PX / 2
    return findBeside(text, shapes.filter(isTitled))
  }
  const loose = new Set(texts)
  for (const findOwner of [findBox, findCaptioned, findFrame])
    for (const text of loose) {
      const owner = findOwner(text)
      if (owner !== undefined && loose.delete(text)) absorb(owner, text)
    }
  return [...shapes, ...loose]
}

/** Merges a logo into its box, and a shadow or a stack of copies into the labeled shape in front. */
function absorbDecoration(figures: readonly Figure[], lines: readonly Line[]): Figure[] {
  const labeled = figures.filter((figure) => isLabeled(figure) && !isText(figure))
  const hosts = labeled.filter(({ bounds }) => {
    const inside = figures.filter((other) => encloses(bounds, other.bounds))
    return (
      Math.max(bounds.width, bounds.height) <= MAX_ICON_PX &&
      !inside.some(isLabeled) &&
      !hasInnerLine(inside, lines)
    )
  })
  return figures.filter((figure) => {
    const isFrame = () => labeled.filter(({ bounds }) => encloses(figure.bounds, bounds)).length > 1
    const host = isLabeled(figure)
      ? undefined
      : findLeast(hosts, ({ bounds }) => -coveredShare(figure.bounds, bounds), -0.4)
    if (host === undefined || isFrame()) return true
    absorb(host, figure)
    return false
  })
}
