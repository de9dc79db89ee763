// The figure's viewport. It fits the container until the user pans or zooms, and resets whenever `key` changes.

import type { Viewport } from '@xyflow/react'
import { useMemo, useState } from 'react'
import { centre, type Point, type Size } from '../shared/geometry.ts'
import type { Layout } from './layout.ts'

export const MAX_ZOOM = 2.5

export function useViewport(layout: Pick<Layout, 'bounds' | 'zoom'>, room: Size, key: unknown = layout) {
  const [moved, setMoved] = useState<{ key: unknown; viewport: Viewport } | null>(null)
  return useMemo(() => {
    const lookAt = ({ x, y }: Point, zoom: number): Viewport => ({
      x: Math.round(room.width / 2 - x * zoom),
      y: Math.round(room.height / 2 - y * zoom),
      zoom,
    })
    const isMoved = moved !== null && moved.key === key
    const viewport = isMoved ? moved.viewport : lookAt(centre(layout.bounds), layout.zoom)
    const { x, y, zoom } = viewport
    const move = (next: Viewport) => setMoved({ key, viewport: next })
    const middle = { x: (room.width / 2 - x) / zoom, y: (room.height / 2 - y) / zoom }
    return {
      viewport,
      isMoved,
      move,
      lookAt: (at: Point, to: number) => move(lookAt(at, to)),
      fit: () => setMoved(null),
      zoomBy: (factor: number) =>
        move(lookAt(middle, Math.max(Math.min(0.5, layout.zoom), Math.min(MAX_ZOOM, zoom * factor)))),
      reveal(at: Point) {
        const isInView =
          Math.abs(at.x - middle.x) * zoom < room.width / 2 &&
          Math.abs(at.y - middle.y) * zoom < room.height / 2
        if (!isInView) move(lookAt(at, zoom))
      },
    }
  }, [layout, room, key, moved])
}
