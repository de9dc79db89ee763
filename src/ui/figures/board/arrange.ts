// Converts between a stored canvas, in which any position may be missing, and an arrangement, in which every item has
// a box and no cards overlap.

import type { Board, Canvas, Group } from '../../../design/canvas.ts'
import { findComponent, regionsOf } from '../../../design/design.ts'
import { type Box, centre, enclose, type Point, type Size } from '../shared/geometry.ts'
import { findParent, layOutCards } from './autoLayout.ts'
import {
  type Arrangement,
  type Card,
  describePlacement,
  type Frame,
  hasLargeCards,
  type Link,
  listItems,
  listLinks,
  measureCard,
  measureNote,
  type NoteBox,
} from './items.ts'
import { centerOn, containsPoint, findFreeSpot, frameAround, isFree, shiftBox } from './space.ts'

/** Below this width, the automatic layout runs from top to bottom. */
export const NARROW_PX = 520
/** A small board is enlarged up to this factor to fill its space. */
export const MAX_FIT_ZOOM = 1.5
export const NEW_FRAME: Box = { x: 0, y: 0, w: 260, h: 160 }
const SCALES = [1, 1.25, 1.5, 2, 3, 5]

export function arrange(board: Board, isNarrow = false): Arrangement {
  const { design, canvas } = board
  const groups = listGroups(board)
  const measured = design.components.map((component) => measureCard(component, groups, hasLargeCards(design)))
  const positions = new Map(Object.entries(canvas.positions))
  const pin = (factor: number) =>
    measured.flatMap((card) => {
      const at = positions.get(card.name)
      return at ? centerOn(card, { x: at.x * factor, y: at.y * factor }) : []
    })
  // An imported diagram may have had smaller boxes than these cards. Scaling it up preserves its shape.
  const scale = SCALES.find((factor) => !isCrowded(pin(factor))) ?? 1
  const cards = placeCards(measured, pin(scale), listLinks(design), groups, isNarrow)
  const boxes = placeFrames(groups, cards, scale)
  const drawn = groups.map(({ label, kind }, i) => ({ label, kind, members: listMembers(boxes[i]!, cards) }))
  const frames = drawn.map(
    (group, i): Frame => ({
      type: 'frame',
      key: `frame ${i}`,
      ...group,
      ...boxes[i]!,
      ...describePlacement(design, drawn, group),
    }),
  )
  return { cards, frames, notes: placeNotes(canvas, [...cards, ...frames], scale) }
}

/** True if the board can be drawn larger in `room` when its automatic layout runs from top to bottom. */
export function fitsBetterNarrow(board: Board, room: Size): boolean {
  const measureZoom = (isNarrow: boolean) => {
    const { w, h } = enclose(listItems(arrange(board, isNarrow)), 0)
    return Math.min(1, room.width / w, room.height / h)
  }
  return measureZoom(true) > measureZoom(false)
}

/** Stores every position. A frame's members are the cards whose centers it covers. */
export function toCanvas({ cards, notes, frames }: Arrangement): Canvas {
  const round = ({ x, y }: Point) => ({ x: Math.round(x) || 0, y: Math.round(y) || 0 })
  return {
    positions: Object.fromEntries(cards.map((card) => [card.name, round(centre(card))])),
    notes: notes.map((note) => ({ text: note.text, at: round(note) })),
    groups: frames.map((frame) => ({
      label: frame.label,
      kind: frame.kind,
      members: listMembers(frame, cards),
      bounds: { ...round(frame), width: Math.round(frame.w), height: Math.round(frame.h) },
    })),
  }
}

/** Lays out everything afresh. Groups keep their members. */
export function tidy({ design, canvas }: Board, isNarrow = false): Canvas {
  const notes = canvas.notes.map(({ text }) => ({ text }))
  const groups = canvas.groups.map(({ bounds: _, ...group }) => group)
  return toCanvas(arrange({ design, canvas: { positions: {}, notes, groups } }, isNarrow))
}

function listMembers(frame: Box, cards: readonly Card[]): string[] {
  return cards.filter((card) => containsPoint(frame, centre(card))).map(({ name }) => name)
}

/** Until something is drawn or moved, each region of the design gets a frame. */
function listGroups({ design, canvas }: Board): Group[] {
  if (canvas.groups.length > 0 || Object.keys(canvas.positions).length > 0)
    return canvas.groups.map((group) => ({
      ...group,
      members: [...new Set(group.members)].filter((name) => findComponent(design, name)),
    }))
  return regionsOf(design).flatMap((label): Group | [] => {
    const own = design.components.filter(
      ({ placement }) => placement.length === 1 && placement[0]!.region === label,
    )
    return own.length > 0 ? { label, kind: 'region', members: own.map(({ name }) => name) } : []
  })
}

/** A renamed card may grow into its two neighbors, which must not rescale the board. */
function isCrowded(cards: readonly Card[]): boolean {
  return cards.filter((card, i) => !isFree(card, cards.slice(0, i))).length > Math.max(2, cards.length / 5)
}

/** The last layout in each direction: wide, then narrow. */
const lastLayouts = [0, 1].map(() => ({ key: '', centers: [] as Point[] }))

/** Most edits change no size and no connection, so the last layout is usually still valid. */
function layOutCached(...input: Parameters<typeof layOutCards>): Card[] {
  const [cards, links, groups, isNarrow] = input
  const key = JSON.stringify([cards.map(({ name, w, h }) => [name, w, h]), links, groups])
  const last = lastLayouts[Number(isNarrow)]!
  if (key !== last.key) Object.assign(last, { key, centers: layOutCards(...input).map(centre) })
  return cards.map((card, i) => centerOn(card, last.centers[i]!))
}

function placeCards(
  cards: readonly Card[],
  pinned: readonly Card[],
  links: readonly Link[],
  groups: readonly Group[],
  isNarrow: boolean,
): Card[] {
  if (pinned.length === 0) return cards.length === 0 ? [] : layOutCached(cards, links, groups, isNarrow)
  const placed = [...pinned]
  pinned.forEach((card, i) => {
    if (!isFree(card, placed.slice(0, i)))
      placed[i] = findFreeSpot(
        card,
        placed.filter((other) => other !== card),
      )
  })
  const find = (among: readonly Card[], name: string) => among.find((card) => card.name === name)
  const automatic = pinned.length < cards.length ? layOutCached(cards, links, groups, isNarrow) : []
  for (const card of automatic.filter(({ name }) => !find(pinned, name))) {
    // The card keeps the offset from a neighbor that it has in the automatic layout.
    const neighbors = links.flatMap(({ from, to }) =>
      to === card.name ? from : from === card.name ? to : [],
    )
    const anchor = placed.find(({ name }) => neighbors.includes(name)) ?? placed[0]!
    const { x, y } = find(automatic, anchor.name)!
    placed.push(findFreeSpot(shiftBox(card, { x: anchor.x - x, y: anchor.y - y }), placed, 32))
  }
  return cards.map(({ name }) => find(placed, name)!)
}

function placeFrames(groups: readonly Group[], cards: readonly Card[], scale: number): Box[] {
  const parents = groups.map((_, i) => findParent(groups, i))
  const place = (index: number): Box | null => {
    const { members, bounds } = groups[index]!
    const own = cards.filter(({ name }) => members.includes(name))
    if (bounds === undefined) {
      const nested = parents.flatMap((parent, i) => (parent === index && place(i)) || [])
      return own.length > 0 ? frameAround([...own, ...nested]) : null
    }
    const box = {
      x: bounds.x * scale,
      y: bounds.y * scale,
      w: bounds.width * scale,
      h: bounds.height * scale,
    }
    const outside = own.filter((card) => !containsPoint(box, centre(card)))
    return outside.length > 0 ? enclose([box, frameAround(outside)], 0) : box
  }
  const boxes = groups.map((_, i) => place(i))
  const taken = [...cards, ...boxes.flatMap((box) => box ?? [])]
  const area = enclose(taken, 0)
  return boxes.map((box) => box ?? claimSpot(NEW_FRAME, area, taken))
}

function placeNotes({ notes }: Canvas, others: readonly Box[], scale: number): NoteBox[] {
  const boxes = notes.map(({ text, at = { x: 0, y: 0 } }, i) => ({
    ...measureNote(text, i),
    x: at.x * scale,
    y: at.y * scale,
  }))
  const taken = [...others, ...boxes.filter((_, i) => notes[i]!.at)]
  const area = enclose(others, 0)
  return boxes.map((box, i) => (notes[i]!.at ? box : claimSpot(box, area, taken)))
}

/** Places a box in a free corner of `area`, or else in rows below it, and adds it to `taken`. */
function claimSpot<T extends Box>(box: T, area: Box, taken: Box[]): T {
  const [right, bottom] = [area.x + Math.max(0, area.w - box.w), area.y + area.h]
  const corners = [bottom - box.h, area.y].flatMap((y) => [area.x, right].map((x) => ({ ...box, x, y })))
  let spot = corners.find((corner) => isFree(corner, taken, 32))
  for (let y = bottom + 24; spot === undefined; y += box.h + 16)
    spot = [0, 0.25, 0.5, 0.75, 1]
      .map((share) => ({ ...box, x: Math.round(area.x + share * (right - area.x)), y }))
      .find((candidate) => isFree(candidate, taken, 12))
  taken.push(spot)
  return spot
}
