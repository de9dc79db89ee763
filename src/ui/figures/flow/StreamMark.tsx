// Draws the traffic on a wire. The width shows the request rate, retries have their own hue, and the fraction of
// requests that fail is dashed.

import { px } from '../shared/geometry.ts'
import { lengthOf, offsetPathOf, type Polyline, spotAt } from './polyline.ts'
import type { Stripes } from './stream.ts'
import './stream.css'

const PITCH = 45
const DASH = { gap: 4, pitch: 15 }

export function StreamMark({
  way,
  stripes,
  movedPx,
}: {
  readonly way: Polyline
  readonly stripes: Stripes
  readonly movedPx: number
}) {
  const { width, first, again, failing } = stripes
  // Omit the chevrons on a narrow stream with failing traffic. The moving dashes already show the direction, and they
  // would obscure the chevrons.
  const hasChevrons = width >= (failing.width > 0 ? 10 : 4) && failing.width < width
  return (
    <>
      {first.width > 0 && (
        <path d={offsetPathOf(way, first.aside)} className="flow-first" strokeWidth={px(first.width)} />
      )}
      {again.width > 0 && (
        <path
          d={offsetPathOf(way, again.aside)}
          className="flow-again"
          data-hue="2"
          strokeWidth={px(again.width)}
        />
      )}
      {failing.width > 0 && (
        <path
          d={offsetPathOf(way, failing.aside)}
          className="flow-gaps"
          strokeWidth={px(failing.width + 0.5)}
          strokeDasharray={`${DASH.gap} ${DASH.pitch - DASH.gap}`}
          strokeDashoffset={px(0 - (movedPx % DASH.pitch))}
        />
      )}
      {hasChevrons && <Chevrons way={way} width={width} movedPx={movedPx} />}
    </>
  )
}

/** Chevrons that point and move in the direction of the traffic. */
function Chevrons({
  way,
  width,
  movedPx,
}: {
  readonly way: Polyline
  readonly width: number
  readonly movedPx: number
}) {
  const length = lengthOf(way)
  const half = width / 2 + 0.5
  const count = Math.ceil(length / PITCH)
  return Array.from({ length: count }, (_, i) => {
    const from = i * PITCH + (movedPx % PITCH)
    if (from < 8 || from > length - 8) return null
    const { at, angle } = spotAt(way, from / length)
    return (
      <path
        key={i}
        transform={`translate(${px(at.x)} ${px(at.y)}) rotate(${px(angle)})`}
        d={`M${px(half * -0.45)} ${px(0 - half)}L${px(half * 0.45)} 0L${px(half * -0.45)} ${px(half)}`}
        className="flow-chevron"
      />
    )
  })
}
