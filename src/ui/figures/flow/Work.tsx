// A server's queue and workers, with the individual requests in them.

import { use } from 'react'
import type { BoxPicture, RequestLine } from '../../../kit/pictures/flowPicture.ts'
import type { Size } from '../shared/geometry.ts'
import { Dots } from './Dots.tsx'
import { MAX_VACANCIES, placeQueue } from './dotLayout.ts'
import { describeLine, formatSpan, listQueueNotes } from './labels.ts'
import { PartitionBars } from './PartitionBars.tsx'
import { Lines, Meter } from './Server.tsx'
import { MotionContext, useScene } from './scene.ts'
import { WIDE_CARD_PX } from './shapes.ts'

interface Props extends Size {
  readonly box: BoxPicture
}

/** Only the full card of a single worker has room for more vacant places than this. */
const MAX_NARROW_VACANCIES = 40
const GAP_PX = 8
const UPRIGHT_PX = 13
const MIN_RING_PX = 8
/** The width of "500 ms each". */
const CAPTION_PX = 76

export function Work({
  box,
  width,
  height,
  hasCaptions = false,
}: Props & { readonly hasCaptions?: boolean }) {
  const { mark } = useScene()
  const { node, workers, serviceUs, queued } = box
  const count = workers?.of ?? 0
  const poolPx = Math.max(hasCaptions ? CAPTION_PX : 0, Math.min(count * height, width * 0.42))
  const trayPx = workers ? width - poolPx - GAP_PX : width
  const size = box.waiting?.of ?? Infinity
  const capacity = size <= (hasCaptions && count === 1 ? MAX_VACANCIES : MAX_NARROW_VACANCIES) ? size : null
  const notes = listQueueNotes(box).join(', ') || (capacity === null ? '' : `queue size ${capacity}`)
  const pace = box.status !== 'up' ? '' : serviceUs === undefined ? 'hung' : `${formatSpan(serviceUs)} each`
  return (
    <>
      <div className="flow-work" style={{ width }}>
        <div data-part="queue" style={{ width: trayPx }} {...mark(`${node}/queue`)}>
          <Queue box={box} capacity={capacity} width={trayPx} height={height} />
          {hasCaptions && queued && <LineCaption line={queued} isWide={width > WIDE_CARD_PX - 40} />}
        </div>
        {workers && (
          <div data-part="workers" style={{ width: poolPx }} {...(!box.threads && mark(`${node}/workers`))}>
            <Workers box={box} width={poolPx} height={height} />
            {hasCaptions && <Lines lines={[count === 1 ? '1 worker' : `${count} workers`, pace]} />}
          </div>
        )}
      </div>
      {hasCaptions && <span className="flow-line flow-notes">{notes}</span>}
    </>
  )
}

function LineCaption({ line, isWide }: { readonly line: RequestLine; readonly isWide: boolean }) {
  const parts = describeLine(line, use(MotionContext).atUs)
  return <Lines lines={isWide ? [parts.join(', ')] : parts} />
}

function Queue({
  box: { queued, slots = [], partitions },
  capacity,
  width,
  height,
}: Props & { readonly capacity: number | null }) {
  const { atUs, slideUs } = use(MotionContext)
  if (partitions) return <PartitionBars {...{ partitions, width, height }} />
  // The line moves up when a worker takes a request. That is only worth showing if it ends before the work does.
  const slot = slots.length === 1 ? slots[0] : null
  const isSliding = slot && slideUs > 0 && slot.untilUs - slot.fromUs > slideUs
  const lag = isSliding ? Math.max(0, 1 - (atUs - slot.fromUs) / slideUs) : 0
  return <Tray line={queued} capacity={capacity} {...{ width, height, lag }} />
}

interface TrayProps extends Size {
  readonly line: RequestLine | undefined
  readonly capacity?: number | null
  readonly lag?: number
  /** If true, the head of the queue is at the bottom instead of the right. */
  readonly isUpright?: boolean
}

export function Tray({ line, capacity = null, width, height, lag, isUpright }: TrayProps) {
  const padPx = height > 30 && !isUpright ? 4 : 1
  const [along, across] = isUpright ? [height, width] : [width, height]
  const inner = {
    width: along - 2 * padPx,
    height: isUpright ? Math.min(across - 2, UPRIGHT_PX) : across - 2 * padPx,
  }
  const dots = placeQueue(line?.marks ?? [], capacity, inner, lag)
  const leftPx = (across - inner.height) / 2 - padPx
  return (
    <svg
      className="flow-tray"
      {...{ width, height }}
      viewBox={`${-padPx} ${-padPx} ${width} ${height}`}
      aria-hidden="true"
    >
      <Dots dots={isUpright ? dots.map((dot) => ({ ...dot, x: leftPx + dot.y, y: dot.x })) : dots} />
    </svg>
  )
}

/** Draws a progress ring for each worker, or one bar if there are too many workers. */
function Workers({ box: { workers, slots = [] }, width, height }: Props) {
  const { atUs } = use(MotionContext)
  const { busy, of: count } = workers!
  const pitchFor = (rows: number) => Math.min(height / rows, width / Math.ceil(count / rows))
  const rows = [1, 2, 3].reduce((best, next) => (pitchFor(next) > pitchFor(best) ? next : best))
  const [pitchPx, columns] = [pitchFor(rows), Math.ceil(count / rows)]
  if (slots.length < count || pitchPx < MIN_RING_PX)
    return (
      <span className="flow-pool" style={{ height }}>
        <Meter share={busy / count} />
      </span>
    )
  const rings = slots.map((slot, i) => ({
    slot,
    x: width / 2 + ((i % columns) - (columns - 1) / 2) * pitchPx,
    y: height / 2 + (Math.floor(i / columns) - (rows - 1) / 2) * pitchPx,
  }))
  const arcs = rings.map(({ slot, x, y }) =>
    slot ? drawArc(x, y, pitchPx * 0.41, (atUs - slot.fromUs) / Math.max(1, slot.untilUs - slot.fromUs)) : '',
  )
  return (
    <svg {...{ width, height }} strokeWidth={Math.max(1.25, pitchPx * 0.08)} aria-hidden="true">
      <path className="flow-ring" d={rings.map(({ x, y }) => drawArc(x, y, pitchPx * 0.41, 1)).join('')} />
      <path className="flow-ring flow-progress" d={arcs.join('')} />
      <Dots
        dots={rings.flatMap(({ slot, x, y }) =>
          slot ? { kind: slot.kind, x, y, radius: pitchPx * 0.22 } : [],
        )}
      />
    </svg>
  )
}

/** Draws clockwise from the top, in two halves, because one SVG arc cannot be a full circle. */
function drawArc(x: number, y: number, radius: number, share: number): string {
  const angle = 2 * Math.PI * Math.max(0, Math.min(1, share))
  const pointAt = (a: number) =>
    `${(x + radius * Math.sin(a)).toFixed(2)} ${(y - radius * Math.cos(a)).toFixed(2)}`
  const arc = `A${radius.toFixed(2)} ${radius.toFixed(2)} 0 0 1 `
  return `M${pointAt(0)}${arc}${pointAt(angle / 2)}${arc}${pointAt(angle)}`
}
