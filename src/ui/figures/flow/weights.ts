// Combines the figures of nodes that can each stand for several real servers.

import { sum } from 'd3-array'
import { type BoxPicture, weightOf } from '../../../kit/pictures/flowPicture.ts'

type Read = (box: BoxPicture) => number | null | undefined

export function sumOverServers(boxes: readonly BoxPicture[], read: Read): number {
  return sum(boxes, (box) => (read(box) ?? 0) * weightOf(box))
}

/** Null if no node has the figure. */
export function meanOverServers(boxes: readonly BoxPicture[], read: Read): number | null {
  const known = boxes.filter((box) => typeof read(box) === 'number')
  return known.length === 0 ? null : sumOverServers(known, read) / sum(known, weightOf)
}
