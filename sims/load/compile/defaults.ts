// The default of every option, and the plan field that each option maps to. Stored designs omit their
// defaults, so these values are frozen.

import {
  type Component,
  type Connection,
  componentOptions,
  connectionOptions,
  type Design,
  databaseOf,
  distanceBetween,
  isCacheKind,
  isQueueKind,
  isRouterKind,
  type Kind,
  type OptionSpec,
  type Options,
  type OptionValue,
  REGION_DISTANCE_US,
} from '../../../src/design/index.ts'
import { BACKUP_DEFAULTS } from '../../../src/design/options/backups.ts'
import { productDefaults } from '../../../src/design/options/products.ts'
import { CALL_DEFAULTS, COMMIT_US, DEFAULTS, TAKE_DEFAULTS } from '../../../src/design/planDefaults.ts'
import { LAST_RESORT_PANIC } from '../../../src/design/products.ts'
import { SCALING_DEFAULTS } from '../../../src/design/scaling.ts'
import { streamOptionsOf } from '../../../src/design/stream.ts'
import { MS } from '../../../src/kit/index.ts'
import { S } from '../../../src/kit/util/time.ts'
import { type Wire, wiresFrom } from './wiring.ts'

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

const TEMPLATE_DEFAULTS: Partial<Record<Kind, { component: Options; connection: Options }>> = {}

/** The defaults that come from the plan templates. They are cached, because every estimate and warning reads them. */
function templateDefaults(kind: Kind) {
  TEMPLATE_DEFAULTS[kind] ??= {
    component: fromPlan(
      { ...CALL_DEFAULTS, ...SCALING_DEFAULTS, ...planTemplateOf(kind) },
      componentOptions({ kind, options: {} }),
    ),
    connection: fromPlan(
      { ...CALL_DEFAULTS, ...TAKE_DEFAULTS, commitUs: COMMIT_US, budget: undefined },
      connectionOptions(kind),
    ),
  }
  return TEMPLATE_DEFAULTS[kind]
}

const BY_KIND: Partial<Record<Kind, Options>> = {
  limiter: { rateLimit: 1_000 },
  cache: { versionCheck: true },
  cdn: { versionCheck: true },
  log: { partitions: 12 },
  service: {
    autoscaling: false,
    leaderElection: false,
    idempotencyKeys: false,
    leaseUs: 5 * S,
    fencing: false,
  },
}
export const IMPLIED_WORKLOAD = { keys: 100, writes: 0.1 }
const CHECK_US = S
/**
 * Health checks for an inline cache. They detect a failure fast enough that requests in flight can still reach the
 * origin within the default timeout.
 */
const INLINE_CACHE_CHECKS = { healthCheckUs: 200_000, unhealthyThreshold: 2 }
export const LOOKUP_TIMEOUT_US = 50_000

export interface Wired {
  readonly design: Design
  readonly wires: readonly Wire[]
}

/** The component options whose default depends on the call. If its calls differ, a component has no single value. */
export const PER_CALL_OPTIONS = ['routing', 'healthCheckUs', 'unhealthyThreshold', 'panicThreshold']

/** The effective value of every option of a component, including defaults. */
export function optionsInEffect(component: Component, wired: Wired): Options {
  const { kind, options } = component
  const all: Record<string, OptionValue> = {
    ...templateDefaults(kind).component,
    ...(!isQueueKind(kind) && { autoHealthChecks: true, panicMode: false }),
    ...BY_KIND[kind],
    ...productDefaults(kind),
    ...(kind === 'cdn' && cdnDefaults(options, wired.design)),
    ...(kind === 'users' && workloadDefaults(options)),
    ...(kind === 'log' && streamOptionsOf(options)),
    ...(kind === 'store' && databaseDefaults(component)),
    ...options,
  }
  const routings = wiresFrom(wired.wires, component).map((wire) => routingDefaults(wire, wired.design))
  for (const key of PER_CALL_OPTIONS.filter((each) => each in all && !(each in options))) {
    const [value = all[key]!, ...others] = new Set(routings.map((routing) => routing[key] ?? all[key]!))
    if (others.length === 0) all[key] = value
    else delete all[key]
  }
  if ('capacity' in options)
    all.serviceUs = Math.max(1, Math.round((Number(all.workers) * S) / Number(options.capacity)))
  else if ('workers' in all)
    all.capacity = Number(((Number(all.workers) * S) / Number(all.serviceUs)).toPrecision(6))
  return all
}

/** A write passes through a CDN without purging it, unless the design asks for invalidation. Grammar 2 runs as released. */
function cdnDefaults({ broadcastInvalidation }: Options, { version }: Design): Options {
  return broadcastInvalidation || version === undefined ? {} : { writePolicy: 'ttl' }
}

export function isAutoscaled({ options }: Component): boolean {
  return options.autoscaling === true
}

/** Closed-loop users replace the default rate, and a request without a key has nothing to write. */
export function workloadDefaults({ concurrentUsers, keys }: Options): Options {
  return {
    ...IMPLIED_WORKLOAD,
    ...(keys === 0 && { writes: 0 }),
    ...(Number(concurrentUsers) > 0 && { rate: 0 }),
  }
}

function databaseDefaults(component: Component): Options {
  const { shards, replication } = databaseOf(component)
  const {
    protocol: _,
    managerRegion: __,
    mode: ___,
    ...details
  } = { managerRegion: null, mode: null, ...replication }
  return { replication: 'none', shards, idempotencyKeys: false, ...BACKUP_DEFAULTS, ...details }
}

export function distanceUs(design: Design, a: string, b: string): number {
  return a === b ? 0 : (distanceBetween(design.distances, a, b)?.us ?? REGION_DISTANCE_US)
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
 * The default routing options for a call. Automatic health checks run wherever there is a failover target: another
 * server, another region, or the origin.
 */
export function routingDefaults(wire: Wire, design: Design): Options {
  const { from, targets, cache, role } = wire
  const hasKeys = targets.every(({ kind }) => kind === 'store' || isCacheKind(kind))
  const routing = {
    routing: hasKeys && (role !== 'balanced' || targets[0]!.kind !== 'store') ? 'key' : CALL_DEFAULTS.choose,
  }
  if (role === 'consume') return {}
  const interval = (us: number) =>
    from.options.autoHealthChecks === false ? 0 : Math.max(us, 2 * roundTripUs(wire, design))
  if (cache !== undefined) {
    const checks = cache.mode === 'inline' ? INLINE_CACHE_CHECKS : { healthCheckUs: CHECK_US }
    return { ...routing, ...checks, healthCheckUs: interval(checks.healthCheckUs), panicThreshold: 0 }
  }
  const [{ kind, count }] = targets as [Component]
  const isSpread = role === 'balanced' || regionCountOf(wire) > 1
  const isShards = role !== 'balanced' && (kind === 'store' || kind === 'log')
  const isBalanced = Math.round(count / design.slice) > 1 && (isRouterKind(from.kind) || isRouterKind(kind))
  const canFailOver = !isShards && (isSpread || isBalanced)
  const isChecked = canFailOver || Number(from.options.healthCheckUs) > 0
  const panics = from.options.panicMode === true && (isShards || !isSpread)
  return {
    ...routing,
    ...(canFailOver && { healthCheckUs: interval(CHECK_US) }),
    ...(isChecked && !panics && { panicThreshold: LAST_RESORT_PANIC }),
  }
}

/**
 * The effective value of every option of a call, including defaults. A balancer's targets share all options except the
 * weight.
 */
export function callOptionsInEffect(wire: Wire, connection: Connection): Options {
  const { from, role, connections } = wire
  const defaults = templateDefaults(from.kind).connection
  if (role === 'consume') return { ...defaults, ...renewalDefaults(from), ...connection.options }
  const isDrawnFallback = role === 'fallback' && connection.from === from.name
  return {
    ...defaults,
    operations: 'all',
    leaseOnly: false,
    ...(role === 'lookup' && { timeoutUs: LOOKUP_TIMEOUT_US }),
    ...Object.assign({}, ...connections.map(({ options }) => options)),
    ...(role === 'balanced' && { share: connection.options.share ?? remainingShare(connections) }),
    ...(role === 'lookup' && { operations: 'reads' }),
    ...(isDrawnFallback && { operations: 'all' }),
  }
}

/** Renewing three times per lease survives one lost renewal. */
function renewalDefaults({ options }: Component): Options {
  const leaseUs = Number(options.visibilityUs ?? planTemplateOf('queue').visibleUs)
  return options.leaseRenewal ? { extendUs: Math.max(MS, Math.round(leaseUs / 3)) } : {}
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

/** True if the call's options can send a request more than once, which is what a retry budget limits. */
export function canResend({ retries, hedgeUs }: Options): boolean {
  return Number(retries) > 0 || Number(hedgeUs) > 0
}
