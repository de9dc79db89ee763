// The options in effect on a component or call. Their specs hold the defaults, except for those here, which depend on the
// rest of the design. Stored designs omit their defaults, so these values are frozen.

import {
  type Component,
  type Connection,
  connectionOptions,
  type Design,
  databaseOf,
  distanceBetween,
  isCacheKind,
  isRouterKind,
  isServerless,
  type Kind,
  type Options,
  type OptionValue,
  REGION_DISTANCE_US,
} from '../../../src/design/index.ts'
import { componentDefaults } from '../../../src/design/options/catalog.ts'
import { defaultsOf } from '../../../src/design/options/spec.ts'
import { LAST_RESORT_PANIC } from '../../../src/design/plan.ts'
import { CALL_TEMPLATE } from '../../../src/design/planTemplates.ts'
import { isPubSub } from '../../../src/design/stream.ts'
import { MS } from '../../../src/kit/index.ts'
import { memoize } from '../../../src/kit/util/memoize.ts'
import { S } from '../../../src/kit/util/time.ts'
import { type Wire, wiresFrom } from './wiring.ts'

const callDefaults = memoize((kind: Kind) => defaultsOf(connectionOptions(kind)))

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
    ...componentDefaults(component),
    ...(kind === 'cdn' && cdnDefaults(options, wired.design)),
    ...(kind === 'store' && { shards: databaseOf(component).shards }),
    ...serverlessDefaults(component),
    ...options,
    ...(isPubSub(component) && { partitions: 1 }),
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

/** Every invocation gets an instance of its own, which it holds while it waits for calls. The rest are throttled. */
function serverlessDefaults(component: Component): Options {
  const limit = component.options.concurrencyLimit!
  return isServerless(component) ? { workers: limit, threads: limit, queueSize: 0 } : {}
}

export function isAutoscaled({ options }: Component): boolean {
  return options.autoscaling === true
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
    routing: hasKeys && (role !== 'balanced' || targets[0]!.kind !== 'store') ? 'key' : CALL_TEMPLATE.choose,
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
  const defaults = callDefaults(from.kind)
  if (role === 'consume') return { ...defaults, ...renewalDefaults(from), ...connection.options }
  const isDrawnFallback = role === 'fallback' && connection.from === from.name
  return {
    ...defaults,
    ...(role === 'lookup' && { timeoutUs: LOOKUP_TIMEOUT_US }),
    ...Object.assign({}, ...connections.map(({ options }) => options)),
    ...(role === 'balanced' && { share: connection.options.share ?? remainingShare(connections) }),
    ...(role === 'lookup' && { operations: 'reads' }),
    ...(isDrawnFallback && { operations: 'all' }),
  }
}

/** Renewing three times per lease survives one lost renewal. */
function renewalDefaults(queue: Component): Options {
  const { leaseRenewal, visibilityUs } = { ...componentDefaults(queue), ...queue.options }
  return leaseRenewal ? { extendUs: Math.max(MS, Math.round(Number(visibilityUs) / 3)) } : {}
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
