// Places the list of lost messages, using only the space that the cards and callouts leave free.

import { least, range, sum } from 'd3-array'
import type { LossPicture } from '../../../kit/pictures/losses.ts'
import type { ClusterPicture } from '../../../kit/pictures/picture.ts'
import { type Box, overlap } from '../shared/geometry.ts'
import { textWidth } from '../shared/textWidth.ts'
import { lossWords } from './ariaLabels.ts'
import { heightOf, listGridBoxes, touchesWall } from './callouts.ts'
import type { StagePlan } from './plan.ts'
import { type Route, touches } from './routes.ts'

export interface LossList {
  readonly lines: readonly string[]
  /** The number of lost messages that are not listed. */
  readonly omitted: number
  readonly box: Box
}

type Placed = Omit<LossList, 'omitted'>

/** The list widths to try. Even the narrowest has room for the list's title. */
const WIDTHS_PX = [400, 300, 230, 180]
const PADDING_PX = 16
const COST = { arrow: 200, link: 25, line: 150, height: 0.3, edge: 0.1 }

const latest = new WeakMap<StagePlan, { readonly key: string; readonly placed: Placed | null }>()

/** Pass no `arrows` during playback, or the list would move with every message. */
export function lossListOf(
  cluster: ClusterPicture,
  plan: StagePlan,
  taken: readonly Box[],
  links: readonly Route[],
  arrows: readonly Route[],
): LossList | null {
  const { losses } = cluster
  if (losses === undefined || plan.density === 'tiny') return null
  const lines = losses.listed.map((loss) => lossWords(loss, cluster))
  const key = JSON.stringify([lines, taken, arrows.map((route) => [route[0], route.at(-1)])])
  if (latest.get(plan)?.key !== key)
    latest.set(plan, { key, placed: place(lines, plan, taken, links, arrows) })
  const { placed } = latest.get(plan)!
  const countCopies = ({ to }: LossPicture) => to.length
  return (
    placed && {
      ...placed,
      omitted: losses.total - sum(losses.listed.slice(0, placed.lines.length), countCopies),
    }
  )
}

/**
 * Places the list. If space is short, the latest losses are dropped first, because the earliest loss is the most likely
 * root cause.
 */
function place(
  all: readonly string[],
  { stage, walls }: StagePlan,
  taken: readonly Box[],
  links: readonly Route[],
  arrows: readonly Route[],
): Placed | null {
  const wallLines = walls.flatMap(({ lines }) => lines)
  const spots = range(all.length, 0, -1)
    .flatMap((count) => listSpots(all.slice(0, count), stage))
    .filter(({ box }) => taken.every((other) => overlap(box, other) === 0) && !touchesWall(wallLines, box))
  const covered = (routes: readonly Route[], box: Box) => sum(routes, (route) => Number(touches(route, box)))
  const toEdgesPx = ({ x, y, w, h }: Box) => Math.min(x, stage.w - x - w) + Math.min(y, stage.h - y - h)
  const best = least(
    spots,
    ({ box, lines }) =>
      COST.arrow * covered(arrows, box) +
      COST.link * covered(links, box) +
      COST.height * box.h +
      COST.edge * toEdgesPx(box) -
      COST.line * lines.length,
  )
  return best ?? null
}

function listSpots(lines: readonly string[], stage: Box): Placed[] {
  const unwrappedPx = Math.ceil(Math.max(...lines.map((line) => textWidth(line, 12)))) + PADDING_PX
  const widths = new Set(WIDTHS_PX.map((w) => Math.max(WIDTHS_PX.at(-1)!, Math.min(w, unwrappedPx))))
  const timeless = lines.map((text) => ({ text, atUs: null }))
  return [...widths]
    .map((w) => ({ w, h: heightOf(timeless, w) }))
    .filter(({ w, h }) => w <= stage.w && h <= stage.h)
    .flatMap(({ w, h }) => listGridBoxes(w, h, stage).map((box) => ({ lines, box })))
}
