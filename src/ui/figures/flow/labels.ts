// Builds the text for servers, groups and routes, both on screen and for screen readers.

import { rollup, sum } from 'd3-array'
import type {
  BoxPicture,
  FlowDatabase,
  OutOfRotation,
  RequestLine,
  StatusLine,
} from '../../../kit/pictures/flowPicture.ts'
import { describeWeight, weightOf } from '../../../kit/pictures/flowPicture.ts'
import { formatCount, withCommas } from '../shared/time.ts'
import type { FlowComponent } from './graph.ts'
import type { Route } from './routes.ts'
import type { RouteView, ServerView } from './views.ts'
import { meanOverServers, sumOverServers } from './weights.ts'

/** Formats a duration briefly: "0.5 ms", "58 ms" or "9.3 s". */
export function formatSpan(us: number): string {
  return us >= 999_500
    ? `${Number((us / 1e6).toFixed(1))} s`
    : `${Number((us / 1e3).toFixed(us < 10_000 ? 1 : 0))} ms`
}

export function describeLine({ count, oldestSinceUs }: RequestLine, atUs: number): string[] {
  if (count === 0) return ['queue empty']
  const oldest = oldestSinceUs === null ? [] : [`oldest ${formatSpan(Math.max(0, atUs - oldestSinceUs))}`]
  return [`${formatCount(count)} waiting`, ...oldest]
}

export function describeSample({ oneIn }: RequestLine): string[] {
  return oneIn > 1 ? [`${formatCount(oneIn)} per dot`] : []
}

export function listQueueNotes({ queued, waiting, partitions }: BoxPicture): string[] {
  if (partitions) return ['lag by partition']
  if (!queued?.count) return []
  return [
    ...(queued.count === waiting?.of ? ['queue full'] : []),
    ...(queued.abandoned > 0 ? [`${withCommas(queued.abandoned)} timed out`] : []),
    ...describeSample(queued),
  ]
}

/** A harm to data that a component shows instead of its load. A queue draws its own warnings. */
export function findHarm(views: readonly (ServerView | undefined)[]): string | undefined {
  return views.find((view) => view?.box.status === 'up' && view.box.shape !== 'queue' && view.box.warning)
    ?.box.warning
}

const OUT_STATES: Readonly<Record<OutOfRotation['reason'], string>> = {
  stopped: 'stopped',
  silent: 'not responding',
  unhealthy: 'unhealthy',
  ejected: 'ejected',
}

function describeOut(out: OutOfRotation): string {
  const state = OUT_STATES[out.reason]
  if (out.reason === 'ejected') return `${state}, back in ${(out.remainingUs / 1e6).toFixed(1)} s`
  return out.reason === 'unhealthy' ? `${state}: failed checks` : state
}

function joinLines(lines: readonly StatusLine[]): string {
  return lines.map(({ text }) => text).join(', ')
}

/** The status line of a card. It leaves out what the card's sections show, and names the window of a percentage. */
export function describeStatus(view: ServerView): string {
  const { lines, sections, shape, status } = view.box
  if (shape === 'queue' && status === 'up') return joinLines(lines)
  const [top = { text: '' }] = rankLines({ ...view, box: { ...view.box, waiting: null } })
  const isShown = sections.includes('threads') || sections.includes('fetching')
  const calls = isShown ? [] : lines.filter((line) => line.kind === 'calls' && line !== top)
  return joinLines([top.kind === 'percentage' ? { text: `${top.text} (last 1 s)` } : top, ...calls])
}

/** The one line of a server that is drawn as a row. */
export function describeRow(view: ServerView): string {
  const { status, serviceUs, waiting, isStandby } = view.box
  if (status !== 'up' || view.out || view.breaker || isStandby) return listServerLines(view)[0]!
  const pace = serviceUs === undefined ? 'hung' : `${formatSpan(serviceUs)} each`
  return waiting?.count ? `${pace}, ${withCommas(waiting.count)} waiting` : pace
}

/** Returns a server's status lines, most important first, because small servers show only one. */
export function listServerLines(view: ServerView): string[] {
  return rankLines(view).map(({ text }) => text)
}

function rankLines({ box, out, breaker }: ServerView): StatusLine[] {
  const { status, lines, waiting, bucket, shape, table } = box
  if (status !== 'up') return [status === 'off' ? lines[0]! : { text: status }]
  if (box.sent !== undefined) return [{ text: `${box.sent} sent` }]
  const [first, ...others] = lines
  const queued = shape === 'queue' ? 0 : (waiting?.count ?? 0)
  const tableState = table?.warning ? { text: table.warning } : first
  return [
    out && describeOut(out),
    breaker,
    table && { ...tableState, text: `${table.rows}, ${tableState?.text}` },
    !box.sections.includes('limiter') && bucket?.says,
    queued > 0 ? `${first?.text}, ${withCommas(queued)} waiting` : !table && first,
    queued > 0 && queued === waiting?.of && 'queue full',
    !box.threads && joinLines(others),
  ].flatMap((line) => (!line ? [] : typeof line === 'string' ? { text: line } : line))
}

/**
 * Returns two lines of text for a group. The first line gives the group's load ("64% busy, 14 waiting"). The second
 * lists unusual server states ("1 crashed, 2 ejected"), or the group's regions if no server is in such a state.
 */
export function listGroupLines(
  { servers, shards }: Pick<FlowComponent, 'servers' | 'shards'>,
  views: readonly ServerView[],
): string[] {
  const boxes = views.map(({ box }) => box)
  const waiting = sumOverServers(boxes, (box) => box.waiting?.count)
  const figures = [describeLoad(views, shards?.length), waiting > 0 && `${formatCount(waiting)} waiting`]
  const states = tally(views, ({ box, out, breaker }) =>
    box.status === 'up'
      ? ((out && OUT_STATES[out.reason]) ??
        box.table?.warning ??
        (box.isStandby ? 'on standby' : breaker === null ? null : 'behind a breaker'))
      : box.status,
  )
  const regions = new Map(
    servers.flatMap(({ id, region }) => (region === null ? [] : [[id, `in ${region}`]])),
  )
  const second =
    states || (new Set(regions.values()).size > 1 ? tally(views, ({ box }) => regions.get(box.node)) : '')
  return [figures.filter(Boolean).join(', '), second]
}

/** The worst thing about a component, or null. */
export function findAlarm(views: readonly ServerView[], database: FlowDatabase | undefined): string | null {
  const boxes = views.map(({ box }) => box)
  const describeDown = ({ box: { status } }: ServerView) =>
    status === 'crashed' || status === 'paused' ? status : null
  return (
    (boxes.length === 1
      ? (boxes[0]!.lines.find(({ kind }) => kind === 'crashed')?.text ?? describeDown(views[0]!))
      : tally(views, describeDown)) ||
    boxes.find(({ failing }) => failing)?.failing ||
    tally(views, ({ box, out }) =>
      box.status === 'up' && out && out.reason !== 'stopped' ? OUT_STATES[out.reason] : null,
    ) ||
    (!database?.isRoutine && database?.warning) ||
    boxes[0]?.warning ||
    boxes.find(({ table }) => table?.warning)?.table?.warning ||
    null
  )
}

/**
 * The main figure of a component's working servers: a cache's hit rate, the utilization, or else the request rate.
 * Without replication, each server of a database is a shard.
 */
export function describeLoad(views: readonly ServerView[], shardCount: number = views.length): string {
  const boxes = views.flatMap(({ box }) => (box.status === 'up' && !box.isStandby ? box : []))
  const hits = meanOverServers(boxes, ({ hitRate }) => hitRate)
  const mean = meanOverServers(boxes, ({ load }) => load)
  const percent = (share: number) => `${Math.min(100, Math.round(100 * share))}%`
  if (hits !== null && !boxes.some(({ isOverloaded }) => isOverloaded)) return `${percent(hits)} hits`
  // A database's nodes are not evenly loaded, so an average would hide a saturated primary or a hot shard.
  if (mean !== null && boxes[0]!.shape === 'store')
    return `${shardCount > 1 ? 'hottest ' : ''}${percent(Math.max(...boxes.map(({ load }) => load ?? 0)))} busy`
  if (mean !== null) return `${percent(mean)} busy`
  if (boxes[0]?.sent !== undefined) return `${boxes[0].sent} sent`
  if (boxes.every(({ perS }) => perS === undefined)) return boxes[0]?.lines[0]?.text ?? ''
  return `${formatCount(sumOverServers(boxes, ({ perS }) => perS))} req/s`
}

/** Counts the real servers in each state: "80 crashed, 160 ejected". */
function tally(
  views: readonly ServerView[],
  describe: (view: ServerView) => string | null | undefined,
): string {
  const counts = rollup(views.filter(describe), (same) => sum(same, ({ box }) => weightOf(box)), describe)
  return [...counts].map(([word, count]) => `${formatCount(count)} ${word}`).join(', ')
}

/** Describes a server for screen readers, e.g. "db, store, 100% busy, 1 of 1 workers busy, 600 waiting, slow". */
export function describeServer({ box, badges, out }: ServerView, role?: string): string {
  const { node, shape, status, lines, workers, waiting, bucket, cached } = box
  const weight = describeWeight(box)
  return [
    node,
    role ?? shape,
    weight && `stands for ${weight}`,
    status !== 'up' && !lines.some(({ kind }) => kind === status) && status,
    joinLines(lines),
    box.failing,
    box.warning,
    box.table?.rows,
    box.table?.warning,
    box.backup?.snapshot,
    box.backup?.archive,
    ...(box.backup?.restore?.lines ?? []),
    workers && `${workers.busy} of ${workers.of} workers busy`,
    waiting && shape !== 'queue' && `${withCommas(waiting.count)} waiting`,
    bucket?.says,
    box.queued?.abandoned && `${withCommas(box.queued.abandoned)} timed out`,
    box.threads && `${box.threads.used} of ${box.threads.of} threads in use`,
    cached?.newer && `${cached.entries[0]!.text} is stale, ${cached.newer}`,
    out && describeOut(out),
    ...badges,
  ]
    .filter(Boolean)
    .join(', ')
}

export function labelRoute({ role, isMain, hasRate }: Route, view: RouteView): string {
  if (!isMain || !hasRate) return ''
  if (view.callPerS < 0.5) return role === 'fallback' ? 'fallback' : ''
  return `${role === 'fallback' ? 'fallback ' : ''}${formatCount(view.callPerS)}/s`
}

/** Names a route's two ends. Each end uses the server id if it has only one server, otherwise the component name. */
export function nameEnds({ from, to, senders, receivers }: Route): readonly [string, string] {
  return [senders.length > 1 ? from : senders[0]!, receivers.length > 1 ? to : receivers[0]!]
}

/** Describes a route for screen readers, e.g. "users calls db 284 times per second, 141 retries, 280 failures". */
export function describeRoute(route: Route, { sum, cut, partly, disturbed }: RouteView): string {
  const [from, to] = nameEnds(route)
  if (route.role === 'backup') return `${from} is backed up to ${to}`
  if (route.role === 'scaling') return `${from} starts and stops ${to}`
  return [
    `${from} calls ${to} ${formatCount(sum.perS)} times per second`,
    route.role === 'fallback' && 'fallback',
    sum.againPerS >= 0.5 && `${formatCount(sum.againPerS)} retries`,
    sum.failedPerS >= 0.5 && `${formatCount(sum.failedPerS)} failures`,
    sum.breaker && `breaker ${sum.breaker.says}`,
    sum.out && describeOut(sum.out),
    sum.isOptional && 'optional',
    cut !== 'none' && (partly ?? 'cut'),
    disturbed,
  ]
    .filter(Boolean)
    .join(', ')
}
