// The card of the selected server. The card is not scaled with the figure, so that it stays readable in a large design.

import type { Viewport } from '@xyflow/react'
import type { NodePicture } from '../../../kit/pictures/picture.ts'
import {
  type Box,
  centre,
  clampInto,
  distance,
  inflateBox,
  overlap,
  pathOf,
  type Size,
} from '../shared/geometry.ts'
import { nodeAriaLabel } from '../stage/ariaLabels.ts'
import { CardContents } from '../stage/Card.tsx'
import { cardSize } from '../stage/cardSize.ts'
import { type Layout, locateServer } from './layout.ts'
import '../stage/cards.css'

interface Props {
  readonly node: NodePicture
  readonly layout: Layout
  readonly viewport: Viewport
  readonly room: Size
  readonly onClose: () => void
}

const GAP_PX = 14
/**
 * The placement penalty per pixel of distance from the server. One pixel of distance costs as much as this many square
 * pixels of overlap.
 */
const COST_PER_PX = 150
/** The width to keep free for the sandbox's server menu, which opens above or below the server's left edge. */
const MENU_WIDTH_PX = 236

export function ServerCard({ node, layout, viewport: { x, y, zoom }, room, onClose }: Props) {
  const owner = layout.components.find(({ places }) => places.has(node.id))
  if (owner === undefined) return null
  const onScreen = (box: Box): Box => ({
    x: x + box.x * zoom,
    y: y + box.y * zoom,
    w: box.w * zoom,
    h: box.h * zoom,
  })
  const server = onScreen(locateServer(owner, node.id))
  const box = placeCard(cardSize(node, 'full'), server, layout.components.map(onScreen), room)
  const edge = clampInto({ ...centre(box), w: 0, h: 0 }, server)
  return (
    <>
      <svg className="fig flow-flights" role="presentation">
        <path className="flow-card-leader" d={pathOf(edge, centre(box))} />
      </svg>
      {/* biome-ignore lint/a11y/useKeyWithClickEvents: Escape also clears the selection */}
      <div
        className="card flow-card"
        style={{ left: box.x, top: box.y, width: box.w, minHeight: box.h }}
        data-node={node.id}
        data-density="full"
        data-status={node.status}
        role="img"
        aria-label={nodeAriaLabel(node)}
        onClick={onClose}
      >
        <CardContents node={node} density="full" />
      </div>
    </>
  )
}

/** Places the card near the server, at the position that overlaps other components the least. */
function placeCard({ width: w, height: h }: Size, server: Box, components: readonly Box[], room: Size): Box {
  const frame = inflateBox({ x: 0, y: 0, w: room.width, h: room.height }, -4)
  const menu = { x: server.x, y: 0, w: MENU_WIDTH_PX, h: room.height }
  const xs = [server.x - GAP_PX - w, server.x + Math.max(server.w, MENU_WIDTH_PX) + GAP_PX]
  const ys = [
    centre(server).y - h / 2,
    ...components.flatMap((each) => [each.y - GAP_PX - h, each.y + each.h + GAP_PX]),
  ]
  const costOf = (box: Box) =>
    100 * overlap(box, server) +
    components.reduce((sum, each) => sum + overlap(box, each), 10 * overlap(box, menu)) +
    COST_PER_PX * distance(centre(box), centre(server))
  return xs
    .flatMap((x) => ys.map((y) => clampInto({ x, y, w, h }, frame)))
    .map((box) => ({ box, cost: costOf(box) }))
    .reduce((best, next) => (next.cost < best.cost ? next : best)).box
}
