// Describes how an action changed the load on the servers and the hit rate of the caches.

import { boxPlan, cachePlan } from '../../../src/design/plan.ts'
import type { GaugeComparison, GaugePeriod } from '../../../src/kit/account/words.ts'
import { formatThousands, listNodes, milliseconds, percent } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { boxBetween, cacheBetween, gaugeOffsetsOf, wireBetween } from '../view/gauges.ts'

const MIN_LOAD_RATIO = 1.3
const MIN_REQUESTS = 30
const MIN_STANDARD_DEVIATIONS = 4
const MIN_HIT_RATE_DROP = 0.25
const MIN_RETRY_SHARE = 0.2
const NOTABLE_UTILIZATION = 0.5
const SATURATED = 0.9
const MAX_COMPONENTS = 2
const MAX_NAMED_SERVERS = 3
const STAMPEDE =
  'Without request coalescing, every read of a key misses and adds to the load until one fill succeeds'

type Nodes = GaugeComparison['nodes']

/** What one server received during a period. */
interface Load {
  readonly node: Nodes[number]
  readonly requests: number
  readonly retries: number
  readonly busyUs: number
}

/** The servers of one component that got more requests than in the rerun. */
interface Increase {
  readonly servers: readonly Load[]
  readonly controlRequests: number
  readonly controlRetries: number
  readonly utilization: number
}

/** Returns sentences without a final period, starting with the busiest component. */
export function describeLoadShift(comparison: GaugeComparison): readonly string[] {
  const busiest = listIncreases(comparison)
    .sort((a, b) => b.utilization - a.utilization)
    .filter(({ utilization }, i) => i === 0 || (i < MAX_COMPONENTS && utilization >= NOTABLE_UTILIZATION))
  return [
    ...busiest.flatMap((each) => [
      describeIncrease(each, comparison),
      ...explainHotShard(each, comparison),
      ...describeDistance(each, comparison),
    ]),
    ...describeHitRates(comparison, busiest),
  ]
}

function listIncreases({ nodes, actual, control, seconds }: GaugeComparison): Increase[] {
  const usual = new Map(measureLoads(nodes, control).map((load) => [load.node, load]))
  const raised = measureLoads(nodes, actual).filter(({ node, requests }) =>
    isHigher(requests, usual.get(node)!.requests),
  )
  return [...new Set(raised.map(({ node }) => boxPlan(node).box))].map((box) => {
    const all = raised.filter(({ node }) => boxPlan(node).box === box)
    // A hung server does no work, so a mean that includes it would understate the utilization of the others.
    const servers = all.some(({ busyUs }) => busyUs > 0) ? all.filter(({ busyUs }) => busyUs > 0) : all
    return {
      servers,
      controlRequests: meanOf(servers, ({ node }) => usual.get(node)!.requests),
      controlRetries: meanOf(servers, ({ node }) => usual.get(node)!.retries),
      utilization: meanOf(servers, ({ node, busyUs }) => busyUs / (seconds * S * boxPlan(node).workers)),
    }
  })
}

/** A server that would have been idle has taken over or started up, which has a line of its own. */
function isHigher(count: number, usual: number): boolean {
  const margin = Math.max(MIN_REQUESTS, MIN_STANDARD_DEVIATIONS * Math.sqrt(usual))
  return usual > 0 && count >= Math.max(MIN_LOAD_RATIO * usual, usual + margin)
}

/** Consumers fetch their work, so their backlog measures their load instead. */
function measureLoads(nodes: Nodes, { before, after }: GaugePeriod): readonly Load[] {
  const { boxes, wires } = gaugeOffsetsOf(nodes)
  return boxes.flatMap(({ node: index, at }) => {
    const node = nodes[index]!
    if (node.process === 'worker' || !boxPlan(node).workers) return []
    const incoming = wires
      .filter((wire) => boxPlan(nodes[wire.node]!).calls[wire.box]!.to[wire.server] === node.id)
      .map((wire) => wireBetween(before, after, wire.at))
    const sum = (field: 'asked' | 'again') => incoming.reduce((total, each) => total + each[field], 0)
    const { came, busyUs } = boxBetween(before, after, at)
    // Calls to a server that is down or cut off put no load on it.
    return { node, requests: came === 0 ? 0 : sum('asked'), retries: sum('again'), busyUs }
  })
}

function describeIncrease(
  { servers, controlRequests, controlRetries, utilization }: Increase,
  { seconds, nodes }: GaugeComparison,
): string {
  const rate = (count: number) => formatThousands(Math.round(count / seconds))
  const requests = meanOf(servers, (each) => each.requests)
  const retryShare = meanOf(servers, (each) => each.retries) / requests
  const names =
    servers.length > MAX_NAMED_SERVERS
      ? `${servers.length} ${boxPlan(servers[0]!.node).box} servers`
      : listNodes(servers.map(({ node }) => node.id))
  const details = [
    // A share of retries that the rerun has too explains nothing.
    retryShare >= Math.max(MIN_RETRY_SHARE, controlRetries / controlRequests + MIN_RETRY_SHARE / 2) &&
      `${percent(retryShare)}% ${nameRepeats(nodes)}`,
    utilization >= 0.01 && `${percent(Math.min(1, utilization))}% utilization`,
  ].filter(Boolean)
  const aside = details.length === 0 ? '' : ` (${details.join(', ')})`
  return `The ${servers.length > 1 ? 'mean ' : ''}load on ${names} was ${rate(requests)} req/s${aside} instead of ${rate(controlRequests)} req/s`
}

/** The gauges count retries and hedged requests together, also further down the call chain. */
function nameRepeats(nodes: Nodes): string {
  const calls = nodes.flatMap((node) => Object.values(boxPlan(node).calls))
  if (calls.every(({ hedgeUs }) => !hedgeUs)) return 'retries'
  return calls.some(({ tries }) => tries > 1) ? 'retries or hedged requests' : 'hedged requests'
}

function explainHotShard({ servers }: Increase, { nodes }: GaugeComparison): readonly string[] {
  const isSharded = nodes
    .flatMap((node) => boxPlan(node).calls[boxPlan(servers[0]!.node).box] ?? [])
    .some(({ to, ownsKeys, groups }) => ownsKeys && (groups ?? to).length > 1)
  return isSharded && servers.length === 1
    ? ['Each key belongs to one shard, so the other shards cannot take that load']
    : []
}

/** If the load has moved to another region, distance matters more than utilization. */
function describeDistance({ servers }: Increase, { nodes }: GaugeComparison): readonly string[] {
  const { region, distancesUs = {}, plan } = servers[0]!.node
  const { box, calls } = boxPlan({ plan })
  const isElsewhere = (node: Nodes[number]) => node.region !== undefined && node.region !== region
  const remote = nodes.filter(isElsewhere)
  if (servers.some(({ node }) => isElsewhere(node)) || !remote.some((node) => boxPlan(node).box === box))
    return []
  const trips = remote.flatMap((node) => {
    const other = boxPlan(node)
    const isOnlyRemote = calls[other.box]?.to.every((id) => remote.some((each) => each.id === id))
    const direction = box in other.calls ? 'from' : isOnlyRemote && 'to'
    return direction
      ? `${milliseconds(2 * distancesUs[node.region!]!)} ms ${direction} ${other.box} in ${node.region}`
      : []
  })
  return trips.length === 0
    ? []
    : [`Serving a request in ${region} takes a round trip of ${listNodes([...new Set(trips)])}`]
}

function describeHitRates(
  { nodes, actual, control }: GaugeComparison,
  increases: readonly Increase[],
): readonly string[] {
  const { caches } = gaugeOffsetsOf(nodes)
  const boxOf = ({ node }: (typeof caches)[number]) => boxPlan(nodes[node]!).box
  return [...new Set(caches.map(boxOf))].flatMap((box) => {
    const offsets = caches.filter((each) => boxOf(each) === box).map(({ at }) => at)
    const [rate, usual] = [measureHitRate(offsets, actual), measureHitRate(offsets, control)]
    if (rate === null || usual === null) return []
    const cache = nodes[caches.find((each) => boxOf(each) === box)!.node]!
    const { oneFill, origins = Object.values(boxPlan(cache).calls).flatMap(({ to }) => to) } =
      cachePlan(cache)
    const origin = increases.find(({ servers }) => servers.some(({ node }) => origins.includes(node.id)))
    // A few points of a high hit rate can double the load on the origin.
    const explainsLoad = origin !== undefined && 1 - rate >= MIN_LOAD_RATIO * (1 - usual)
    if (usual - rate < MIN_HIT_RATE_DROP && !explainsLoad) return []
    const isStampede = !oneFill && (origin?.utilization ?? 0) >= SATURATED
    return [
      `The hit rate of ${box} was ${percent(rate)}% instead of ${percent(usual)}%`,
      ...(explainOutdatedFills(offsets, actual) ?? explainFailedFills(box, nodes, actual)),
      ...(isStampede ? [STAMPEDE] : []),
    ]
  })
}

function explainOutdatedFills(offsets: readonly number[], { before, after }: GaugePeriod): [string] | null {
  const counts = offsets.map((at) => cacheBetween(before, after, at))
  const misses = counts.reduce((sum, each) => sum + each.misses, 0)
  const outdated = counts.reduce((sum, each) => sum + each.outdatedFills, 0)
  return outdated < MIN_REQUESTS || outdated < misses / 2
    ? null
    : ['It discarded most fills, because its origin returned older versions than it had seen written']
}

/** A warm cache does not outlast its origin for long. */
function explainFailedFills(cache: string, nodes: Nodes, { before, after }: GaugePeriod): readonly string[] {
  const wires = gaugeOffsetsOf(nodes).wires.filter(({ node }) => boxPlan(nodes[node]!).box === cache)
  const counts = wires.map(({ at }) => wireBetween(before, after, at))
  const asked = counts.reduce((sum, each) => sum + each.asked, 0)
  const failed = counts.reduce((sum, { bad }) => sum + bad, 0)
  if (failed < MIN_REQUESTS || failed < asked / 2) return []
  const origins = [...new Set(wires.filter((_, i) => counts[i]!.bad > 0).map(({ box }) => box))]
  return [
    `Most of its calls to ${listNodes(origins)} failed, which delayed or prevented the refill of an entry that had expired or been invalidated`,
  ]
}

function measureHitRate(offsets: readonly number[], { before, after }: GaugePeriod): number | null {
  const counts = offsets.map((at) => cacheBetween(before, after, at))
  const reads = counts.reduce((sum, { hits, misses }) => sum + hits + misses, 0)
  return reads < MIN_REQUESTS ? null : counts.reduce((sum, { hits }) => sum + hits, 0) / reads
}

function meanOf(loads: readonly Load[], read: (load: Load) => number): number {
  return loads.reduce((sum, each) => sum + read(each), 0) / loads.length
}
