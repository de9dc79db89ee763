// Converts an arrangement of cards to boxes. Cards are laid out in lines (rows or columns), so they cannot overlap.
// Inner lines hold at most two cards, which keeps the middle of the stage free for messages.

import { max, sum } from 'd3-array'
import type { Box, Size } from '../shared/geometry.ts'

export interface Shape {
  readonly axis: 'rows' | 'columns'
  /** The number of cards in each row or column. */
  readonly counts: readonly number[]
}

export interface Arrangement extends Shape {
  /** Node indices, row by row or column by column, depending on `axis`. */
  readonly order: readonly number[]
}

/** A gap that leaves room for an arrow with its label. */
export const COMFORTABLE_GAP: Size = { width: 130, height: 72 }
const MAX_GAP: Size = { width: 250, height: 330 }
const MAX_BOW_PX = 110

/** A card's size, measured along and across the row or column that contains the card. */
interface Extent {
  readonly along: number
  readonly across: number
}

function extentOf({ width, height }: Size, { axis }: Shape): Extent {
  return axis === 'rows' ? { along: width, across: height } : { along: height, across: width }
}

function splitLines({ counts, order }: Arrangement): number[][] {
  let next = 0
  return counts.map((count) => {
    next += count
    return order.slice(next - count, next)
  })
}

/** Returns the size of the whole arrangement, with a gap of `gapSize` between cards. */
export function measure(arrangement: Arrangement, sizes: readonly Size[], gapSize: Size): Size {
  const gap = extentOf(gapSize, arrangement)
  let along = 0
  let across = -gap.across
  for (const line of splitLines(arrangement)) {
    const extents = line.map((node) => extentOf(sizes[node]!, arrangement))
    along = Math.max(along, sum(extents, (each) => each.along + gap.along) - gap.along)
    across += max(extents, (each) => each.across)! + gap.across
  }
  return arrangement.axis === 'rows' ? { width: along, height: across } : { width: across, height: along }
}

/** Returns one box per node. The boxes are spread over the area and centered in it. */
export function placeCards(arrangement: Arrangement, sizes: readonly Size[], area: Box): Box[] {
  const widest = measure(arrangement, sizes, MAX_GAP)
  const used = { width: Math.min(area.w, widest.width), height: Math.min(area.h, widest.height) }
  const origin = { x: area.x + (area.w - used.width) / 2, y: area.y + (area.h - used.height) / 2 }
  const room = extentOf(used, arrangement)
  const lines = splitLines(arrangement)
  const extents = sizes.map((size) => extentOf(size, arrangement))
  const thickness = lines.map((line) => max(line, (node) => extents[node]!.across)!)
  const gap = (room.across - sum(thickness)) / Math.max(1, lines.length - 1)
  const spare = lines.length === 2 ? (gap - extentOf(COMFORTABLE_GAP, arrangement).across * 1.5) / 2 : 0
  const boxes: Box[] = []
  let start = lines.length === 1 ? gap / 2 : 0
  lines.forEach((line, i) => {
    const isInner = i > 0 && i < lines.length - 1
    const isInset = line.length === 1 || (!isInner && line.length < max(arrangement.counts)!)
    const middles = spread(
      line.map((node) => extents[node]!.along),
      room.along,
      isInset,
    )
    // Curve a long row or column toward the middle of the stage, so that the link between the two end cards does not
    // cross the other cards in that row or column.
    const bow = line.length < 3 ? 0 : Math.max(0, Math.min(MAX_BOW_PX, spare)) * (i === 0 ? 1 : -1)
    line.forEach((node, j) => {
      const along = middles[j]!
      const across = start + thickness[i]! / 2 + bow * ((2 * along) / room.along - 1) ** 2
      const [x, y] = arrangement.axis === 'rows' ? [along, across] : [across, along]
      const { width: w, height: h } = sizes[node]!
      boxes[node] = { x: Math.round(origin.x + x - w / 2), y: Math.round(origin.y + y - h / 2), w, h }
    })
    start += thickness[i]! + gap
  })
  return boxes
}

/**
 * Returns the center of each item, with equal gaps between items. If `isInset` is set, the same gap is also left at
 * both ends.
 */
function spread(lengths: readonly number[], room: number, isInset: boolean): number[] {
  const gap = (room - sum(lengths)) / (lengths.length + (isInset ? 1 : -1))
  let start = isInset ? gap : 0
  return lengths.map((length) => {
    start += length + gap
    return start - gap - length / 2
  })
}

/**
 * Lists the candidate grid layouts for this many cards. For large clusters, it lists only layouts that form a closed
 * ring.
 */
export function listShapes(cards: number): Shape[] {
  const lists: number[][] = cards <= 4 ? [[cards]] : []
  const inner =
    cards > 9 ? Array.from({ length: cards >> 1 }, (_, n) => Array<number>(n).fill(2)) : INNER_LINES
  for (const middle of inner) {
    const rest = cards - sum(middle)
    for (let first = 1; first < rest; first++)
      if (Math.abs(rest - 2 * first) <= (cards > 9 ? 1 : 2)) lists.push([first, ...middle, rest - first])
  }
  return lists.flatMap((counts) => (['rows', 'columns'] as const).map((axis) => ({ axis, counts })))
}

const INNER_LINES = [[], [1], [2], [1, 2], [2, 1], [2, 2], [2, 2, 2]]

/** Fills a shape clockwise, so that nodes that are neighbors in the list are neighbors on the stage. */
export function fillRing(shape: Shape, nodes: readonly number[]): Arrangement {
  const waiting = [...nodes]
  const last = shape.counts.length - 1
  const lines = shape.counts.map((count, i) =>
    i === 0
      ? waiting.splice(0, count)
      : i === last
        ? waiting.splice(0, count).reverse()
        : waiting.splice(0, 1),
  )
  for (let i = last - 1; i > 0; i--) if (shape.counts[i] === 2) lines[i]!.unshift(waiting.shift()!)
  return { ...shape, order: lines.flat() }
}
