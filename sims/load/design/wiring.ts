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
import type { CallPlan } from '../../../src/design/plan.ts'

export interface Wire extends Pick<CallPlan, 'cache' | 'unlessHit' | 'onlyIfDown'> {
  readonly from: Component
  /**
   * The target components. A balancer can have several targets, and picks one server from the combined servers of all
   * its targets.
   */
  readonly targets: readonly Component[]
  /**
   * One connection per target, supplying the call options. A fallback call uses the connection from the bypassed cache
   * to the origin.
   */
  readonly connections: readonly Connection[]
  readonly role: ConnectionRole
  readonly step: number
}

/** Each cache needs a bit in a 32-bit mask. */
export const MAX_CACHES_PER_CALLER = 30
const MAX_FALLBACK_DEPTH = 4

export function wireDesign(design: Design): Wire[] {
  const connections = [...design.connections, ...inlineOrigins(design)]
  const wires = design.components.flatMap((component) =>
    compactSteps(wireComponent(component, { ...design, connections })),
  )
  return wires.map((wire) => withKeyspace(wire, wires))
}

export function wiresFrom(wires: readonly Wire[], { name }: Component): Wire[] {
  return wires.filter(({ from }) => from.name === name)
}

export function wiresTo(wires: readonly Wire[], { name }: Component): Wire[] {
  return wires.filter(({ targets }) => targets.some((target) => target.name === name))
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
  return wiresFrom(wires, lookup.from).find(
    ({ role, unlessHit = 0 }) => role === 'miss' && (unlessHit & lookup.cache!.bit) !== 0,
  )!
}

function callsOf({ connections }: Design, name: string): Connection[] {
  return connections.filter(({ from }) => from === name)
}

/**
 * Finds the origin of a lookaside cache. This is the first database called after the lookup or, if there is none, the
 * last database called before the lookup. If the caller uses no database, the origin is a service.
 */
function findOrigin(lookup: Connection, design: Design): Connection | undefined {
  const kindOf = (name: string) => findComponent(design, name)!.kind
  const isLeafCache = kindOf(lookup.to) === 'cache' && callsOf(design, lookup.to).length === 0
  if (!isLeafCache || !['service', 'users'].includes(kindOf(lookup.from))) return undefined
  const calls = callsOf(design, lookup.from)
  const at = calls.indexOf(lookup)
  const candidates = [...calls.slice(at + 1), ...calls.slice(0, at).reverse()].filter(
    ({ options }) => !options.sharedLimit && !options.leaseOnly && options.operations !== 'writes',
  )
  const isBackend = ({ to }: Connection) => kindOf(to) === 'service' || isRouterKind(kindOf(to))
  return candidates.find(({ to }) => kindOf(to) === 'store') ?? candidates.find(isBackend)
}

/** True if the cache's options require the cache, rather than its caller, to call the origin. */
export function needsInline({ options }: Component): boolean {
  return (
    (options.writePolicy ?? 'aside') !== 'aside' ||
    [options.coalescing, options.earlyRefresh, options.broadcastInvalidation].includes(true)
  )
}

function inlineOrigins(design: Design): Connection[] {
  const added = design.connections.flatMap((call) => {
    const origin = needsInline(findComponent(design, call.to)!) ? findOrigin(call, design) : undefined
    return origin === undefined ? [] : [{ ...origin, from: call.to, step: 0 }]
  })
  return added.filter(
    (call, i) => added.findIndex(({ from, to }) => from === call.from && to === call.to) === i,
  )
}

function wireComponent(from: Component, design: Design): Wire[] {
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

function toWire(from: Component, call: Connection, role: ConnectionRole, design: Design): Wire {
  return { from, targets: [findComponent(design, call.to)!], connections: [call], role, step: call.step }
}

/**
 * Merges a balancer's wires into balanced pools. Optional calls, shared counters and caches without an origin stay
 * separate, and read-only and write-only calls form their own pools.
 */
function pool(wires: readonly Wire[], design: Design): Wire[] {
  const poolOf = ({ targets: [target], connections: [call] }: Wire) => {
    const isSide =
      call!.options.optional ||
      call!.options.sharedLimit ||
      (target!.kind === 'cache' && callsOf(design, target!.name).length === 0)
    return isSide ? target : (call!.options.operations ?? 'all')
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

function addLookups(given: readonly Wire[], design: Design): Wire[] {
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

function addFallbacks(given: readonly Wire[], design: Design): Wire[] {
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
      wires.findIndex(({ targets }) => targets.some(({ name }) => name === to)),
    )
    const isTaken = (place: number) =>
      place >= 0 &&
      (wires[place]!.role === 'balanced' ||
        wires[place]!.role === 'miss' ||
        call!.options.operations === 'reads')
    if (origins.length === 0 || places.some(isTaken) || origins.some(({ to }) => to === from.name)) return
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
        step: known?.role === 'fallback' ? Math.max(known.step, step) : step,
        onlyIfDown: (base.onlyIfDown ?? 0) | bit,
      }
      expand(at, depth + 1)
    })
  }
  for (let i = 0; i < given.length; i++) expand(i, 0)
  return wires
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
