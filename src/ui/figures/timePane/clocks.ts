// Places clock labels on lanes, for the time pane and the full diagram.

import type { ClockPicture } from '../../../kit/pictures/clockPicture.ts'
import { type Box, boxAt, overlap, type Point } from '../shared/geometry.ts'
import type { FigureSizes } from '../shared/sizes.ts'
import { dataWidth } from '../shared/textWidth.ts'

export const CLOCK_LEGEND = 'L: Lamport clock, [ ]: vector clock'

export interface ClockView {
  readonly clock: ClockPicture
  /** The event's position on its lane. */
  readonly at: Point
  /** The left end of the text, vertically centered. */
  readonly textAt: Point
}

interface Plot {
  /** The right edge that labels must stay within. */
  readonly right: number
  /**
   * The vertical midpoint of all lanes. Labels go on the side of their lane that faces away from it if possible,
   * because messages run between the lanes.
   */
  readonly middleY: number
  readonly locate: (clock: ClockPicture) => Point
}

const PADDING = 4

/**
 * Places the clock labels, omitting those that do not fit. Labels of local events take precedence, and only those
 * labels may cover messages.
 */
export function placeClocks(
  clocks: readonly ClockPicture[],
  { right, middleY, locate }: Plot,
  { small }: FigureSizes,
): readonly ClockView[] {
  const taken: Box[] = []
  const ranked = [...clocks].sort((a, b) => Number(b.isLocal) - Number(a.isLocal) || b.row - a.row)
  return ranked.flatMap((clock) => {
    const at = locate(clock)
    if (at.x < 0 || at.x > right || Number.isNaN(at.y)) return []
    const w = dataWidth(clock.text, small) + 2 * PADDING
    const x = Math.max(Math.min(at.x, right - w / 2), w / 2)
    const outward = (at.y <= middleY ? -1 : 1) * (small * 0.7 + PADDING)
    const box = (clock.isLocal ? [outward, -outward] : [outward])
      .map((dy) => boxAt({ x, y: at.y + dy }, w, small * 1.3))
      .find((each) => taken.every((other) => overlap(each, other) === 0))
    if (box === undefined) return []
    taken.push(box)
    return [{ clock, at, textAt: { x: box.x + PADDING, y: box.y + box.h / 2 } }]
  })
}
