// Places the labels of a cluster thumbnail. A label that has no free spot is dropped.

import { type ClusterStill, NODE_RADIUS, type StillNote, THUMB } from '../../src/catalog/thumbnail.ts'
import type { Hue } from '../../src/kit/pictures/picture.ts'
import { lerpPoint, overlap, type Point } from '../../src/ui/figures/shared/geometry.ts'

export interface Label {
  readonly text: string
  readonly hue: Hue
  readonly near: Point
  /** The distance from `near` to the edge of the text. */
  readonly gap: number
}

type Drawing = Pick<ClusterStill, 'nodes' | 'messages' | 'wall'>
type Box = Parameters<typeof overlap>[0]

const CHARACTER_WIDTH = 7
const LINE_HEIGHT = 14
const SAMPLES_PER_LINE = 30
const DIRECTIONS = [
  [0, -1],
  [0, 1],
  [1, 0],
  [-1, 0],
  [1, -1],
  [-1, -1],
  [1, 1],
  [-1, 1],
] as const

export function placeLabels(labels: readonly Label[], drawing: Drawing): readonly StillNote[] {
  const taken = listObstacles(drawing)
  return labels.flatMap((label) => {
    const box = listSpots(label).find(
      (spot) => isInside(spot) && taken.every((other) => overlap(spot, other) === 0),
    )
    if (box === undefined) return []
    taken.push(box)
    return {
      x: Math.round(box.x + box.w / 2),
      y: Math.round(box.y + box.h / 2),
      text: label.text,
      hue: label.hue,
    }
  })
}

function listSpots({ text, near, gap }: Label): readonly Box[] {
  const width = text.length * CHARACTER_WIDTH
  return DIRECTIONS.map(([dx, dy]) => {
    const distance = dx !== 0 && dy !== 0 ? gap * 0.8 : gap
    const center = { x: near.x + dx * (distance + width / 2), y: near.y + dy * (distance + LINE_HEIGHT / 2) }
    return boxAround(center, width, LINE_HEIGHT)
  })
}

function listObstacles({ nodes, messages, wall }: Drawing): Box[] {
  return [
    ...nodes.map(([x, y]) => boxAround({ x, y }, 2 * NODE_RADIUS, 2 * NODE_RADIUS)),
    ...messages.flatMap(([x1, y1, x2, y2]) =>
      Array.from({ length: SAMPLES_PER_LINE + 1 }, (_, i) =>
        boxAround(lerpPoint({ x: x1, y: y1 }, { x: x2, y: y2 }, i / SAMPLES_PER_LINE), 4, 4),
      ),
    ),
    ...(wall === undefined ? [] : [boxAround({ x: wall, y: THUMB.height / 2 }, 12, THUMB.height)]),
  ]
}

function boxAround({ x, y }: Point, w: number, h: number): Box {
  return { x: x - w / 2, y: y - h / 2, w, h }
}

function isInside({ x, y, w, h }: Box): boolean {
  return x >= 0 && y >= 0 && x + w <= THUMB.width && y + h <= THUMB.height
}
