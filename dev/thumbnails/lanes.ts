// The thumbnail of a sequence diagram: the latest messages and locks of a few nodes. Events are evenly spaced, because
// timeouts and message delays differ by orders of magnitude.

import {
  LANES,
  type LanesStill,
  type StillMessage,
  type StillSpan,
  THUMB,
} from '../../src/catalog/thumbnail.ts'
import type { Hue, NodePicture, TrailPicture } from '../../src/kit/pictures/picture.ts'
import type { HoldPicture } from '../../src/kit/pictures/transactionsPicture.ts'
import type { Frame } from '../../src/lab/run/frame.ts'
import { lerpPoint } from '../../src/ui/figures/shared/geometry.ts'

interface Interval<Style> {
  readonly node: string
  readonly fromUs: number
  readonly untilUs: number | null
  readonly style: Style
  readonly hue: Hue
}

interface Axes {
  x(us: number): number
  readonly y: ReadonlyMap<string, number>
}

const MAX_ROWS = 4
const MAX_MESSAGES = 8
const MAX_NAME_LENGTH = 7
const MAX_PITCH = 48
const HEIGHT = 102

export function listHolds({ transactions, holds }: Frame): readonly HoldPicture[] {
  return transactions?.holds ?? holds
}

export function drawLanes(frame: Frame): LanesStill {
  const trails = selectTrails(frame)
  const nodes = selectNodes(frame, trails.slice(-MAX_MESSAGES))
  return layOutLanes(nodes, trails, frame.lanes, listHolds(frame))
}

export function layOutLanes(
  nodes: readonly NodePicture[],
  trails: readonly TrailPicture[],
  allLanes: Frame['lanes'],
  allHolds: readonly Interval<HoldPicture['style']>[],
): LanesStill {
  const pitch = Math.min(MAX_PITCH, HEIGHT / (nodes.length - 1))
  const y = new Map(
    nodes.map(({ id }, i) => [id, Math.round(THUMB.height / 2 + (i - (nodes.length - 1) / 2) * pitch)]),
  )
  const shown = trails.filter(({ from, to }) => y.has(from) && y.has(to)).slice(-MAX_MESSAGES)
  const lanes = allLanes.filter(({ node }) => y.has(node))
  const holds = allHolds.filter(({ node }) => y.has(node))
  const axes = { x: scaleTime(shown, [...lanes, ...holds]), y }
  return {
    kind: 'lanes',
    names: nodes.map(({ id }) => [y.get(id)!, id.slice(0, MAX_NAME_LENGTH)]),
    lanes: drawSpans(lanes, axes),
    holds: drawSpans(holds, axes),
    messages: shown.map((trail) => drawTrail(trail, axes)),
  }
}

/** Leaves out heartbeats, and all but the last two of a series of retries. */
function selectTrails({ trails }: Frame): readonly TrailPicture[] {
  const keyOf = ({ from, to, mark }: TrailPicture) => `${from} ${to} ${mark}`
  return trails
    .filter(({ mark, from, to }) => mark !== 'heartbeat' && from !== to)
    .sort((a, b) => a.id - b.id)
    .filter((trail, i, all) => all.slice(i).filter((later) => keyOf(later) === keyOf(trail)).length <= 2)
}

/** The servers with the most to show, in their usual order. */
function selectNodes(frame: Frame, trails: readonly TrailPicture[]): readonly NodePicture[] {
  const activity = ({ id, status }: NodePicture) =>
    trails.filter(({ from, to }) => from === id || to === id).length +
    Number(listHolds(frame).some(({ node }) => node === id)) +
    (status === 'up' ? 0 : MAX_MESSAGES)
  const servers = frame.cluster.nodes.filter(({ glyph }) => glyph !== 'client')
  const busiest = servers.toSorted((a, b) => activity(b) - activity(a)).slice(0, MAX_ROWS)
  return servers.filter((node) => busiest.includes(node) && activity(node) > 0)
}

function scaleTime(trails: readonly TrailPicture[], intervals: readonly Interval<string>[]): Axes['x'] {
  const startUs = trails[0]?.sentUs ?? 0
  const timesUs = [
    ...trails.flatMap(({ sentUs, endUs }) => [sentUs, endUs]),
    ...intervals.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs ?? fromUs]),
  ]
  const ticks = [...new Set(timesUs)].filter((us) => us >= startUs)
  const step = (LANES.right - LANES.left) / (ticks.length + 2)
  return (us) => Math.round(LANES.left + step * ticks.filter((tick) => tick <= us).length)
}

function drawSpans<Style>(
  intervals: readonly Interval<Style>[],
  { x, y }: Axes,
): readonly StillSpan<Style>[] {
  return intervals
    .map(
      ({ node, fromUs, untilUs, style, hue }): StillSpan<Style> => [
        x(fromUs),
        untilUs === null ? LANES.right : x(untilUs),
        y.get(node)!,
        style,
        hue,
      ],
    )
    .filter(([x1, x2]) => x2 > x1)
}

function drawTrail({ from, to, sentUs, endUs, mark, hue, lost }: TrailPicture, { x, y }: Axes): StillMessage {
  const down = Math.sign(y.get(to)! - y.get(from)!)
  const start = { x: x(sentUs), y: y.get(from)! + 3 * down }
  const end = lerpPoint(start, { x: x(endUs), y: y.get(to)! - 5 * down }, lost === null ? 1 : 0.7)
  return [start.x, start.y, Math.round(end.x), Math.round(end.y), lost === null ? mark : 'lost', hue]
}
