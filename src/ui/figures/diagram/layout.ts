// The diagram's vertical layout, from top to bottom: the landmark rail, fault bands, clients, nodes and the axis.

import type { RunColumns } from '../../../lab/run/diagram/columns.ts'
import type { FigureSizes } from '../shared/sizes.ts'

export interface Lane {
  /** Index into `columns.nodes`. */
  readonly lane: number
  readonly id: string
  readonly isClient: boolean
}

export interface LaneRow extends Lane {
  /** The y of the lane's line. The lane extends half of `pitch` above and below this line. */
  readonly y: number
  readonly pitch: number
}

export interface Layout {
  readonly railY: number
  readonly faultsY: number
  readonly faultPitch: number
  readonly lanes: readonly LaneRow[]
  /** The y of each node's lane by node index, or NaN if the lane is hidden. */
  readonly yOf: Float64Array
  /** The top edge of the lanes. */
  readonly top: number
  /** The bottom edge of the lanes, where the axis is drawn. */
  readonly axisY: number
  readonly height: number
}

/** The height of a client's lane relative to a server's lane, which has more to show. */
const CLIENT_SHARE = 0.68
/** The gap between clients and nodes, as a fraction of the lane height. */
const GAP_SHARE = 0.35
/** The minimum lane height in ems. Below this, lane names overlap. */
const MIN_PITCH_EMS = 1.1
const MAX_PITCH = 104

/** Returns the visible lanes from top to bottom, with clients first. */
export function shownLanes(nodes: RunColumns['nodes'], hiddenLanes: ReadonlySet<number>): readonly Lane[] {
  const shown = nodes
    .map(({ id, isClient }, lane) => ({ lane, id, isClient }))
    .filter(({ lane }) => !hiddenLanes.has(lane))
  return [...shown.filter(({ isClient }) => isClient), ...shown.filter(({ isClient }) => !isClient)]
}

export function layoutOf(
  { nodes }: RunColumns,
  hiddenLanes: ReadonlySet<number>,
  faultRows: number,
  height: number,
  sizes: FigureSizes,
): Layout {
  const shown = shownLanes(nodes, hiddenLanes)
  const clients = shown.filter(({ isClient }) => isClient)
  const servers = shown.filter(({ isClient }) => !isClient)
  const railY = sizes.small
  const faultPitch = sizes.small * 1.4
  const faultsY = railY + sizes.small + faultPitch / 2
  const top = railY + sizes.small * 1.1 + faultRows * faultPitch
  const gap = clients.length > 0 && servers.length > 0 ? GAP_SHARE : 0
  const share = Math.max(1, clients.length * CLIENT_SHARE + servers.length + gap)
  const room = height - top - axisHeight(sizes)
  const clientPitch = clampPitch((room / share) * CLIENT_SHARE, CLIENT_SHARE, sizes)
  const pitch = clampPitch(
    (room - clients.length * clientPitch) / Math.max(1, servers.length + gap),
    1,
    sizes,
  )
  const lanes: LaneRow[] = []
  const yOf = new Float64Array(nodes.length).fill(Number.NaN)
  let y = top
  const place = (each: Lane, own: number) => {
    lanes.push({ ...each, y: y + own / 2, pitch: own })
    yOf[each.lane] = y + own / 2
    y += own
  }
  for (const client of clients) place(client, clientPitch)
  y += gap * pitch
  for (const server of servers) place(server, pitch)
  return { railY, faultsY, faultPitch, lanes, yOf, top, axisY: y, height: y + axisHeight(sizes) }
}

function clampPitch(pitch: number, share: number, sizes: FigureSizes): number {
  return Math.min(MAX_PITCH * share, Math.max(sizes.small * MIN_PITCH_EMS, pitch))
}

function axisHeight(sizes: FigureSizes): number {
  return sizes.small * 2.4
}

export function laneAt({ lanes }: Layout, y: number): LaneRow | null {
  let best: LaneRow | null = null
  for (const row of lanes) if (best === null || Math.abs(row.y - y) < Math.abs(best.y - y)) best = row
  return best
}
