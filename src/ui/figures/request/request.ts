// Pure geometry of a request's waterfall chart. The first bar shows how long the user waited. Below that bar, each
// attempt has one row per component in which the request spent time. The time axis starts when the user issued the
// request.

import { scaleLinear } from 'd3-scale'
import type {
  RequestAttempt,
  RequestPicture,
  RequestStop,
  TimeInterval,
} from '../../../kit/pictures/requestPicture.ts'
import type { FigureSizes } from '../shared/sizes.ts'
import { textWidth } from '../shared/textWidth.ts'
import { milliseconds, type Tick, timeTicks } from '../shared/time.ts'

interface BarView {
  /** `waits` is queueing time, `late` is queueing after the caller gave up, and `works` is processing time. */
  readonly style: 'waits' | 'late' | 'works'
  readonly x: number
  readonly w: number
  readonly text: string | null
}

export interface RowView {
  readonly key: string
  readonly name: string
  readonly y: number
  readonly bars: readonly BarView[]
  /** The label beside the last bar: the processing time, or the reason for the rejection. */
  readonly says: {
    readonly text: string
    readonly x: number
    readonly isEnd: boolean
    readonly isTime: boolean
  } | null
}

export interface AttemptView {
  readonly number: number
  readonly title: string
  readonly y: number
  readonly rows: readonly RowView[]
  /** The x at which the caller abandoned this attempt, or null. */
  readonly goneX: number | null
}

export interface RequestGeometry {
  readonly height: number
  readonly left: number
  readonly width: number
  readonly user: { readonly y: number; readonly w: number; readonly isOver: boolean }
  readonly tries: readonly AttemptView[]
  readonly ticks: readonly (Tick & { readonly x: number })[]
  /** The number of rows omitted for lack of room. */
  readonly leftOut: number
}

const MAX_ROWS = 9
/** The axis is extended to show work on abandoned requests, up to this multiple of the time that the user waited. */
const MAX_AXIS_STRETCH = 1.5
const MIN_BAR = 3

export function requestGeometry(
  request: RequestPicture,
  nowUs: number,
  width: number,
  sizes: FigureSizes,
): RequestGeometry {
  const { wantedUs, endedUs, users, tries } = request
  const shown = tries.map((one) => ({
    ...one,
    stops: mergeRepeatedRejections(one.stops.filter(isWorthARow)),
  }))
  const names = [users, ...shown.flatMap(({ stops }) => stops.map(({ node }) => node))]
  const left = Math.min(width / 3, Math.max(...names.map((name) => textWidth(name, sizes.medium))) + 12)
  const toUs = endOf(request, nowUs)
  // Leave room for the label at the end of a bar.
  const room = textWidth('gives up', sizes.small) + 14
  const x = scaleLinear([wantedUs, toUs], [0, width - left - room])
  const place = { x, nowUs: Math.min(nowUs, toUs), width: width - left }
  const rowH = sizes.medium * 1.6
  let y = sizes.small * 1.8
  const user = { y, w: Math.max(MIN_BAR, x(Math.min(endedUs ?? nowUs, toUs))), isOver: endedUs !== null }
  y += rowH
  let rows = 0
  const views = shown.flatMap((one, i): AttemptView[] => {
    const stops = one.stops.slice(0, MAX_ROWS - rows)
    if (stops.length === 0) return []
    rows += stops.length
    const top = y
    if (shown.length > 1) y += rowH * 0.85
    const placed = stops.map((stop, k) => {
      const row = rowOf(`${one.number} ${k}`, stop, y, place, sizes)
      y += rowH
      return row
    })
    const goneUs = one.stops[0]?.goneUs ?? null
    return [
      {
        number: one.number,
        title: titleOf(one, shown[i - 1], wantedUs),
        y: top,
        rows: placed,
        goneX: goneUs === null || goneUs > toUs ? null : x(goneUs),
      },
    ]
  })
  const all = shown.reduce((sum, { stops }) => sum + stops.length, 0)
  return {
    height: y,
    left,
    width: width - left,
    user,
    tries: views,
    ticks: ticksOf(toUs - wantedUs, width - left - room, sizes),
    leftOut: all - rows,
  }
}

/** A visit to a component. Consecutive identical rejections are merged, and counted in `times`. */
interface Stop extends RequestStop {
  readonly times: number
}

function mergeRepeatedRejections(stops: readonly RequestStop[]): readonly Stop[] {
  const folded: Stop[] = []
  for (const stop of stops) {
    const last = folded.at(-1)
    const isSame =
      last?.node === stop.node && last.refusal === stop.refusal && isOnlyRefused(stop) && isOnlyRefused(last)
    if (isSame) folded[folded.length - 1] = { ...last, times: last.times + 1 }
    else folded.push({ ...stop, times: 1 })
  }
  return folded
}

function isOnlyRefused({ refusal, waits, works }: RequestStop): boolean {
  return refusal !== null && waits === null && works === null
}

/** A component that only forwarded the request, such as a load balancer, gets no row. */
function isWorthARow({ waits, works, refusal, way }: RequestStop): boolean {
  return waits !== null || works !== null || refusal !== null || way.untilUs === null
}

function endOf({ wantedUs, endedUs, tries }: RequestPicture, nowUs: number): number {
  if (endedUs === null) return Math.max(nowUs, wantedUs + 1)
  const most = Math.min(nowUs, wantedUs + (endedUs - wantedUs) * MAX_AXIS_STRETCH)
  const last = Math.max(
    ...tries.flatMap(({ stops }) =>
      stops.flatMap(({ waits, works }) =>
        [waits, works].map((one) => (one === null ? 0 : (one.untilUs ?? nowUs))),
      ),
    ),
  )
  return Math.max(endedUs, Math.min(most, last), wantedUs + 1)
}

function titleOf(
  { number, sentUs }: RequestAttempt,
  before: RequestAttempt | undefined,
  wantedUs: number,
): string {
  const name = `attempt ${number}`
  const fromUs = before?.stops[0]?.goneUs ?? before?.sentUs ?? wantedUs
  return sentUs - fromUs < 1000 ? name : `${name}, ${milliseconds(sentUs - fromUs)} later`
}

interface Place {
  readonly x: (us: number) => number
  readonly nowUs: number
  readonly width: number
}

function rowOf(key: string, stop: Stop, y: number, place: Place, sizes: FigureSizes): RowView {
  const bars = barsOf(stop, place, sizes)
  return { key, name: stop.node, y, bars, says: rowLabelOf(stop, bars, place, sizes) }
}

function barsOf(
  { waits, works, goneUs }: Stop,
  { x, nowUs, width }: Place,
  sizes: FigureSizes,
): readonly BarView[] {
  const bars: BarView[] = []
  const add = (style: BarView['style'], stretch: ClosedRange | null, text: string) => {
    if (stretch === null) return
    const [x1, x2] = [x(stretch.fromUs), Math.min(width, x(stretch.untilUs))]
    if (x1 >= width || x2 - x1 < 0.5) return
    bars.push({ style, x: x1, w: x2 - x1, text: x2 - x1 > textWidth(text, sizes.small) + 6 ? text : null })
  }
  if (waits !== null) {
    const [patient, late] = cutAt(waits, goneUs, nowUs)
    add('waits', patient, 'queued')
    add('late', late, 'abandoned')
  }
  if (works !== null && x(works.fromUs) < width) {
    const w = Math.min(width, x(works.untilUs ?? nowUs)) - x(works.fromUs)
    bars.push({ style: 'works', x: x(works.fromUs), w: Math.max(MIN_BAR, w), text: null })
  }
  return bars
}

/**
 * Returns the row's label: the processing time or the rejection reason. The label goes after the last bar, or before
 * that bar if there is no room.
 */
function rowLabelOf(
  { way, works, refusal, times }: Stop,
  bars: readonly BarView[],
  { x, nowUs, width }: Place,
  { small }: FigureSizes,
): RowView['says'] {
  const last = bars.at(-1)
  const worked = works !== null && last?.style === 'works' ? (works.untilUs ?? nowUs) - works.fromUs : null
  const refused = refusal === null ? null : times === 1 ? refusal : `${times} times: ${refusal}`
  const text = refused ?? (worked === null ? null : milliseconds(worked, { tenths: worked < 10_000 }))
  if (text === null) return null
  const from = last?.x ?? x(way.untilUs ?? way.fromUs)
  const end = from + (last?.w ?? 0)
  const fits = end + 6 + textWidth(text, small) <= width
  return { text, x: fits ? end + 6 : from - 6, isEnd: !fits, isTime: refused === null }
}

type ClosedRange = { readonly fromUs: number; readonly untilUs: number }

/** Splits a time range into the parts before and after `us`. An empty part is null. */
function cutAt(
  { fromUs, untilUs }: TimeInterval,
  us: number | null,
  nowUs: number,
): readonly [ClosedRange | null, ClosedRange | null] {
  const end = untilUs ?? nowUs
  if (us === null || us >= end) return [{ fromUs, untilUs: end }, null]
  if (us <= fromUs) return [null, { fromUs, untilUs: end }]
  return [
    { fromUs, untilUs: us },
    { fromUs: us, untilUs: end },
  ]
}

function ticksOf(spanUs: number, width: number, { small }: FigureSizes): RequestGeometry['ticks'] {
  const ticks = timeTicks(0, spanUs, width / (small * 8)).filter(({ label }) => label !== null)
  return ticks.map((tick, i) => ({
    ...tick,
    x: (tick.us / spanUs) * width,
    label: i === 0 ? `${tick.label} ms` : tick.label,
  }))
}

/** Summarizes the request's outcome and any wasted work in a sentence or two. */
export function requestSummaryText(
  { wantedUs, endedUs, failure, tries }: RequestPicture,
  nowUs: number,
): string {
  const waited = milliseconds((endedUs ?? nowUs) - wantedUs, {
    tenths: (endedUs ?? nowUs) - wantedUs < 10_000,
  })
  const end =
    endedUs === null
      ? `The request has been pending for ${waited}.`
      : failure === null
        ? `The request succeeded after ${waited}.`
        : `The request failed after ${waited}: ${failure}.`
  const late = tries.flatMap(({ stops }) =>
    stops.filter(({ works, goneUs }) => works !== null && goneUs !== null && works.fromUs >= goneUs),
  )
  if (late.length === 0) return end
  const lateUs = late.reduce((sum, { works }) => sum + (works!.untilUs ?? nowUs) - works!.fromUs, 0)
  const who = [...new Set(late.map(({ node }) => node))].join(' and ')
  return `${end} ${who} wasted ${milliseconds(lateUs, { tenths: true })} on abandoned work.`
}
