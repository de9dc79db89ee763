// The default of every option, and the plan field that each option maps to. Defaults match grammar 1, except where a
// component would not work with them.

import {
  BETWEEN_ZONES_US,
  type Component,
  type Connection,
  componentOptions,
  connectionOptions,
  type Design,
  databaseOf,
  defaultDistanceUs,
  distanceBetween,
  isCacheKind,
  isElected,
  isRouterKind,
  isUnnamedZone,
  type Kind,
  type OptionSpec,
  type Options,
  type OptionValue,
  REGION_DISTANCE_US,
  regionsOf,
} from '../../../src/design/index.ts'
import {
  CALL_DEFAULTS,
  COMMIT_US,
  DEFAULTS,
  TAKE_DEFAULTS,
} from '../../../src/design/legacy/grammar1/options.ts'
import { SCALING_DEFAULTS } from '../../../src/design/legacy/grammar1/scaling.ts'
import { S } from '../../../src/kit/util/time.ts'
import { carriesRequests, downstreamOf, type Wire, wiresFrom } from './wiring.ts'

/**
 * Maps an option's name to its field in the node's runtime configuration (plan), where the two differ. Released run
 * files contain these fields, so they cannot be renamed.
 */
const PLAN_FIELDS: Readonly<Record<string, string>> = {
  concurrentUsers: 'people',
  fanOut: 'jobs',
  distinctUsers: 'users',
  serviceUs: 'workUs',
  distribution: 'spread',
  resampled: 'luck',
  queueSize: 'places',
  queueOrder: 'order',
  rateLimit: 'limit',
  perUser: 'byUser',
  algorithm: 'limiter',
  minServers: 'min',
  targetUtilization: 'target',
  startupUs: 'startUs',
  scaleIntervalUs: 'lookUs',
  stabilizationUs: 'windowUs',
  entries: 'size',
  writePolicy: 'policy',
  flushUs: 'saveUs',
  coalescing: 'oneFill',
  earlyRefresh: 'beta',
  broadcastInvalidation: 'tellsOthers',
  visibilityUs: 'visibleUs',
  deadLetterAfter: 'mostReceives',
  cooperative: 'isCooperative',
  routing: 'choose',
  healthCheckUs: 'checkUs',
  unhealthyThreshold: 'fall',
  healthyThreshold: 'rise',
  panicThreshold: 'panic',
  retries: 'tries',
  retryBudget: 'budget',
  sharedLimit: 'counts',
  deadlinePropagation: 'deadline',
  poolSize: 'pool',
  breakerThreshold: 'breakAt',
  breakerWindow: 'breakOf',
  breakerOpenUs: 'openUs',
  breakerProbes: 'probes',
  breakerPerServer: 'breakEach',
}

type Fields = Readonly<Record<string, unknown>>

/** A copy of `template` with the options applied. Options that have no field in the template are ignored. */
export function toPlan<Plan extends Fields>(template: Plan, options: Options): Plan {
  const plan: Record<string, unknown> = { ...template }
  for (const [key, value] of Object.entries(options)) {
    const field = PLAN_FIELDS[key] ?? key
    if (field in template)
      plan[field] = key === 'retries' ? Number(value) + 1 : key === 'earlyRefresh' ? Number(value) : value
  }
  return plan as Plan
}

function fromPlan(plan: Fields, specs: readonly OptionSpec[]): Options {
  const entries = specs.flatMap(({ key, type }) => {
    const value = plan[PLAN_FIELDS[key] ?? key] as OptionValue | undefined
    if (value === undefined) return []
    return [[key, key === 'retries' ? Number(value) - 1 : type === 'switch' ? Boolean(value) : value]]
  })
  return Object.fromEntries(entries)
}

export const PROCESSES = {
  users: 'users',
  balancer: 'balancer',
  limiter: 'balancer',
  service: 'service',
  cache: 'cache',
  cdn: 'cache',
  store: 'store',
  queue: 'queue',
  log: 'log',
} as const satisfies Record<Kind, string>

export function planTemplateOf(kind: Kind): Fields {
  return DEFAULTS[kind === 'log' ? 'queue' : PROCESSES[kind]]!
}

const BY_KIND: Partial<Record<Kind, Options>> = {
  limiter: { rateLimit: 1_000 },
  cache: { versionCheck: true },
  cdn: { versionCheck: true },
  log: { partitions: 12 },
  service: { idempotencyKeys: false, leaseUs: 5 * S, fencing: false },
}
export const IMPLIED_WORKLOAD = { keys: 100, writes: 0.1 }
const CHECK_US = S
/**
 * The default TTL for a cache with a stated hit rate. The TTL is long enough that expiry does not lower the hit rate.
 */
const LONG_TTL_US = 3_600 * S
/**
 * Health checks for an inline cache. They detect a failure fast enough that requests in flight can still reach the
 * origin within the default timeout.
 */
const INLINE_CACHE_CHECKS = { healthCheckUs: 200_000, unhealthyThreshold: 2 }
const LOOKUP_TIMEOUT_US = 50_000
/** This panic threshold is so low that unhealthy servers get traffic only when no server is healthy. */
const LAST_RESORT_PANIC = 0.005

export interface Wired {
  readonly design: Design
  readonly wires: readonly Wire[]
}

/** The effective value of every option of a component, including defaults. */
export function optionsInEffect(component: Component, wired: Wired): Options {
  const { kind, options } = component
  const wires = wiresFrom(wired.wires, component)
  const routings = wires.map((wire) => routingDefaults(wire, wired.design))
  const all: Record<string, OptionValue> = {
    ...fromPlan(
      { ...CALL_DEFAULTS, ...SCALING_DEFAULTS, ...planTemplateOf(kind) },
      componentOptions(component),
    ),
    ...(routings.find((routing) => 'healthCheckUs' in routing) ?? routings[0]),
    ...BY_KIND[kind],
    ...('hitRate' in options && { ttlUs: LONG_TTL_US }),
    ...(kind === 'users' && workloadDefaults(component, wired)),
    ...(kind === 'store' && databaseDefaults(component, wired)),
    ...(kind === 'service' && { leaderElection: isElected(component) }),
    ...options,
  }
  if (!isAutoscaled(component)) delete all.minServers
  if ('capacity' in options)
    all.serviceUs = Math.max(1, Math.round((Number(all.workers) * S) / Number(options.capacity)))
  else if ('workers' in all)
    all.capacity = Number(((Number(all.workers) * S) / Number(all.serviceUs)).toPrecision(6))
  return all
}

export function isAutoscaled({ options }: Component): boolean {
  return Object.keys(options).some((key) => (PLAN_FIELDS[key] ?? key) in SCALING_DEFAULTS)
}

/**
 * The default workload for a group of users. Requests are given keys if the design has caches, shards or replicas,
 * because those components need keys.
 */
function workloadDefaults(users: Component, { wires }: Wired): Options {
  const { options } = users
  const reached = downstreamOf(wires, [users])
  const calls = reached.flatMap((component) => wiresFrom(wires, component))
  const needsWrites =
    reached.some(
      (each) =>
        'shards' in each.options ||
        (each.options.replication ?? 'none') !== 'none' ||
        'idempotencyKeys' in each.options ||
        isElected(each),
    ) ||
    calls.some(
      ({ role, connections }) =>
        role === 'lookup' || connections.some((call) => 'operations' in call.options),
    )
  const needsKeys = needsWrites || 'writes' in options || reached.some(({ kind }) => isCacheKind(kind))
  return {
    ...('concurrentUsers' in options && options.concurrentUsers !== 0 && { rate: 0 }),
    ...(needsKeys && { keys: IMPLIED_WORKLOAD.keys }),
    // For backward compatibility, users with "100 keys" in front of a cache have a read-only workload.
    ...(needsKeys && (needsWrites || !('keys' in options)) && { writes: impliedWrites(reached) }),
    // Every execution of a singleton job is a write.
    ...(reached.some(isElected) && { writes: 1 }),
  }
}

/**
 * The default fraction of requests that are writes. Every write causes a cache miss, so the fraction is capped at half
 * the miss rate implied by the design's stated hit rates.
 */
function impliedWrites(reached: readonly Component[]): number {
  const missRate = reached.reduce((rate, { options }) => rate * (1 - Number(options.hitRate ?? 0)), 1)
  return Math.min(IMPLIED_WORKLOAD.writes, Number((missRate / 2).toPrecision(2)))
}

/** A service passes its idempotency keys on to every database behind it. */
function databaseDefaults(component: Component, { design, wires }: Wired): Options {
  const keyed = design.components.filter(({ kind, options }) => kind === 'service' && options.idempotencyKeys)
  const idempotencyKeys = downstreamOf(wires, keyed, carriesRequests).includes(component)
  const { shards, replication } = databaseOf(component)
  const {
    protocol: _,
    managerRegion: __,
    mode: ___,
    ...details
  } = { managerRegion: null, mode: null, ...replication }
  return { replication: 'none', shards, idempotencyKeys, ...details }
}

export function distanceUs(design: Design, a: string, b: string): number {
  if (a === b) return 0
  const stated = distanceBetween(design.distances, a, b)
  if (stated !== undefined) return stated.us
  // If the design names only one region, assume that the unnamed zones of a Multi-AZ database are in that region.
  const isNearby =
    [a, b].some(isUnnamedZone) && regionsOf(design).filter((region) => !isUnnamedZone(region)).length === 1
  return isNearby ? BETWEEN_ZONES_US : defaultDistanceUs(a, b, REGION_DISTANCE_US)
}

export function roundTripUs({ from, targets }: Wire, design: Design): number {
  const there = targets.flatMap(({ placement }) => placement)
  return (
    2 *
    Math.max(0, ...from.placement.flatMap((a) => there.map((b) => distanceUs(design, a.region, b.region))))
  )
}

export function regionCountOf({ targets }: Wire): number {
  return new Set(targets.flatMap(({ placement }) => placement.map(({ region }) => region))).size
}

/**
 * The default routing options for a call. Health checks are enabled wherever there is a failover target: another
 * server, another region, or the origin.
 */
export function routingDefaults(wire: Wire, design: Design): Options {
  const { from, targets, cache, role } = wire
  const hasKeys = targets.every(({ kind }) => kind === 'store' || isCacheKind(kind))
  const routing = {
    routing: hasKeys && (role !== 'balanced' || targets[0]!.kind !== 'store') ? 'key' : CALL_DEFAULTS.choose,
  }
  if (role === 'consume') return {}
  const interval = (us: number) => Math.max(us, 2 * roundTripUs(wire, design))
  if (cache !== undefined) {
    const checks = cache.mode === 'inline' ? INLINE_CACHE_CHECKS : { healthCheckUs: CHECK_US }
    return { ...routing, ...checks, healthCheckUs: interval(checks.healthCheckUs), panicThreshold: 0 }
  }
  const [{ kind, count }] = targets as [Component]
  const isSpread = role === 'balanced' || regionCountOf(wire) > 1
  const isShards = role !== 'balanced' && (kind === 'store' || kind === 'log')
  if (isShards || !(isSpread || (count > 1 && (isRouterKind(from.kind) || isRouterKind(kind)))))
    return routing
  // If the health check interval is explicit and the call has a single target in one region, omit the panic threshold
  // so that the design behaves as it did in grammar 1.
  const isExplicit = 'healthCheckUs' in from.options && !isSpread
  return {
    ...routing,
    healthCheckUs: interval(CHECK_US),
    ...(!isExplicit && { panicThreshold: LAST_RESORT_PANIC }),
  }
}

/**
 * The effective value of every option of a call, including defaults. A balancer's targets share all options except the
 * weight.
 */
export function callOptionsInEffect(wire: Wire, connection: Connection, design: Design): Options {
  const { from, role, connections } = wire
  const defaults = fromPlan(
    { ...CALL_DEFAULTS, ...TAKE_DEFAULTS, commitUs: COMMIT_US },
    connectionOptions(from.kind),
  )
  if (role === 'consume') return { ...defaults, ...connection.options }
  const isDrawnFallback = role === 'fallback' && connection.from === from.name
  return {
    ...defaults,
    operations: 'all',
    leaseOnly: false,
    ...(role === 'lookup' && { timeoutUs: LOOKUP_TIMEOUT_US + roundTripUs(wire, design) }),
    ...Object.assign({}, ...connections.map(({ options }) => options)),
    ...(role === 'balanced' && { share: connection.options.share ?? remainingShare(connections) }),
    ...(role === 'lookup' && { operations: 'reads' }),
    ...(isDrawnFallback && { operations: 'all' }),
  }
}

/** Targets without a weight split the remaining traffic equally. */
function remainingShare(connections: readonly Connection[]): number {
  const shares = connections.flatMap(({ options }) => ('share' in options ? [Number(options.share)] : []))
  return Number(
    (
      Math.max(0, 1 - shares.reduce((sum, share) => sum + share, 0)) /
      (connections.length - shares.length)
    ).toFixed(6),
  )
}
