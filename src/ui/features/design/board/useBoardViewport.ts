// The whiteboard's viewport. It stays where it is during edits, and fits the board again only on request, when the
// automatic layout changes, or when an edit puts something out of sight.

import { type RefObject, useLayoutEffect, useMemo, useRef } from 'react'
import { MAX_FIT_ZOOM, NARROW_PX } from '../../../figures/board/arrange.ts'
import { type Arrow, measureBounds } from '../../../figures/board/arrows.ts'
import { type Arrangement, listItems } from '../../../figures/board/items.ts'
import { containsBox } from '../../../figures/board/space.ts'
import { useViewport } from '../../../figures/flow/useViewport.ts'
import {
  type Box,
  boxAt,
  centre,
  clampInto,
  distance,
  inflateBox,
  overlap,
  type Size,
} from '../../../figures/shared/geometry.ts'
import { SIZES, useSizes } from '../../../figures/shared/sizes.ts'
import { useBoard, useBoardPart } from './useBoard.ts'

const MARGIN_PX = 14
/** The corner that the zoom buttons cover. A phone has none until the view is moved. */
const ZOOM_BUTTONS: Size = { width: 120, height: 44 }

export function useBoardViewport(
  surface: RefObject<HTMLElement | null>,
  room: Size,
  arrows: readonly Arrow[],
  minFitZoom: number,
) {
  const board = useBoard()
  const arrangement = useBoardPart((state) => state.arrangement)
  const fitCount = useBoardPart((state) => state.fitCount)
  const maxZoom = Math.max(MAX_FIT_ZOOM, useSizes().small / SIZES.small)
  const lastChanged = useRef<Box | null>(null)
  // The arrangement is deliberately not a dependency.
  const fitted = useMemo(() => {
    const whole = fitWhole(arrangement, arrows, room, maxZoom)
    const { bounds } = whole
    if (whole.zoom >= minFitZoom) return { ...whole, whole }
    const subject = lastChanged.current ?? arrangement.cards[0] ?? bounds
    return { bounds: crop(bounds, subject, room, minFitZoom), zoom: minFitZoom, whole }
  }, [board, room, fitCount, maxZoom, minFitZoom])
  const port = useViewport(
    fitted,
    room,
    useMemo(() => [board, fitCount], [board, fitCount]),
  )
  const { x, y, zoom } = port.viewport
  const visible = { x: -x / zoom, y: -y / zoom, w: room.width / zoom, h: room.height / zoom }

  useLayoutEffect(() => {
    board.locate = (client) => {
      const origin = surface.current?.getBoundingClientRect()
      if (!client || !origin) return centre(visible)
      return { x: (client.x - origin.x - x) / zoom, y: (client.y - origin.y - y) / zoom }
    }
  })

  const shown = useRef(arrangement)
  useLayoutEffect(() => {
    const before = listItems(shown.current)
    shown.current = arrangement
    if (board.store.get().preview !== null) return
    const changed = listItems(arrangement).filter(
      (item) => !before.some((old) => distance(centre(old), centre(item)) < 1),
    )
    lastChanged.current = arrangement.cards.find(({ key }) => before.every((old) => old.key !== key)) ?? null
    const isAutomatic = Object.keys(board.editor.store.get().board?.canvas.positions ?? {}).length === 0
    const isHidden = changed.some((item) => !containsBox(inflateBox(visible, MARGIN_PX), item))
    if (isHidden || (isAutomatic && changed.length > 0 && !port.isMoved)) board.fit()
  }, [board, arrangement])

  return useMemo(() => {
    const { whole, zoom } = fitted
    const isCropped = whole.zoom < zoom
    return {
      ...port,
      isMoved: port.isMoved || isCropped,
      fit: isCropped ? () => port.lookAt(centre(whole.bounds), whole.zoom) : board.fit,
      minZoom: Math.min(0.3, whole.zoom),
    }
  }, [board, port, fitted])
}

/** Fits everything, above the zoom buttons if they would otherwise cover a card or a note. */
function fitWhole(arrangement: Arrangement, arrows: readonly Arrow[], room: Size, maxZoom: number) {
  const bounds = measureBounds(listItems(arrangement), arrows, MARGIN_PX)
  const zoomFor = (heightPx: number) => Math.min(maxZoom, room.width / bounds.w, heightPx / bounds.h)
  const zoom = zoomFor(room.height)
  const view = boxAt(centre(bounds), room.width / zoom, room.height / zoom)
  const [w, h] = [ZOOM_BUTTONS.width / zoom, ZOOM_BUTTONS.height / zoom]
  const corner = { x: view.x + view.w - w, y: view.y + view.h - h, w, h }
  const isCovered = [...arrangement.cards, ...arrangement.notes].some((item) => overlap(item, corner) > 0)
  if (!isCovered || room.width < NARROW_PX) return { bounds, zoom }
  const reservedPx = ZOOM_BUTTONS.height - MARGIN_PX * zoom
  const smaller = zoomFor(room.height - reservedPx)
  return { bounds: { ...bounds, h: bounds.h + reservedPx / smaller }, zoom: smaller }
}

/** The part of `bounds` around `subject` that fits `room` at `zoom`. */
function crop(bounds: Box, subject: Box, room: Size, zoom: number): Box {
  const [w, h] = [Math.min(bounds.w, room.width / zoom), Math.min(bounds.h, room.height / zoom)]
  return clampInto(boxAt(centre(subject), w, h), bounds)
}
