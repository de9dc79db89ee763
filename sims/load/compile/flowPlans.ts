// Builds the parts of a node's plan that come from flows and asynchronous connections.

import type { FlowPlan } from '../../../src/design/flowPlan.ts'
import { holdsData } from '../../../src/design/flowRepair.ts'
import { type Component, type Design, isCacheKind, isQueueKind } from '../../../src/design/index.ts'
import { actionOf } from '../../../src/design/operations.ts'
import type { CachePlan, CallPlan, HopPlan, UsersPlan } from '../../../src/design/plan.ts'
import type { Plan } from '../../../src/kit/index.ts'
import { ON_ARRIVAL } from '../model/calls/hops.ts'
import { isReplicated, listNodes } from './databases.ts'
import { buildDataFields } from './dataSteps.ts'
import { callOptionsInEffect, type Wired } from './defaults.ts'
import { FlowCaches } from './flowCaches.ts'
import { hasFlows, shareOfFlow, totalRateOf, workloadOfFlow } from './flowCalls.ts'
import { asyncModeOf, callKeyOf, isAwaited, type Stop, shareOfHop, type Wire, wiresOfFlow } from './wire.ts'
import { originOf, wiresFrom, wiresTo } from './wiring.ts'

export function buildFlowFields(component: Component, wired: Wired): Plan {
  const { design, wires } = wired
  const { kind } = component
  const outgoing = wiresFrom(wires, component)
  const fields = {
    ...(outgoing.some((wire) => asyncModeOf(wire) === 'changes') && { capturesChanges: true }),
    ...(isQueueKind(kind) && (hasFlows(design) || wires.some(asyncModeOf)) && { tagsJobs: true }),
  }
  if (!hasFlows(design)) return fields
  const caches = new FlowCaches(wires)
  const hops = design.flows!.map((): HopPlan[] => [])
  for (const wire of outgoing)
    for (const use of wire.uses!) {
      const leg = legAt(use.from, use, design)
      while (hops.length <= leg) hops.push([])
      hops[leg]!.push(buildHop(use, wire, wired, caches))
    }
  return {
    ...fields,
    ...(kind === 'users' && describeWorkload(component, design)),
    ...(isCacheKind(kind) && describeCache(component, caches, wires)),
    ...buildDataFields(component, design),
    hops,
    ...(hops.length > design.flows!.length && { flowCount: design.flows!.length }),
  } as unknown as Plan
}

export function buildAsyncFields(wire: Wire): Partial<CallPlan> {
  const asyncMode = asyncModeOf(wire)
  if (asyncMode === undefined) return {}
  return {
    asyncMode,
    step: stepOf(wire),
    ...(asyncMode === 'changes' && isQueueKind(wire.targets[0]!.kind) && { takesBatches: true }),
  }
}

function stepOf(wire: Wire): number {
  return isCacheKind(wire.from.kind) && !isAwaited(wire) ? ON_ARRIVAL : wire.step
}

function idsOf(component: Component): string[] {
  return listNodes(component).flatMap(({ id, isManager }) => (isManager ? [] : id))
}

function legAt({ visit = 1 }: Stop, { flow }: Wire, { flows }: Design): number {
  return flow! + (visit - 1) * flows!.length
}

function listLegs(use: Wire, wire: Wire, design: Design): number[] {
  return wire.targets.flatMap((target) => {
    const stop = use.targets.find(({ name }) => name === target.name) ?? target
    return idsOf(target).map(() => legAt(stop, use, design))
  })
}

function buildHop(use: Wire, wire: Wire, wired: Wired, caches: FlowCaches): HopPlan {
  const { cache, unlessHit, onlyIfDown, connections } = use
  const { operation, pathId = 0 } = connections[0]!
  const { operations = 'all' } = callOptionsInEffect(use, connections[0]!)
  const cacheFields = caches.describeHop(use)
  // Without an operation, a hop to a lookaside cache is a best-effort lookup, as it is in the flows that fill the cache.
  const isBestEffort =
    cacheFields.isCacheOnly && wire.role === 'lookup' && !operation && hasOtherHop(use, wired.wires)
  return {
    box: callKeyOf(wire),
    step: stepOf(use),
    share: shareOfHop(use),
    pathId,
    ...(use.targets.some(({ visit }) => visit) && { legs: listLegs(use, wire, wired.design) }),
    ...(operation && { operation }),
    ...(connections.some(({ leadsToWrite }) => leadsToWrite) && { leadsToWrite: true }),
    ...(operations !== 'all' && !operation && { only: operations as 'reads' | 'writes' }),
    ...(use.targets.length < wire.targets.length && { servers: listServers(use, wire) }),
    ...(isBestEffort && { cache: { mode: 'lookaside', bit: 0 } }),
    ...(cache && { cache }),
    ...(unlessHit && { unlessHit }),
    ...(onlyIfDown && { onlyIfDown }),
    ...cacheFields,
    ...(actionOf(wired.design.flows![use.flow!]!) && describeData(use, wired.wires)),
  }
}

function describeData(use: Wire, wires: readonly Wire[]): Partial<HopPlan> {
  const { from, targets, role, connections, flow } = use
  // A lookup is for the rows that its origin reads.
  const origin = role === 'lookup' ? originOf(use, wiresOfFlow(wires, flow!)) : use
  const data = origin.connections[0]!.data ?? connections[0]!.data
  return {
    ...(data ? { data } : isCacheKind(from.kind) && holdsData(targets[0]!.kind) && { relaysAccess: true }),
    ...(connections.some(({ leadsToPush }) => leadsToPush) && { leadsToPush: true }),
    ...(connections.some(({ leadsToId }) => leadsToId) && { leadsToId: true }),
  }
}

function hasOtherHop(use: Wire, wires: readonly Wire[]): boolean {
  return wiresFrom(wires, use.from).some(({ uses }) =>
    uses!.some((each) => each !== use && each.flow === use.flow && each.from === use.from && isAwaited(each)),
  )
}

function listServers(use: Wire, wire: Wire): number[] {
  const all = wire.targets.flatMap(idsOf)
  return use.targets.flatMap(idsOf).map((id) => all.indexOf(id))
}

function describeWorkload({ name }: Component, design: Design): Partial<UsersPlan> {
  const own = design.flows!.flatMap((flow, index): [number, FlowPlan][] => {
    if (flow.from !== name) return []
    const { rate: _, ...workload } = workloadOfFlow(design, flow)
    return [[index, { name: flow.name, share: shareOfFlow(design, flow), factor: 1, ...workload }]]
  })
  return {
    rate: totalRateOf(design, name),
    keys: Math.max(0, ...own.map(([, { keys }]) => keys)),
    flows: Object.fromEntries(own),
  }
}

function describeCache(cache: Component, caches: FlowCaches, wires: readonly Wire[]): Partial<CachePlan> {
  const origins = caches.originsOf(cache)
  const keyspaces = caches.keyspacesOf(cache).length
  const store = origins[0]?.stores[0]
  // Versions cannot be compared if shards number them independently, or another cache holds unflushed writes.
  const isComparable =
    store !== undefined &&
    origins.every(
      ({ name, behind }) =>
        name === store.name && behind.every(({ options }) => options.writePolicy !== 'back'),
    ) &&
    (store.count === 1 || isReplicated(store) || wiresTo(wires, store).every(isRoutedByKey))
  return {
    origins: [...new Set(origins.flatMap(({ targets }) => targets.flatMap(idsOf)))],
    stores: isComparable ? idsOf(store) : [],
    ...(keyspaces > 1 && { keyspaces }),
    ...(origins.some(({ stores }) => stores.length === 0) && { isUnversioned: true }),
  }
}

function isRoutedByKey({ from, role, connections }: Wire): boolean {
  return role !== 'balanced' && (connections[0]!.options.routing ?? from.options.routing ?? 'key') === 'key'
}
