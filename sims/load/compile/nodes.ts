// Turns a checked design into the nodes of a run, each with its plan.

import {
  type Component,
  componentOptions,
  type Design,
  isCacheKind,
  isElected,
  isManaged,
  isQueueKind,
  isRouterKind,
  isServerless,
  labelOf,
  locatedIn,
  pairsOf,
  regionsOf,
} from '../../../src/design/index.ts'
import { kindSpecOf } from '../../../src/design/kinds.ts'
import { type CallPlan, type GroupPlan, MAX_EJECTED, type ShardPlan } from '../../../src/design/plan.ts'
import {
  CALL_TEMPLATE,
  nodeTemplateOf,
  SCALER_TEMPLATE,
  TAKE_TEMPLATE,
  toPlan,
} from '../../../src/design/planTemplates.ts'
import { withScaler } from '../../../src/design/scaling.ts'
import { hasBrokers, isPubSub, type ProducerPlan } from '../../../src/design/stream.ts'
import type { Json, Plan, ScenarioNode } from '../../../src/kit/index.ts'
import { buildStorageNode, hasBackups, storageIdOf } from './backups.ts'
import { findChangedKeyspaces } from './changeKeyspace.ts'
import { buildShard, countUnits, type DesignNode, isReplicated, listNodes, routingOf } from './databases.ts'
import {
  callOptionsInEffect,
  canResend,
  distanceUs,
  isAutoscaled,
  optionsInEffect,
  regionCountOf,
  roundTripUs,
  routingDefaults,
  type Wired,
} from './defaults.ts'
import { hasFlows } from './flowCalls.ts'
import { buildAsyncFields, buildFlowFields } from './flowPlans.ts'
import { buildStream } from './streams.ts'
import { asyncModeOf, callKeyOf, hasInterchangeableTargets, isAwaited, needsTarget } from './wire.ts'
import {
  carriesRequests,
  downstreamOf,
  findLeaseWire,
  originOf,
  type Wire,
  wiresFrom,
  wiresTo,
} from './wiring.ts'

const PROCESSES_OF_PROTOCOLS = { replication: 'replica', raft: 'raftNode', quorum: 'quorumNode' }
const PROBE_US = 100_000

export function buildNodes(wired: Wired): readonly ScenarioNode[] {
  const { design, wires } = wired
  const regions = regionsOf(design)
  const distances = pairsOf(regions).map((between) => ({ between, us: distanceUs(design, ...between) }))
  const nodes: readonly ScenarioNode[] = design.components.flatMap((component) => {
    const isConsumer = wiresTo(wires, component).some(({ role }) => role === 'consume')
    const process = isConsumer ? 'worker' : kindSpecOf(component.kind).process
    const plans = new Map<string | null, Plan>()
    return listNodes(component).map(({ id, region, shard, isManager }) => {
      if (!plans.has(region)) plans.set(region, buildPlan(component, region, wired))
      const plan = plans.get(region)!
      const node = isReplicated(component)
        ? hostNode(component, shard, isManager, plan, design)
        : { process: hasBrokers(component) ? (isManager ? 'controller' : 'broker') : process, plan }
      return { id, ...labelNode(component, id), ...node, ...locatedIn(region, regions, distances) }
    })
  })
  return design.components
    .filter(isAutoscaled)
    .reduce(
      (all, { name, options }) => withScaler(all, name, toPlan('scaler', SCALER_TEMPLATE, options)),
      nodes.concat(design.components.filter(hasBackups).map(buildStorageNode)) as readonly ScenarioNode[],
    )
}

/** The second server of "Order API" is labeled "Order API 2". */
function labelNode({ name, label }: Component, id: string): Pick<ScenarioNode, 'label'> {
  return label === undefined
    ? {}
    : { label: `${labelOf({ name, label })} ${id.slice(name.length).replace(/^-/, '')}`.trim() }
}

function hostNode(component: Component, index: number, isManager: boolean, plan: Plan, design: Design) {
  const shard = buildShard(component, index, design)
  const process = isManager ? 'failoverManager' : PROCESSES_OF_PROTOCOLS[shard.protocol]
  const own = isManager
    ? { box: component.name, ...nodeTemplateOf('balancer'), calls: {} }
    : shareWorkers(plan, shard)
  return { process, plan: { ...own, shard } as unknown as Plan }
}

/**
 * With quorum replication, N nodes do work for each request. Only the coordinator's work is simulated, so each node's
 * capacity is divided by N to compensate.
 */
function shareWorkers(plan: Plan, { settings: { n = 1 } }: ShardPlan): Plan {
  const share = Number(plan.workers) / Number(n)
  const workers = Math.ceil(share)
  return { ...plan, workers, workUs: Math.round((Number(plan.workUs) * workers) / share) }
}

function serversOf(component: Component): DesignNode[] {
  return listNodes(component).filter(({ isManager }) => !isManager)
}

function idsOf(component: Component): string[] {
  return serversOf(component).map(({ id }) => id)
}

function buildPlan(component: Component, region: string | null, wired: Wired): Plan {
  const { name, kind } = component
  const options = optionsInEffect(component, wired)
  const calls = wiresFrom(wired.wires, component).map((wire) => [
    callKeyOf(wire),
    buildCall(wire, region, wired),
  ])
  const takes = wiresTo(wired.wires, component)
    .filter(({ role }) => role === 'consume')
    .map((wire) => [wire.from.name, buildTake(wire, wired)])
  return {
    box: name,
    ...toPlan('node', nodeTemplateOf(kind), options),
    ...(isCacheKind(kind) && !hasFlows(wired.design) && describeOrigins(component, wired)),
    ...(isManaged(component) && { managed: true }),
    ...(isServerless(component) && options.workers === options.threads && { isServerless: true }),
    ...describePersistence(component),
    ...(options.startsAssigned === true && { startsAssigned: true }),
    ...(isPubSub(component) && describePubSub(component, wired)),
    ...(hasBrokers(component) && { stream: buildStream(component, wired) }),
    ...describeDeduplication(component, wired),
    ...describeElection(component, wired),
    ...describeProxying(component, wired),
    ...(hasBackups(component) && { backupStorage: storageIdOf(component) }),
    ...buildFlowFields(component, wired),
    calls: Object.fromEntries(calls),
    ...(takes.length > 0 && { takes: Object.fromEntries(takes) }),
  }
}

function describePubSub(component: Component, wired: Wired): Plan {
  const { deliveryAttempts, deliveryTimeoutUs, keepsRetryingManaged } = optionsInEffect(component, wired)
  const managed = wiresFrom(wired.wires, component).filter(({ targets }) => targets.every(isManaged))
  const unlimited = keepsRetryingManaged ? managed.map(callKeyOf) : []
  return { pubSub: { attempts: deliveryAttempts!, timeoutUs: deliveryTimeoutUs!, unlimited } }
}

/** Raft and quorums are only correct if their servers keep what they acknowledge, and a provider keeps it too. */
function describePersistence(component: Component): Plan {
  const { persistIntervalUs, replication } = component.options
  const isDurable = replication === 'raft' || replication === 'quorum' || isManaged(component)
  return persistIntervalUs && !isDurable ? { persistIntervalUs } : {}
}

function describeProxying(component: Component, { design, wires }: Wired): Plan {
  const proxies = wiresTo(wires, component).filter(triesNextServer)
  const hasTarget =
    !hasFlows(design) &&
    wiresFrom(wires, component).some(({ role, connections: [call] }) => {
      const { share = 1, operations = 'all' } = call!.options
      return operations === 'all' && (share === 1 || role === 'balanced')
    })
  return {
    ...(proxies.length > 0 && { resetsCallers: proxies.flatMap(({ from }) => idsOf(from)) }),
    ...(needsTarget(component, design) && !hasTarget && { needsTarget: true }),
  }
}

function triesNextServer(wire: Wire): boolean {
  return wire.from.options.nextServer === true && hasInterchangeableTargets(wire)
}

function describeDeduplication(component: Component, wired: Wired): Plan {
  const { design, wires } = wired
  const hasKeys = (each: Component) => each.kind === 'store' && optionsInEffect(each, wired).idempotencyKeys
  if (isQueueKind(component.kind))
    return downstreamOf(wires, [component]).some(hasKeys) ? { tagsJobs: true } : {}
  if (hasKeys(component)) return { dedupe: 'requests' }
  const queues = design.components.filter(({ kind }) => isQueueKind(kind))
  return component.kind === 'store' && downstreamOf(wires, queues, carriesRequests).includes(component)
    ? { dedupe: 'none' }
    : {}
}

function describeElection(component: Component, wired: Wired): Plan {
  if (!isElected(component)) return {}
  const { leaseUs, fencing } = optionsInEffect(component, wired)
  return { election: { leaseUs: leaseUs!, isFenced: fencing!, members: idsOf(component) } }
}

function buildGroups(wire: Wire, { design }: Wired): GroupPlan[] {
  const probeUs = PROBE_US + roundTripUs(wire, design)
  return wire.targets.flatMap((target, i) => {
    if (!isReplicated(target) && !isElected(target)) return []
    const first = wire.targets.slice(0, i).flatMap(serversOf).length
    return { first, shards: countUnits(target), size: target.count, routing: routingOf(target), probeUs }
  })
}

function buildProducers(wire: Wire, wired: Wired): ProducerPlan[] {
  return wire.targets.filter(hasBrokers).map((target) => {
    const stream = buildStream(target, wired)
    return { ...stream, probeUs: PROBE_US + roundTripUs(wire, wired.design) + 2 * stream.roundTripUs }
  })
}

function buildCall(wire: Wire, region: string | null, wired: Wired): CallPlan {
  const { design, wires } = wired
  const groups = buildGroups(wire, wired)
  const { from, targets, connections, role, step, cache, unlessHit, onlyIfDown } = wire
  const servers = targets.flatMap(serversOf)
  const ownsKeys = role !== 'balanced' && (targets[0]!.kind === 'store' || targets[0]!.kind === 'log')
  const options = connections.map((connection) => callOptionsInEffect(wire, connection))
  const own = Object.fromEntries(
    componentOptions(from).flatMap(({ key }) => (key in from.options ? [[key, from.options[key]!]] : [])),
  )
  const { operations = 'all' } = options[0]!
  const isWeighted = role === 'balanced' && connections.some((connection) => 'share' in connection.options)
  // A balancer that runs in a single region spreads the load over all regions. Every other caller prefers its own
  // region.
  const prefersLocal =
    regionCountOf(wire) > 1 &&
    (!ownsKeys || groups.length > 0) &&
    role !== 'consume' &&
    !(isRouterKind(from.kind) && from.placement.length < 2)
  const local = servers.filter((server) => region !== null && server.region === region).map(({ id }) => id)
  const keyspace = findChangedKeyspaces(wire, wires)?.[0]
  const configured = toPlan('call', CALL_TEMPLATE, {
    ...routingDefaults(wire, design),
    ...own,
    ...options[0],
    ...(role === 'balanced' && { share: 1 }),
  })
  return {
    ...configured,
    ownsKeys,
    to: servers.map(({ id }) => id),
    step,
    ...(operations !== 'all' && { only: operations as 'reads' | 'writes' }),
    ...(prefersLocal && local.length > 0 && { local }),
    ...(isWeighted && {
      weights: targets
        .map(serversOf)
        .flatMap((own, i) => own.map(() => Number(options[i]!.share) / own.length)),
    }),
    ...(groups.length > 0 && { groups }),
    ...(targets.some(hasBrokers) && { streams: buildProducers(wire, wired) }),
    ...((own.maxEjected ?? MAX_EJECTED) !== MAX_EJECTED && { maxEjected: own.maxEjected }),
    ...(triesNextServer(wire) && { triesNextServer: true }),
    ...(canResend(options[0]!) && !('retryBudget' in options[0]!) && { isUnbudgeted: true }),
    ...(findLeaseWire(from, wires) === wire && { lease: options[0]!.leaseOnly ? 'only' : 'also' }),
    ...(cache && { cache }),
    ...(targets[0]!.kind === 'cache' &&
      targets[0]!.options.writePolicy === 'ttl' && { skipsInvalidation: true }),
    ...(keyspace && { keyspace }),
    ...(unlessHit && { unlessHit }),
    ...(onlyIfDown && { onlyIfDown }),
    ...buildAsyncFields(wire),
  } as CallPlan
}

function buildTake(wire: Wire, wired: Wired): Json {
  const { from, connections } = wire
  const options = callOptionsInEffect(wire, connections[0]!)
  const { sessionUs } = from.options
  const stream = hasBrokers(from) && buildStream(from, wired)
  return {
    ...toPlan('take', TAKE_TEMPLATE, { ...from.options, ...options }),
    ...(from.kind === 'log' &&
      !isPubSub(from) && {
        commitUs: options.commitUs!,
        ...(sessionUs !== undefined &&
          sessionUs !== nodeTemplateOf('log').sessionUs && { logSessionUs: sessionUs }),
      }),
    ...(stream ? { from: [stream.controller], stream } : { from: idsOf(from) }),
  }
}

function describeOrigins(cache: Component, { wires }: Wired): Plan {
  const lookups = wiresTo(wires, cache).filter(({ role }) => role === 'lookup')
  const origins = [
    ...lookups.map((lookup) => originOf(lookup, wires)),
    ...wiresFrom(wires, cache).filter(isAwaited),
  ].flatMap(({ targets }) => targets)
  const isOnPath = (wire: Wire) => isAwaited(wire) && carriesRequests(wire)
  const hasVersions = downstreamOf(wires, origins, isOnPath).some(({ kind }) => kind === 'store')
  const fed = wires.filter((wire) => asyncModeOf(wire) === 'changes').flatMap(({ targets }) => targets)
  return {
    ...(downstreamOf(wires, fed).includes(cache) && { takesChanges: true }),
    ...(lookups.length > 0 && { origins: [...new Set(origins.flatMap(idsOf))] }),
    ...(origins.length > 0 && !hasVersions && { isUnversioned: true }),
  }
}
