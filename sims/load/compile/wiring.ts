// Decides what each arrow means: a plain call, one target of a balancer, a cache lookup, a read after a miss, or a
// fallback while a cache is down.

import {
  type Component,
  type Connection,
  type ConnectionRole,
  type Design,
  findComponent,
  isCacheKind,
  isElected,
  isQueueKind,
  isRouterKind,
} from '../../../src/design/index.ts'
import { fromStops, nameAt, visitAt } from '../../../src/design/visits.ts'
import { isSameJson } from '../../../src/kit/index.ts'
import { connectionOf, hasFlows, listFlowCalls } from './flowCalls.ts'
import { shareWires } from './sharedWires.ts'
import { alwaysWrites, type Call, isAsyncCall, type Stop, type Wire, wiresOfFlow } from './wire.ts'

export type { Wire }

/** A design whose connections are the calls of one flow, or all connections if it has no flows. */
interface Graph extends Design {
  readonly connections: readonly Call[]
  readonly whole: Design
}

/** Each cache needs a bit in a 32-bit mask. */
export const MAX_CACHES_PER_CALLER = 30
const MAX_FALLBACK_DEPTH = 4

export function wireDesign(design: Design): Wire[] {
  if (hasFlows(design)) {
    const uses = design.flows!.flatMap((each, flow) =>
      wireFlow(design, listFlowCalls(design, each)).map((wire) => ({ ...wire, flow })),
    )
    return shareWires(design, uses)
  }
  const wires = wireCalls(design, design.connections)
  return wires.map((wire) => withKeyspace(wire, wires))
}

/** Wires each visit as a separate component, and then restores the components' names. */
function wireFlow(design: Design, calls: readonly Call[]): Wire[] {
  const later = new Map<string, Stop>()
  for (const { to } of calls)
    if (visitAt(to) > 1) later.set(to, { ...findComponent(design, nameAt(to))!, visit: visitAt(to) })
  const components = [...design.components, ...[...later].map(([name, stop]) => ({ ...stop, name }))]
  const restore = (component: Component) => later.get(component.name) ?? component
  return wireCalls({ ...design, components }, calls).map((wire) => ({
    ...wire,
    from: restore(wire.from),
    targets: wire.targets.map(restore),
    connections: wire.connections.map((call) => ({ ...call, from: nameAt(call.from), to: nameAt(call.to) })),
  }))
}

function wireCalls(whole: Design, calls: readonly Call[]): Wire[] {
  const drawn = { ...whole, connections: calls, whole }
  const graph = { ...drawn, connections: [...calls, ...inlineOrigins(drawn)] }
  return whole.components.flatMap((component) => {
    const role = isQueueKind(component.kind) ? 'consume' : 'call'
    const detached = calls
      .filter((call) => call.from === component.name && isAsyncCall(call))
      .map((call) => toWire(component, call, role, graph))
    return compactSteps([...wireComponent(component, graph), ...detached])
  })
}

/** A flow's wires tell visits apart, whereas all visits share the design's wires. */
function isSameStop({ flow }: Wire, a: Stop, b: Stop): boolean {
  return a.name === b.name && (flow === undefined || a.visit === b.visit)
}

export function wiresFrom(wires: readonly Wire[], stop: Stop): Wire[] {
  return wires.filter((wire) => isSameStop(wire, wire.from, stop))
}

export function wiresTo(wires: readonly Wire[], stop: Stop): Wire[] {
  return wires.filter((wire) => wire.targets.some((target) => isSameStop(wire, target, stop)))
}

/**
 * Returns `starts` and every component downstream of them, following only the wires for which `follows` returns true.
 */
export function downstreamOf(
  wires: readonly Wire[],
  starts: readonly Component[],
  follows = (_: Wire) => true,
): Component[] {
  const reached = new Set(starts)
  for (const component of reached)
    for (const wire of wiresFrom(wires, component))
      if (follows(wire)) for (const target of wire.targets) reached.add(target)
  return [...reached]
}

/**
 * Whether a wire carries user requests. False for calls that only update a shared rate limit counter or a leader lease.
 */
export function carriesRequests({ connections: [call] }: Wire): boolean {
  return !call!.options.sharedLimit && !call!.options.leaseOnly
}

/**
 * Finds the wire to the database that stores a service's leader lease. This is the wire marked "lease only" or, if
 * there is none, the wire to the service's first database.
 */
export function findLeaseWire(component: Component, wires: readonly Wire[]): Wire | undefined {
  const stores = isElected(component)
    ? wiresFrom(wires, component).filter(({ targets }) => targets[0]!.kind === 'store')
    : []
  return stores.find(({ connections }) => connections[0]!.options.leaseOnly) ?? stores[0]
}

/** Returns the wire that the caller uses after a miss in a lookaside cache. */
export function originOf(lookup: Wire, wires: readonly Wire[]): Wire {
  const use = lookup.uses?.find(({ role }) => role === 'lookup')
  if (use !== undefined) {
    const origin = originOf(use, wiresOfFlow(wires, use.flow!))
    return wires.find(({ uses }) => uses!.includes(origin))!
  }
  return wiresFrom(wires, lookup.from).find(
    ({ role, unlessHit = 0 }) => role === 'miss' && (unlessHit & lookup.cache!.bit) !== 0,
  )!
}

/** The component's synchronous calls. Only they can have a cache or balancer role. */
function callsOf({ connections }: Graph, name: string): Call[] {
  return connections.filter((call) => call.from === name && !isAsyncCall(call))
}

/**
 * Finds the origin of a lookaside cache. This is the first database called after the lookup or, if there is none, the
 * last database called before the lookup. If the caller uses no database, the origin is a service.
 */
function findOrigin(lookup: Call, design: Graph): Call | undefined {
  const kindOf = (name: string) => findComponent(design, name)!.kind
  const isLeafCache = kindOf(lookup.to) === 'cache' && callsOf(design, lookup.to).length === 0
  if (!isLeafCache || !['service', 'users'].includes(kindOf(lookup.from))) return undefined
  const calls = callsOf(design, lookup.from)
  const at = calls.indexOf(lookup)
  if (at < 0 || alwaysWrites(lookup)) return undefined
  const candidates = [...calls.slice(at + 1), ...calls.slice(0, at).reverse()].filter(
    ({ options }) => !options.sharedLimit && !options.leaseOnly && options.operations !== 'writes',
  )
  const isBackend = ({ to }: Connection) => kindOf(to) === 'service' || isRouterKind(kindOf(to))
  const store = candidates.find(
    (call) => kindOf(call.to) === 'store' && !alwaysWrites(call) && readsRowsOf(lookup, call),
  )
  // A hit must not skip a service, such as a payment provider, in a request that goes on to write.
  return (
    store ??
    (calls.some((call) => alwaysWrites(call) && call.to !== lookup.to)
      ? undefined
      : candidates.find(isBackend))
  )
}

/** A lookup that names no rows is for whichever rows its origin reads, unless the cache holds the feeds. */
function readsRowsOf({ data: wanted }: Call, { data }: Call): boolean {
  if (wanted === undefined || (wanted.key === 'subject' && wanted.each === 'once' && !wanted.holdsFeeds))
    return true
  return wanted.key === data?.key && wanted.each === data.each
}

/** True if the cache's options require the cache, rather than its caller, to call the origin. */
export function needsInline({ options }: Component): boolean {
  return (
    options.writePolicy === 'through' ||
    options.writePolicy === 'back' ||
    [options.coalescing, options.earlyRefresh, options.broadcastInvalidation].includes(true)
  )
}

function inlineOrigins(design: Graph): Connection[] {
  const added = design.connections.flatMap((call) => {
    const origin = needsInline(findComponent(design, call.to)!) ? findOrigin(call, design) : undefined
    const mayWrite = call.operation === 'read' && origin?.operation === undefined
    return origin === undefined || mayWrite
      ? []
      : [{ from: call.to, to: origin.to, step: 0, options: origin.options }]
  })
  return added.filter(
    (call, i) => added.findIndex(({ from, to }) => from === call.from && to === call.to) === i,
  )
}

function wireComponent(from: Component, design: Graph): Wire[] {
  const role = isQueueKind(from.kind) ? 'consume' : 'call'
  const wires = callsOf(design, from.name).map((call) => toWire(from, call, role, design))
  if (role === 'consume') return wires
  if (isRouterKind(from.kind)) return addFallbacks(pool(wires, design), design)
  // If users call several balancers in parallel, each request goes to just one of the balancers, as with DNS load
  // balancing.
  const isFronted =
    from.kind === 'users' && wires.every(({ targets, step }) => step === 0 && targets[0]!.kind === 'balancer')
  return addFallbacks(isFronted ? pool(wires, design) : addLookups(wires, design), design)
}

function toWire(from: Component, call: Connection, role: ConnectionRole, design: Graph): Wire {
  return { from, targets: [findComponent(design, call.to)!], connections: [call], role, step: call.step }
}

/**
 * Merges a balancer's wires into balanced pools. Optional calls, shared counters and caches without an origin stay
 * separate, and read-only and write-only calls form their own pools.
 */
function pool(wires: readonly Wire[], design: Graph): Wire[] {
  const poolOf = ({ targets: [target], connections: [call] }: Wire) => {
    const isSide =
      call!.options.optional ||
      call!.options.sharedLimit ||
      (target!.kind === 'cache' && callsOf(design, target!.name).length === 0)
    const isRepeated =
      wires.find(({ targets }) => nameAt(targets[0]!.name) === nameAt(target!.name))!.connections[0] !== call
    return isSide || isRepeated ? call : `${call!.options.operations ?? 'all'} ${call!.operation}`
  }
  return [...new Set(wires.map(poolOf))].map((key) => {
    const members = wires.filter((wire) => poolOf(wire) === key)
    const [targets, connections] = [
      members.flatMap((wire) => wire.targets),
      members.flatMap((wire) => wire.connections),
    ]
    return members.length === 1 ? members[0]! : { ...members[0]!, targets, connections, role: 'balanced' }
  })
}

function nextBit(wires: readonly Wire[]): number {
  return 1 << Math.min(MAX_CACHES_PER_CALLER, wires.filter(({ cache }) => cache !== undefined).length)
}

function addLookups(given: readonly Wire[], design: Graph): Wire[] {
  const wires = [...given]
  given.forEach((lookup, i) => {
    const origin = given.findIndex(
      ({ connections }) => connections[0] === findOrigin(lookup.connections[0]!, design),
    )
    if (origin < 0) return
    const { step, unlessHit = 0 } = wires[origin]!
    const bit = nextBit(wires)
    // The lookup runs just before the origin call, and after caches that appear earlier in the design.
    wires[i] = {
      ...lookup,
      role: 'lookup',
      step: step - 1 / (i + 2),
      cache: { mode: 'lookaside', bit },
      ...(unlessHit !== 0 && { unlessHit }),
    }
    wires[origin] = { ...wires[origin]!, role: 'miss', unlessHit: unlessHit | bit }
  })
  return wires
}

function addFallbacks(given: readonly Wire[], design: Graph): Wire[] {
  const wires = [...given]
  const expand = (index: number, depth: number): void => {
    const wire = wires[index]!
    const {
      from,
      targets: [cache],
      connections: [call],
    } = wire
    const isInline =
      wire.targets.length === 1 &&
      isCacheKind(cache!.kind) &&
      wire.cache === undefined &&
      !call!.options.optional
    const origins = isInline && depth < MAX_FALLBACK_DEPTH ? callsOf(design, cache!.name) : []
    const places = origins.map(({ to }) =>
      wires.findIndex((each) => each.targets.some(({ name }) => name === to) && canReplace(each, call!)),
    )
    const isTaken = (place: number) =>
      place >= 0 &&
      (wires[place]!.role === 'balanced' ||
        wires[place]!.role === 'miss' ||
        call!.options.operations === 'reads')
    if (
      origins.length === 0 ||
      places.some(isTaken) ||
      origins.some(({ to }) => nameAt(to) === nameAt(from.name))
    )
      return
    if (origins.some(({ to }) => connectionOf(design.whole, fromStops({ from: from.name, to }))?.isAsync))
      return
    const bit = nextBit(wires)
    wires[index] = { ...wire, cache: { mode: 'inline', bit } }
    origins.forEach((origin, i) => {
      const known = wires[places[i]!]
      const base = known ?? toWire(from, origin, 'fallback', design)
      const step = wire.step + (origin.step + 1) / [1e3, 1e6, 1e9, 1e12][depth]!
      const at = known === undefined ? wires.length : places[i]!
      wires[at] = {
        ...base,
        role: 'fallback',
        connections: [bypass(base.connections[0]!, call!, origin)],
        step: known?.role === 'fallback' ? Math.max(known.step, step) : step,
        onlyIfDown: (base.onlyIfDown ?? 0) | bit,
      }
      expand(at, depth + 1)
    })
  }
  for (let i = 0; i < given.length; i++) expand(i, 0)
  return wires
}

/** In a flow, a hop that does something else than the hop to the cache is a call of its own, and not the fallback. */
function canReplace({ role, connections: [direct] }: Wire, toCache: Call): boolean {
  if (toCache.pathId === undefined) return true
  return (
    role !== 'fallback' &&
    (toCache.data === undefined || isSameJson(direct!.data ?? null, toCache.data)) &&
    (direct!.operation === toCache.operation ||
      (direct!.operation === 'read' && toCache.operation === undefined))
  )
}

/** A fallback stands for both hops through the cache, so the origin sees the same operation and the same lineage. */
function bypass(direct: Call, toCache: Call, toOrigin: Call): Call {
  if (toCache.pathId === undefined) return direct
  const { operation: _operation, data: _data, ...call } = direct
  const data = toOrigin.data ?? toCache.data
  const operation = toOrigin.operation ?? toCache.operation
  return {
    ...call,
    pathId: (toCache.pathId + (toOrigin.pathId ?? 0)) >>> 0,
    ...(operation && { operation }),
    ...(data && { data }),
  }
}

function compactSteps(wires: readonly Wire[]): Wire[] {
  const steps = [...new Set(wires.map(({ step }) => step))].sort((a, b) => a - b)
  return wires.map((wire) => ({ ...wire, step: steps.indexOf(wire.step) }))
}

function withKeyspace(wire: Wire, wires: readonly Wire[]): Wire {
  if (wire.role !== 'lookup') return wire
  const originName = (lookup: Wire) => originOf(lookup, wires).targets[0]!.name
  const origins = [
    ...new Set(
      wiresTo(wires, wire.targets[0]!)
        .filter(({ role }) => role === 'lookup')
        .map(originName),
    ),
  ]
  return origins.length === 1
    ? wire
    : { ...wire, cache: { ...wire.cache!, keyspace: [origins.indexOf(originName(wire)), origins.length] } }
}
