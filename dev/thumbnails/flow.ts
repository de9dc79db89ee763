// The thumbnail of a system under load: components in columns by call depth, with their queues and traffic.

import {
  FLOW_SIZES,
  type FlowStill,
  type StillBox,
  type StillNote,
  type StillStream,
  THUMB,
} from '../../src/catalog/thumbnail.ts'
import type { BoxPicture, FlowPicture, WirePicture } from '../../src/kit/pictures/flowPicture.ts'

const MAX_COLUMNS = 4
const MAX_ROWS = 3
const MAX_WORKERS = 4
const MAX_QUEUED = 7
const MAX_NAME_LENGTH = 9
const ROW_PITCH = 42
const STREAM_PX = { min: 3, max: 11 } as const

/** Faults and retries count most, then queues. */
export function scoreFlow({ boxes, wires }: FlowPicture): number {
  const queued = boxes.reduce((sum, { waiting }) => sum + (waiting?.count ?? 0), 0)
  return (
    2 * Number(boxes.some(isDown)) +
    2 * Number(wires.some(({ breaker }) => breaker?.state === 'open')) +
    2 * Number(wires.some(({ againPerS }) => againPerS > 0)) +
    Number(wires.some(({ failedPerS }) => failedPerS > 0)) +
    Number(wires.some(({ perS }) => perS > 0)) +
    queued / (queued + MAX_QUEUED)
  )
}

export function drawFlow(flow: FlowPicture): FlowStill {
  const columns = arrangeColumns(flow)
  const shown = columns.flat()
  const margin = columns.length > 2 ? 6 : 40
  const pitch = (THUMB.width - 2 * margin - FLOW_SIZES.service.w) / Math.max(1, columns.length - 1)
  const boxes = columns.flatMap((column, c) =>
    column.map((box, r) =>
      drawBox(
        box,
        Math.round(margin + c * pitch),
        THUMB.height / 2 - 6 + (r - (column.length - 1) / 2) * ROW_PITCH,
      ),
    ),
  )
  const indexOf = (id: string) => shown.findIndex(({ node }) => node === id)
  const maxPerS = Math.max(1, ...flow.wires.map(({ perS }) => perS))
  const streams = flow.wires
    .map((wire) => ({ from: indexOf(wire.from), to: indexOf(wire.to), ...drawTraffic(wire, maxPerS) }))
    .filter(({ from, to }) => from >= 0 && to >= 0 && boxes[from]!.x < boxes[to]!.x)
  const notes = shown.flatMap(({ box }, i) => (shown[i + 1]?.box === box ? [] : drawName(box, boxes[i]!)))
  return { kind: 'flow', boxes, streams, notes }
}

function isDown({ status }: BoxPicture): boolean {
  return status === 'crashed' || status === 'paused'
}

/** Breadth first from the users. A column that is too long keeps its failed and busiest servers. */
function arrangeColumns({ boxes, wires }: FlowPicture): readonly (readonly BoxPicture[])[] {
  const urgency = (box: BoxPicture) => (isDown(box) ? Number.MAX_SAFE_INTEGER : (box.waiting?.count ?? 0))
  const columns: BoxPicture[][] = []
  const seen = new Set<BoxPicture>()
  let next = boxes.filter(({ shape }) => shape === 'users')
  while (next.length > 0 && columns.length < MAX_COLUMNS) {
    const kept = next.toSorted((a, b) => urgency(b) - urgency(a)).slice(0, MAX_ROWS)
    columns.push(next.filter((box) => kept.includes(box)))
    for (const box of next) seen.add(box)
    const callees = wires.filter(({ from }) => kept.some(({ node }) => node === from)).map(({ to }) => to)
    next = boxes.filter((box) => callees.includes(box.node) && box.status !== 'off' && !seen.has(box))
  }
  return columns
}

function drawBox(box: BoxPicture, x: number, y: number): StillBox {
  const { shape, workers, waiting } = box
  if (shape === 'users' || shape === 'balancer') return { x, y, form: shape }
  const slots = Math.min(workers?.of ?? 0, MAX_WORKERS)
  const busy = slots === 0 ? 0 : Math.min(slots, Math.ceil((slots * workers!.busy) / workers!.of))
  const length = Math.min(waiting?.count ?? 0, MAX_QUEUED)
  return {
    ...{ x, y, form: shape === 'service' ? 'service' : 'store' },
    workers: 'b'.repeat(busy).padEnd(slots, 'i'),
    waits: Array.from({ length }, (_, i) => ((waiting!.tries[length - 1 - i] ?? 1) > 1 ? 's' : 'f')).join(''),
    isDown: isDown(box) || undefined,
  }
}

function drawTraffic(
  { perS, againPerS, failedPerS, breaker }: WirePicture,
  maxPerS: number,
): Omit<StillStream, 'from' | 'to'> {
  const px = Math.max(STREAM_PX.min, Math.round((STREAM_PX.max * perS) / maxPerS))
  return {
    px,
    againPx: againPerS > 0 ? Math.ceil(px * Math.min(1, againPerS / perS)) : undefined,
    isFailing: failedPerS > perS / 2 || undefined,
    isOpen: breaker?.state === 'open' || undefined,
  }
}

function drawName(name: string, { x, y, form }: StillBox): StillNote[] {
  if (form === 'users' || form === 'balancer' || name.length > MAX_NAME_LENGTH) return []
  const { w, h } = FLOW_SIZES[form]
  return [{ x: x + w / 2, y: y + h / 2 + 8, text: name, hue: null }]
}
