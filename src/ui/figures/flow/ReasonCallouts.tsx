// Callouts that explain each server's state, placed in the free space around the server's component.

import type { Viewport } from '@xyflow/react'
import { useMemo } from 'react'
import type { NodePicture } from '../../../kit/pictures/picture.ts'
import { type Box, inflateBox, type Size, squareAround } from '../shared/geometry.ts'
import { Callout, CalloutTail } from '../stage/Callout.tsx'
import { placeCallouts } from '../stage/callouts.ts'
import type { FaultMark } from './faults.ts'
import type { Layout } from './layout.ts'

interface Props {
  readonly nodes: readonly NodePicture[]
  readonly layout: Layout
  readonly faults: readonly FaultMark[]
  readonly viewport: Viewport
  readonly room: Size
}

export function ReasonCallouts({ nodes, layout, faults, viewport, room }: Props) {
  // Place the callouts of the most downstream servers first, because problems upstream are caused by problems
  // downstream.
  const explained = nodes.filter(({ reason }) => reason !== undefined).reverse()
  // Digits are masked in the memoization key, because rates change every frame and must not move the callouts.
  const key = explained.map(({ id, reason }) => id + reason!.replace(/\d/g, '0')).join()
  const { x, y, zoom } = viewport
  const callouts = useMemo(
    () => placeReasons({ nodes: explained, layout, faults, viewport, room }),
    [key, layout, faults, x, y, zoom, room],
  )
  return (
    <>
      <svg className="fig flow-flights" role="presentation">
        {callouts.map(({ node, stem }) => (
          <CalloutTail key={node} stem={stem} />
        ))}
      </svg>
      {callouts.map((callout) => (
        <Callout
          key={callout.node}
          {...callout}
          lines={[{ text: explained.find(({ id }) => id === callout.node)!.reason!, atUs: null }]}
        />
      ))}
      <p className="vh">{explained.map(({ reason }) => reason).join('. ')}</p>
    </>
  )
}

/** The clearance around a wire: half the width of the thickest wire or of a rate label. */
const WIRE_PX = 12

function placeReasons({ nodes, layout, faults, viewport: { x, y, zoom }, room }: Props) {
  const onScreen = (box: Box): Box => ({
    x: x + box.x * zoom,
    y: y + box.y * zoom,
    w: box.w * zoom,
    h: box.h * zoom,
  })
  // Add a margin, because badges and captions extend beyond a component's box.
  const outlineOf = (component: Box) => inflateBox(onScreen(component), 8)
  const cards = new Map(
    layout.components.flatMap((each) => each.servers.map(({ id }) => [id, outlineOf(each)] as const)),
  )
  const reserved = [
    ...layout.routes.flatMap(({ way }) => way.points.map((point) => squareAround(point, WIRE_PX))),
    ...faults.flatMap(({ label }) => label ?? []),
  ].map(onScreen)
  const stage = inflateBox({ x: 0, y: 0, w: room.width, h: room.height }, -4)
  return placeCallouts(
    nodes.filter(({ id }) => cards.has(id)),
    { cards, stage, reserved, routes: [], walls: [] },
  )
}
