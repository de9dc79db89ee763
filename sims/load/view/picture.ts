// Builds the display data for the traffic view: each server with its workers, queue and card, and each connection with
// its traffic.

import { type BoxPlan, boxPlan, type CallPlan, scalerPlan, usersPlan } from '../../../src/design/plan.ts'
import { isUnstarted } from '../../../src/kit/account/reachability.ts'
import { type DrawnNode, PLAIN_NODE } from '../../../src/kit/index.ts'
import type {
  BoxPicture,
  BoxSection,
  BoxShape,
  FlowPicture,
  OutOfRotation,
  StatusLine,
  WirePicture,
} from '../../../src/kit/pictures/flowPicture.ts'
import type { Glyph } from '../../../src/kit/pictures/picture.ts'
import { S } from '../../../src/kit/util/time.ts'
import { describeFlows } from '../measure/flowStats.ts'
import {
  boxBetween,
  cacheBetween,
  gaugeOffsetsOf,
  gauges,
  usersBetween,
  wireBetween,
} from '../measure/gauges.ts'
import { auditLedger } from '../measure/ledger/partitions.ts'
import { countBehind, MIN_SAMPLES, sampleOfRun } from '../measure/sampling.ts'
import type { Call } from '../model/calls/callState.ts'
import { isKafka, isReplicated } from '../model/roles.ts'
import { sampleOf } from '../model/sampling/weight.ts'
import type { ServiceMemory } from '../model/servers/service.ts'
import { queuedRequestCount } from '../model/servers/service.ts'
import type { PictureNode, PictureView, ServerName } from '../system.ts'
import { describeStorage, describeTable } from './backups.ts'
import { describeClusters } from './brokers.ts'
import { describeFloor, isBackedBy, listEntries, listStored, type ShownEntry } from './cacheEntries.ts'
import { drawCard, drawWeight } from './cards.ts'
import { markOverloadedConsumers } from './consumers.ts'
import { describeDatabases } from './databases.ts'
import { describeLimiter, hasOwnLimiter } from './limiterGauge.ts'
import { logBox } from './logBox.ts'
import {
  BACKLOG,
  type Callers,
  countOpenCalls,
  describeOccupancy,
  indexCallers,
  SATURATED_LOAD,
} from './occupancy.ts'
import { queueBox } from './queueBox.ts'
import { formatPerServer, formatReal, isSampled, perServer } from './realCounts.ts'
import { describePower, isOff, scalerBox } from './scalerBox.ts'

const HARM_SHOWN_US = 10_000_000
/** Failure rates below this are not shown in the figure. */
const MIN_FAILING_SHARE = 0.05
/** The maximum number of queued requests whose attempt numbers are listed. */
const MAX_CELLS = 20
const MAX_ENTRIES = 3
const MAX_COUNTED_REQUESTS = 50

export const GLYPHS: Readonly<Record<string, readonly [Glyph, string]>> = {
  users: ['client', 'u'],
  balancer: ['coordinator', 'B'],
  service: ['participant', 'S'],
  store: ['provider', 'D'],
  replica: ['provider', 'D'],
  raftNode: ['provider', 'D'],
  quorumNode: ['provider', 'D'],
  failoverManager: ['coordinator', 'F'],
  backup: ['provider', 'B'],
  cache: ['provider', 'C'],
  queue: ['coordinator', 'Q'],
  log: ['coordinator', 'Q'],
  broker: ['coordinator', 'B'],
  controller: ['coordinator', 'C'],
  worker: ['participant', 'W'],
  scaler: ['coordinator', 'A'],
}

const SHAPES: Readonly<Record<string, BoxShape>> = {
  backup: 'store',
  worker: 'service',
  log: 'queue',
  broker: 'queue',
  controller: 'queue',
}

const ROLES: Readonly<Record<string, string>> = {
  balancer: 'load balancer',
  store: 'database',
  scaler: 'autoscaler',
  failoverManager: 'manager',
}

const ALGORITHMS: Readonly<Record<string, string>> = { turns: 'round robin', least: 'least connections' }

export function picture(view: PictureView) {
  const entries = view.nodes.map((node) => (node.process === 'cache' ? listEntries(node, view) : null))
  const bare = flowOf(view)
  const boxes = bare.boxes.map((box, i) =>
    box.shape === 'store' && box.sections.includes('entries')
      ? { ...box, stored: listStored(view, i, entries).slice(0, MAX_ENTRIES) }
      : withEntries(box, entries[i]!, describeFloor(view.nodes[i]!, view)),
  )
  const flow = { ...bare, boxes: markDuplicates(boxes, view) }
  const replicas = new Map(
    flow.databases?.flatMap(({ shards }) => shards.flat().map((each) => [each.node, each])),
  )
  const nodes = view.nodes.map((node, i): DrawnNode => {
    const [glyph, letter] = GLYPHS[node.process]!
    const { lines, cached, status } = flow.boxes[i]!
    const replica = replicas.get(node.id)
    const stale = cached?.newer && `${entries[i]![0]!.key} is stale: ${cached.newer}`
    const role = ROLES[node.process] ?? replica?.role ?? node.process
    // The detail text normally shows the first status line. If the role equals the node's id, the card shows that
    // line in place of the role, so the detail text uses the second line.
    const usage = lines[role === node.id ? 1 : 0]?.text
    const detail = stale || replica?.lag || (status === 'crashed' || node.process === 'queue' ? null : usage)
    const card = drawCard(node, view, entries[i] ?? [])
    return {
      ...PLAIN_NODE,
      ...card,
      parts: [...drawWeight(flow.boxes[i]!), ...(card.parts ?? [])],
      glyph,
      letter,
      ...(role !== node.id && { role }),
      caption: lines[0]?.text ?? '',
      detail: (glyph !== 'client' && detail) || null,
    }
  })
  return { nodes, table: null, charts: [], flow: withoutRemoved(flow, view) }
}

function withoutRemoved(flow: FlowPicture, { nodes }: PictureView): FlowPicture {
  const removed = new Set(nodes.filter((node) => boxPlan(node).isRemoved).map(({ id }) => id))
  if (removed.size === 0) return flow
  return {
    ...flow,
    boxes: flow.boxes.filter(({ node }) => !removed.has(node)),
    wires: flow.wires.filter(({ from, to }) => !removed.has(from) && !removed.has(to)),
  }
}

function markDuplicates(boxes: readonly BoxPicture[], view: PictureView): readonly BoxPicture[] {
  const marked = listDuplicators(view)
  return boxes.map((box) => (marked.includes(box.node) ? { warning: 'duplicate write', ...box } : box))
}

function withEntries(box: BoxPicture, shown: readonly ShownEntry[] | null, floor: string | null): BoxPicture {
  if (shown === null) return box
  const note = shown.length > 0 ? shown[0]!.note : floor
  const entries = shown
    .slice(0, MAX_ENTRIES)
    .map(({ key, value }) => ({ ...value, text: `${key} ${value.text}` }))
  return {
    ...box,
    cached: { entries, newer: shown[0]?.newer ?? null, ...(note && { note }) },
  }
}

/** Gauge samples taken now and about one second ago. */
interface RecentGauges {
  readonly before: readonly number[]
  readonly now: readonly number[]
  readonly seconds: number
}

function flowOf(view: PictureView): FlowPicture {
  const now = gauges(view.nodes, view.nowUs)
  const { values: before = now.map(() => 0), overUs = Math.max(1, view.nowUs) } = view.lately ?? {}
  const lately = { before, now, seconds: Math.max(overUs, 1) / S }
  const places = gaugeOffsetsOf(view.nodes)
  const { latencyMinUs, latencyMaxUs } = view.settings
  const at = new Map(
    [...places.users, ...places.boxes, ...places.scalers].map((place) => [place.node, place.at]),
  )
  const callers = indexCallers(view)
  const databases = [...describeDatabases(view), ...describeClusters(view)]
  const boxes = view.nodes.map((node, i) => ({
    ...boxOf(view, node, at.get(i)!, lately, callers),
    ...describeWeight(node, view),
  }))
  const offsetOf = (id: string) => at.get(view.nodes.findIndex((node) => node.id === id))!
  return {
    boxes: markOverloadedConsumers(boxes, { view, ...readTrends(lately, offsetOf) }),
    ...(databases.length > 0 && { databases }),
    ...describeFlows(view.nodes, lately),
    wires: places.wires.map((place) => wireOf(view, place, lately)),
    hopUs: (latencyMinUs + latencyMaxUs) / 2,
    ...(isInOutage(view) && { isOutage: true }),
    ...(view.nodes.some(isSampled) && { sample: sampleOfRun(view.nodes) }),
  }
}

/** Backup storage is one place, however many shards it holds. */
function describeWeight(
  node: PictureNode,
  { nodes }: PictureView,
): Pick<BoxPicture, 'standsFor' | 'running'> {
  const { standsFor = 1, scaled } = boxPlan(node)
  if (standsFor === 1 || node.process === 'backup') return {}
  return { standsFor, ...(scaled?.minServers !== undefined && { running: countBehind(node, nodes) }) }
}

function readTrends({ before, now, seconds }: RecentGauges, offsetOf: (node: string) => number) {
  const read = (row: readonly number[], node: string) => boxBetween([], row, offsetOf(node))
  return {
    growthPerS: (node: string) => (read(now, node).waiting - read(before, node).waiting) / seconds,
    isSteady(node: string) {
      const { came, served } = boxBetween(before, now, offsetOf(node))
      return read(before, node).came > 0 && served > came / 2
    },
  }
}

/**
 * Whether an outage is in progress: a request has failed or is late, and none has succeeded for a second. A second
 * without successes is not enough by itself, because traffic may simply be light.
 */
function isInOutage({ truth, nowUs }: PictureView): boolean {
  const { failingUs, answeredUs } = truth.ledger.tally.outages
  return failingUs !== null && nowUs - answeredUs >= S
}

function listSections(view: PictureView, node: PictureNode): BoxSection[] {
  const { process } = node
  if (process === 'queue' || process === 'log') return ['work']
  if (process === 'backup') return ['backup']
  if (process === 'users' || process === 'scaler') return []
  const plan = boxPlan(node)
  const index = view.nodes.indexOf(node)
  const isCached = process === 'store' && view.nodes.some((_, cache) => isBackedBy(view, cache, index))
  const hasRows = process === 'store' && view.truth.ledger.history !== null
  const sections = [
    hasOwnLimiter(plan, view) && 'limiter',
    (process === 'cache' || isCached || hasRows) && 'entries',
    plan.workers > 0 && 'work',
    plan.threads > 0 && 'threads',
    process === 'cache' && Object.keys(plan.calls).length > 0 && 'fetching',
  ] as const
  return sections.filter((section) => section !== false)
}

function nameAlgorithms({ calls }: BoxPlan) {
  return Object.fromEntries(Object.entries(calls).map(([box, { choose }]) => [box, ALGORITHMS[choose]]))
}

function boxOf(
  view: PictureView,
  node: PictureNode,
  at: number,
  lately: RecentGauges,
  callers: Callers,
): BoxPicture {
  const plan = boxPlan(node)
  const common = {
    node: node.id,
    box: plan.box,
    shape: isReplicated(node) ? 'store' : (SHAPES[node.process] ?? (node.process as BoxShape)),
    status: !node.up ? ('crashed' as const) : node.paused ? ('paused' as const) : ('up' as const),
    sections: listSections(view, node),
    workers: null,
    waiting: null,
    bucket: null,
    load: null,
    ...(node.process === 'balancer' && { algorithms: nameAlgorithms(plan) }),
    ...(node.process === 'scaler' && { scales: scalerPlan(node).to }),
  }
  if (isUnstarted(view, node)) return { ...common, status: 'off', lines: [{ text: 'not started' }] }
  if (node.process === 'backup') return { ...common, ...describeStorage(view, node) }
  if (node.memory === null)
    return {
      ...common,
      ...(node.process !== 'users' && crashedServerParts(plan, view)),
      lines: [{ text: node.plan?.managed ? 'provider outage' : 'crashed', kind: 'crashed' }],
    }
  if (node.process === 'users') return { ...common, ...describeUsers(node, at, lately), ...countSent(node) }
  if (node.process === 'queue') return { ...common, ...queueBox(node, view.nodes, MAX_CELLS) }
  if (node.process === 'log') return { ...common, ...logBox(node, view) }
  if (node.process === 'scaler') return { ...common, ...scalerBox(node) }
  if (node.process === 'failoverManager' || isKafka(node)) return { ...common, lines: [] }
  const { memory } = node
  const { came, served, busyUs } = boxBetween(lately.before, lately.now, at)
  const load = plan.workers === 0 ? null : busyUs / S / lately.seconds / plan.workers
  const waiting = queuedRequestCount(memory)
  const usage = load === null ? { text: rate(node, came, lately) } : describeShare(load, 'busy')
  // Random arrivals are throttled well before the mean utilization reaches the limit.
  const isThrottling = node.clock.monotonicUs - (memory.throttledUs ?? -Infinity) < lately.seconds * S
  const isBackedUp = waiting >= Math.min(BACKLOG, Math.max(1, plan.places)) && (load ?? 0) >= SATURATED_LOAD
  const isStandby = memory.lease?.term === 0
  // A cache's status line has no room for both its request rate and a backlog of open calls.
  const isPiledUp =
    node.process === 'cache' && memory.calls.some((call) => (countOpenCalls(node, call) ?? 0) >= BACKLOG)
  const hitRate = node.process === 'cache' ? measureHitRate(node, at, lately) : null
  const lines = [
    ...(hitRate === null ? [] : [describeShare(hitRate, 'hits')]),
    ...(isPiledUp ? [] : [describePower(memory) ?? withLeaseRole(usage, memory)]),
    ...describeOpenCalls(node),
  ]
  return {
    ...common,
    status: common.status === 'up' && isOff(memory) ? 'off' : common.status,
    workers: plan.workers === 0 ? null : { busy: Math.round(memory.workers.busy), of: plan.workers },
    waiting:
      plan.workers === 0
        ? null
        : { count: waiting, of: view.broken.unbounded === true ? null : plan.places, tries: triesOf(memory) },
    bucket: describeLimiter(node, view),
    ...describeTable(node),
    ...describeOccupancy(node, callers, view.nowUs),
    // An instance is also held while its request waits for calls.
    ...(plan.isServerless &&
      !plan.hangs &&
      served > 0 && { serviceUs: Math.round(busyUs / perServer(node, served)) }),
    lines,
    load,
    perS: perServer(node, came) / lately.seconds,
    ...(hitRate !== null && { hitRate }),
    ...(isStandby && { isStandby }),
    ...((isBackedUp || isThrottling) && { isOverloaded: true }),
  }
}

/**
 * A crashed server is still drawn with its workers, queue and token bucket, all empty, so that the layout does not
 * shift.
 */
function crashedServerParts(
  plan: BoxPlan,
  view: PictureView,
): Pick<BoxPicture, 'workers' | 'waiting' | 'bucket'> {
  const isWorking = plan.workers > 0
  return {
    workers: isWorking ? { busy: 0, of: plan.workers } : null,
    waiting: isWorking ? { count: 0, of: plan.places, tries: [] } : null,
    bucket: hasOwnLimiter(plan, view) ? { level: 0, of: plan.burst, says: '' } : null,
  }
}

function describeUsers(
  node: PictureNode,
  at: number,
  lately: RecentGauges,
): Pick<BoxPicture, 'lines' | 'perS' | 'failing'> {
  const { wanted, inTime, failed } = usersBetween(lately.before, lately.now, at)
  const share = failed / (inTime + failed)
  return {
    lines: [{ text: rate(node, wanted, lately) }],
    perS: perServer(node, wanted) / lately.seconds,
    ...(share >= MIN_FAILING_SHARE && {
      failing: `${percent(inTime > 0 ? Math.min(share, 0.99) : share)} failing`,
    }),
  }
}

/** A rate would misrepresent a handful of requests: one request in the first 250 ms is "4 req/s". */
function countSent(node: PictureNode<'users'>): Pick<BoxPicture, 'sent'> {
  const { wanted } = node.memory!
  return usersPlan(node).rate === 0 && wanted <= MAX_COUNTED_REQUESTS ? { sent: wanted } : {}
}

function measureHitRate(node: PictureNode<'cache'>, at: number, lately: RecentGauges): number | null {
  const { memory, clock } = node
  // A restart resets the counters, so they cannot be compared with earlier ones.
  const hasRestarted = clock.monotonicUs - memory!.sinceUs < lately.seconds * S
  const { hits, misses } = hasRestarted ? memory! : cacheBetween(lately.before, lately.now, at)
  return hits + misses < (sampleOf(node) > 1 ? MIN_SAMPLES : 1) ? null : hits / (hits + misses)
}

function describeShare(share: number, noun: string): StatusLine {
  return { text: `${percent(share)} ${noun}`, kind: 'percentage' }
}

function withLeaseRole(usage: StatusLine, { lease }: ServiceMemory): StatusLine {
  if (!lease) return usage
  return lease.term === 0 ? { text: 'standby' } : { ...usage, text: `leader, ${usage.text}` }
}

function describeOpenCalls(node: PictureNode<ServerName>): readonly StatusLine[] {
  return node.memory!.calls.flatMap((call): StatusLine | [] => {
    const open = call.detached === null ? countOpenCalls(node, call) : 0
    return open ? { text: `${formatReal(node, open)} awaiting ${call.box}`, kind: 'calls' } : []
  })
}

function triesOf({ queue: { items, head } }: ServiceMemory): readonly number[] {
  return items
    .slice(head, head + MAX_CELLS)
    .map((waiting) => (waiting?.ask.type === 'Ask' ? waiting.ask.try : 1))
}

function wireOf(
  view: PictureView,
  { node, box, server, at }: ReturnType<typeof gaugeOffsetsOf>['wires'][number],
  lately: RecentGauges,
): WirePicture {
  const asker = view.nodes[node]!
  const plan = boxPlan(asker).calls[box]!
  const { asked, again, bad } = wireBetween(lately.before, lately.now, at)
  const { memory } = asker
  const call = memory?.calls.find((one) => one.box === box)
  const sample = sampleOf(asker)
  return {
    from: asker.id,
    to: plan.to[server]!,
    perS: (asked * sample) / lately.seconds,
    againPerS: (again * sample) / lately.seconds,
    failedPerS: (bad * sample) / lately.seconds,
    breaker: call === undefined || plan.breakAt === 0 ? null : breakerOf(call, server, plan, view.nowUs),
    out: call === undefined ? null : findOutOfRotation(call, server, view.nowUs),
    isOptional: plan.optional,
    ...(plan.asyncMode !== undefined && { isAsync: true }),
    ...((plan.onlyIfDown ?? 0) !== 0 && { isFallback: true }),
    ...(plan.ownsKeys === true && plan.choose === 'key' && { isToShard: true }),
  }
}

function breakerOf(
  { breakers }: Call,
  server: number,
  plan: CallPlan,
  nowUs: number,
): WirePicture['breaker'] {
  const { state, untilUs, probes } = breakers[server] ?? breakers[0]!
  if (state === 'closed') return null
  if (state === 'half') return { state, says: `${probes} of ${plan.probes} probes` }
  return { state, says: nowUs < untilUs ? `open, probe in ${seconds(untilUs - nowUs)}` : 'open, probe due' }
}

function findOutOfRotation({ servers, driver }: Call, server: number, nowUs: number): OutOfRotation | null {
  // A paused caller has not heard of a new server yet.
  const { isDown, isOff, outUntilUs = 0 } = servers[server] ?? {}
  if (isOff) return { reason: 'stopped' }
  if (driver?.statuses[server] === 'silent') return { reason: 'silent' }
  if (isDown) return { reason: 'unhealthy' }
  return outUntilUs > nowUs ? { reason: 'ejected', remainingUs: outUntilUs - nowUs } : null
}

function rate(node: PictureNode, count: number, { seconds: s }: RecentGauges): string {
  return `${formatPerServer(node, count / s)} req/s`
}

function percent(share: number): string {
  return `${Math.round(share * 100)}%`
}

function seconds(us: number): string {
  return `${(us / S).toFixed(1)} s`
}

/** The servers of the components that have recently applied a write twice. */
function listDuplicators({ nodes, nowUs, truth }: PictureView): string[] {
  const { events = [] } = auditLedger(truth.ledger.entries, nodes).duplicates
  const recent = events.filter(({ atUs }) => nowUs - atUs < HARM_SHOWN_US)
  const boxes = new Set(recent.map(({ component }) => component))
  return nodes.flatMap((node) => (boxes.has(boxPlan(node).box) ? node.id : []))
}
