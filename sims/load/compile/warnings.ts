// Warnings about designs that can run but will not work as intended.

import { failoverUsOf } from '../../../src/design/database.ts'
import {
  type Component,
  databaseOf,
  formatQuantity,
  isCacheKind,
  isElected,
  isManaged,
  isQueueKind,
  isRouterKind,
  isServerless,
  labelOf,
  type Notice,
  warning,
} from '../../../src/design/index.ts'
import { actionOf } from '../../../src/design/operations.ts'
import { hasBrokers, isPubSub } from '../../../src/design/stream.ts'
import { exp, pluralize } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { checkChangedKeyspaces } from './changeKeyspace.ts'
import { countUnits, hasStrictSync } from './databases.ts'
import { callOptionsInEffect, type Wired } from './defaults.ts'
import { type Estimates, hottestShareOf, totalOf } from './demand.ts'
import { hasFlows } from './flowCalls.ts'
import { checkCapture, findFlowWarnings } from './flowWarnings.ts'
import { checkIdleOptions } from './idleOptions.ts'
import { formatRate } from './problem.ts'
import { applyRules, namesOf, type Rule } from './rule.ts'
import { asyncModeOf, isAwaited, needsTarget } from './wire.ts'
import { downstreamOf, type Wire, wiresFrom } from './wiring.ts'

/** Below this hit rate, a cache only adds a hop. */
const MIN_HIT_RATE = 0.1
/** Warn if the expected miss rate exceeds the design's stated miss rate by more than this factor. */
const MAX_EXTRA_MISSES = 1.2
const formatTime = (us: number) =>
  formatQuantity('time', us < 1_000 ? Math.round(us) : Math.round(us / 1_000) * 1_000)
/**
 * Formats a fraction as a percentage. Values above 99% get up to two decimals, because small differences matter there.
 */
const percent = (share: number) => `${Number((share * 100).toFixed(share > 0.99 ? 2 : 0))}%`

const checkReach: Rule = ({ component, label, incoming, outgoing, wired: { design, wires } }) => {
  const consumers = outgoing.flatMap(({ targets }) => targets)
  if (component.kind === 'users')
    return [outgoing.length === 0 && `${label} call nothing. Draw an arrow from them.`]
  return [
    incoming.length === 0 && `Nothing calls ${label}, so it gets no requests.`,
    isRouterKind(component.kind) &&
      outgoing.length === 0 &&
      `${label} has no target, so it ${needsTarget(component, design) ? 'fails every request' : 'answers every request itself'}.`,
    isQueueKind(component.kind) &&
      outgoing.length === 0 &&
      `${label} has no consumer, so ${isPubSub(component) ? 'nothing receives its messages' : 'its backlog grows forever'}. Connect it to a service.`,
    isQueueKind(component.kind) &&
      downstreamOf(wires, consumers).includes(component) &&
      `Jobs from ${label} lead back into it, so they never end.`,
  ]
}

function describeOverload(incoming: readonly Wire[]): string {
  if (incoming.some((wire) => wire.role === 'consume' || asyncModeOf(wire) === 'changes'))
    return 'its backlog grows'
  return incoming.some(isAwaited) ? 'requests will fail' : 'calls to it will be dropped'
}

function capacityOf(component: Component, estimates: Estimates): number {
  const capacity = estimates.capacityOf(component) ?? Number.POSITIVE_INFINITY
  if (!isServerless(component)) return capacity
  return Math.min(capacity, (estimates.number(component, 'threads') * S) / estimates.responseUs(component))
}

function adviseScaling(component: Component): string {
  if (isServerless(component)) return 'Raise its concurrency limit, or make it faster'
  if (isManaged(component) || isElected(component)) return 'Add workers'
  return `Add ${component.kind === 'store' ? 'shards' : 'servers'} or workers`
}

const checkCapacity: Rule = ({ component, label, incoming, outgoing, estimates, wired }) => {
  const offered = totalOf(estimates.demandOf(component))
  const limit = estimates.limitOf(component) ?? offered
  const demand = Math.min(offered, limit)
  const capacity = capacityOf(component, estimates)
  const effect = describeOverload(incoming)
  const isSharded =
    component.kind === 'store' &&
    countUnits(component) > 1 &&
    !wired.design.components.some(({ kind }) => isCacheKind(kind))
  const [{ keys }, shards] = [estimates.demandOf(component), countUnits(component)]
  const hottest = isSharded && wired.design.slice === 1 ? demand * hottestShareOf(keys, shards) : 0
  const perServer = capacity / shards
  return [
    limit < offered &&
      `${label} gets ${formatRate(offered)} but admits ${formatRate(limit)}, so it rejects ${percent(1 - limit / offered)} of them.`,
    demand >= capacity &&
      `${label} needs ${formatRate(demand)} and can serve ${formatRate(capacity)}, so ${effect}. ${adviseScaling(component)}.`,
    demand < capacity &&
      hottest >= perServer &&
      `The hottest shard of ${label} needs ${formatRate(hottest)} and can serve ${formatRate(perServer)}.${blameFewKeys(keys, shards)}`,
    ...(component.kind === 'log' && !isPubSub(component)
      ? outgoing.map((wire) => checkPartitions(wire, estimates) || checkHotPartition(wire, estimates, wired))
      : []),
  ]
}

/** As many keys as a large product has. Even then, the hottest one gets 5% of the requests. */
const MANY_KEYS = 1e9

/** Returns a further sentence if many keys would at least halve the load on the hottest shard or partition. */
function blameFewKeys(keys: number, units: number): string {
  return hottestShareOf(keys, units) < 2 * hottestShareOf(MANY_KEYS, units)
    ? ''
    : ` The workload has only ${pluralize(keys, 'key')}. Raise the number of keys if the real one has more.`
}

function countPartitions(log: Component, estimates: Estimates): number {
  return estimates.number(log, 'partitions') * (hasBrokers(log) ? 1 : log.count)
}

/** A partition is processed one record at a time, however many consumers there are. */
function checkPartitions({ from, targets: [consumer] }: Wire, estimates: Estimates): string | false {
  const partitions = countPartitions(from, estimates)
  const perS = (partitions * S) / estimates.responseUs(consumer!)
  const demand = totalOf(estimates.demandOf(consumer!))
  const isTighter = perS < (estimates.capacityOf(consumer!) ?? 0)
  return (
    isTighter &&
    demand >= perS &&
    `${labelOf(from)} gets ${formatRate(demand)}, but ${labelOf(consumer!)} can process ${formatRate(perS)} from ${pluralize(partitions, 'partition')}. Add partitions.`
  )
}

/** The records of one key share a partition, so more partitions or consumers do not help a hot key. */
function checkHotPartition(
  { from, targets: [consumer] }: Wire,
  estimates: Estimates,
  { design }: Wired,
): string | false {
  const { keys, fanOut } = estimates.demandOf(from)
  const demand = totalOf(estimates.demandOf(consumer!))
  // Actions, new keys and fan-out do not follow the workload's key popularity.
  const hasOwnKeys = fanOut > 1 || design.flows?.some((flow) => actionOf(flow) || flow.options.newKeys)
  if (hasOwnKeys || design.slice > 1 || demand >= capacityOf(consumer!, estimates)) return false
  const partitions = countPartitions(from, estimates)
  const [hottest, perS] = [demand * hottestShareOf(keys, partitions), S / estimates.responseUs(consumer!)]
  return (
    hottest >= perS &&
    `The hottest partition of ${labelOf(from)} gets ${formatRate(hottest)}, but ${labelOf(consumer!)} can process ${formatRate(perS)} from one partition.${blameFewKeys(keys, partitions)}`
  )
}

const checkTimeouts: Rule = ({ label, outgoing, estimates, wired: { wires } }) =>
  outgoing
    .filter(({ role }) => role !== 'consume' && role !== 'fallback')
    .flatMap((wire) => {
      const timeoutOf = (each: Wire) => Number(callOptionsInEffect(each, each.connections[0]!).timeoutUs)
      const [timeoutUs, latencyUs, callee] = [timeoutOf(wire), estimates.latencyUs(wire), wire.targets[0]!]
      const waits = `${label} waits ${formatTime(timeoutUs)} for ${labelOf(callee)}`
      if (latencyUs >= timeoutUs)
        return [`${waits}, which takes ${formatTime(latencyUs)} on average, so many calls will time out.`]
      const writeUs = estimates.writeLatencyUs(wire)
      if (writeUs >= timeoutUs)
        return [
          `${waits}, but a write can take ${formatTime(writeUs)} across regions, so many will time out.`,
        ]
      const inner = wiresFrom(wires, callee).filter((each) => isAwaited(each) && each.role !== 'fallback')
      const retried = inner.find(
        (each) => Number(each.connections[0]!.options.retries) > 0 && timeoutOf(each) >= timeoutUs,
      )
      const longer = inner.find((each) => timeoutOf(each) > timeoutUs)
      const [found, effect] = retried
        ? [retried, 'A retry after a timeout comes too late.']
        : [longer, `${label} gives up first.`]
      return found === undefined
        ? []
        : [
            `${waits}, but ${labelOf(callee)} waits ${formatTime(timeoutOf(found))} for ${labelOf(found.targets[0]!)}. ${effect}`,
          ]
    })

/**
 * No warning is given if less than this fraction of requests would time out, because such timeouts are negligible
 * compared with other errors.
 */
const MIN_TAIL = 0.001

/**
 * Warns if a timeout is short enough to fail the slowest requests. Service time is a property of the request, so a
 * retry of a slow request is just as slow.
 */
const checkSlowTail: Rule = ({ label, incoming, outgoing, estimates }) =>
  outgoing.flatMap((wire) => {
    const callee = wire.targets[0]!
    const { timeoutUs, retries } = callOptionsInEffect(wire, wire.connections[0]!)
    const meanUs = estimates.number(callee, 'serviceUs')
    const isRepeated =
      Number(retries) > 0 ||
      asyncModeOf(wire) === 'changes' ||
      incoming.some(({ role }) => role === 'consume')
    const isRandom = callee.options.distribution !== 'constant' && !callee.options.resampled
    if (wire.role === 'consume' || !isRepeated || !isRandom || meanUs === 0 || meanUs >= Number(timeoutUs))
      return []
    const tail = exp(-Number(timeoutUs) / meanUs)
    return [
      tail >= MIN_TAIL &&
        `${Number((tail * 100).toPrecision(2))}% of calls from ${label} to ${labelOf(callee)} exceed the timeout of ${formatTime(Number(timeoutUs))}, and are just as slow on a retry. Raise the timeout.`,
    ]
  })

const checkCache: Rule = ({ component, label, incoming, outgoing, estimates }) => {
  if (!isCacheKind(component.kind) || incoming.every(({ uses }) => uses?.length === 0)) return []
  const lookup = incoming.find(({ role }) => role === 'lookup')
  const hasOrigin =
    lookup !== undefined || outgoing.some((wire) => isAwaited(wire) && wire.uses?.length !== 0)
  // In a flow, a cache without an origin keeps what is written to it.
  if (!hasOrigin && estimates.flows.length > 0 && estimates.demandOf(component).writes > 0) return []
  if (!hasOrigin)
    return [
      `${label} has no origin, so it answers every request itself and caches nothing. Connect it to a service or database.`,
    ]
  const demand = estimates.demandOf(component)
  const ttl = formatTime(estimates.number(component, 'ttlUs'))
  if (demand.keys === 0 && totalOf(demand) > 0) return [`${label} cannot hit: its requests have no keys.`]
  if (demand.reads === 0) return [`${label} cannot hit: no reads reach it.`]
  const hitRate = estimates.hitRateOf(component)
  const stated = component.options.hitRate as number | undefined
  if (stated !== undefined)
    return [
      1 - hitRate > MAX_EXTRA_MISSES * (1 - stated) &&
        `${label} will hit about ${percent(hitRate)} of reads, not ${formatQuantity('share', stated)}. Writes or its TTL of ${ttl} remove entries too soon.`,
    ]
  return [
    hitRate < MIN_HIT_RATE &&
      `${label} will hit at most ${percent(hitRate)} of reads with a TTL of ${ttl} and ${demand.keys} keys.`,
  ]
}

/** A cached value keeps its age when it is copied, as with HTTP's Age header (RFC 9111, section 4.2.3). */
const checkLayeredTtl: Rule = ({ component, label, outgoing, estimates, wired: { wires } }) => {
  if (!isCacheKind(component.kind)) return []
  const ttlUs = estimates.number(component, 'ttlUs')
  const origins = outgoing.flatMap(({ targets }) => targets)
  const inner = [...origins, ...downstreamOf(wires.filter(isAwaited), origins)].find(
    (each) => isCacheKind(each.kind) && estimates.number(each, 'ttlUs') > ttlUs,
  )
  return [
    inner !== undefined &&
      `A value from ${labelOf(inner)} keeps its age, so ${label} cannot cache one that is older than its TTL of ${formatTime(ttlUs)}. Give ${label} the longer TTL.`,
  ]
}

const checkOptions: Rule = ({ component, label, incoming, outgoing, wired: { design } }) => {
  const { kind, options, placement, count } = component
  const hasChoice = outgoing.some(
    ({ targets }) => targets.length > 1 || (targets[0]!.count > 1 && targets[0]!.kind !== 'store'),
  )
  const balancer = incoming.find(({ from }) => isRouterKind(from.kind))?.from
  const pooled = outgoing.find(({ role }) => role === 'balanced')?.connections ?? []
  const settings = pooled.map(({ options: { share: _, ...others } }) =>
    JSON.stringify(Object.entries(others).sort()),
  )
  const isPartial = ({ role, connections, uses }: Wire) =>
    role === 'call' &&
    uses === undefined &&
    !connections[0]!.isAsync &&
    Number(connections[0]!.options.share ?? 1) < 1
  const partial = isRouterKind(kind) ? outgoing.filter(isPartial) : []
  return [
    ...namesOf(partial).map(
      (target) =>
        `${label} has no other target for the requests that skip ${target}, so it ${needsTarget(component, design) ? 'fails them' : 'answers them itself'}.`,
    ),
    kind === 'service' &&
      ('routing' in options || 'healthCheckUs' in options) &&
      balancer !== undefined &&
      !hasChoice &&
      `Routing and health checks on ${label} apply to the calls it makes. To balance its own servers, set them on ${labelOf(balancer)}.`,
    new Set(settings).size > 1 &&
      `The targets of ${label} share one set of call options, so an option on one applies to all.`,
    kind === 'store' &&
      placement.length > 1 &&
      (options.replication ?? 'none') === 'none' &&
      `${label} is ${count} shards in ${placement.length} regions, not copies. Losing a region loses its keys.`,
  ]
}

const checkReplication: Rule = ({ component, label, estimates }) => {
  const { replication, regions } = databaseOf(component)
  if (replication.protocol === 'quorum') {
    const { n, r, w } = replication
    return [
      r + w <= n && `${label} has R + W ≤ N, so a read can miss an acknowledged write.`,
      estimates.number(component, 'idempotencyKeys') > 0 &&
        `${label} is leaderless, so it cannot check an idempotency key and write in one step. Retries can still be applied twice.`,
    ]
  }
  if (replication.protocol === 'raft')
    return [
      replication.nodes < 3 && `${label} needs a majority, so with fewer than 3 nodes it survives no crash.`,
    ]
  if (replication.protocol === 'none') return []
  return [
    replication.mode === 'semi-sync' &&
      !component.options.semiSyncTimeoutUs &&
      replication.replicas === 1 &&
      `${label} waits for its only replica, so writes stop if either server is down.${failoverUsOf(component.options) || hasStrictSync(component) ? '' : ' Reads from the primary stop too, once its lease ends.'} Add a replica.`,
    // One sync replica is the vendors' own high availability, as in Elasticsearch and RDS Multi-AZ.
    replication.mode === 'sync' &&
      component.product === undefined &&
      !component.options.sharedStorage &&
      replication.replicas === 1 &&
      `${label} has one replica. If either server fails, the other goes on alone, and acknowledged writes have a single copy. Add a replica.`,
    replication.managerRegion === regions[0] &&
      new Set(regions).size > 1 &&
      `The failover manager of ${label} is in the primary’s region. If ${regions[0]} is lost, no replica is promoted.`,
  ]
}

export function findWarnings(wired: Wired, estimates: Estimates): Notice[] {
  const rules = [
    checkReach,
    checkCapacity,
    checkTimeouts,
    checkSlowTail,
    checkCache,
    checkLayeredTtl,
    checkOptions,
    checkReplication,
    checkIdleOptions,
    checkChangedKeyspaces,
    checkCapture,
  ]
  if (!hasFlows(wired.design)) return applyRules(rules, warning, wired, estimates)
  const pathRules = [checkReach, checkTimeouts, checkSlowTail, checkLayeredTtl, checkCapture]
  const sharedRules = rules.filter((rule) => !pathRules.includes(rule))
  return [...findFlowWarnings(pathRules, estimates), ...applyRules(sharedRules, warning, wired, estimates)]
}
